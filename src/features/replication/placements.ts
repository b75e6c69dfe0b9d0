import { empty, raw, sqltag as sql } from '@prisma/client/runtime/client';
import type { Prisma, Template } from '../../../prisma/generated/sqlite/client.ts';
import type {
  Integrity,
  PlacementDecisionStatus,
  StepPhase,
  TemplateState,
} from '../../../prisma/generated/sqlite/enums.ts';
import { findCloneRefusal, readRevocations } from '../../inventory/cloneable.ts';
import type { Database } from '../../store/database.ts';
import {
  computePlacement,
  type Placement,
  type PlacementNode,
  type PlacementRecords,
} from './placement-status.ts';

const originalColumns = {
  id: true,
  vmid: true,
  name: true,
  clusterId: true,
  node: true,
  state: true,
  integrity: true,
  isReplica: true,
  versionId: true,
  buildId: true,
  onSharedStorage: true,
} as const;

/** An original or class base template, and what is recorded about it on the nodes of its cluster. */
export interface OriginalPlacements {
  readonly original: Pick<Template, keyof typeof originalColumns> & { readonly clusterId: string };
  readonly source: PlacementRecords['source'];
  /** Sorted by node name. */
  readonly nodes: readonly (PlacementRecords & { readonly node: PlacementNode })[];
  /** The number of nodes that `skipHealthy` left out. The status of each is PRESENT. */
  readonly skipped: number;
}

/**
 * Reads the placement records of the existing originals that match `where`, in at most five statements.
 *
 * @param options.skipHealthy - Leaves out the online nodes that have a verified, up-to-date replica. This makes
 * reading a whole inventory several times faster.
 */
export async function readPlacementRecords(
  prisma: Database,
  where: Prisma.TemplateWhereInput,
  { skipHealthy }: { readonly skipHealthy: boolean },
): Promise<OriginalPlacements[]> {
  const templates = await prisma.template.findMany({
    where: { AND: where, isReplica: false, state: { not: 'MISSING' } },
    select: originalColumns,
  });
  const originals = templates.flatMap(({ clusterId, ...row }) =>
    clusterId === null ? [] : { ...row, clusterId },
  );
  if (originals.length === 0) return [];
  const nodes = await prisma.node.findMany({
    where: { clusterId: { in: [...new Set(originals.map(({ clusterId }) => clusterId))] } },
    select: {
      id: true,
      clusterId: true,
      name: true,
      state: true,
      lastErrorCode: true,
      lastErrorMessage: true,
    },
    orderBy: { name: 'asc' },
  });
  const rows = await selectPlacementRows(
    prisma,
    originals.map(({ id }) => id),
    skipHealthy,
  );
  const isRevokedBuild = await readRevocations(prisma);
  const unwanted = await readUnwantedVersionIds(prisma, rows);
  const nodesByCluster = Map.groupBy(nodes, ({ clusterId }) => clusterId);
  const rowsByOriginal = Map.groupBy(rows, ({ originalId }) => originalId);
  return originals.map((original) => {
    const clusterNodes = nodesByCluster.get(original.clusterId) ?? [];
    const isRevoked = isRevokedBuild(original);
    const refusal = findCloneRefusal({ ...original, isRevoked });
    const isOnline = clusterNodes.some(({ name, state }) => name === original.node && state === 'ONLINE');
    const source = {
      isRevoked,
      isOffered: refusal !== 'REVOKED' && refusal !== 'UNVERIFIED' && refusal !== 'UNTRUSTED',
      isShared: !refusal && isOnline && original.onSharedStorage === true,
    };
    const isWanted = !unwanted.has(original.versionId);
    const records = clusterNodes.flatMap((node) => {
      const row = rowsByOriginal.get(original.id)?.find(({ nodeId }) => nodeId === node.id);
      if (!row) return [];
      const guest = node.name === original.node ? original : toReplica(row);
      return { node, source, guest, step: toStep(row), decision: toDecision(row, isWanted) };
    });
    return { original, source, nodes: records, skipped: clusterNodes.length - records.length };
  });
}

/** An original on one node. The other columns of a group are null if its first column is. */
interface PlacementRow {
  readonly originalId: number;
  readonly nodeId: number;

  readonly replicaId: number | null;
  readonly replicaVmid: number;
  readonly state: TemplateState;
  readonly integrity: Integrity;

  readonly stepId: number | null;
  readonly stepVmid: number | null;
  readonly phase: StepPhase;
  readonly errorCode: string | null;
  readonly errorMessage: string | null;

  readonly status: PlacementDecisionStatus | null;
  readonly reasonCode: string;
  readonly reason: string;
}

/**
 * The replicas of `original` on `node`. An orphaned replica is unrelated to an original that has reused its
 * source's VMID. The flags are not compared with `=`, which would make SQLite choose a less selective index.
 */
const replicasOnNode = sql`FROM templates candidate
  WHERE candidate.cluster_id = original.cluster_id AND candidate.source_vmid = original.proxmox_vmid
    AND candidate.node = node.name AND candidate.state NOT IN ('MISSING', 'ORPHANED')
    AND candidate.is_replica AND NOT (candidate.is_class_template <> original.is_class_template)`;

