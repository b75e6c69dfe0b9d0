/** Applies the rule of `successors.ts` to the replicas of a cluster whose original is gone. */
import { isTrusted } from '../../domain/trust.ts';
import { isCopiedDisk } from './generation.ts';
import {
  identify,
  identifyRow,
  type Lineage,
  type LineageIndex,
  type LineageRow,
  type LineageTemplate,
} from './lineage-index.ts';
import { isPublished } from './publication.ts';
import { findRebuild, isNewlyDiscovered, readAge, type Age, type DatedTemplate } from './successors.ts';

/** Makes each replica whose original was rebuilt under another VMID an outdated replica of that rebuild. */
export function followRebuilds(index: LineageIndex): Map<number, Lineage> {
  const { templates, rows, lineages, findFamily, policyRules } = index;
  const followed = new Map(lineages);
  const orphans = [...lineages].filter(([, lineage]) => hasLostSource(lineage, index));
  if (orphans.length === 0) return followed;
  const usable = [...templates.values()]
    .filter((template) => isUsableOriginal(template, index))
    .toSorted((a, b) => a.vmid - b.vmid)
    .map((template) => ({
      kind: template.kind,
      ...identify(template.vmid, index),
      ...findAge(template, rows.get(template.vmid)),
    }));
  const byKind = Map.groupBy(usable, ({ kind }) => kind);
  for (const [vmid, { sourceReused: _, ...lineage }] of orphans) {
    const replica = templates.get(vmid);
    const originals = byKind.get(replica?.kind) ?? [];
    const lost = replica && describeLostSource(replica, { lineage, originals }, index);
    const rebuild = lost && findRebuild(lost, originals, findFamily);
    // Follow the rebuild only if the policy replicates it. Otherwise, the replicas would be withdrawn as outdated and
    // never replaced.
    if (rebuild && policyRules.isSelected(rebuild))
      followed.set(vmid, { ...lineage, sourceVmid: rebuild.vmid });
  }
  return followed;
}

/**
 * Returns whether a replica has lost its original and could follow a rebuild. Class templates are excluded, because
 * they keep their content. So are legacy replicas, because without a source generation they could never be recognized
 * as outdated.
 */
function hasLostSource(lineage: Lineage, { gone }: LineageIndex): boolean {
  const { role, classId, sourceVmid = 0, sourceGeneration, sourceReused } = lineage;
  if (role !== 'replica' || classId !== undefined || sourceGeneration === undefined) return false;
  return !isPublished(lineage) && (sourceReused === true || gone.has(sourceVmid));
}

/** Returns whether a template is a trusted original or link copy that has its disks. */
function isUsableOriginal(template: LineageTemplate, { lineages, rows, trust }: LineageIndex): boolean {
  const { vmid, details, proof } = template;
  const { role, marked, origin } = lineages.get(vmid) ?? {};
  const integrity = rows.get(vmid)?.integrity;
  if (role !== 'original' || proof?.problem) return false;
  // A link copy is subject to the trust rule of its source cluster, and the result is stored in its row's `integrity`.
  // Other originals are checked against this cluster's rule.
  if (origin ? integrity === 'UNTRUSTED' : !marked && !isTrusted(trust, template)) return false;
  if (details === undefined) return integrity === 'VERIFIED';
  return details.disks.some(isCopiedDisk) && !details.missingDisks?.length;
}

/**
 * Describes the lost original of a replica, so that its rebuild can be searched for. Returns undefined if the
 * original's name cannot be determined.
 *
 * The original's own row is used if it still exists. That row may have been overwritten when the VMID was reused, or
 * lost with the database. In that case, the description is reconstructed:
 * - The age is that of the replica, because the original was at least as old.
 * - The name is that of the rebuild that an earlier scan accepted. Failing that, it is the name of an existing original
 *   from which the policy would derive this replica's name.
 */
function describeLostSource(
  replica: LineageTemplate,
  { lineage, originals }: { lineage: Lineage; originals: readonly DatedTemplate[] },
  { rows, policyRules }: LineageIndex,
): DatedTemplate | undefined {
  const { sourceVmid: vmid = 0, sourceGeneration } = lineage;
  const sourceRow = rows.get(vmid);
  if (sourceRow && sourceRow.generation === sourceGeneration)
    return { ...identifyRow(sourceRow), ...readAge(sourceRow) };
  const row = rows.get(replica.vmid);
  const accepted = row?.state === 'OUTDATED' ? rows.get(row.sourceVmid ?? 0) : undefined;
  const namesake = accepted
    ? identifyRow(accepted)
    : originals.find(
        ({ name }) => policyRules.nameReplica({ vmid, name }, replica.node ?? '') === replica.name,
      );
  if (namesake === undefined) return undefined;
  const { discoveredAt, builtAt } = findAge(replica, row);
  const copiedAt = row?.copiedAt?.getTime() ?? Infinity;
  // The deleted original's tags are unknown. They are not taken from the namesake, whose tags may name another version.
  return {
    vmid,
    name: namesake.name,
    tags: [],
    pool: namesake.pool,
    builtAt,
    discoveredAt: Math.min(discoveredAt, copiedAt),
  };
}

function findAge(template: LineageTemplate, row: LineageRow | undefined): Age {
  if (row && !isNewlyDiscovered(template, row)) return readAge(row);
  return { discoveredAt: Infinity, builtAt: template.details?.builtAt };
}
