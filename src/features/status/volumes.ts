import { readLeftVolumes } from '../../guests/index.ts';
import { createProblem } from '../../lib/problem.ts';
import { onNode, quoteShell } from '../../lib/shell.ts';
import type { ProblemSource } from './problem.ts';

/** Reports each volume that a copy left behind. Its own subject keeps a full storage from replacing it. */
export const readVolumeProblems: ProblemSource = async ({ prisma }, clusterIds) =>
  (await readLeftVolumes(prisma, clusterIds)).map(({ clusterId, node, volume }) =>
    createProblem(
      { clusterId, node },
      {
        kind: 'DEGRADED',
        code: 'UNREFERENCED_VOLUMES',
        severity: 'ERROR',
        subject: 'volumes',
        discriminator: `${node}/${volume}`,
        title: 'Volume left behind',
        message: `An interrupted copy left volume ${volume} on ${node}. No guest in this cluster uses it, and it takes space until it is deleted`,
        remedy: { commands: [onNode(node, `pvesm free ${quoteShell(volume)}`)] },
      },
    ),
  );
