import type { Cluster } from '../../../prisma/generated/sqlite/client.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { reloadHint } from '../../domain/reload.ts';
import type { ProblemSource } from './problem.ts';

const warningMs = 14 * 86_400_000;

export const readExpiryProblems: ProblemSource = async ({ prisma }, clusterIds, clock) => {
  const clusters = await prisma.cluster.findMany({
    where: { id: { in: clusterIds } },
    select: { id: true, pinExpiresAt: true, tokenExpiresAt: true },
  });
  return clusters.flatMap((cluster) => describeExpiry(cluster, clock.now()));
};

/** Warns from two weeks before a pinned certificate or the API token expires. `now` is in epoch milliseconds. */
export function describeExpiry(
  { id: clusterId, pinExpiresAt, tokenExpiresAt }: Pick<Cluster, 'id' | 'pinExpiresAt' | 'tokenExpiresAt'>,
  now: number,
): Problem[] {
  const credentials = [
    {
      end: pinExpiresAt,
      code: 'CERTIFICATE_EXPIRING',
      title: 'Certificate expiring',
      name: 'A pinned certificate',
      advice: 'Its successor is refused until you pin it. Do that after the renewal.',
      remedy: { commands: [`template-hub cluster pin ${clusterId} --replace`] },
    },
    {
      end: tokenExpiresAt,
      code: 'TOKEN_EXPIRING',
      title: 'Token expiring',
      name: 'The API token',
      advice: `Extend the token and its user in Proxmox, or run "template-hub init" with a new token in PVE_TOKEN. ${reloadHint}`,
    },
  ] as const;
  return credentials.flatMap(({ end, name, advice, ...details }) => {
    if (end === null || end.getTime() - now > warningMs) return [];
    const verb = end.getTime() > now ? 'expires' : 'expired';
    const message = `${name} of cluster ${clusterId} ${verb} on ${end.toISOString().slice(0, 10)}. ${advice}`;
    return createProblem({ clusterId }, { ...details, kind: 'DEGRADED', subject: 'cluster', message });
  });
}
