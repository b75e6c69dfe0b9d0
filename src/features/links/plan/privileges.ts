import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import { mapName } from '../link.ts';
import type { EndpointFacts, LinkPlanInput } from './types.ts';

/** What a guest that arrives has, as far as it needs rights. */
export interface IncomingGuest {
  /** Names at the target. */
  readonly storages: readonly string[];
  readonly bridges: readonly string[];
  readonly cloudinit: boolean;
}

/** A right that a link's token needs on a path. */
export interface RequiredPrivilege {
  readonly path: string;
  readonly privilege: string;
}

const guestPrivileges = [
  'Allocate',
  'Config.CPU',
  'Config.Disk',
  'Config.HWType',
  'Config.Memory',
  'Config.Network',
];
const cloudinitPrivileges = ['Config.CDROM', 'Config.Cloudinit'];

/**
 * Rights at the target without which a transfer ends, some of them only once everything was copied. Paths as Proxmox
 * checks them; `version` 7 knows no rights on bridges. Pure.
 */
export function listRequiredPrivileges(
  { storages, bridges, cloudinit }: IncomingGuest,
  version: string | undefined,
): RequiredPrivilege[] {
  const guests = [...guestPrivileges, 'Config.Options', ...(cloudinit ? cloudinitPrivileges : [])];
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
export function findMissingPrivileges(
  needed: readonly RequiredPrivilege[],
  permissions: Permissions | undefined,
): RequiredPrivilege[] {
  if (permissions === undefined) return [];
  return needed.filter(({ path, privilege }) => {
    const held = permissions[path];
    return held !== undefined && held[privilege] === undefined;
  });
}

/** The missing rights in words, and the command that gives them. */
export function describeMissingPrivileges(missing: readonly RequiredPrivilege[], to: string): string {
  const list = missing.map(({ path, privilege }) => `${privilege} on ${path}`).join(', ');
  const privileges = [...new Set(missing.map(({ privilege }) => privilege))].sort().join(' ');
  return `The link's token lacks rights in cluster ${to}: ${list}; on one of its nodes: pveum role modify TemplateHubLink -privs "${privileges}" -append 1`;
}

/** A way into the target, and what is wrong with it. */
export interface LinkEndpointStatus {
  address: string;
  node?: string;
  fault?: string;
}

/** Judges each entry of a link by what its templates need altogether. Pure. */
export function checkLinkEndpoints({ link, source, target }: LinkPlanInput): LinkEndpointStatus[] {
  const details = source.observation.templates.flatMap((template) => template.details ?? []);
  const disks = details.flatMap((one) => one.disks.filter(({ cdrom }) => !cdrom));
  const storages = disks.flatMap(({ storage }) => (storage ? mapName(link.storage, storage) : []));
  const cards = details.flatMap(({ needs }) => needs.cards);
  const guest = {
    storages: [...new Set(storages)],
    bridges: [...new Set(cards.map(({ bridge }) => mapName(link.bridge, bridge)))],
    cloudinit: disks.some(({ cloudinit }) => cloudinit),
  };
  const needed = listRequiredPrivileges(guest, target.observation.version);
  return target.entries.map((entry) => checkEndpoint(entry, needed, link.to));
}

function checkEndpoint(
  { entry, node, permissions, fault }: EndpointFacts,
  needed: ReturnType<typeof listRequiredPrivileges>,
  to: string,
): LinkEndpointStatus {
  const missing = findMissingPrivileges(needed, permissions);
  const rights = missing.length > 0 ? describeMissingPrivileges(missing, to) : undefined;
  return { address: `${entry.host}:${entry.port}`, node, fault: fault ?? rights };
}
