/** During a rolling upgrade, Proxmox keeps guests off the nodes that would drop their identity. */
import { identityVersion } from '../behaviour.ts';
import type { Cluster } from '../engine/cluster.ts';
import { readIdentity } from '../engine/guest-identity.ts';
import type { Guest } from '../engine/guests.ts';
import { serverError } from '../errors.ts';

/** Returns whether `node` refuses to create a clone on `target`. */
export function isTooOld(cluster: Cluster, node: string, target: string): boolean {
  return cluster.behaviourOn(node).keepsIdentity && !cluster.behaviourOn(target).keepsIdentity;
}

export function checkCloneTarget(cluster: Cluster, node: string, target: string): void {
  if (isTooOld(cluster, node, target)) throw createRefusal(cluster, target);
}

export function checkMigrationTarget(cluster: Cluster, guest: Guest, target: string): void {
  if (wouldLoseIdentity(cluster, guest, target)) throw createRefusal(cluster, target);
}

/** Returns what the check before a migration reports about a target that is too old, if it is. */
export function describeOldTarget(cluster: Cluster, guest: Guest, target: string): object | undefined {
  if (!wouldLoseIdentity(cluster, guest, target)) return undefined;
  const { version } = cluster.behaviourOn(target);
  return { 'guest-identity-unsupported': { version, 'required-version': identityVersion } };
}

function wouldLoseIdentity(cluster: Cluster, { config, node }: Guest, target: string): boolean {
  return readIdentity(config.get('meta')) !== undefined && isTooOld(cluster, node, target);
}

function createRefusal(cluster: Cluster, target: string): Error {
  const { version } = cluster.behaviourOn(target);
  return serverError(
    `node '${target}' runs Proxmox VE ${version}, keeping the guest identity requires ${identityVersion} or newer - upgrade the node first`,
  );
}
