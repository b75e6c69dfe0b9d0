import type { ChangeKind } from '../../../prisma/types.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { getProxmoxName } from '../assigned-name.ts';
import { toDriftColumns } from '../drift.ts';
import { assessIntegrity } from '../integrity.ts';
import { needsChangeTime } from '../lineage/base-copies.ts';
import { resolveBuildId } from '../lineage/builds.ts';
import { mayHaveChangedSinceCopy } from '../lineage/generation.ts';
import { isImportedVmidReused, outdatesLegacyReplicas } from '../lineage/legacy.ts';
import { resolveLineage, type Lineage, type PolicyRules } from '../lineage/lineage.ts';
import { isNewlyDiscovered, isSameBase, readProfile } from '../lineage/profile.ts';
import { isPublished } from '../lineage/publication.ts';
import { isLeftToRetention, shareFamily, type FamilyLookup } from '../lineage/successors.ts';
import { findLinkedLoss, findLinkedState, toLinkCopy } from '../link-originals.ts';
import { hasNewDisk } from '../new-disks.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { toDeadlineColumns } from '../previous-images.ts';
import { formatRebuildGuests } from '../rebuilds/unconverted.ts';
import { forgetUsage, hasMissedRebuild, readStamp, toStampColumns } from '../stamps/stamp.ts';
import type { TemplateRow } from '../template-rows.ts';
import { toVerdictColumns } from '../trust/verdict.ts';
import { computeOrphanedAt } from '../waiting-period.ts';
import {
  findChangedColumns,
  toReplacedColumns,
  toSuccessionColumns,
  toTemplateColumns,
  type RowContext,
  type ScannedColumns,
} from './columns.ts';
import { toComparedSettings } from './link-copies.ts';
import { renewStamps } from './stamps.ts';
import { listStateChanges } from './state-changes.ts';

/** A change history entry. `rowId` is undefined if the template's row does not exist yet. */
export interface RowChange {
  kind: ChangeKind;
  rowId: number | undefined;
  vmid: number;
  name: string;
  node: string | null;
  fromNode?: string;
  detail?: string;
}

/** Returns whether a change gave an existing row new content: its template was rebuilt, or another one took its VMID. */
export function isReplacement({ kind, rowId }: RowChange): boolean {
  return kind === 'REBUILT' || (kind === 'DISCOVERED' && rowId !== undefined);
}

/** The database changes that result from a scan. */
export interface TemplateChanges {
  creates: (Partial<ScannedColumns> & { vmid: number; name: string })[];
  updates: { id: number; columns: Partial<ScannedColumns> }[];
  /** IDs of the rows whose `lastVerifiedAt` must be updated. */
  verified: number[];
  changes: RowChange[];
}

export interface ReconcileInput extends Omit<RowContext, 'templatesByVmid'> {
  /** The cluster's existing `Template` rows, sorted by ID. */
  rows: readonly TemplateRow[];
  findFamily?: FamilyLookup;
  policyRules?: PolicyRules;
  /** See `readLinkedBuildIds`. */
  linkedBuildIds?: ReadonlySet<string | null>;
  /** Whether a link starts in this cluster. */
  hasLinks?: boolean;
  /** The VMIDs that a step has removed, with their rows, since the scan started. */
  removedVmids?: readonly number[];
  /** Whether a new template gets a row although the scan could not read it. Such a row is never stored. */
  createsUnread?: boolean;
}

/**
 * Computes the row changes for a scan. Templates are identified by cluster and VMID, so a migrated template
 * keeps its row. A row becomes MISSING only if the template is confirmed gone, and rows are never deleted.
 */
