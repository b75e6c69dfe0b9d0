/** Applies the rules of families, names, copies and removals to a model in memory. It is pure. */
import type { AppliedTags } from '../../../../prisma/types.ts';
import { isRevoked } from '../../../inventory/revocations.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { reconcileModel, describeModel, withoutTemplates, type FamilyModel } from '../../families/index.ts';
import { predictNamesAndTags } from '../../names/index.ts';
import {
  describeProfiledRows,
  evaluateCluster,
  toSnapshotFamily,
  type ClusterEvaluation,
  type ClusterSnapshot,
  type Evaluation,
  type FamilyRow,
} from '../../placements/index.ts';
import type { GateRecords } from '../../removals/index.ts';
import { predictCopies } from './copies.ts';
import { predictDeletions, type Deletion } from './deletions.ts';

export interface ClusterModel {
  /** Its templates are ignored in favor of `rows`. */
  readonly snapshot: ClusterSnapshot;
  /** Includes the missing templates. */
  readonly rows: readonly TemplateRow[];
  readonly appliedTags: readonly AppliedTags[];
  readonly gate: GateRecords;
  /** See `PolicyTrial`. */
  readonly replacedVmids?: readonly number[];
  /** Whether the cluster stays as it is. Otherwise, a paused cluster counts as resumed. */
  readonly isStopped?: boolean;
}

export interface Model {
  /** In epoch milliseconds. */
  readonly now: number;
  readonly databaseId: string;
  /** The evaluation of what is stored. It stands in for the clusters that are not modelled. */
  readonly stored: Evaluation;
  readonly families: FamilyModel;
  readonly clusters: readonly ClusterModel[];
  /** The deletions that have happened or are scheduled, by template ID. */
  readonly deletions: ReadonlyMap<number, Deletion>;
}

/** Each stage returns the next model, or undefined if it has nothing to do. The order is that of a server. */
const stages: readonly ((model: Model, evaluation: Evaluation) => Model | undefined)[] = [
  reconcileFamilies,
  writeNames,
  makeCopies,
  removeTemplates,
];

/** Returns the model after the first stage that has work, or undefined if the model has settled. */
export function advance(model: Model): Model | undefined {
  const evaluation = evaluate(model);
  return stages
    .values()
    .map((stage) => stage(model, evaluation))
    .find((next) => next !== undefined);
}

function evaluate(model: Model): Evaluation {
  const { now, stored, families } = model;
  const catalog = {
    ...stored,
    families: families.rows.map((row) => toSnapshotFamily(row, listLastMoves(row, model), model)),
    revoked: new Set([...families.revocations].flatMap(([build, row]) => (isRevoked(row, now) ? build : []))),
  };
  const clusters = stored.clusters.map((unchanged) => {
    const cluster = model.clusters.find(({ snapshot }) => snapshot.id === unchanged.id);
    return cluster ? evaluateCluster(toIdleSnapshot(cluster, now), catalog) : unchanged;
  });
  return { ...catalog, clusters };
}

/** Infers the last move of each channel from the stored evaluation, and from where the channel points now. */
function listLastMoves(row: FamilyRow, { stored, databaseId }: Model) {
  const family = stored.families.find(({ id }) => id === row.id);
  return (family?.channels ?? []).map(({ name, versionId, previous }) => {
    const hasMoved = row.channels.some((channel) => channel.name === name && channel.versionId !== versionId);
    return {
      channel: name,
      fromVersion: hasMoved ? (family?.versions.find(({ id }) => id === versionId)?.name ?? null) : previous,
      databaseId: family?.confirmedChannels?.includes(name) ? databaseId : null,
    };
  });
}

