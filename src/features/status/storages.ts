/** Problems with the storages that hold templates. Scans report a lack of space (see `scan-findings.ts`). */
import { onNode } from '../../domain/host-commands.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ClusterEvaluation } from '../placements/index.ts';

/** Reports each storage that holds templates and is inactive on an online node. */
export function listStorageProblems({ id: clusterId, inactiveStorages }: ClusterEvaluation): Problem[] {
  return [...Map.groupBy(inactiveStorages, ({ name }) => name)].map(([name, group]) => {
    const nodes = group.map(({ node }) => node);
    return createProblem(
      { clusterId, nodes },
      {
        kind: 'UNAVAILABLE',
        code: 'STORAGE_INACTIVE',
        severity: 'WARNING',
        subject: `storage ${name}`,
        title: 'Storage inactive',
        message: `Storage ${name} is not active on ${nodes.join(', ')}, so its templates cannot be cloned there. Mount, import or enable it`,
        remedy: { commands: nodes.map((node) => onNode(node, `pvesm status --storage ${quoteShell(name)}`)) },
      },
    );
  });
}
