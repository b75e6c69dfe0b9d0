/** Three nodes with a VM template, a container template and the accounts that sites have. */
import type { Random } from '../../../../src/lib/clock.ts';
import { existsIn, roles } from '../../../../src/proxmox/privileges.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { stockVersion } from '../../../support/stock-storages.ts';
import { buildCluster, buildTemplate, type GuestInput, type StorageKind } from '../sweep/world.ts';
import { pick } from '../year/plan.ts';

export const nodes = ['pve1', 'pve2', 'pve3'];
export const locations = nodes.map((node, index) => ({ clusterId: 'lab', node, ip: `127.0.1.${index + 1}` }));

export const originals = [
  { vmid: 300, name: 'web', type: 'qemu' },
  { vmid: 301, name: 'proxy', type: 'lxc' },
] as const;
export type Original = (typeof originals)[number];

/** Terraform manages `infra`, and clones from `templates`. Students clone from `course`. Nobody uses `archive`. */
export const pools = ['templates', 'infra', 'course', 'archive'];

/** Nodes on this version cannot receive guests from upgraded ones. */
export const olderVersion = '9.2.11';

const secret = '00000000-0000-4000-8000-000000000002';
export const adminToken = `second-admin@pve!shell=${secret}`;

export const cards = {
  qemu: 'virtio=BC:24:11:00:03:00,bridge=vmbr0',
  lxc: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:03:01,type=veth',
};

function buildOriginal({ vmid, name, type }: Original, node: string): GuestInput {
  const guest = buildTemplate({ vmid, name }, { type });
  return { ...guest, node, config: { ...guest.config, net0: cards[type] } };
}

export function buildWorld(storage: StorageKind, random: Random): WorldInput {
  const version = pick(random, [olderVersion, stockVersion]);
  const guests = originals.map((original) => buildOriginal(original, pick(random, nodes)));
  const pooled = originals.flatMap(({ vmid }) => (random() < 0.5 ? vmid : []));
  const { users = [], tokens = [], ...cluster } = buildCluster('lab', storage);
  const lab: WorldInput['clusters'][number] = {
    ...cluster,
    version,
    guests,
    nodes: locations.map(({ node, ip }) => ({ ...cluster.nodes[0], name: node, ip })),
    users: [
      ...users,
      ...['second-admin', 'terraform', 'auditor', 'developer', 'guest'].map((name) => ({
        id: `${name}@pve`,
      })),
      { id: 'student@pve', groups: ['students'] },
    ],
    tokens: [
      ...tokens,
      { user: 'second-admin@pve', id: 'shell', secret, privsep: false },
      { user: 'terraform@pve', id: 'provider', privsep: false },
    ],
    groups: [{ id: 'students' }],
    roles: [{ id: 'TemplateHub', privileges: roles.TemplateHub.filter((name) => existsIn(version, name)) }],
    pools: [...pools, 'students'].map((id) => ({ id, guests: id === 'templates' ? pooled : [] })),
    acl: [
      { path: '/', id: 'hub@pve', role: 'TemplateHub' },
      { path: '/', id: 'second-admin@pve', role: 'Administrator' },
      { path: '/', id: 'auditor@pve', role: 'PVEAuditor' },
      { path: '/pool/infra', id: 'terraform@pve', role: 'PVEVMAdmin' },
      { path: '/pool/templates', id: 'terraform@pve', role: 'PVETemplateUser' },
      { path: '/pool/students', type: 'group', id: 'students', role: 'PVEVMAdmin' },
      { path: '/pool/course', type: 'group', id: 'students', role: 'PVETemplateUser' },
    ],
  };
  return { clusters: [lab] };
}
