/** Describes a cluster's scan and rows in the terms of `input.ts`. Everything here is pure. */
import { actsAsOriginal, getTemplateRole } from '../../domain/template-role.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import { hasYieldedName } from '../assigned-name.ts';
import { isImportedVmidReused } from '../lineage/legacy.ts';
import { isNewlyDiscovered, isSameBase, toCandidateFacts } from '../lineage/profile.ts';
import { hasNewDisk } from '../new-disks.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { evidenceColumns } from '../proof/rules.ts';
import { getInheritedPool, parsePoolClaim } from '../rebuilds/pool-claim.ts';
import { fromRowKind, type TemplateRow } from '../template-rows.ts';
import type { RecordedOriginal, ScannedOriginal, TrustInput } from './input.ts';
import { readVerdict, type Verdict } from './verdict.ts';

export const trustColumns = {
  ...evidenceColumns,
  kind: true,
  tags: true,
  pool: true,
  poolClaim: true,
  createdAt: true,
  missingSince: true,
  trustVerdict: true,
  trustFacts: true,
} as const;

export type TrustRow = Pick<TemplateRow, keyof typeof trustColumns>;

export interface StoredFacts {
  /** All rows of the cluster, including those of deleted templates. */
  readonly rows: readonly TrustRow[];
  /** See `readBuiltIds`. */
  readonly built: ReadonlySet<string>;
  /** See `TrustInput.yielding`. Needed only for `isAwaitingVerdict` rows. */
  readonly yielding?: ReadonlySet<number>;
}

/** Returns whether an original is in service without a verdict, as after an upgrade or the removal of a trust rule. */
export function isAwaitingVerdict(row: TrustRow): boolean {
  const isScannedOriginal = getTemplateRole(row) === 'original' && row.state !== 'MISSING' && !row.imported;
  return isScannedOriginal && row.trustVerdict === null && wasInService(row);
}

/** @param observation - Must contain only proven markers. */
export function describeTrust(
  { at, templates }: ClusterObservation,
  { rows, built, yielding }: StoredFacts,
): TrustInput {
  const orphans = rows.filter((row) => getTemplateRole(row) === 'replica' && row.state === 'ORPHANED');
  const lostVmids = new Set(orphans.map(({ sourceVmid }) => sourceVmid));
  const records = new Map(
    rows
      .filter(actsAsOriginal)
      .map((row) => [row, { ...toRecord(row, yielding), hasOrphans: lostVmids.has(row.vmid) }]),
  );
  const rowsByVmid = indexRows(rows);
  const builtAt = new Map(templates.map(({ vmid, details }) => [vmid, details?.builtAt]));
  const isRowReused = ({ name, details }: ObservedTemplate, row: TrustRow) =>
    isImportedVmidReused(row, { name, builtAt: details?.builtAt }, builtAt.get(row.sourceVmid ?? 0));
  const { copies = [], originals = [] } = Object.groupBy(
    templates.filter(({ details }) => details),
    (template) => (isCopy(template, rowsByVmid.get(template.vmid), isRowReused) ? 'copies' : 'originals'),
  );
  const copiesBySource = Map.groupBy(copies, ({ details }) => details?.marker?.source);
  const describe = (template: ObservedTemplate): ScannedOriginal => {
    const { vmid, name, kind, tags, pool, details, proof } = template;
    const stored = rowsByVmid.get(vmid);
    const row = stored && getTemplateRole(stored) === 'original' ? stored : undefined;
    const continuity = findContinuity(template, row);
    const isImported = row?.imported === true && row.name === name && !isRowReused(template, row);
    const isRecovered = row?.history === 'RECOVERED' && continuity === 'SAME_BUILD';
    const isBuilt = [details?.generation, ...(details?.equivalentGenerations ?? [])].some(
      (id) => id !== undefined && built.has(id),
    );
    return {
      vmid,
      name,
      kind,
      tags,
      pool,
      record: row && records.get(row),
      continuity,
      isPoolUnknown: template.isPoolUnknown,
      isOwn: isImported || isRecovered || isBuilt || details?.marker?.kind === 'original',
      hasReplicas: (copiesBySource.get(vmid) ?? []).some((copy) => servesBuild(copy, template)),
      isUnverified: proof?.problem !== undefined,
    };
  };
  return {
    at,
    originals: originals.filter(({ isRead }) => isRead).map(describe),
    records: [...records.values()],
    copyNames: new Set(copies.map(({ name, details }) => details?.assignedName ?? name)),
  };
}

