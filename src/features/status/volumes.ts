import { onNode } from '../../domain/host-commands.ts';
import { createProblem } from '../../domain/problem.ts';
import { readLeftVolumes } from '../../guests/index.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ProblemSource } from './problem.ts';

/** Reports each unused volume that a step found. Its own subject keeps a full storage from replacing it. */
export const readVolumeProblems: ProblemSource = async ({ prisma }, clusterIds) =>
  (await readLeftVolumes(prisma, clusterIds)).map(({ clusterId, node, volume, isProven }) =>
    createProblem(
      { clusterId, node },
      {
        kind: 'DEGRADED',
        code: 'UNREFERENCED_VOLUMES',
        severity: 'ERROR',
        subject: 'volumes',
        discriminator: `${node}/${volume}`,
        title: isProven ? 'Volume left behind' : 'Volume of unknown origin',
        message: isProven
          ? `An interrupted copy left volume ${volume} on ${node}. No guest in this cluster uses it, and it takes space until it is deleted`
          : `No guest in this cluster uses volume ${volume} on ${node}, and its origin is unknown. Delete it only if nobody needs its data`,
        remedy: { commands: [onNode(node, `pvesm free ${quoteShell(volume)}`)] },
      },
    ),
  );
