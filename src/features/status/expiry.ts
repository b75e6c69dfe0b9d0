import type { ApiToken, Cluster } from '../../../prisma/types.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { reloadHint } from '../../domain/reload.ts';
import { cliStep, createRemedy } from '../../domain/remedy.ts';
import { shortenName, type ProblemSource } from './problem.ts';
import { createPinRemedy } from './scan-failures.ts';

const dayMs = 86_400_000;
const warningMs = 14 * dayMs;
const recentUseMs = 30 * dayMs;
/** Shorter-lived tokens are meant to expire. The five minutes allow for a client that counts 30 days on its own clock. */
const minLifetimeMs = 30 * dayMs - 5 * 60_000;

const formatDay = (date: Date) => date.toLocaleDateString('en-US', { dateStyle: 'long', timeZone: 'UTC' });

export const readExpiryProblems: ProblemSource = async ({ prisma }, clusterIds, clock) => {
  const clusters = await prisma.cluster.findMany({
    where: { id: { in: clusterIds } },
    select: { id: true, pinExpiresAt: true, tokenExpiresAt: true },
  });
  // The store's access scope returns tokens only to callers who may list them.
  const tokens = await prisma.apiToken.findMany({
    where: { expiresAt: { lte: new Date(clock.now() + warningMs) } },
  });
  return [
    ...clusters.flatMap((cluster) => describeExpiry(cluster, clock.now())),
    ...tokens.flatMap((token) => describeHubTokenExpiry(token, clock.now())),
  ];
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
      remedies: [createPinRemedy(clusterId, 'After the renewal, pin the new certificates')],
    },
    {
      end: tokenExpiresAt,
      code: 'TOKEN_EXPIRING',
      title: 'Token expiring',
      name: 'The API token',
      advice: `Extend the token and its user in Proxmox, or run "template-hub init" with a new token in PVE_TOKEN. ${reloadHint}`,
      remedies: [createRemedy('Extend the token and its user in Proxmox, under Datacenter > Permissions')],
    },
  ] as const;
  return credentials.flatMap(({ end, name, advice, ...details }) => {
    if (end === null || end.getTime() - now > warningMs) return [];
    const verb = end.getTime() > now ? 'expires' : 'expired';
    const message = `${name} of cluster ${clusterId} ${verb} on ${end.toISOString().slice(0, 10)}. ${advice}`;
    const summary = `${name} of cluster ${clusterId} ${verb} on ${formatDay(end)}`;
    return createProblem(
      { clusterId },
      { ...details, kind: 'DEGRADED', subject: 'cluster', summary, message },
    );
  });
}

/** Warns from two weeks before one of Template Hub's own tokens expires, if it is long-lived and was used recently. */
export function describeHubTokenExpiry(
  token: Pick<ApiToken, 'id' | 'name' | 'createdAt' | 'expiresAt' | 'lastUsedAt' | 'revokedAt'>,
  now: number,
): Problem[] {
  const { id, name, createdAt, expiresAt, lastUsedAt, revokedAt } = token;
  const end = expiresAt.getTime();
  const isInUse = revokedAt === null && lastUsedAt !== null && now - lastUsedAt.getTime() <= recentUseMs;
  if (!isInUse || end - now > warningMs || end - createdAt.getTime() < minLifetimeMs) return [];
  const text = `was used recently, and ${end > now ? 'expires' : 'expired'} on ${formatDay(expiresAt)}`;
  const caution = 'Give its client the new secret, because the old one stops working at once';
  const problem = createProblem(
    {},
    {
      kind: 'DEGRADED',
      code: 'HUB_TOKEN_EXPIRING',
      subject: 'tokens',
      discriminator: id,
      title: 'Template Hub token expiring',
      summary: `Token ${id} (${shortenName(name)}) ${text}`,
      message: `Token ${id} (${name}) ${text}. Renew it. ${caution}`,
      remedies: [
        { label: 'Renew the token', caution, steps: [cliStep('token', 'rotate', id, '--expires', '90d')] },
      ],
    },
  );
  return [problem];
}
