/**
 * The rules that decide whether a template can be cloned. There are two kinds:
 *
 * - A template is unusable (`findUnusableReason`) if it must not be cloned anywhere, as when it is revoked. Naming,
 *   planning and removal all depend on it.
 * - A blocker (`findCloneBlocker`) means that Proxmox cannot clone the template on a certain node right now, for
 *   example because a node is offline. Blockers may be temporary, so they affect only what lookups return and what is
 *   reported, and never what is copied, renamed or removed.
 */
import type { Node, Storage, Template } from '../../prisma/types.ts';
import type { Reason } from '../domain/reason.ts';
import { firstVersionWith, isTooOldToReceive } from '../proxmox/versions.ts';
import type { Database } from '../store/database.ts';
import { getBuildKey, type Build } from './revocations.ts';
import { areShared, hasHostDisk, readCloneStorages } from './shared-storage.ts';

interface CloneFacts extends Pick<Template, 'state' | 'integrity' | 'isReplica'> {
  readonly isRevoked?: boolean;
  /**
   * Whether the caller wants the replica for the family version that it contains. Such a replica stays usable when its
   * state is OUTDATED, that is, after its original was rebuilt.
   */
  readonly allowOutdated?: boolean;
}

/** Returns why lookups do not return a template, or undefined if they do. */
export function findUnusableReason({ state, integrity, isReplica, isRevoked, allowOutdated }: CloneFacts) {
  if (state === 'MISSING' || state === 'PREVIOUS') return state;
  if (isRevoked) return 'REVOKED';
  if (integrity !== 'VERIFIED') return integrity;
  return state === 'OUTDATED' && isReplica && !allowOutdated ? state : undefined;
}

type NodeVersion = Pick<Node, 'name'> & Partial<Pick<Node, 'version'>>;

/** What the last scan found of a cluster's quorum, nodes and storages. Whatever is unknown is assumed to work. */
export interface Availability {
  readonly quorate: boolean | null;
  readonly nodes: readonly (NodeVersion & Pick<Node, 'state'>)[];
  /** Includes the storages that Proxmox no longer lists, which are neither enabled nor active. */
  readonly storages: readonly Pick<Storage, 'node' | 'name' | 'shared' | 'active' | 'enabled'>[];
}

/** Where a template and its volumes are. */
export type TemplateLocation = Pick<Template, 'node' | 'storageNames' | 'cloneStorageNames'>;

export type CloneBlocker = Reason<
  'NO_QUORUM' | 'NODE_OFFLINE' | 'HOST_DISK' | 'NOT_SHARED' | 'STORAGE_INACTIVE' | 'NODE_TOO_OLD'
>;

/**
 * Returns why a template cannot be cloned on the node `target`, or undefined if it can. The placements,
 * `nearestTemplate`, `resolveTemplate` and class sources all ask this function.
 */
export function findCloneBlocker(
  template: TemplateLocation,
  target: string,
  availability: Availability,
): CloneBlocker | undefined {
  const { quorate, nodes } = availability;
  if (quorate === false) return { code: 'NO_QUORUM', message: 'The cluster has no quorum' };
  const involved = [target, template.node];
  const offline = nodes.find(({ name, state }) => state === 'OFFLINE' && involved.includes(name));
  if (offline) return { code: 'NODE_OFFLINE', message: `Node ${offline.name} is offline` };
  if (hasHostDisk(template))
    return { code: 'HOST_DISK', message: 'The template uses a disk of its host, which Proxmox cannot clone' };
  const names = readCloneStorages(template);
  if (!isWithinReach(template, target, availability))
    return {
      code: 'NOT_SHARED',
      message: `The template is not on storage that is shared with node ${target}`,
    };
  const inactive = listInactiveStorages(availability).find(
    ({ node, name }) => involved.includes(node) && names.includes(name),
  );
  const [from, to] = [template.node, target].map((node) => nodes.find(({ name }) => name === node));
  if (!inactive) return from && to && findOldNodeBlocker(from, to);
  return {
    code: 'STORAGE_INACTIVE',
    message: `Storage ${inactive.name} is not active on node ${inactive.node}`,
  };
}

/**
 * Returns a blocker if Proxmox refuses to clone or migrate a new guest from one node to another, in the same cluster or
 * not, because the target would drop the guest's identity. The opposite direction works. An unknown version blocks nothing.
 *
 * @see `assert_node_supports_identity` in pve-guest-common, and `$WS_TUNNEL_VERSION` in qemu-server and pve-container
 */
export function findOldNodeBlocker(
  source: NodeVersion,
  target: NodeVersion,
): Reason<'NODE_TOO_OLD'> | undefined {
  if (!isTooOldToReceive(target.version, source.version)) return undefined;
  const message = `Node ${target.name} runs Proxmox VE ${target.version}, which is too old to receive guests from node ${source.name} (${source.version}). Upgrade the target node ${target.name} to ${firstVersionWith.guestIdentity} or newer`;
  return { code: 'NODE_TOO_OLD', message };
}

/** Returns whether a template is on the node `target` or on shared storage that it has, regardless of outages. */
export function isWithinReach(
  template: TemplateLocation,
  target: string,
  { storages }: Availability,
): boolean {
  const findOnTarget = (name: string) =>
    storages.find((storage) => storage.node === target && storage.name === name && storage.enabled);
  return template.node === target || areShared(readCloneStorages(template), findOnTarget) === true;
}

/** Lists the storages that are known to be inactive. A node that is not online reports nothing about its storages. */
export function listInactiveStorages({ nodes, storages }: Availability): Availability['storages'] {
  return storages.filter(
    ({ node, active }) => !active && nodes.some(({ name, state }) => name === node && state === 'ONLINE'),
  );
}

/** Selects a cluster's `Availability`. */
export const availabilityColumns = {
  quorate: true,
  nodes: { select: { name: true, state: true, version: true } },
  storages: { select: { node: true, name: true, shared: true, active: true, enabled: true } },
} as const;

/** Reads the availability of a cluster. Nothing is known about an imported template that has no cluster. */
export async function readAvailability(
  prisma: Pick<Database, 'cluster'>,
  clusterId: string | null,
): Promise<Availability> {
  const found =
    clusterId === null
      ? null
      : await prisma.cluster.findUnique({ where: { id: clusterId }, select: availabilityColumns });
  return found ?? { quorate: null, nodes: [], storages: [] };
}

/**
 * Returns a function that determines whether a template's build is revoked.
 *
 * @param only - Limits the query to these templates.
 */
export async function readRevocations(prisma: Pick<Database, 'revokedBuild'>, only?: readonly Build[]) {
  const revoked = await prisma.revokedBuild.findMany({
    where: {
      revokedFrom: { not: null },
      revokesLater: false,
      buildId: only && { in: [...new Set(only.map(getBuildKey))] },
    },
    select: { buildId: true },
  });
  const keys = new Set(revoked.map(({ buildId }) => buildId));
  return (template: Build) => keys.has(getBuildKey(template));
}