export function reconcileTemplates(input: ReconcileInput): TemplateChanges {
  const { observation, host, findFamily, linkedBuildIds } = input;
  const rows = input.rows.filter((row) => !isNewer(row, observation.at));
  const byVmid = Map.groupBy(rows, ({ vmid }) => vmid);
  const templates = listRecordable(input);
  const primaryRows = new Map(
    templates.map((template) => [
      template.vmid,
      choosePrimaryRow(byVmid.get(template.vmid) ?? [], template, host),
    ]),
  );
  const templatesByVmid = new Map(observation.templates.map((template) => [template.vmid, template]));
  const gone = new Set(observation.gone);
  const context = { ...input, templatesByVmid };
  const existingRows = new Map(input.rows.map((row) => [row.vmid, primaryRows.get(row.vmid) ?? row]));
  for (const template of templates) {
    const row = existingRows.get(template.vmid);
    if (row && countsAsReopened(template, row, context))
      existingRows.set(row.vmid, { ...row, reopenedAt: new Date(observation.at) });
  }

  const lineages = resolveLineage({
    at: observation.at,
    templates: observation.templates,
    rows: clearStaleLineages([...existingRows.values()], templatesByVmid),
    gone: observation.gone,
    nodes: observation.nodes.map(({ name }) => name),
    findFamily,
    trust: observation.trust,
    originals: observation.originals,
    policyRules: input.policyRules,
  });
  const stamps = renewStamps(templates, { observation, rows: primaryRows, lineages });
  const scanned = { templatesByVmid, gone, existingRows, at: observation.at };
  const scan = { ...context, rows: existingRows, lineages };
  const result: TemplateChanges = { creates: [], updates: [], verified: [], changes: [] };
  for (const template of templates) {
    const row = primaryRows.get(template.vmid);
    const lineage = lineages.get(template.vmid) ?? { role: 'original', marked: false };
    const { origin, sourceProfile: original } = lineage;
    const copy = origin && original && { ...toLinkCopy(origin, template, row), original };
    const state =
      (copy && findLinkedState(copy, observation.originals, findFamily)) ??
      computeState({ lineage, row, ...scanned });
    const columns = {
      reopenedAt: existingRows.get(template.vmid)?.reopenedAt,
      orphanedAt: copy
        ? findLinkedLoss(copy, observation.originals)
        : resolveOrphanedAt(state, { lineage, row, ...scanned }),
      buildId: resolveBuildId(template.vmid, {
        templatesByVmid,
        rows: existingRows,
        lineages,
        stamps,
        linkedBuildIds,
        originals: observation.originals,
      }),
      ...toTemplateColumns(template, { row, lineage, state }, context),
      ...toStampColumns(stamps.get(template.vmid)),
      ...toDeadlineColumns(state, row, { at: observation.at, days: input.policyRules?.keepPreviousDays }),
      ...toReplacedColumns(lineage, row, observation.at),
      ...toDriftColumns(template, scan),
      ...assessIntegrity(template.vmid, scan),
      ...toVerdictColumns(lineage.role === 'original' && !origin ? template.verdict : undefined),
      comparedSettings: toComparedSettings(template, scan, input.hasLinks),
    };
    if (row) updateRow(row, columns, { isReused: isVmidReused(row, template, findFamily), result });
    else createRow(template, columns, result);
    const duplicates = (byVmid.get(template.vmid) ?? []).filter((other) => other !== row);
    for (const duplicate of duplicates) markRowMissing(duplicate, { observation, result, isDuplicate: true });
  }
  for (const { vmid, node, isRead } of observation.templates)
    if (!isRead)
      for (const row of byVmid.get(vmid) ?? [])
        updateUnobservedRow(row, node, { ...scanned, result, resolved: lineages.get(vmid) });
  for (const row of rows) if (gone.has(row.vmid)) markRowMissing(row, { observation, result });
  for (const row of rows) if (!templatesByVmid.has(row.vmid)) updateMissingRow(row, { observation, result });
  return result;
}

/** Lists the templates about which the scan knows more than the database. */
function listRecordable({
  observation,
  rows,
  removedVmids = [],
  createsUnread,
}: ReconcileInput): ObservedTemplate[] {
  const recorded = new Set(rows.map(({ vmid }) => vmid));
  const verified = rows.filter((row) => isNewer(row, observation.at)).map(({ vmid }) => vmid);
  const newer = new Set([...verified, ...removedVmids]);
  return observation.templates.filter(
    ({ isRead, vmid }) => (isRead || (createsUnread && !recorded.has(vmid))) && !newer.has(vmid),
  );
}