/** Describes a cluster between two runs, in which no failure delays the next one. */
function toIdleSnapshot({ snapshot, rows, appliedTags }: ClusterModel, now: number): ClusterSnapshot {
  return {
    ...snapshot,
    templates: rows.filter(({ state }) => state !== 'MISSING'),
    ...describeProfiledRows(rows, now),
    recorded: new Set(appliedTags.map(({ vmid, generation }) => `${vmid} ${generation}`)),
    blockers: snapshot.blockers.filter(({ kind }) => kind === 'BLOCKED'),
    steps: [],
    failures: [],
    dueWork: [],
    newWork: undefined,
    isReplicating: false,
  };
}

function reconcileFamilies(model: Model, evaluation: Evaluation): Model | undefined {
  const next = reconcileModel(model.families, evaluation, model.now);
  if (!next) return undefined;
  const clusters = model.clusters.map((cluster) => ({ ...cluster, rows: cluster.rows.map(next.assign) }));
  return { ...model, families: next.model, clusters };
}

/** Lists the clusters in which Template Hub acts, each with its evaluation. */
function listActiveClusters(model: Model, { clusters }: Evaluation): [ClusterModel, ClusterEvaluation][] {
  return model.clusters.flatMap((cluster) => {
    const evaluation = clusters.find(({ id }) => id === cluster.snapshot.id);
    return evaluation && !cluster.isStopped ? [[cluster, evaluation]] : [];
  });
}

function changeClusters(
  model: Model,
  evaluation: Evaluation,
  change: (cluster: ClusterModel, evaluation: ClusterEvaluation) => Partial<ClusterModel> | undefined,
): Model | undefined {
  const changes = new Map(
    listActiveClusters(model, evaluation).map(([cluster, own]) => [cluster, change(cluster, own)]),
  );
  if (changes.values().every((changed) => changed === undefined)) return undefined;
  return { ...model, clusters: model.clusters.map((cluster) => ({ ...cluster, ...changes.get(cluster) })) };
}

function writeNames(model: Model, all: Evaluation): Model | undefined {
  return changeClusters(model, all, ({ rows, appliedTags }, evaluation) => {
    const { changes, records } = predictNamesAndTags(
      { rows, records: appliedTags, revocations: model.families.revocations },
      { evaluation, findFamily: describeModel(model.families, evaluation.id, model.now).findTags },
    );
    if (changes.size === 0) return undefined;
    return { rows: rows.map((row) => ({ ...row, ...changes.get(row.id) })), appliedTags: records };
  });
}

function makeCopies(model: Model, all: Evaluation): Model | undefined {
  return changeClusters(model, all, ({ rows, replacedVmids = [] }, evaluation) => {
    const next = predictCopies({ rows, replacedVmids }, evaluation, model.now);
    return next && { rows: next };
  });
}

function removeTemplates(model: Model, all: Evaluation): Model | undefined {
  const { now } = model;
  const found = listActiveClusters(model, all).flatMap(([{ rows, gate }, evaluation]) => {
    const { findRemovalDate, families, findFamily } = describeModel(model.families, evaluation.id, now);
    const records = {
      ...gate,
      now,
      families,
      findFamily,
      revoked: all.revoked,
      rows: rows.filter(({ state }) => state !== 'MISSING'),
      originals: gate.originals.filter(({ id }) => !isDone(model.deletions.get(id), now)),
    };
    return predictDeletions(records, evaluation, findRemovalDate);
  });
  const added = found.filter(([id]) => !model.deletions.has(id));
  const due = new Set(found.flatMap(([id, deletion]) => (isDone(deletion, now) ? id : [])));
  if (added.length + due.size === 0) return undefined;
  return {
    ...model,
    deletions: new Map([...model.deletions, ...added]),
    families: withoutTemplates(model.families, due),
    clusters: model.clusters.map((cluster) => ({
      ...cluster,
      rows: cluster.rows.filter(({ id }) => !due.has(id)),
    })),
  };
}

/** Returns whether a template is gone. One that needs approval stays in the model, as it does in Proxmox. */
function isDone(deletion: Deletion | undefined, now: number): boolean {
  return deletion !== undefined && !deletion.needsApproval && deletion.at <= now;
}
