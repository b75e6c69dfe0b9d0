/** Reports the names that the originals of several pools have (see `placements/contested-names.ts`). */
import { createProblem, type Problem } from '../../domain/problem.ts';
import type { ClusterEvaluation } from '../placements/index.ts';
import { formatGuest } from './problem.ts';

/** Lists one note for each contested name, with the nodes on which it does not select each original. */
export function listContestedNames({ id: clusterId, originals, yieldedNames }: ClusterEvaluation): Problem[] {
  const yielding = originals.flatMap((original) => {
    const nodes = yieldedNames.get(original.vmid);
    return nodes ? { original, nodes } : [];
  });
  return [...Map.groupBy(yielding, ({ original }) => original.name)].map(([name, group]) => {
    const effects = group.map(
      ({ original, nodes }) => `${formatGuest(original)} is not found by that name on ${nodes.join(', ')}`,
    );
    const problem = createProblem(
      { clusterId, nodes: [...new Set(group.flatMap(({ nodes }) => nodes))].sort() },
      {
        kind: 'CONFLICT',
        code: 'SAME_NAME_OTHER_POOL',
        severity: 'INFO',
        subject: 'templates',
        title: 'Same name in several pools',
        discriminator: name,
        message: `Templates in different pools are named ${name}, so ${effects.join(', and ')}. Move them into one pool if they are copies or builds of one template. Otherwise, rename all but one`,
      },
    );
    return { ...problem, templateName: name };
  });
}