/** Returns the recorded verdicts by VMID. They apply to the originals that a scan could not read. */
export function listRecordedVerdicts(rows: readonly TrustRow[]): Map<number, Verdict | undefined> {
  const originals = rows.filter((row) => getTemplateRole(row) === 'original' && row.state !== 'MISSING');
  return new Map(
    originals.map((row) => [
      row.vmid,
      readVerdict(row) ?? (row.integrity === 'UNTRUSTED' ? { state: 'UNTRUSTED' } : undefined),
    ]),
  );
}

/** Imported rows can share a VMID. One that is not missing is preferred. */
export function indexRows<Row extends TrustRow>(rows: readonly Row[]): Map<number, Row> {
  const existing = rows.filter(({ state }) => state !== 'MISSING');
  return new Map([...rows.toReversed(), ...existing.toReversed()].map((row) => [row.vmid, row]));
}

function wasInService({ integrity }: TrustRow): boolean {
  return toCandidateFacts(integrity).isTrusted;
}

function toRecord(row: TrustRow, yielding: StoredFacts['yielding']): RecordedOriginal {
  const { vmid, name } = row;
  const isLinkCopy = row.sourceClusterId !== null;
  const pool = isLinkCopy ? undefined : (row.pool ?? undefined);
  const holdsName = wasInService(row) && !yielding?.has(vmid);
  return {
    vmid,
    name,
    kind: fromRowKind(row.kind),
    tags: splitNames(row.tags),
    pool,
    linkPool: isLinkCopy ? (row.pool ?? undefined) : undefined,
    inheritedPool: getInheritedPool(parsePoolClaim(row.poolClaim), name),
    verdict: readVerdict(row) ?? (holdsName ? { state: 'INHERITED', pool } : undefined),
    wasInService: wasInService(row),
    missingSince: row.missingSince?.getTime(),
  };
}

/** A student's or teacher's marker does not count: whoever converts such a VM makes an original. */
function isCopy(
  template: ObservedTemplate,
  row: TrustRow | undefined,
  isRowReused: (template: ObservedTemplate, row: TrustRow) => boolean,
): boolean {
  const { details, proof } = template;
  const kind = details?.marker?.kind;
  if (kind === 'replica' || kind === 'class-base' || kind === 'link-copy') return true;
  if (kind === 'original' || proof?.evidence === 'none') return false;
  if (proof?.evidence === 'name') return true;
  if (row === undefined || getTemplateRole(row) === 'original') return false;
  if (row.imported) return !isRowReused(template, row);
  return row.generation === null || row.generation === details?.generation || isSameBase(details, row);
}

function findContinuity(
  template: ObservedTemplate,
  row: TrustRow | undefined,
): ScannedOriginal['continuity'] {
  if (row === undefined) return 'OTHER_GUEST';
  const generation = template.details?.generation;
  // A step that creates an original records only its build.
  if (row.generation === null) return row.buildId === generation ? 'SAME_BUILD' : 'OTHER_GUEST';
  if (isNewlyDiscovered(template, row)) return 'OTHER_GUEST';
  const isUnchanged = row.generation === generation && row.state !== 'MISSING' && !hasNewDisk(template, row);
  return isUnchanged ? 'SAME_BUILD' : 'SAME_GUEST';
}

/** The name of a replica shows whether its original was untrusted, or had to yield its name to another. */
function servesBuild({ vmid, name, details }: ObservedTemplate, original: ObservedTemplate): boolean {
  const { marker, assignedName = name } = details ?? {};
  if (marker?.kind !== 'replica' || marker.generation !== original.details?.generation) return false;
  return !assignedName.startsWith(`untrusted-${vmid}-`) && !hasYieldedName(name, original.name);
}
