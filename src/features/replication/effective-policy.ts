import { isDeepStrictEqual } from 'node:util';
import type { ReplicationPolicy as StoredPolicy } from '../../../prisma/types.ts';
import { assertUnchanged, type Confirmed } from '../../domain/confirmation.ts';
import { digest } from '../../lib/digest.ts';
import type { Database } from '../../store/database.ts';
import {
  inQuietHours,
  replicationPolicySchema,
  storedPolicySchema,
  type EffectivePolicy,
  type ReplicationPolicy,
} from '../placements/index.ts';
import type { ReplicationRuntime, ReplicatorOptions } from './runtime.ts';

/** The stored policies, and those from the clusters file. */
type PolicySources = Pick<ReplicatorOptions, 'store' | 'policies' | 'logger'>;

/** Returns a cluster's effective policy, with `paused` set if the cluster itself is paused. */
export async function readPolicy(engine: PolicySources, clusterId: string): Promise<ReplicationPolicy> {
  const stored = await engine.store.prisma.replicationPolicy.findUnique({ where: { clusterId } });
  return applyPause(engine, clusterId, choosePolicy(engine, clusterId, stored).policy);
}

/**
 * Returns the effective policy of each configured cluster, by cluster ID. A stored policy replaces the policy
 * in the clusters file, except that a pause in either one applies. If neither exists, the defaults apply. An
 * invalid stored policy is logged and ignored.
 */
export async function readPolicies(
  engine: ReplicationRuntime,
  clusterIds: readonly string[],
): Promise<Map<string, EffectivePolicy>> {
  const configuredIds = clusterIds.filter((id) => engine.clusters.has(id));
  const rows = await engine.store.prisma.replicationPolicy.findMany({
    where: { clusterId: { in: configuredIds } },
  });
  const stored = new Map(rows.map((row) => [row.clusterId, row]));
  return new Map(configuredIds.map((id) => [id, choosePolicy(engine, id, stored.get(id) ?? null)]));
}

export function digestPolicy({ source, policy }: EffectivePolicy): string {
  return digest([source, policy]);
}

/** Checks, in the transaction that replaces a policy, that it is the one that the user saw. @throws {HubError} `STATE_CHANGED` */
export async function assertSamePolicy(
  engine: PolicySources,
  database: Database,
  request: Confirmed & { readonly clusterId: string },
): Promise<void> {
  const { clusterId } = request;
  const stored = await database.replicationPolicy.findUnique({ where: { clusterId } });
  assertUnchanged(
    request,
    digestPolicy(choosePolicy(engine, clusterId, stored)),
    `The policy of cluster ${clusterId}`,
  );
}

/** Returns the policy with `paused` set if the cluster is paused. */
export async function applyPause(
  { store: { prisma } }: PolicySources,
  clusterId: string,
  policy: ReplicationPolicy,
): Promise<ReplicationPolicy> {
  const row = await prisma.cluster.findUnique({ where: { id: clusterId }, select: { paused: true } });
  return row?.paused ? { ...policy, paused: true } : policy;
}

/** Returns a stored policy with `paused` set if the clusters file pauses the cluster. */
export function applyFilePause(
  engine: PolicySources,
  clusterId: string,
  policy: ReplicationPolicy,
): ReplicationPolicy {
  const { paused } = replicationPolicySchema.parse(engine.policies?.get(clusterId) ?? {});
  return paused ? { ...policy, paused } : policy;
}

/** Returns a warning if a stored policy overrides the policy in a cluster's entry in the clusters file. */
export function listOverrideWarnings(
  { id, replication }: { readonly id: string; readonly replication?: unknown },
  effective: ReplicationPolicy | undefined,
): string[] {
  if (replication === undefined || effective === undefined) return [];
  const file = replicationPolicySchema.parse(replication);
  const applied = { ...effective, paused: effective.paused || file.paused };
  const keys = replicationPolicySchema
    .keyof()
    .options.filter((key) => !isDeepStrictEqual(file[key], applied[key]));
  if (keys.length === 0) return [];
  const pause = file.paused ? ' The pause in the file still applies.' : '';
  return [
    `The stored replication policy of cluster ${id} overrides the clusters file (${keys.join(', ')}).${pause} To use the file, run: template-hub replicate policy reset ${id}`,
  ];
}

export async function isPausedOrQuiet(engine: ReplicationRuntime, clusterId: string): Promise<boolean> {
  const policy = await readPolicy(engine, clusterId);
  return policy.paused || inQuietHours(policy, engine.clock.now());
}

/** @param stored - Null gives the policy of the clusters file, or the default. */
export function choosePolicy(
  engine: PolicySources,
  clusterId: string,
  stored: StoredPolicy | null,
): EffectivePolicy {
  const policy = stored === null ? undefined : parseStored(engine, stored);
  if (stored !== null && policy !== undefined) {
    return {
      clusterId,
      policy: applyFilePause(engine, clusterId, policy),
      source: 'STORED',
      storedAt: stored.updatedAt,
    };
  }
  const configured = engine.policies?.get(clusterId);
  const source = configured === undefined ? 'DEFAULT' : 'CLUSTERS_FILE';
  return { clusterId, policy: replicationPolicySchema.parse(configured ?? {}), source };
}

function parseStored(engine: PolicySources, stored: StoredPolicy): ReplicationPolicy | undefined {
  const parsed = storedPolicySchema.safeParse(JSON.parse(stored.policy));
  if (parsed.success) return parsed.data;
  const { clusterId } = stored;
  engine.logger.warn(
    { clusterId, issues: parsed.error.issues },
    'Ignoring the invalid stored replication policy; using the configured policy instead',
  );
  return undefined;
}
