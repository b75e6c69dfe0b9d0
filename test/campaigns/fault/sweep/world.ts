/** The smallest clusters on which each operation does all its work, and their clusters file. */
import type { GuestState, SimulatorState } from '../../../../src/simulator/state.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { machine } from '../../../features/replication/support/small-world.ts';
import { stockVersion } from '../../../support/stock-storages.ts';

type ClusterInput = WorldInput['clusters'][number];
export type GuestInput = NonNullable<ClusterInput['guests']>[number];

export interface Guest extends GuestState {
  readonly clusterId: string;
}

export interface Address {
  readonly clusterId: string;
  readonly vmid: number;
}

/** The content of a guest, by disk. */
export type Images = Readonly<Record<string, string | undefined>>;

export const storages = {
  lvmthin: { type: 'lvmthin', options: { vgname: 'pve', thinpool: 'data' } },
  zfs: { type: 'zfspool', options: { pool: 'rpool/data', sparse: '1' } },
  directory: { type: 'dir', content: ['images', 'rootdir'] },
  shared: { type: 'nfs', content: ['images', 'rootdir'] },
} satisfies Record<string, Omit<NonNullable<ClusterInput['storages']>[number], 'id'>>;

export type StorageKind = keyof typeof storages;

export const locations = [
  { clusterId: 'lab', node: 'pve1', ip: '127.0.1.1' },
  { clusterId: 'lab', node: 'pve2', ip: '127.0.1.2' },
  { clusterId: 'edge', node: 'edge1', ip: '127.0.2.1' },
] as const;

export const original = { vmid: 9000, name: 'subject' };
/** A template that appears while a fault lasts, and that the fault spares. */
export const bystander = { vmid: 8000, name: 'bystander' };

const mebibyte = 1024 ** 2;
const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');
const secret = '00000000-0000-4000-8000-000000000001';
export const token = `hub@pve!hub=${secret}`;

/** Builds a template on pve1. Each of its disks holds `<image>/<key>`. */
export function buildTemplate(
  { vmid, name }: typeof original,
  {
    type = 'qemu',
    image = name,
    storage = 'data',
    mebibytes = 64,
  }: { type?: 'qemu' | 'lxc'; image?: string; storage?: string; mebibytes?: number } = {},
): GuestInput {
  const keys = type === 'lxc' ? ['rootfs', 'mp0'] : ['scsi0', 'scsi1'];
  const disks = keys.map((key) => ({
    key,
    storage,
    size: mebibytes * mebibyte,
    data: 16 * mebibyte,
    image: `${image}/${key}`,
    ...(key === 'mp0' && { options: 'mp=/srv' }),
  }));
  const config =
    type === 'lxc' ? { ostype: 'debian', memory: '512', unprivileged: '1' } : machine(vmid, 'pve1').config;
  return { vmid, name, type, node: 'pve1', template: true, config, disks };
}

/** Builds a cluster with someone else's VM on each node. `data` is its local storage, unless `kind` is shared. */
export function buildCluster(
  id: 'lab' | 'edge',
  kind: StorageKind,
  templates: readonly GuestInput[] = [],
): ClusterInput {
  const nodes = locations.filter(({ clusterId }) => clusterId === id);
  return {
    id,
    name: id,
    version: stockVersion,
    nodes: nodes.map(({ node, ip }) => ({ name: node, ip, fingerprint })),
    storages: [
      { id: 'local', type: 'dir', content: ['import', 'iso'] },
      { id: 'data', ...storages[kind === 'shared' ? 'lvmthin' : kind] },
      ...(kind === 'shared' ? [{ id: 'nas', ...storages.shared }] : []),
    ],
    users: [{ id: 'hub@pve' }],
    tokens: [{ user: 'hub@pve', id: 'hub', secret, privsep: false }],
    acl: [{ path: '/', type: 'user', id: 'hub@pve', role: 'Administrator' }],
    guests: [...templates, ...nodes.map(({ node }, index) => machine(200 + index, node))],
  };
}

/** Returns the entry of the clusters file for a cluster that replicates all but the `excluded` templates. */
export function configureCluster(id: string, excluded: readonly string[] = []): object {
  return {
    id,
    host: locations.find(({ clusterId }) => clusterId === id)?.ip,
    fingerprint,
    token,
    skip_duplicate_check: true,
    replication: { templates: { exclude: { names: excluded } } },
  };
}

export function isSame(left: Address, right: Address): boolean {
  return left.clusterId === right.clusterId && left.vmid === right.vmid;
}

export function isOriginal(address: Address): boolean {
  return isSame(address, { clusterId: 'lab', vmid: original.vmid });
}

export function findGuest(state: SimulatorState, address: Address): Guest | undefined {
  return listGuests(state).find((guest) => isSame(guest, address));
}

/** Returns what each of a guest's disks holds. */
export function listImages({ disks = [] }: GuestInput): Images {
  return Object.fromEntries(disks.map(({ key, image }) => [key, image]));
}

export function listGuests({ clusters }: SimulatorState): Guest[] {
  return clusters.flatMap(({ id, guests }) => guests.map((guest) => ({ ...guest, clusterId: id })));
}

/** Returns the volume behind each of a guest's disks, or undefined if it does not exist. */
export function listDisks({ clusters }: SimulatorState, guest: Guest) {
  const volumes = clusters.find(({ id }) => id === guest.clusterId)?.volumes ?? [];
  return Object.entries(guest.config)
    .filter(([key, value]) => /^(?:scsi\d+|rootfs|mp\d+)$/.test(key) && !value.includes('media=cdrom'))
    .toSorted(([left], [right]) => left.localeCompare(right))
    .map(([key, value]) => ({
      key,
      volume: volumes.find(
        ({ volid, node = guest.node }) => volid === value.split(',')[0] && node === guest.node,
      ),
    }));
}

export function describeGuest({ vmid, name, node, lock }: Guest): string {
  return `${name} (${vmid} on ${node}${lock === undefined ? '' : `, lock ${lock}`})`;
}

/** Returns a guest's name without the prefix of a withdrawn copy, such as `revoked-900-`. */
export function stripWithdrawal(name: string): string {
  return name.replace(/^(?:(?:outdated|revoked|modified|damaged|restored|untrusted)-\d+-)+/, '');
}
