/** Turns a shape into a simulator world, as it is before anybody has heard of Template Hub. */
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { ClusterShape, ExistingTemplate, NodeShape, Past, Shape, StorageId } from './shape.ts';

type ClusterInput = WorldInput['clusters'][number];
type StorageInput = NonNullable<ClusterInput['storages']>[number];
type GuestInput = NonNullable<ClusterInput['guests']>[number];

export const imageName = 'debian-13';
/** The restricted user of a past with permissions. */
export const toolUser = 'tool@pve';
/** The pool in which that user may create guests. */
export const toolPool = 'work';
const installer = 'iso/installer.iso';

const gib = 1024 ** 3;
/** Bytes per second. Slower copies would only add polls. */
const bandwidth = 100 * gib;
const systemBytes = 400 * gib;
const files = ['images', 'rootdir', 'iso', 'vztmpl', 'backup'];

const definitions: Record<StorageId, Omit<StorageInput, 'id'>> = {
  'local-lvm': { type: 'lvmthin', total: systemBytes, options: { vgname: 'pve', thinpool: 'data' } },
  'local-zfs': { type: 'zfspool', total: systemBytes, options: { pool: 'rpool/data', sparse: '1' } },
  'vm-dir': { type: 'dir', total: systemBytes, path: '/srv/vms' },
  bulk: { type: 'dir', total: '4T', path: '/mnt/pve/bulk', content: files },
  tank: { type: 'zfspool', total: '4T', options: { pool: 'tank' } },
  nas: { type: 'nfs', total: '8T', content: files },
  ceph: { type: 'rbd', total: '6T' },
  san: { type: 'lvm', total: '2T', shared: true, options: { vgname: 'san' } },
};

export function buildWorld(shape: Shape): WorldInput {
  return { clusters: shape.map((cluster, index) => buildCluster(cluster, `127.0.${index + 1}`)) };
}

function buildCluster(cluster: ClusterShape, subnet: string): ClusterInput {
  const { id, version, nodes, past } = cluster;
  const templates = past?.templates ?? [];
  const address = (index: number) => `${subnet}.${11 + index}`;
  const storages = [...new Set(nodes.flatMap((node) => node.storages))].map((storage) => {
    const names = nodes.filter((node) => node.storages.includes(storage)).map(({ name }) => name);
    return {
      id: storage,
      ...definitions[storage],
      nodes: names.length < nodes.length ? names : undefined,
      bandwidth,
    };
  });
  return {
    id,
    name: nodes.length > 1 ? id : null,
    host: address(0),
    version,
    nodes: nodes.map(({ name }, index) => ({ name, ip: address(index), host: address(index), bandwidth })),
    storages: [
      { id: 'local', type: 'dir', path: '/var/lib/vz', content: ['iso', 'vztmpl', 'backup'] },
      ...storages,
    ],
    ...buildAccess(past),
    options: past?.nextIds ? { 'next-id': `lower=300,upper=${300 + past.nextIds}` } : {},
    volumes: templates.flatMap(({ node, localDrive }) =>
      localDrive?.kind === 'iso'
        ? { storage: localDrive.storage, node, name: installer, format: 'iso', content: 'iso', size: '1G' }
        : [],
    ),
    guests: [
      ...nodes.flatMap(listGuests),
      ...listNamesakes(cluster),
      ...listFillers(cluster, 'at-setup'),
      ...templates.map(buildTemplate),
    ],
  };
}

function buildTemplate({ vmid, node, name, storage, image, localDrive }: ExistingTemplate): GuestInput {
  const disks: GuestInput['disks'] = [{ key: 'scsi0', storage, size: '1G', image }];
  const config: GuestInput['config'] = { tags: name };
  if (localDrive?.kind === 'iso') {
    config['ide2'] = `${localDrive.storage}:${installer},media=cdrom`;
    config['boot'] = 'order=scsi0;ide2';
  } else if (localDrive)
    disks.push({ key: 'ide2', storage: localDrive.storage, size: '4M', cloudinit: true });
  return { vmid, node, name, template: true, config, disks };
}

function buildAccess(past: Past | undefined): Pick<ClusterInput, 'users' | 'groups' | 'pools' | 'acl'> {
  const root = { id: 'root@pam', password: 'secret' };
  if (!past?.grantee) return { users: [root] };
  const { grantee: type, templates } = past;
  const grant = (path: string, role: string) => ({
    path,
    role,
    type,
    id: type === 'user' ? toolUser : 'tools',
  });
  const listVmids = (wanted: ExistingTemplate['access']) =>
    templates.flatMap(({ vmid, access }) => (access === wanted ? vmid : []));
  return {
    users: [root, { ...root, id: toolUser, groups: ['tools'] }],
    groups: [{ id: 'tools' }],
    pools: [{ id: toolPool }, { id: 'templates', guests: [...listVmids('pooled'), ...listVmids('denied')] }],
    acl: [
      grant(`/pool/${toolPool}`, 'PVEVMAdmin'),
      grant('/storage', 'PVEDatastoreUser'),
      grant('/pool/templates', 'PVETemplateUser'),
      ...listVmids('granted').map((vmid) => grant(`/vms/${vmid}`, 'PVETemplateUser')),
      ...listVmids('denied').map((vmid) => grant(`/vms/${vmid}`, 'NoAccess')),
    ],
  };
}

/** The third guest of a node keeps its data on another storage, if there is one. */
function listGuests(
  { name: node, storages, guestStorage, guests = 0 }: NodeShape,
  position: number,
): GuestInput[] {
  if (guestStorage === undefined) return [];
  const other = storages.find((storage) => storage !== guestStorage);
  return Array.from({ length: guests }, (_, index) => ({
    vmid: 100 + 10 * position + index,
    node,
    name: `app-${position}-${index}`,
    disks: [
      { key: 'scsi0', storage: guestStorage, size: '16G', data: '2G' },
      ...(index === 2 && other ? [{ key: 'scsi1', storage: other, size: '100G', data: '60G' }] : []),
    ],
  }));
}

function listNamesakes({ nodes, namesake }: ClusterShape): GuestInput[] {
  const storage = nodes.find(({ name }) => name === namesake?.node)?.guestStorage;
  if (!namesake || !storage) return [];
  const { kind, node } = namesake;
  const guest = { vmid: 9000, node, name: imageName, template: kind === 'template' };
  const disk = { storage, size: '3G', image: 'hand-made' };
  return kind === 'container'
    ? [{ ...guest, type: 'lxc', disks: [{ ...disk, key: 'rootfs' }] }]
    : [{ ...guest, disks: [{ ...disk, key: 'scsi0' }] }];
}

/** Lists the guests that fill a guest storage to about 97%, which still leaves room for one clone. */
export function listFillers({ nodes }: ClusterShape, when: NodeShape['full']): GuestInput[] {
  const size = 0.96 * systemBytes;
  return nodes.flatMap(({ name: node, guestStorage: storage, full }, index) =>
    storage && full === when
      ? { vmid: 800 + index, node, name: 'archive', disks: [{ key: 'scsi0', storage, size, data: size }] }
      : [],
  );
}
