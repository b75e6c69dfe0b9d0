import { isDeepStrictEqual } from 'node:util';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Clock } from '../../lib/clock.ts';
import { readDatabaseId } from '../../store/database-id.ts';
import type { Store } from '../../store/store.ts';
import { listOperatorBuilds } from '../builds/index.ts';
import {
  loadFamilyLookup,
  readFamilyModel,
  readGateFamilies,
  withDefinition,
  type FamilyMember,
  type FamilyModel,
  type FamilySpec,
} from '../families/index.ts';
import { readClusterEvaluation, readClusterState, readEvaluation } from '../placements/index.ts';
import { readGateRecords } from '../removals/index.ts';
import type { PolicyTrial } from '../replication/index.ts';
import { listEffects, type Effect } from './plan/effects.ts';
import type { ClusterModel, Model } from './plan/forecast.ts';

interface PreviewContext {
  readonly store: Store;
  readonly clock: Clock;
}

/** Lists the effects of a policy in the clusters of the store's access scope. */
export async function previewPolicyEffects(context: PreviewContext, trial: PolicyTrial): Promise<Effect[]> {
  const { clusterId, policy, blockers, replacedVmids } = trial;
  // The editor also previews the saved policy, for its plan.
  if (isDeepStrictEqual(policy, (await readClusterEvaluation(context, clusterId))?.policy)) return [];
  const stored = await readModel(context, { clusterIds: [clusterId] });
  const change = (model: Model, edit: (cluster: ClusterModel) => Partial<ClusterModel>): Model => ({
    ...model,
    clusters: model.clusters.map((cluster) =>
      cluster.snapshot.id === clusterId ? { ...cluster, ...edit(cluster) } : cluster,
    ),
  });
  const before = change(stored, ({ snapshot }) => ({
    replacedVmids,
    isStopped: (snapshot.isPaused || snapshot.policy.paused) && !policy.paused,
  }));
  const scanned = new Map<number, TemplateRow>(trial.rows.map((row) => [row.id, row]));
  const after = change(stored, ({ snapshot, rows }) => ({
    replacedVmids,
    snapshot: { ...snapshot, policy, blockers },
    rows: rows.map((row) => {
      // Only the judgement of a row depends on the policy. Its name and version may be newer than the scan.
      const { name, assignedName, tags, versionId } = row;
      return { ...(scanned.get(row.id) ?? row), name, assignedName, tags, versionId };
    }),
  }));
  return listVisibleEffects(context, { before, after });
}

/** Lists the effects of a family's definition. `members` are the originals that it matches. */
export async function previewFamilyEffects(
  context: PreviewContext,
  spec: FamilySpec,
  members: readonly FamilyMember[],
): Promise<Effect[]> {
  const clusterIds = members.map(({ clusterId }) => clusterId);
  const before = await readModel(context, { clusterIds, family: spec.name });
  return listVisibleEffects(context, {
    before,
    after: { ...before, families: withDefinition(before.families, spec) },
  });
}

async function listVisibleEffects({ store }: PreviewContext, models: Record<'before' | 'after', Model>) {
  const visible = store.scope?.clusters;
  return (await listEffects(models)).filter(({ clusterId }) => visible?.includes(clusterId) ?? true);
}

interface Subject {
  readonly clusterIds: readonly string[];
  readonly family?: string;
}

async function readModel({ store: scoped, clock }: PreviewContext, subject: Subject): Promise<Model> {
  const store = scoped.unscoped ?? scoped;
  const context = { store, clock, inputs: { readGateFamilies, loadFamilyLookup, listOperatorBuilds } };
  const now = clock.now();
  const families = await readFamilyModel(store.prisma, now);
  const evaluation = await readEvaluation(context);
  const clusters: ClusterModel[] = [];
  for (const clusterId of listAffectedClusters(families, subject)) {
    const where = { clusterId };
    clusters.push({
      snapshot: (await readClusterState(context, clusterId)).snapshot,
      rows: await store.prisma.template.findMany({ where, orderBy: { id: 'asc' } }),
      appliedTags: await store.prisma.appliedTags.findMany({ where }),
      gate: await readGateRecords(context, clusterId),
    });
  }
  const databaseId = await readDatabaseId(store);
  return { now, databaseId, stored: evaluation, families, clusters, deletions: new Map() };
}

/** Lists the subject's clusters, and all that share a family with it, because a channel moves in all of them. */
function listAffectedClusters({ rows, originals, detached }: FamilyModel, subject: Subject): string[] {
  const members = Map.groupBy([...originals, ...detached], ({ versionId }) => versionId);
  const related = rows.flatMap(({ name, versions }) => {
    const ids = versions
      .flatMap(({ id }) => members.get(id) ?? [])
      .flatMap(({ clusterId }) => clusterId ?? []);
    return name === subject.family || ids.some((id) => subject.clusterIds.includes(id)) ? ids : [];
  });
  return [...new Set([...subject.clusterIds, ...related])].sort();
}
