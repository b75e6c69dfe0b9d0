/**
 * The families in memory, for a preview (see `features/previews`). The rules are those of the reconciler, and only
 * the writes of `state-writer.ts` are imitated.
 */
import type { FamilyChannel, FamilyVersion } from '../../../prisma/types.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Database } from '../../store/database.ts';
import type { Evaluation, FamilyRow } from '../placements/index.ts';
import { apiFamilyPriority } from './definitions.ts';
import {
  computeDiff,
  isEmptyDiff,
  readFamilyRecords,
  type FamilyDiff,
  type FamilyRecords,
} from './difference.ts';
import { toGateFamily } from './gate-facts.ts';
import { createFamilyTagLookup } from './naming-inputs.ts';
import { latestChannel } from './plan/channels.ts';
import { computeCoverage, type DesiredFamily } from './plan/desired-state.ts';
import { computeRemovalDate, dayMs, rollbackWindowMs } from './plan/retention.ts';
import { createFamilyLookup, priorityOrder, type StoredFamily } from './repository.ts';
import { formatFamily, parseStoredFamily, type FamilySpec } from './spec.ts';

export interface FamilyModel extends Omit<FamilyRecords, 'families'> {
  /** All families, including the dormant ones, in priority order. */
  readonly rows: readonly FamilyRow[];
  /** The last ID that was given to a new record. These IDs are negative, so that no stored record has them. */
  readonly lastId: number;
}

export async function readFamilyModel(database: Database, now: number): Promise<FamilyModel> {
  const rows = await database.family.findMany({
    orderBy: priorityOrder,
    include: { versions: { orderBy: { id: 'asc' } }, channels: { orderBy: { name: 'asc' } } },
  });
  return { ...(await readFamilyRecords(database, now)), rows, lastId: 0 };
}

/** Returns the model as `storeFamily` would leave it. */
export function withDefinition(model: FamilyModel, spec: FamilySpec): FamilyModel {
  const { name } = spec;
  const lastId = model.lastId - 1;
  const stored = model.rows.find((row) => row.name === name);
  const saved = {
    ...(stored ?? { id: lastId, name, warnings: '[]', versions: [], channels: [] }),
    spec: formatFamily(spec),
    priority: apiFamilyPriority,
    fromFile: false,
    dormant: false,
  };
  const rows = stored ? model.rows.map((row) => (row === stored ? saved : row)) : [...model.rows, saved];
  return { ...model, lastId, rows: rows.toSorted((a, b) => a.priority - b.priority) };
}

/** Returns the model without the templates that have been deleted, by their IDs. */
export function withoutTemplates(model: FamilyModel, ids: ReadonlySet<number>): FamilyModel {
  return {
    ...model,
    originals: model.originals.filter(({ id }) => !ids.has(id)),
    detached: model.detached.filter(({ id }) => !ids.has(id)),
  };
}

/**
 * Makes one pass of the reconciler at `now` (epoch milliseconds).
 *
 * @returns The new model, and a function that gives a template its new `versionId`. Undefined if nothing changes.
 */
export function reconcileModel(model: FamilyModel, evaluation: Evaluation, now: number) {
  const diff = computeDiff({ ...model, families: listActive(model) }, computeCoverage(evaluation), { now });
  if (isEmptyDiff(diff)) return undefined;
  let { lastId } = model;
  const createId = () => (lastId -= 1);
  const rows = model.rows.map((row) => {
    const desired = diff.changed.find(({ family }) => family.id === row.id);
    return markKept(desired ? applyDesired(row, desired, { createId, now }) : row, diff);
  });
  const findVersion = (family?: string, version?: string) =>
    rows.find(({ name }) => name === family)?.versions.find(({ name }) => name === version)?.id ?? null;
  const versionIds = new Map([
    ...diff.moved.map(
      ({ original, family, version }) => [original.id, findVersion(family, version)] as const,
    ),
    ...diff.replicas.map(({ id, versionId }) => [id, versionId] as const),
  ]);
  const remaining = new Set(rows.flatMap(({ versions }) => versions.map(({ id }) => id)));
  const assign = <Row extends Pick<TemplateRow, 'id' | 'versionId'>>(row: Row): Row => {
    const wanted = versionIds.has(row.id) ? versionIds.get(row.id) : row.versionId;
    const versionId = wanted && remaining.has(wanted) ? wanted : null;
    return versionId === row.versionId ? row : { ...row, versionId };
  };
  const notices = new Map([
    ...[...model.notices].filter(([id]) => !diff.removals.removed.includes(id)),
    ...diff.removals.added.map(({ templateId, ...notice }) => [templateId, notice] as const),
  ]);
  const originals = model.originals.map(assign);
  return {
    model: { ...model, rows, lastId, notices, originals, detached: model.detached.map(assign) },
    assign,
  };
}

