import type { Confirmed } from '../../domain/confirmation.ts';
import {
  getCluster,
  runIdempotent,
  wakeWorker,
  type EngineCluster,
  type JobRuntime,
} from '../../jobs/index.ts';
import { HubError } from '../../lib/hub-error.ts';
import { listScheduleWarnings, validatePolicy, type ReplicationPolicy } from '../placements/index.ts';
import {
  applyFilePause,
  applyPause,
  assertSamePolicy,
  choosePolicy,
  digestPolicy,
  readPolicies,
  readPolicy,
} from './effective-policy.ts';
import { previewPolicy } from './plan-preview.ts';
import { checkPolicy } from './policy-checks.ts';
import type { ReplicationRuntime } from './runtime.ts';
import type { PolicyChange, PolicyChangeResult } from './types.ts';

/**
 * Stores a policy that replaces the one in the clusters file, but cannot lift a pause in that file. A dry run
 * stores nothing and returns the resulting plan.
 *
 * @throws {InvalidPolicyError}
 * @throws {JobError} `CLUSTER_NOT_FOUND`, `IDEMPOTENCY_CONFLICT`
 */
export async function setPolicy(
  engine: ReplicationRuntime,
  change: PolicyChange,
): Promise<PolicyChangeResult> {
  const { clusterId, dryRun = false } = change;
  const cluster = getCluster(engine, clusterId);
  const replaced = await readPolicy(engine, clusterId);
  const policy = validatePolicy(change.policy, replaced);
  const effective = applyFilePause(engine, clusterId, policy);
  const pauseWarnings =
    effective.paused === policy.paused
      ? []
      : [`Replication of ${clusterId} stays paused until you remove "paused: true" from the clusters file`];
  const warnings = [...pauseWarnings, ...listScheduleWarnings(policy)];
  const result = { clusterId, policy: effective, source: 'STORED' } as const;
  const check = async () => [
    ...warnings,
    ...(await checkPolicy(engine, cluster, { policy, replaced, dryRun })),
  ];
  if (dryRun) {
    const preview = await previewPolicy(engine, cluster, await applyPause(engine, clusterId, effective));
    return { ...result, ...preview, warnings: [...new Set([...(await check()), ...preview.plan.warnings])] };
  }
  const storedAt = await storePolicy(engine, { ...change, policy });
  requestPlanRefresh(engine, cluster);
  return { ...result, storedAt, warnings: await check() };
}

/** Stores the effective policy with the given names added to `templates.exclude`. */
export async function excludeTemplates(
  engine: ReplicationRuntime,
  clusterId: string,
  added: readonly string[],
): Promise<void> {
  const current = (await readPolicies(engine, [clusterId])).get(clusterId);
  if (!current) return;
  const { policy } = current;
  const { include, exclude } = policy.templates;
  if (added.every((name) => exclude.names.includes(name))) return;
  const names = [...new Set([...exclude.names, ...added])];
  try {
    await setPolicy(engine, {
      clusterId,
      policy: { ...policy, templates: { include, exclude: { ...exclude, names } } },
      expectedDigest: digestPolicy(current),
    });
  } catch (error) {
    if (!(error instanceof HubError) || error.code !== 'STATE_CHANGED') throw error;
    // Another policy was saved in the meantime, so add the names to that one.
    await excludeTemplates(engine, clusterId, added);
  }
}

/** Makes the cluster's worker plan again, so that placement statuses reflect the new policy. */
function requestPlanRefresh(engine: ReplicationRuntime, cluster: EngineCluster): void {
  cluster.hasNewPolicy = true;
  void wakeWorker(engine, cluster.id);
}

async function storePolicy(
  engine: ReplicationRuntime,
  { clusterId, policy, idempotencyKey, expectedDigest }: PolicyChange & { policy: ReplicationPolicy },
): Promise<Date> {
  const options = { key: idempotencyKey, mutation: 'setReplicationPolicy', input: { clusterId, policy } };
  const [storedAt] = await runIdempotent(engine, options, async (database) => {
    await assertSamePolicy(engine, database, { clusterId, expectedDigest });
    const now = engine.clock.now();
    const data = { policy: JSON.stringify(policy), updatedAt: new Date(now) };
    await database.replicationPolicy.upsert({
      where: { clusterId },
      create: { clusterId, ...data },
      update: data,
    });
    engine.logger.info({ clusterId, policy }, 'Replication policy stored');
    // A repeated request returns the original timestamp.
    return [now];
  });
  return new Date(storedAt ?? engine.clock.now());
}

/**
 * Deletes the stored policy, if any, so that the clusters file applies again. A dry run only previews that.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 */
export async function resetPolicy(
  engine: ReplicationRuntime,
  clusterId: string,
  request: Confirmed & { dryRun?: boolean | null } = {},
): Promise<PolicyChangeResult> {
  const cluster = getCluster(engine, clusterId);
  const effective = choosePolicy(engine, clusterId, null);
  if (request.dryRun) {
    const { policy } = effective;
    const preview = await previewPolicy(engine, cluster, await applyPause(engine, clusterId, policy));
    const edit = { policy, replaced: await readPolicy(engine, clusterId), dryRun: true };
    return { ...effective, ...preview, warnings: await checkPolicy(engine, cluster, edit) };
  }
  const { count } = await engine.store.transaction(async (database) => {
    await assertSamePolicy(engine, database, { ...request, clusterId });
    return database.replicationPolicy.deleteMany({ where: { clusterId } });
  });
  if (count > 0) engine.logger.info({ clusterId }, 'Deleted the stored replication policy');
  requestPlanRefresh(engine, cluster);
  return effective;
}

/**
 * Pauses a cluster's replication, or resumes it if `pause` is null.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 */
export async function setPaused(
  engine: JobRuntime,
  clusterId: string,
  pause: { readonly by?: string } | null,
): Promise<void> {
  getCluster(engine, clusterId);
  const paused = pause !== null;
  // Pausing again keeps the original time and actor.
  await engine.store.prisma.cluster.updateMany({
    where: { id: clusterId, paused: !paused },
    data: {
      paused,
      pausedAt: paused ? new Date(engine.clock.now()) : null,
      pausedBy: pause?.by ?? null,
    },
  });
  engine.logger.info({ clusterId, paused }, paused ? 'Replication paused' : 'Replication resumed');
  await wakeWorker(engine, clusterId);
}
