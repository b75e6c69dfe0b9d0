import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, shellStep } from '../../domain/remedy.ts';
import { readLeftoverVolumes, type LeftoverVolume } from '../../guests/index.ts';
import { quoteShell } from '../../lib/shell.ts';
import { addSentence, type ProblemSource } from './problem.ts';

/** Reports each unused volume that a step found. Its own subject keeps a full storage from replacing it. */
export const readVolumeProblems: ProblemSource = async ({ prisma }, clusterIds) =>
  (await readLeftoverVolumes(prisma, clusterIds)).map(describeVolume);

function describeVolume({ clusterId, node, volume, isProven, error }: LeftoverVolume): Problem {
  const summary = isProven
    ? `An interrupted copy or removal left volume ${volume} on ${node}. No guest in this cluster uses it, and it takes space until it is deleted`
    : `No guest in this cluster uses volume ${volume} on ${node}, and its origin is unknown`;
  const attempt = isProven ? 'delete it' : 'check whether an interrupted copy left it';
  const deletion = {
    label: 'Delete the volume',
    ...(!isProven && { caution: 'Delete it only if nobody needs its data' }),
    steps: [{ ...shellStep(node, `pvesm free ${quoteShell(volume)}`), isDestructive: true }],
  };
  return createProblem(
    { clusterId, node },
    {
      kind: 'DEGRADED',
      code: 'UNREFERENCED_VOLUMES',
      severity: 'ERROR',
      subject: 'volumes',
      discriminator: `${node}/${volume}`,
      title: isProven ? 'Volume left behind' : 'Volume of unknown origin',
      summary,
      message: addSentence(summary, error && `Template Hub could not ${attempt}: ${error}`),
      remedies: isProven ? [deletion] : [createRemedy('Find out what the volume holds'), deletion],
    },
  );
}
