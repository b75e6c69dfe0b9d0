import { mapName } from '../../../domain/name-map.ts';
import type { Reason } from '../../../domain/reason.ts';
import { findVersionBlocker } from '../../../guests/index.ts';
import type { Permissions } from '../../../proxmox/endpoints/access.ts';
import { requiredTo, toNetworkPath } from '../../../proxmox/privileges.ts';
import { hasBehavior } from '../../../proxmox/versions.ts';
import { buildGrant } from '../../doctor/index.ts';
import { describeMissingStorages } from './storages.ts';
import type { LinkPlan, LinkPlanInput } from './types.ts';

/** The resources that a transferred guest uses and on which the link's token needs privileges. */
export interface IncomingGuest {
  /** The names of the storages that the guest will use in the target cluster. */
  readonly storages: readonly string[];
  readonly bridges: readonly string[];
  readonly cloudinit: boolean;
}

/** A privilege that a link's token needs on an ACL path. */
export interface RequiredPrivilege {
  readonly path: string;
  readonly privilege: string;
}

/**
 * Lists the privileges that a transfer needs in the target cluster. Proxmox checks some of them only after
 * copying all disks. Proxmox VE 7 has no bridge privileges.
 */
export function listRequiredPrivileges(
  { storages, bridges, cloudinit }: IncomingGuest,
  version: string | undefined,
): RequiredPrivilege[] {
  const guests = [...requiredTo.receiveGuests, ...(cloudinit ? requiredTo.receiveCloudInitDrives : [])];
  const networks = version === undefined || hasBehavior(version, 'bridgePrivilege') ? bridges : [];
  return [
    ...requiredTo.acceptTransfers.map((privilege) => ({ path: '/', privilege })),
    ...guests.map((privilege) => ({ path: '/vms', privilege })),
    ...storages.map((name) => ({ path: `/storage/${name}`, privilege: requiredTo.allocateDisks })),
    ...networks.map((name) => ({ path: toNetworkPath(name), privilege: requiredTo.useBridges })),
  ];
}

/** Returns the required privileges that are missing from the token, ignoring unreadable ACL paths. */
export function findMissingPrivileges<Needed extends RequiredPrivilege>(
  needed: readonly Needed[],
  permissions: Permissions | undefined,
): Needed[] {
  if (permissions === undefined) return [];
  return needed.filter(({ path, privilege }) => {
    const granted = permissions[path];
    return granted !== undefined && granted[privilege] === undefined;
  });
}

/** Describes the privileges that the link's token lacks in cluster `to`. */
export function describeMissingPrivileges(missing: readonly RequiredPrivilege[], to: string): string {
  const list = [...Map.groupBy(missing, ({ path }) => path)]
    .map(([path, needs]) => `${needs.map(({ privilege }) => privilege).join(', ')} on ${path}`)
    .join(' and ');
  return `The link's token is missing privileges in cluster ${to}: ${list}`;
}

export interface LinkEndpointStatus {
  address: string;
  node?: string;
  error?: string;
  /** The `pveum` commands that grant the missing privileges in the target cluster. */
  commands: readonly string[];
}

/**
 * Checks that Template Hub reaches each endpoint, that its node is new enough, and that the required privileges and
 * storages exist there.
 */
export function checkLinkEndpoints(input: LinkPlanInput, plan: LinkPlan): LinkEndpointStatus[] {
  const { link, source, target } = input;
  const storageError = describeMissingStorages(input, plan);
  const details = source.observation.templates.flatMap((template) => template.details ?? []);
  const disks = details.flatMap((template) => template.disks.filter(({ cdrom }) => !cdrom));
  const storages = disks.flatMap(({ storage }) => (storage ? mapName(link.storage, storage) : []));
  const networkDevices = details.flatMap(({ needs }) => needs.networkDevices);
  const guest = {
    storages: [...new Set(storages)],
    bridges: [...new Set(networkDevices.map(({ bridge }) => mapName(link.bridge, bridge)))],
    cloudinit: disks.some(({ cloudinit }) => cloudinit),
  };
  const { version } = target.observation;
  const needed = listRequiredPrivileges(guest, version);
  return target.endpoints.map(({ entry, node, permissions, access, error }) => {
    const status = { address: `${entry.host}:${entry.port}`, node };
    const missing = findMissingPrivileges(needed, permissions);
    const tooOld = node === undefined ? undefined : findOldEndpoint(node, input, plan)?.message;
    if (missing.length === 0) return { ...status, error: error ?? tooOld ?? storageError, commands: [] };
    const feature = 'links' as const;
    const needs = missing.map(({ path, privilege }) => ({ path, privileges: [privilege], feature }));
    const { commands = [], cause = '' } = access ? buildGrant(needs, access, version ?? '9') : {};
    const lacking = describeMissingPrivileges(missing, link.to) + cause;
    return { ...status, error: tooOld === undefined ? lacking : `${tooOld}. ${lacking}`, commands };
  });
}

/** Also counts the originals whose copies are current, because their next build could not be sent. */
function findOldEndpoint(
  node: string,
  { source, target }: LinkPlanInput,
  { lines }: LinkPlan,
): Reason | undefined {
  const selected = new Set(
    lines.flatMap(({ status, sourceVmid }) => (status === 'EXCLUDED' ? [] : sourceVmid)),
  );
  return source.observation.templates
    .filter(({ vmid }) => selected.has(vmid))
    .map((template) =>
      findVersionBlocker({ node: template.node, facts: source.facts }, { node, facts: target.facts }),
    )
    .find(Boolean);
}