/** Drops the recorded lineage of each row that no longer describes the guest with its VMID. */
function clearStaleLineages(rows: readonly TemplateRow[], templatesByVmid: RowContext['templatesByVmid']) {
  return rows.map((row) => (isRowStale(row, templatesByVmid) ? clearLineage(row) : row));
}

/** Returns whether a template has changed in a way that comparing generations would not reveal to its copies. */
function countsAsReopened(
  template: ObservedTemplate,
  row: TemplateRow,
  { rows, templatesByVmid }: ReconcileInput & RowContext,
): boolean {
  if (hasNewDisk(template, row) || outdatesLegacyReplicas(template, row, rows)) return true;
  if (hasMissedRebuild(template, row, rows)) return true;
  // Drift detection reports a changed disk only on a copy that it can recognize.
  if (row.isBaseCopy && isRowStale(row, templatesByVmid)) return true;
  return hasOtherContent(row, templatesByVmid) && needsChangeTime(row, rows);
}

/** Checks whether a row was verified after this scan started. A slow scan must not overwrite newer data. */
function isNewer({ lastVerifiedAt, imported }: TemplateRow, at: number): boolean {
  return !imported && lastVerifiedAt !== null && lastVerifiedAt.getTime() > at;
}

/**
 * Chooses one of several legacy rows that have the same VMID. Prefers the row that matches the template's
 * current node, then the oldest row.
 */
function choosePrimaryRow(
  rows: readonly TemplateRow[],
  { node }: ObservedTemplate,
  host: string,
): TemplateRow | undefined {
  const onNode = rows.filter((row) => row.node === node);
  return onNode.find(({ clusterIp }) => clusterIp === host) ?? onNode[0] ?? rows[0];
}

/** Returns whether the template at a row's VMID was replaced, which invalidates the stored lineage. */
function isRowStale(row: TemplateRow, templatesByVmid: ReadonlyMap<number, ObservedTemplate>): boolean {
  return hasOtherContent(row, templatesByVmid) && !isSameBase(templatesByVmid.get(row.vmid)?.details, row);
}

/** Returns whether the template at a row's VMID is another guest, or has other disks. */
function hasOtherContent(row: TemplateRow, templatesByVmid: ReadonlyMap<number, ObservedTemplate>): boolean {
  const template = templatesByVmid.get(row.vmid);
  if (!template?.isRead) return false;
  const { name, details } = template;
  if (row.imported) {
    const source = templatesByVmid.get(row.sourceVmid ?? 0);
    return isImportedVmidReused(row, { name, builtAt: details?.builtAt }, source?.details?.builtAt);
  }
  return details !== undefined && row.generation !== null && row.generation !== details.generation;
}

/** Keeps `sourceClusterId`, so that the replicas of a replaced link copy can still read its original's profile. */
function clearLineage(row: TemplateRow): TemplateRow {
  return {
    ...row,
    isReplica: false,
    isClassTemplate: false,
    sourceVmid: null,
    sourceGeneration: null,
    classId: null,
  };
}

interface StateInput {
  /** The start of the scan, in epoch milliseconds. */
  at: number;
  lineage: Lineage;
  row: TemplateRow | undefined;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  gone: ReadonlySet<number>;
  /** Existing rows by VMID. */
  existingRows: ReadonlyMap<number, TemplateRow>;
}