/** Mirrors `findCloneRefusal` for `replicasOnNode`, apart from revocation. A test compares the two. */
const isCloneable = sql`(candidate.state = 'PRESENT' AND candidate.integrity = 'VERIFIED')`;

const isNotHealthy = sql`AND (node.state <> 'ONLINE' OR node.last_error_code IS NOT NULL OR node.name = original.node
  OR NOT EXISTS (SELECT 1 ${replicasOnNode} AND ${isCloneable}))`;

/**
 * Joins originals to each node of their cluster, with the best replica, the latest copy step and the placement
 * decision. Prisma cannot express these joins, which have no foreign keys. Access scopes do not apply to raw SQL,
 * so `originalIds` must come from the caller's Prisma client.
 */
function selectPlacementRows(prisma: Database, originalIds: readonly number[], skipHealthy: boolean) {
  return prisma.$queryRaw<PlacementRow[]>(sql`
    SELECT original.id AS "originalId", node.id AS "nodeId",
      replica.id AS "replicaId", replica.proxmox_vmid AS "replicaVmid", replica.state, replica.integrity,
      step.id AS "stepId", step.vmid AS "stepVmid", step.phase,
      step.error_code AS "errorCode", step.error_message AS "errorMessage",
      decision.status, decision.reason_code AS "reasonCode", decision.reason
    FROM templates original
    CROSS JOIN nodes node
    LEFT JOIN templates replica ON replica.id = (
      SELECT candidate.id ${replicasOnNode}
      ORDER BY NOT ${isCloneable}, candidate.state = 'OUTDATED', candidate.id
      LIMIT 1)
    LEFT JOIN replication_steps step ON step.id = (
      SELECT max(id) FROM replication_steps
      WHERE cluster_id = original.cluster_id AND source_vmid = original.proxmox_vmid
        AND target_node = node.name AND kind = 'REPLICA')
    LEFT JOIN placement_decisions decision ON decision.cluster_id = original.cluster_id
      AND decision.source_vmid = original.proxmox_vmid AND decision.node = node.name
    WHERE original.id IN (${raw(originalIds.join(','))}) AND node.cluster_id = original.cluster_id
      ${skipHealthy ? isNotHealthy : empty}`);
}

function toReplica({ replicaId: id, replicaVmid: vmid, state, integrity }: PlacementRow) {
  return id === null ? null : { id, vmid, state, integrity, isReplica: true };
}

function toStep({ stepId: id, stepVmid: vmid, phase, errorCode, errorMessage }: PlacementRow) {
  return id === null ? null : { id, vmid, phase, errorCode, errorMessage };
}

const versionCodes: ReadonlySet<string> = new Set(['VERSION_RETIRED', 'VERSION_REVOKED']);

/** Reads the versions that are revoked, or retired and without a channel, if a decision depends on them. */
async function readUnwantedVersionIds({ familyVersion }: Database, rows: readonly PlacementRow[]) {
  const where = {
    OR: [{ revokedFrom: { not: null } }, { retiredAt: { not: null }, channels: { none: {} } }],
  };
  const isNeeded = rows.some(({ reasonCode }) => versionCodes.has(reasonCode));
  const versions = isNeeded ? await familyVersion.findMany({ where, select: { id: true } }) : [];
  return new Set<number | null>(versions.map(({ id }) => id));
}

function toDecision({ status, reasonCode, reason, integrity }: PlacementRow, isWanted: boolean) {
  // Before the next plan, an edited copy can be restored, a version can return to use, and a VMID can be reused.
  const isObsolete =
    (reasonCode === 'COPY_MODIFIED' && integrity !== 'MODIFIED') ||
    (isWanted && versionCodes.has(reasonCode));
  return status === null || isObsolete ? null : { status, reasonCode, reason };
}

/**
 * Reads the placements of the templates that match `where`, keyed by template ID. An original has one for each
 * node of its cluster, sorted by node name. An orphaned replica has one, on its own node. Other replicas have none.
 */
export async function readPlacements(
  prisma: Database,
  where: Prisma.TemplateWhereInput,
): Promise<Map<number, Placement[]>> {
  const placements = new Map<number, Placement[]>();
  for (const { original, nodes } of await readPlacementRecords(prisma, where, { skipHealthy: false }))
    placements.set(
      original.id,
      nodes.map((records) => computePlacement(records.node, records)),
    );
  const orphans = await prisma.template.findMany({
    where: { AND: where, state: 'ORPHANED' },
    select: { id: true, vmid: true, node: true },
  });
  const unset = {
    original: false,
    cloneable: false,
    required: false,
    stepId: null,
    reasonCode: null,
    reason: null,
  };
  for (const { id, vmid, node } of orphans)
    placements.set(id, node === null ? [] : [{ ...unset, node, status: 'ORPHANED', vmid, templateId: id }]);
  return placements;
}
