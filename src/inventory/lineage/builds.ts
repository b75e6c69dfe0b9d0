import type { Database } from '../../store/database.ts';
import { findLinkedBuildId } from '../link-originals.ts';
import type { ClusterObservation, LinkedOriginals, ObservedTemplate } from '../observation.ts';
import type { ContentStamp } from '../stamps/stamp.ts';
import type { TemplateRow } from '../template-rows.ts';
import { deriveBuildId } from './build-ids.ts';
import { mayHaveChangedSinceCopy } from './generation.ts';
import type { Lineage } from './lineage.ts';
import { unknownGeneration } from './marker.ts';
import { isSameBase } from './profile.ts';

/** A cluster's scan, rows and lineages, keyed by VMID. */
interface BuildContext {
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  rows: ReadonlyMap<number, Pick<TemplateRow, 'buildId' | 'generation'> & Partial<TemplateRow>>;
  lineages: ReadonlyMap<number, Lineage>;
  /** The stamps after the scan. */
  stamps?: ReadonlyMap<number, ContentStamp>;
  /** See `readLinkedBuildIds`. */
  linkedBuildIds?: ReadonlySet<string | null>;
  originals?: LinkedOriginals;
}

/** The longest chain of copies in a cluster: a link copy, a replica, a class base and a replica of that base. */
const maxDepth = 4;

/**
 * Returns the ID of a template's disk content, or undefined if it is unknown. An original's build ID starts
 * as its generation (see `build-ids.ts`), and every copy inherits it. A copy keeps its build ID whatever happens to its source.
 */
export function resolveBuildId(vmid: number, context: BuildContext, depth = 0): string | undefined {
  const details = context.templatesByVmid.get(vmid)?.details;
  const row = context.rows.get(vmid);
  const lineage = context.lineages.get(vmid);
  const generation = readGeneration(vmid, context);
  // A base stays a clone of its original's build when its disks change.
  const isRecorded =
    row?.generation === generation || (lineage?.role === 'class-base' && isSameBase(details, row));
  const stored = (isRecorded ? row?.buildId : undefined) ?? undefined;
  const marked = lineage?.marked ? details?.marker?.build : undefined;
  if (lineage === undefined || (lineage.role === 'original' && !lineage.origin)) {
    const reconvertedAt = context.stamps?.get(vmid)?.reconvertedAt;
    if (generation && reconvertedAt !== undefined) return deriveBuildId(generation, reconvertedAt);
    const linked = details?.equivalentGenerations?.find((id) => context.linkedBuildIds?.has(id));
    return marked ?? stored ?? linked ?? generation;
  }

  const { origin, sourceVmid, sourceReused } = lineage;
  const recorded = origin?.generation ?? lineage.sourceGeneration;
  const sourceGeneration = recorded === unknownGeneration ? undefined : recorded;
  const hasSource =
    sourceVmid !== undefined &&
    !sourceReused &&
    depth < maxDepth &&
    (recorded === undefined || recorded === readGeneration(sourceVmid, context));
  const inherited = hasSource ? resolveBuildId(sourceVmid, context, depth + 1) : undefined;
  // Ignore a stored build ID that equals the copy's own generation. It dates from when the guest was recorded as an
  // original, before it was adopted as a copy.
  const kept = stored === generation ? undefined : stored;
  // Its source may have been converted again, and then has another build under the same generation.
  const times = row?.createdAt && { copiedAt: row.copiedAt ?? null, createdAt: row.createdAt };
  const { reopenedAt = null } = context.rows.get(sourceVmid ?? 0) ?? {};
  const own = mayHaveChangedSinceCopy({ reopenedAt }, times) ? kept : undefined;
  const buildId = own ?? inherited ?? kept ?? marked ?? sourceGeneration ?? generation;
  return (origin && findLinkedBuildId({ origin, buildId, times }, context.originals)) ?? buildId;
}

function readGeneration(vmid: number, { templatesByVmid, rows }: BuildContext): string | undefined {
  return templatesByVmid.get(vmid)?.details?.generation ?? rows.get(vmid)?.generation ?? undefined;
}

/**
 * Reads the build IDs of the copies that a cluster has sent over links. An original with equivalent generations (see
 * `listEquivalentGenerations`) must take the build ID that its link copies have, or a revocation of that build would
 * miss it.
 *
 * Call this in the transaction that records the scan. After a database loss, a scan of the other cluster may record a
 * link copy, and revoke its build, after this scan has already chosen the original's generation.
 */
export async function readLinkedBuildIds(
  database: Pick<Database, 'template'>,
  { clusterId, templates }: ClusterObservation,
): Promise<Set<string | null>> {
  if (!templates.some(({ details }) => details?.equivalentGenerations)) return new Set();
  const rows = await database.template.findMany({
    where: { sourceClusterId: clusterId },
    select: { buildId: true },
  });
  return new Set(rows.map(({ buildId }) => buildId));
}

/** Returns the build ID of the source that a step copied, or null if the step has not read its source. */
export async function readCopiedBuildId(
  database: Pick<Database, 'template'>,
  step: { clusterId: string; sourceVmid: number; sourceGeneration: string | null },
): Promise<string | null> {
  const { clusterId, sourceVmid: vmid, sourceGeneration: generation } = step;
  if (generation === null) return null;
  // A link copy may be copied before a scan has recorded its generation.
  const where = { clusterId, vmid, OR: [{ generation }, { generation: null }] };
  return (await database.template.findFirst({ where, select: { buildId: true } }))?.buildId ?? generation;
}
