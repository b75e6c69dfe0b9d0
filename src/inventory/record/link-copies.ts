/**
 * Carries a change of an original over to its link copies and their replicas, without reading their cluster. A scan
 * of that cluster applies the same rules to what it reads, so the order of the scans does not matter.
 */
import { getTemplateRole } from '../../domain/template-role.ts';
import { compareStrings } from '../../lib/compare.ts';
import type { Store } from '../../store/store.ts';
import {
  chooseDrift,
  compareSettings,
  findNewBaseline,
  hasDamagedDisk,
  passThroughLinkCopy,
  toComparedCopy,
  type DriftContext,
  type Expectation,
} from '../drift.ts';
import { checkInheritance, updateRecord } from '../inheritance/comparison.ts';
import { formatInheritance, parseInheritance } from '../inheritance/values.ts';
import { untrustedOriginal } from '../integrity.ts';
import { formatProfile, readProfile } from '../lineage/profile.ts';
import type { FamilyLookup } from '../lineage/successors.ts';
import {
  describeLinkedOriginal,
  findLinkedBuildId,
  findLinkedLoss,
  findLinkedState,
  findLinkedOriginal,
  parseComparedSettings,
  readLinkedOriginals,
  toLinkCopy,
  type ComparedSettings,
} from '../link-originals.ts';
import type { LinkedOriginal, LinkedOriginals, ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import { findChangedColumns, type ScannedColumns } from './columns.ts';
import { listStateChanges } from './state-changes.ts';

/**
 * Returns `Template.comparedSettings` for a scanned template.
 *
 * @param hasLinks - Whether a link starts in the template's cluster.
 */
export function toComparedSettings(
  template: ObservedTemplate,
  context: DriftContext,
  hasLinks = false,
): string | null {
  const { vmid, details, proof } = template;
  const { role, origin, sourceVmid = 0 } = context.lineages.get(vmid) ?? {};
  if (!details) return null;
  if (origin ?? (role === 'replica' && context.lineages.get(sourceVmid)?.origin)) {
    // Store nothing for an unverified or damaged copy. Otherwise, a later comparison with the original's settings could
    // mark it as VERIFIED.
    const isBroken = Boolean(proof?.problem) || hasDamagedDisk({ ...template, details }, context);
    return isBroken ? null : JSON.stringify(toComparedCopy(details));
  }
  if (role !== 'original' || !hasLinks) return null;
  const { settings, disks } = toComparedCopy(details);
  const cards = details.needs.networkDevices
    .map(({ key, bridge }) => ({ key, bridge }))
    .sort((a, b) => compareStrings(a.key, b.key));
  const generations = details.equivalentGenerations;
  return JSON.stringify({ settings, disks, cards, generations } satisfies ComparedSettings);
}

type Columns = Partial<ScannedColumns>;

/** Returns the columns that change among the rows of a link's target cluster. */
export function compareLinkCopies(
  rows: readonly TemplateRow[],
  originals: LinkedOriginals | undefined,
  findFamily?: FamilyLookup,
): { row: TemplateRow; columns: Columns }[] {
  const replicas = Map.groupBy(
    rows.filter((row) => getTemplateRole(row) === 'replica' && row.state !== 'ORPHANED'),
    ({ sourceVmid }) => sourceVmid,
  );
  const results = rows.flatMap((row) => {
    const { sourceClusterId: clusterId, sourceVmid: vmid, sourceGeneration } = row;
    if (clusterId === null || vmid === null) return [];
    const copy = toLinkCopy({ clusterId, vmid, generation: sourceGeneration ?? undefined }, {}, row);
    const profile = describeLinkedOriginal(copy, readProfile(row), originals);
    const state = findLinkedState({ ...copy, original: profile }, originals, findFamily);
    const orphanedAt = findLinkedLoss({ ...copy, original: profile }, originals);
    const buildId = findLinkedBuildId(copy, originals);
    const original = findLinkedOriginal(copy, originals);
    return [row, ...(replicas.get(row.vmid) ?? [])].map((item) => ({
      row: item,
      wanted: {
        ...(item === row && { state, orphanedAt, sourceProfile: formatProfile(profile) }),
        ...(item.buildId === row.buildId && { buildId }),
        ...(original && compareWithOriginal(item, row, original)),
      },
    }));
  });
  return results.flatMap(({ row, wanted }) => {
    const columns = findChangedColumns(row, wanted);
    return columns ? [{ row, columns }] : [];
  });
}

/** Returns the integrity columns of `row`, which is `linkCopy` or one of its replicas. */
function compareWithOriginal(row: TemplateRow, linkCopy: TemplateRow, original: LinkedOriginal): Columns {
  if (row.integrity === 'UNVERIFIED') return {};
  if (original.integrity === 'UNTRUSTED') return untrustedOriginal;
  if (original.integrity !== 'VERIFIED') return {};
  const { expected } = original;
  const compared = compareRow(linkCopy, expected);
  if (row === linkCopy) return compared;
  // Skip a replica of an earlier build. It never receives the current settings, so it would stay OUTDATED forever.
  if (row.state !== 'PRESENT') return {};
  // While the link copy is VERIFIED, its replicas are compared with it, including any edits that were accepted on it.
  // Otherwise, they are compared with the original.
  const inheritance = parseInheritance(linkCopy.inheritance);
  if (compared.integrity !== 'VERIFIED' || linkCopy.comparedSettings === null)
    return compareRow(row, passThroughLinkCopy(expected, inheritance));
  const served = parseComparedSettings(linkCopy.comparedSettings);
  return compareRow(row, { ...served, inheritance });
}

function compareRow(row: TemplateRow, expected: Expectation): Columns {
  if (row.comparedSettings === null) return {};
  const copy = parseComparedSettings(row.comparedSettings);
  const record = parseInheritance(row.inheritance);
  return {
    integrity: 'VERIFIED',
    integrityCode: null,
    integrityDetail: null,
    ...chooseDrift(compareSettings(copy, row, expected), checkInheritance(record, row, expected.inheritance)),
    ...(row.inheritance !== null && {
      inheritance: formatInheritance(updateRecord(record, row, expected.inheritance)),
    }),
    ...findNewBaseline(copy, row, expected),
  };
}

/**
 * Compares the link copies in a cluster with their recorded originals. This is not part of the scan's transaction,
 * because the scans of two clusters with links in both directions would lock each other's rows.
 */
export async function recordLinkCopies(
  store: Store,
  clusterId: string,
  { at, findFamily }: { at: Date; findFamily?: FamilyLookup },
): Promise<void> {
  const rows = await store.prisma.template.findMany({ where: { clusterId, state: { not: 'MISSING' } } });
  const changes = compareLinkCopies(rows, await readLinkedOriginals(store.prisma, clusterId), findFamily);
  if (changes.length === 0) return;
  await store.transaction(async ({ template, templateChange }) => {
    for (const { row, columns: data } of changes) {
      const { id, vmid, proxmoxName: name, node, state, integrity, comparedSettings, editDecision } = row;
      // Skip the row if a scan or step has changed it since it was read, because that change is based on newer data.
      const where = { id, state, integrity, comparedSettings, editDecision, inheritance: row.inheritance };
      const { count } = await template.updateMany({ where, data });
      if (count === 0) continue;
      for (const change of listStateChanges(row, data))
        await templateChange.create({
          data: { ...change, at, templateId: id, clusterId, vmid, name, node },
        });
    }
  });
}
