import type { Permissions } from '../../../proxmox/endpoints/access.ts';

/** What a guest that arrives has, as far as it needs rights. */
export interface ArrivingGuest {
  /** Names at the target. */
  readonly storages: readonly string[];
  readonly bridges: readonly string[];
  readonly cloudinit: boolean;
}

/** A right that a link's token needs on a path. */
export interface NeededRight {
  readonly path: string;
  readonly privilege: string;
}

const onGuests = [
  'Allocate',
  'Config.CPU',
  'Config.Disk',
  'Config.HWType',
  'Config.Memory',
  'Config.Network',
];
const ofCloudinit = ['Config.CDROM', 'Config.Cloudinit'];

/**
 * Rights at the target without which a transfer ends, some of them only once everything was copied. Paths as Proxmox
 * checks them; `version` 7 knows no rights on bridges. Pure.
 */
export function listNeededRights(
  { storages, bridges, cloudinit }: ArrivingGuest,
  version: string | undefined,
): NeededRight[] {
  const guests = [...onGuests, 'Config.Options', ...(cloudinit ? ofCloudinit : [])];
  const networks = version?.startsWith('7.') ? [] : bridges;
  return [
    ...['Sys.Audit', 'Sys.Incoming'].map((privilege) => ({ path: '/', privilege })),
    ...guests.map((name) => ({ path: '/vms', privilege: `VM.${name}` })),
    ...storages.map((name) => ({ path: `/storage/${name}`, privilege: 'Datastore.AllocateSpace' })),
    ...networks.map((name) => ({ path: toNetworkPath(name), privilege: 'SDN.Use' })),
  ];
}

/** Where Proxmox looks whether a bridge may be used. */
export function toNetworkPath(bridge: string): string {
  return `/sdn/zones/localnetwork/${bridge}`;
}

/** Those of them that are not held. Where rights could not be read, none are known to be missing. */
export function findMissingRights(
  needed: readonly NeededRight[],
  permissions: Permissions | undefined,
): NeededRight[] {
  if (permissions === undefined) return [];
  return needed.filter(({ path, privilege }) => {
    const held = permissions[path];
    return held !== undefined && held[privilege] === undefined;
  });
}

/** The missing rights in words, and the command that gives them. */
export function describeMissingRights(missing: readonly NeededRight[], to: string): string {
  const list = missing.map(({ path, privilege }) => `${privilege} on ${path}`).join(', ');
  const privileges = [...new Set(missing.map(({ privilege }) => privilege))].sort().join(' ');
  return `The link's token lacks rights in cluster ${to}: ${list}; on one of its nodes: pveum role modify TemplateHubLink -privs "${privileges}" -append 1`;
}