/** Computes a template's state. A replica keeps its last known state if its source was not observed. */
function computeState({
  lineage,
  row,
  templatesByVmid,
  gone,
  existingRows,
}: StateInput): TemplateRow['state'] {
  const { role, sourceVmid, sourceGeneration, origin } = lineage;
  if (lineage.isPrevious) return 'PREVIOUS';
  if (lineage.baseCopy) return lineage.baseCopy.state;
  // A link copy keeps its state unless `findLinkedState` finds its original.
  if (origin !== undefined) return row?.state === 'OUTDATED' ? row.state : 'PRESENT';
  if (lineage.sourceReused) return role !== 'replica' && isPublished(lineage) ? 'PRESENT' : 'ORPHANED';
  // An orphaned class base stays orphaned while its source VMID is free.
  if (
    role === 'class-base' &&
    row?.state === 'ORPHANED' &&
    getTemplateRole(row) === 'class-base' &&
    !templatesByVmid.has(sourceVmid ?? 0)
  )
    return 'ORPHANED';
  if (role !== 'replica' || sourceVmid === undefined) return 'PRESENT';
  if (gone.has(sourceVmid)) return 'ORPHANED';
  const source = templatesByVmid.get(sourceVmid);
  const generation = source?.isRead === true ? source.details?.generation : undefined;
  if (generation === undefined) {
    // The source could not be read, for example because its node is off. It may be a rebuild under another VMID, so
    // compare with its recorded generation.
    const recorded = source && existingRows.get(sourceVmid)?.generation;
    if (recorded && sourceGeneration !== undefined && recorded !== sourceGeneration) return 'OUTDATED';
    return row?.state === 'OUTDATED' || row?.state === 'ORPHANED' ? row.state : 'PRESENT';
  }
  if (mayHaveChangedSinceCopy(existingRows.get(sourceVmid), row)) return 'OUTDATED';
  return sourceGeneration === undefined || sourceGeneration === generation ? 'PRESENT' : 'OUTDATED';
}

function resolveOrphanedAt(
  state: TemplateRow['state'],
  { at, row, lineage, existingRows, templatesByVmid }: StateInput,
): Date | null {
  const source = existingRows.get(row?.sourceVmid ?? 0);
  const sourceDiscoveredAt = source?.discoveredAt?.getTime() ?? 0;
  const isSourceReplaced =
    !source || source.vmid !== lineage.sourceVmid || isRowStale(source, templatesByVmid);
  return computeOrphanedAt(row, { state, at, sourceDiscoveredAt, isSourceReplaced });
}

function createRow(
  template: ObservedTemplate,
  columns: Partial<ScannedColumns>,
  result: TemplateChanges,
): void {
  const { vmid, name, node } = template;
  result.creates.push({ ...columns, vmid, name });
  result.changes.push({
    kind: 'DISCOVERED',
    rowId: undefined,
    vmid,
    name: getProxmoxName({ ...columns, name }),
    node,
  });
}

function updateRow(
  row: TemplateRow,
  columns: Partial<ScannedColumns>,
  { isReused, result }: { isReused: boolean; result: TemplateChanges },
): void {
  result.verified.push(row.id);
  const changed = findChangedColumns(row, columns);
  if (!changed) return;
  result.changes.push(...(isReused ? describeReusedVmid(row, columns) : describeChanges(row, columns)));
  result.updates.push({ id: row.id, columns: changed });
}

/**
 * Updates the row of a template whose configuration could not be read. The node comes from the cluster's
 * resource list, and the template's source determines whether the template is outdated.
 */
function updateUnobservedRow(
  row: TemplateRow,
  node: string,
  {
    result,
    resolved,
    ...scanned
  }: Omit<StateInput, 'lineage' | 'row'> & {
    result: TemplateChanges;
    resolved: Lineage | undefined;
  },
): void {
  if (row.state === 'MISSING') return;
  const { sourceReused, baseCopy } = resolved ?? {};
  const isReplica = getTemplateRole(row) === 'replica';
  // The original may have been rebuilt under another VMID.
  const sourceVmid = (isReplica && row.sourceGeneration !== null && resolved?.sourceVmid) || row.sourceVmid;
  const lineage: Lineage = {
    role: isReplica ? 'replica' : 'original',
    marked: false,
    isPrevious: row.state === 'PREVIOUS',
    sourceReused,
    baseCopy,
    sourceVmid: sourceVmid ?? undefined,
    sourceGeneration: row.sourceGeneration ?? undefined,
  };
  const mayChange =
    row.state === 'PRESENT' || sourceReused || baseCopy || (isReplica && resolved?.sourceProfile);
  const state =
    mayChange || sourceVmid !== row.sourceVmid ? computeState({ lineage, row, ...scanned }) : row.state;
  const columns = findChangedColumns(row, {
    node: row.node === null ? null : node,
    state,
    orphanedAt: row.sourceClusterId ? undefined : resolveOrphanedAt(state, { lineage, row, ...scanned }),
    sourceVmid,
    ...toReplacedColumns(lineage, row, scanned.at),
    ...(resolved && toSuccessionColumns(resolved)),
  });
  if (columns === undefined) return;
  const hasMigrated = columns.node !== undefined;
  const diskCreatedAt = row.diskCreatedAt && hasMigrated ? null : undefined;
  result.updates.push({
    id: row.id,
    columns: { ...columns, diskCreatedAt, ...(hasMigrated && forgetUsage(row)) },
  });
  result.changes.push(...describeChanges(row, columns));
}

