import type { ChangeKind } from '../../../prisma/generated/sqlite/enums.ts';
import { isReopenedSince } from '../lineage/generation.ts';
import { isImportedVmidReused } from '../lineage/legacy.ts';
import { resolveLineage, type FamilyLookup, type Lineage } from '../lineage/lineage.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import { findChangedColumns, toTemplateColumns, type ScannedColumns } from './columns.ts';

/** One thing that happened to a template; `rowId` is undefined for a row that is yet to be created. */
export interface RowChange {
  kind: ChangeKind;
  rowId: number | undefined;
  vmid: number;
  name: string;
  node: string | null;
  fromNode?: string;
  detail?: string;
}

/** What a scan changes in the store. */
export interface TemplateChanges {
  creates: (Partial<ScannedColumns> & { vmid: number; name: string })[];
  updates: { id: number; columns: Partial<ScannedColumns> }[];
  /** Rows that were seen: their `lastVerifiedAt` moves. */
  verified: number[];
  changes: RowChange[];
}

export interface ReconcileInput {
  observation: ClusterObservation;
  /** The cluster's rows, by id. */
  rows: readonly TemplateRow[];
  /** What rows name the cluster by besides its id. */
  host: string;
  classIds: ReadonlySet<number>;
  /** Without those that are deleted. */
  activeClassIds: ReadonlySet<number>;
  clusterIds: ReadonlySet<string>;
  findFamily?: FamilyLookup;
}

/**
 * What the rows have to become after a scan. Pure. Identity is (cluster, vmid): a template that moved keeps its row.
 * Only what was seen is written, only what is gone for certain becomes MISSING, and nothing is ever deleted.
 */
export function reconcileTemplates(input: ReconcileInput): TemplateChanges {
  const { observation, host, classIds, activeClassIds, clusterIds } = input;
  const rows = input.rows.filter((row) => !isNewer(row, observation.at));
  const byVmid = Map.groupBy(rows, ({ vmid }) => vmid);
  const newer = new Set(input.rows.filter((row) => isNewer(row, observation.at)).map(({ vmid }) => vmid));
  const templates = observation.templates.filter(({ seen, vmid }) => seen && !newer.has(vmid));
  const survivors = new Map(
    templates.map((one) => [one.vmid, choosePrimaryRow(byVmid.get(one.vmid) ?? [], one, host)]),
  );
  const templatesByVmid = new Map(observation.templates.map((template) => [template.vmid, template]));
  const lineages = readLineages(input, survivors, templatesByVmid);
  const gone = new Set(observation.gone);
  const context = { observation, host, classIds, activeClassIds, clusterIds, templatesByVmid };
  const known = new Map(input.rows.map((row) => [row.vmid, survivors.get(row.vmid) ?? row]));

  const result: TemplateChanges = { creates: [], updates: [], verified: [], changes: [] };
  for (const template of templates) {
    const row = survivors.get(template.vmid);
    const lineage = lineages.get(template.vmid) ?? { role: 'original', marked: false };
    const state = computeState({ lineage, row, templatesByVmid, gone, known });
    const columns = toTemplateColumns(template, { row, lineage, state }, context);
    if (row) updateRow(row, columns, result);
    else createRow(template, columns, result);
    const doubles = (byVmid.get(template.vmid) ?? []).filter((other) => other !== row);
    for (const double of doubles) markRowMissing(double, { observation, result, isDuplicate: true });
  }
  for (const { vmid, node, seen } of observation.templates)
    if (!seen)
      for (const row of byVmid.get(vmid) ?? [])
        updateUnobservedRow(row, node, {
          templatesByVmid,
          gone,
          known,
          result,
          sourceReused: lineages.get(vmid)?.sourceReused,
        });
  for (const row of rows) if (gone.has(row.vmid)) markRowMissing(row, { observation, result });
  return result;
}

/** Somebody saw it after this scan began: a scan that took long must not take that back. */
function isNewer({ lastVerifiedAt, imported }: TemplateRow, at: number): boolean {
  return !imported && lastVerifiedAt !== null && lastVerifiedAt.getTime() > at;
}

/** Of several rows of one vmid (left by the predecessor) the one on the real node lives, or else the oldest. */
function choosePrimaryRow(
  rows: readonly TemplateRow[],
  { node }: ObservedTemplate,
  host: string,
): TemplateRow | undefined {
  const here = rows.filter((row) => row.node === node);
  return here.find(({ clusterIp }) => clusterIp === host) ?? here[0] ?? rows[0];
}

function readLineages(
  { observation, rows, findFamily }: ReconcileInput,
  survivors: ReadonlyMap<number, TemplateRow | undefined>,
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>,
): Map<number, Lineage> {
  const unique = new Map(rows.map((row) => [row.vmid, survivors.get(row.vmid) ?? row]));
  const believed = [...unique.values()].map((row) =>
    isRowStale(row, templatesByVmid) ? clearLineage(row) : row,
  );
  const nodes = observation.nodes.map(({ name }) => name);
  return resolveLineage({ templates: observation.templates, rows: believed, nodes, findFamily });
}

/** Whether the template under a row's id is not what the row says, unless its own marker says so again: it has new content. */
function isRowStale(row: TemplateRow, templatesByVmid: ReadonlyMap<number, ObservedTemplate>): boolean {
  const template = templatesByVmid.get(row.vmid);
  if (!template?.seen) return false;
  const { name, details } = template;
  if (row.imported) {
    const source = templatesByVmid.get(row.sourceVmid ?? 0);
    return isImportedVmidReused(row, { name, builtAt: details?.builtAt }, source?.details?.builtAt);
  }
  return details !== undefined && row.generation !== null && row.generation !== details.generation;
}

