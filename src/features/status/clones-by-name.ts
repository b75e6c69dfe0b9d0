/** Reports where a tool that clones by name in Proxmox gets another template than a lookup, or none. It is pure. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, type Remedy } from '../../domain/remedy.ts';
import { formatTemplate, getProxmoxName, hasYieldedName } from '../../inventory/assigned-name.ts';
import {
  formatReplicaName,
  type ClusterEvaluation,
  type NodePlacement,
  type SnapshotTemplate,
} from '../placements/index.ts';
import type { Source } from './copy-messages.ts';
import { addSentence, formatGuest } from './problem.ts';
import { createRenameStep } from './template-remedies.ts';

type Original = Pick<SnapshotTemplate, 'id' | 'vmid' | 'node' | 'kind' | 'name' | 'assignedName'>;

/** Returns whether an original has the very name that the replicas of another have, or will get. */
export function hasReplicaName(original: Original, { nameUses, policy }: ClusterEvaluation): boolean {
  const name = getProxmoxName(original);
  return (nameUses.get(name) ?? []).some(
    ({ holdsName, row, profile, replicas }) =>
      holdsName &&
      row?.id !== original.id &&
      (replicas.some((replica) => getProxmoxName(replica) === name) ||
        formatReplicaName(policy.namePattern, { ...profile, node: original.node ?? '' }) === name),
  );
}

/** Renames an untrusted original. The new name does not resemble the trusted one, so that no pattern selects it. */
export function suggestOwnName(original: Original): Remedy {
  const rename = createRenameStep({ ...original, name: 'own' });
  return createRemedy('If it is unrelated, give it a name of its own', rename);
}

/** Turns the problem of an untrusted original into a warning with the rename, if it `hasReplicaName`. */
export function warnOfUntrustedNamesake(
  problem: Problem,
  original: Original,
  cluster: ClusterEvaluation | undefined,
): Problem {
  if (!cluster || !hasReplicaName(original, cluster)) return problem;
  const risk = 'No lookup returns it, but a tool that clones by name can get it';
  const rename = suggestOwnName(original);
  return {
    ...problem,
    severity: 'WARNING',
    title: 'Untrusted template has a trusted name',
    summary: `${formatGuest(original)} is not trusted, and has the name that replicas have. ${risk}`,
    message: addSentence(problem.message, risk),
    remedies: [rename, ...problem.remedies.filter(({ label }) => label !== rename.label)],
  };
}

/** Most backups of one template end sooner. */
const lockToleranceMs = 10 * 60_000;

/** Reports the nodes whose replica has given up its name while a task locks the original (see `older-images.ts`). */
export function listNamesAwaitingLock(cluster: ClusterEvaluation): Problem[] {
  return [...cluster.originals, ...cluster.bases].flatMap((source) => {
    const nodes = source.placements
      .filter(({ status, reasonCode }) => status === 'WAITING' && reasonCode === 'SOURCE_LOCKED')
      .filter((placement) => hasLostName(source, placement, cluster))
      .map(({ node }) => node);
    if (nodes.length === 0) return [];
    const problem = createProblem(
      { clusterId: cluster.id, nodes, vmid: source.vmid },
      {
        kind: 'BLOCKED',
        code: 'SOURCE_LOCKED',
        severity: 'INFO',
        subject: 'replicas',
        title: 'Replicas without their name',
        summary: `A backup or another task locks ${formatTemplate(source)}, so its replicas cannot be renewed. The old ones have lost their name, and cloning by that name fails`,
        remedies: [createRemedy(`Wait for the task on ${source.node}, or stop it in Proxmox`)],
      },
    );
    return { ...problem, warnsAfterMs: lockToleranceMs };
  });
}

/** The replica is an outdated one, or that of an original that `source` has displaced. */
function hasLostName(
  source: Source,
  { node, missingReplica }: NodePlacement,
  { names, sharedNames }: ClusterEvaluation,
): boolean {
  if (missingReplica?.unusable) return names.get(missingReplica.unusable.id)?.role === 'withdrawn';
  return sharedNames
    .filter(({ current }) => current?.row?.id === source.id)
    .flatMap(({ namesakes }) => namesakes.filter(({ standing }) => standing === 'DISPLACED'))
    .flatMap(({ replicas }) => replicas)
    .some((replica) => replica.node === node && hasYieldedName(getProxmoxName(replica), source.name));
}