const blankVersion = {
  keptByRules: null,
  revokedByAdmin: false,
  revokesLater: false,
  revokedReason: null,
  revokedBy: null,
};

function applyDesired(
  row: FamilyRow,
  desired: DesiredFamily,
  { createId, now }: { createId: () => number; now: number },
): FamilyRow {
  const versions = desired.versions.map(
    ({ id, name, builds, firstSeenAt, readySince, retiredAt, revokedFrom }): FamilyVersion => ({
      ...(row.versions.find((stored) => stored.id === id) ?? {
        ...blankVersion,
        id: createId(),
        familyId: row.id,
      }),
      name,
      builds,
      firstSeenAt,
      readySince,
      retiredAt,
      revokedFrom,
    }),
  );
  const latest: FamilyChannel = {
    id: createId(),
    familyId: row.id,
    name: latestChannel,
    movedAt: new Date(now),
    ...row.channels.find(({ name }) => name === latestChannel),
    versionId: versions.find(({ name }) => name === desired.latest)?.id ?? null,
  };
  const channels = [...row.channels.filter(({ name }) => name !== latestChannel), latest];
  return { ...row, versions, channels, warnings: JSON.stringify(desired.warnings) };
}

function markKept(row: FamilyRow, { kept }: FamilyDiff): FamilyRow {
  const mark = kept.find(({ familyId }) => familyId === row.id);
  if (!mark) return row;
  const versions = row.versions.map((version) =>
    mark.names.includes(version.name) ? { ...version, keptByRules: mark.keptByRules } : version,
  );
  return { ...row, versions };
}

function listActive({ rows }: FamilyModel): StoredFamily[] {
  return rows.flatMap((row) => (row.dormant ? [] : { ...row, spec: parseStoredFamily(row.spec) }));
}

/** Returns what the names and the removal gate of a cluster need to know about families at `now`. */
export function describeModel(model: FamilyModel, clusterId: string, now: number) {
  const active = listActive(model);
  const specs = new Map(
    active.flatMap(({ spec, versions }) => versions.map(({ id }) => [id, spec] as const)),
  );
  return {
    families: model.rows.map(toGateFamily),
    findFamily: createFamilyLookup(
      active.map(({ spec }) => spec),
      clusterId,
    ),
    findTags: createFamilyTagLookup(active, now),
    /** Returns when retention deletes an original, if it does. */
    findRemovalDate: ({ id, versionId }: Pick<TemplateRow, 'id' | 'versionId'>): Date | undefined => {
      const [notice, spec] = [model.notices.get(id), specs.get(versionId ?? 0)];
      return notice && spec && computeRemovalDate(spec, notice);
    },
  };
}

/** Lists the times at which a waiting period of the named families ends, in epoch milliseconds. */
export function listDeadlines(model: FamilyModel, names: ReadonlySet<string>): number[] {
  const after = (start: Date | null, delayMs: number) => (start ? [start.getTime() + delayMs] : []);
  return listActive(model)
    .filter(({ name }) => names.has(name))
    .flatMap(({ id, spec, versions }) => [
      ...model.recentMoves.flatMap(({ familyId, at }) =>
        familyId === id ? after(at, rollbackWindowMs) : [],
      ),
      ...versions.flatMap(({ firstSeenAt, readySince, retiredAt }) => [
        // A version is kept up to and including its last moment.
        ...(spec.keep.days === undefined ? [] : after(firstSeenAt, spec.keep.days * dayMs + 1)),
        ...after(readySince, spec.latestAfterMinutes * 60_000),
        ...after(retiredAt, spec.graceDays * dayMs),
      ]),
    ]);
}