function clearLineage(row: TemplateRow): TemplateRow {
  return {
    ...row,
    isReplica: false,
    isClassTemplate: false,
    sourceVmid: null,
    sourceGeneration: null,
    sourceClusterId: null,
    classId: null,
  };
}

interface StateInput {
  lineage: Lineage;
  row: TemplateRow | undefined;
  /** What the scan tells of each template, by vmid. */
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  gone: ReadonlySet<number>;
  /** The rows that were there before, by vmid. */
  known: ReadonlyMap<number, TemplateRow>;
}

/** When the source cannot be seen now, what was known of it stays. */
function computeState({ lineage, row, templatesByVmid, gone, known }: StateInput): TemplateRow['state'] {
  const { role, sourceVmid, sourceGeneration, origin } = lineage;
  // Only who sees the other cluster can tell whether its copy is up to date.
  if (origin !== undefined) return row?.state === 'OUTDATED' ? row.state : 'PRESENT';
  if (lineage.sourceReused) return 'ORPHANED';
  // An orphaned class base stays orphaned while its source VMID is free.
  if (
    role === 'class-base' &&
    row?.state === 'ORPHANED' &&
    row.isClassTemplate &&
    !templatesByVmid.has(sourceVmid ?? 0)
  )
    return 'ORPHANED';
  if (role !== 'replica' || sourceVmid === undefined) return 'PRESENT';
  if (gone.has(sourceVmid)) return 'ORPHANED';
  const source = templatesByVmid.get(sourceVmid);
  const generation = source?.seen === true ? source.details?.generation : undefined;
  if (generation === undefined)
    return row?.state === 'OUTDATED' || row?.state === 'ORPHANED' ? row.state : 'PRESENT';
  if (isReopenedSince(known.get(sourceVmid), row)) return 'OUTDATED';
  return sourceGeneration === undefined || sourceGeneration === generation ? 'PRESENT' : 'OUTDATED';
}

function createRow(
  template: ObservedTemplate,
  columns: Partial<ScannedColumns>,
  result: TemplateChanges,
): void {
  const { vmid, name, node } = template;
  result.creates.push({ ...columns, vmid, name });
  result.changes.push({ kind: 'APPEARED', rowId: undefined, vmid, name, node });
}

function updateRow(row: TemplateRow, columns: Partial<ScannedColumns>, result: TemplateChanges): void {
  result.verified.push(row.id);
  result.changes.push(...describeChanges(row, columns));
  const changed = findChangedColumns(row, columns);
  if (changed) result.updates.push({ id: row.id, columns: changed });
}

/** Of a guest on a node that is off the cluster knows where it is, and its source tells whether it is up to date. */
function updateUnobservedRow(
  row: TemplateRow,
  node: string,
  {
    result,
    sourceReused,
    ...scanned
  }: Omit<StateInput, 'lineage' | 'row'> & { result: TemplateChanges; sourceReused?: boolean },
): void {
  if (row.state === 'MISSING') return;
  const { isReplica, isClassTemplate, sourceVmid, sourceGeneration } = row;
  const lineage: Lineage = {
    role: isReplica && !isClassTemplate ? 'replica' : 'original',
    marked: false,
    sourceReused,
    sourceVmid: sourceVmid ?? undefined,
    sourceGeneration: sourceGeneration ?? undefined,
  };
  const state =
    row.state === 'PRESENT' || sourceReused ? computeState({ lineage, row, ...scanned }) : row.state;
  const columns = { node: row.node === null ? null : node, state };
  if (columns.node === row.node && state === row.state) return;
  result.updates.push({ id: row.id, columns });
  result.changes.push(...describeChanges(row, columns));
}

function describeChanges(row: TemplateRow, columns: Partial<ScannedColumns>): RowChange[] {
  const { name, node, generation, state } = { ...row, ...columns };
  const base = { rowId: row.id, vmid: row.vmid, name, node };
  const changes: RowChange[] = [];
  if (row.state === 'MISSING') changes.push({ ...base, kind: 'RETURNED' });
  if (row.node !== null && row.node !== node) changes.push({ ...base, kind: 'MOVED', fromNode: row.node });
  if (row.name !== name) changes.push({ ...base, kind: 'RENAMED', detail: `was ${row.name}` });
  if (row.generation !== null && row.generation !== generation) {
    changes.push({ ...base, kind: 'REBUILT', detail: `generation ${row.generation} became ${generation}` });
  }
  if (state === 'OUTDATED' && row.state !== state) changes.push({ ...base, kind: 'OUTDATED' });
  if (state === 'ORPHANED' && row.state !== state) changes.push({ ...base, kind: 'ORPHANED' });
  return changes;
}

interface MissingRowInput {
  observation: ClusterObservation;
  result: TemplateChanges;
  /** Another row stands for the same template, which is there. */
  isDuplicate?: true;
}

function markRowMissing(row: TemplateRow, { observation, result, isDuplicate }: MissingRowInput): void {
  if (row.state === 'MISSING') return;
  const missingSince = new Date(observation.at);
  const { clusterId } = observation;
  // Worked on, restored or built anew: whatever comes back under its id, its copies may not have. That need not show.
  const reopenedAt = isDuplicate ? undefined : missingSince;
  const detail = isDuplicate && 'double of another row';
  result.updates.push({
    id: row.id,
    columns: { state: 'MISSING', missingSince, clusterId, reopenedAt },
  });
  const { id, vmid, name, node } = row;
  result.changes.push({ kind: 'VANISHED', rowId: id, vmid, name, node, detail });
}
