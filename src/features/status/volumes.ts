import { onNode } from '../../domain/host-commands.ts';
import { createProblem } from '../../domain/problem.ts';
import { readLeftoverVolumes, type LeftoverVolume } from '../../guests/index.ts';
import { quoteShell } from '../../lib/shell.ts';
import { addSentence, type ProblemSource } from './problem.ts';

/** Reports each unused volume that a step found. Its own subject keeps a full storage from replacing it. */
export const readVolumeProblems: ProblemSource = async ({ prisma }, clusterIds) =>
  (await readLeftoverVolumes(prisma, clusterIds)).map(({ clusterId, node, volume, isProven, error }) =>
    createProblem(
      { clusterId, node },
      {
        kind: 'DEGRADED',
        code: 'UNREFERENCED_VOLUMES',
        severity: 'ERROR',
        subject: 'volumes',
        discriminator: `${node}/${volume}`,
        title: isProven ? 'Volume left behind' : 'Volume of unknown origin',
        message: (isProven ? describeLeftVolume : describeUnknownVolume)({ node, volume, error }),
        remedy: { commands: [onNode(node, `pvesm free ${quoteShell(volume)}`)] },
      },
    ),
  );

function describeLeftVolume({
  node,
  volume,
  error,
}: Pick<LeftoverVolume, 'node' | 'volume' | 'error'>): string {
  const text = `An interrupted copy left volume ${volume} on ${node}. No guest in this cluster uses it, and it takes space until it is deleted`;
  return error === undefined ? text : addSentence(text, `Template Hub could not delete it: ${error}`);
}

function describeUnknownVolume({
  node,
  volume,
  error,
}: Pick<LeftoverVolume, 'node' | 'volume' | 'error'>): string {
  const text = `No guest in this cluster uses volume ${volume} on ${node}, and its origin is unknown. Delete it only if nobody needs its data`;
  return addSentence(
    text,
    error && `Template Hub could not check whether an interrupted copy left it: ${error}`,
  );
}
