/** Problems with the storages that hold templates. Scans report a lack of space (see `scan-findings.ts`). */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, shellStep } from '../../domain/remedy.ts';
import { quoteShell } from '../../lib/shell.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import { getTargetStorage, type ClusterEvaluation } from '../placements/index.ts';

/** Reports each storage that holds templates and is inactive on an online node. */
export function listStorageProblems({ id: clusterId, inactiveStorages }: ClusterEvaluation): Problem[] {
  return [...Map.groupBy(inactiveStorages, ({ name }) => name)].map(([name, group]) => {
    const nodes = group.map(({ node }) => node);
    const place = nodes.length > 3 ? `${nodes.length} nodes` : nodes.join(', ');
    const checks = nodes.map((node) => shellStep(node, `pvesm status --storage ${quoteShell(name)}`));
    return createProblem(
      { clusterId, nodes },
      {
        kind: 'UNAVAILABLE',
        code: 'STORAGE_INACTIVE',
        severity: 'WARNING',
        subject: `storage ${name}`,
        title: 'Storage inactive',
        summary: `Storage ${name} is not active on ${place}, so its templates cannot be cloned there`,
        remedies: [createRemedy('Check the storage, and then mount, import or enable it', ...checks)],
      },
    );
  });
}

/** Counts, for each storage, the replicas on it that the policy would put on another. Nothing moves them by itself. */
export function listReplicasElsewhere(cluster: ClusterEvaluation): Problem[] {
  const { id: clusterId, policy, currentReplicas } = cluster;
  // A replica without its disk cannot be moved, and is replaced anyway.
  const movable = currentReplicas.filter(({ integrity }) => integrity !== 'DISK_MISSING');
  const misplaced = movable.flatMap(({ node, storageNames }) => {
    const target = node && getTargetStorage(policy, node);
    // An unknown storage has its own warning, and the replicas could not be made there.
    if (!node || !target || !cluster.storageNames.includes(target)) return [];
    return splitNames(storageNames ?? '').flatMap((storage) => (storage === target ? [] : { node, storage }));
  });
  return [...Map.groupBy(misplaced, ({ storage }) => storage)].map(([storage, replicas]) => {
    const count = replicas.length === 1 ? '1 replica is' : `${replicas.length} replicas are`;
    // This command skips last copies by itself.
    const removal = cliStep('replicate', 'remove', '--storage', storage, '--cluster', clusterId);
    return createProblem(
      { clusterId, nodes: [...new Set(replicas.map(({ node }) => node))].sort() },
      {
        kind: 'DEGRADED',
        code: 'REPLICAS_ON_OTHER_STORAGE',
        severity: 'INFO',
        subject: `storage ${storage}`,
        title: 'Replicas on another storage',
        summary: `${count} on storage ${storage}, but the policy names another`,
        remedies: [
          {
            label: 'Remove the replicas, so that the next run makes them where the policy says',
            caution: 'Their nodes have no copy until then',
            steps: [{ ...removal, isDestructive: true }],
          },
          createRemedy('Move the disks in Proxmox'),
        ],
      },
    );
  });
}