/** Returns whether an unrelated template has taken a row's VMID: another guest with another name, and not a rebuild. */
function isVmidReused(row: TemplateRow, template: ObservedTemplate, findFamily?: FamilyLookup): boolean {
  if (!isNewlyDiscovered(template, row) || row.name === template.name) return false;
  const previous = readProfile(row);
  return !shareFamily(previous, template, findFamily) || isLeftToRetention(previous, template, findFamily);
}

/** Describes a reused VMID as two templates, although they share a row: the old one is gone, and the new one is found. */
function describeReusedVmid(row: TemplateRow, columns: Partial<ScannedColumns>): RowChange[] {
  const { name, assignedName, node } = { ...row, ...columns };
  const base = { rowId: row.id, vmid: row.vmid, name: getProxmoxName({ name, assignedName }), node };
  const changes: RowChange[] = [];
  if (row.state !== 'MISSING')
    changes.push({ ...base, kind: 'MISSING', name: getProxmoxName(row), node: row.node });
  changes.push({ ...base, kind: 'DISCOVERED' });
  return [...changes, ...listStateChanges(row, columns).map((change) => ({ ...base, ...change }))];
}

function describeChanges(row: TemplateRow, columns: Partial<ScannedColumns>): RowChange[] {
  const { name, assignedName, node, generation } = { ...row, ...columns };
  const base = { rowId: row.id, vmid: row.vmid, name: getProxmoxName({ name, assignedName }), node };
  const changes: RowChange[] = [];
  if (row.state === 'MISSING') changes.push({ ...base, kind: 'REAPPEARED' });
  if (row.node !== null && row.node !== node) changes.push({ ...base, kind: 'MOVED', fromNode: row.node });
  if (row.name !== name) changes.push({ ...base, kind: 'RENAMED', detail: `was ${getProxmoxName(row)}` });
  const isReconverted = Number(readStamp(columns)?.reconvertedAt) > (readStamp(row)?.reconvertedAt ?? 0);
  if (isReconverted || (row.generation !== null && row.generation !== generation))
    changes.push({ ...base, kind: 'REBUILT' });
  return [...changes, ...listStateChanges(row, columns).map((change) => ({ ...base, ...change }))];
}

interface MissingRowInput {
  observation: ClusterObservation;
  result: TemplateChanges;
  /** Whether the row duplicates another row for a template that still exists. */
  isDuplicate?: true;
}

function toAwaitedColumns(
  { vmid }: TemplateRow,
  { rebuildGuests }: ClusterObservation,
): Partial<ScannedColumns> {
  const guests = rebuildGuests?.get(vmid);
  return guests ? { rebuildGuests: formatRebuildGuests(guests) } : {};
}

function updateMissingRow(row: TemplateRow, { observation, result }: MissingRowInput): void {
  const columns = row.state === 'MISSING' && findChangedColumns(row, toAwaitedColumns(row, observation));
  if (columns) result.updates.push({ id: row.id, columns });
}

function markRowMissing(row: TemplateRow, { observation, result, isDuplicate }: MissingRowInput): void {
  if (row.state === 'MISSING') return;
  const missingSince = new Date(observation.at);
  const { clusterId } = observation;
  // A template that reappears may have been edited, restored or rebuilt undetectably, so its copies must be
  // refreshed.
  const reopenedAt = isDuplicate ? undefined : missingSince;
  const detail = isDuplicate && 'duplicate of another template record';
  result.updates.push({
    id: row.id,
    columns: {
      state: 'MISSING',
      missingSince,
      clusterId,
      reopenedAt,
      replicate: false,
      ...toAwaitedColumns(row, observation),
    },
  });
  const { id, vmid, node } = row;
  result.changes.push({ kind: 'MISSING', rowId: id, vmid, name: getProxmoxName(row), node, detail });
}
