import type { Prisma, Template } from '../../../prisma/generated/sqlite/client.ts';
import type { Database } from '../../store/database.ts';
import {
  computePlacement,
  toPlacementState,
  type Placement,
  type PlacementGuest,
  type PlacementNode,
  type PlacementRecords,
} from './placement-status.ts';

const guestColumns = {
  id: true,
  vmid: true,
  node: true,
  state: true,
  integrity: true,
  isClassTemplate: true,
} as const;
const originalColumns = { ...guestColumns, name: true, clusterId: true, versionId: true } as const;

/** An original or class base template, and what is recorded about it on each node of its cluster. */
export interface OriginalPlacements {
  readonly original: Pick<Template, keyof typeof originalColumns> & { readonly clusterId: string };
  /** Sorted by node name. */
  readonly nodes: readonly (PlacementRecords & { readonly node: PlacementNode })[];
}

/** For more originals than this, it is cheaper to read their whole clusters than to list their VMIDs. */
const maxListedVmids = 500;

/**
 * Reads the placement records of the existing originals that match `where`, in at most six statements. To
 * limit memory use, read a whole inventory one cluster at a time.
 */
export async function readPlacementRecords(
  prisma: Database,
  where: Prisma.TemplateWhereInput,
): Promise<OriginalPlacements[]> {
  const rows = await prisma.template.findMany({
    where: { AND: where, isReplica: false, state: { not: 'MISSING' } },
    select: originalColumns,
  });
  const originals = rows.flatMap(({ clusterId, ...row }) =>
    clusterId === null ? [] : { ...row, clusterId },
  );
  if (originals.length === 0) return [];
  const clusterId = { in: [...new Set(originals.map((original) => original.clusterId))] };
  const vmids = originals.map(({ vmid }) => vmid);
  const sources = { clusterId, sourceVmid: vmids.length > maxListedVmids ? undefined : { in: vmids } };

  // Steps are read before replicas, so that a copy that finishes in between does not appear to be missing.
  const steps = groupBySource(await readUnsettledSteps(prisma, sources));
  const [nodes, replicas, decisions] = await Promise.all([
    prisma.node.findMany({
      where: { clusterId },
      select: { clusterId: true, name: true, state: true, lastErrorCode: true, lastErrorMessage: true },
      orderBy: { name: 'asc' },
    }),
    prisma.template
      .findMany({
        // An orphaned replica is unrelated to an original that has reused the VMID of its source.
        where: { ...sources, isReplica: true, state: { notIn: ['MISSING', 'ORPHANED'] } },
        select: { ...guestColumns, clusterId: true, sourceVmid: true, isReplica: true },
      })
      .then(groupBySource),
    prisma.placementDecision.findMany({ where: sources }).then(groupBySource),
  ]);
  const nodesByCluster = Map.groupBy(nodes, (node) => node.clusterId);

  return originals.map((original) => {
    const key = toSourceKey({ clusterId: original.clusterId, sourceVmid: original.vmid });
    const copies = (replicas.get(key) ?? []).filter(
      (row) => row.isClassTemplate === original.isClassTemplate,
    );
    const guests = [{ ...original, isReplica: false }, ...copies.sort(compareReplicas)];
    const [ownSteps, ownDecisions] = [steps.get(key), decisions.get(key)];
    return {
      original,
      nodes: (nodesByCluster.get(original.clusterId) ?? []).map((node) => ({
        node,
        guest: guests.find((guest) => guest.node === node.name) ?? null,
        step: ownSteps?.find(({ targetNode }) => targetNode === node.name) ?? null,
        decision: ownDecisions?.find((decision) => decision.node === node.name) ?? null,
      })),
    };
  });
}

/** Reads the latest copy step of each placement, if that step is queued, running or failed. */
async function readUnsettledSteps(prisma: Database, sources: Prisma.ReplicationStepWhereInput) {
  const where = { ...sources, kind: 'REPLICA' } as const;
  const steps = await prisma.replicationStep.findMany({
    where: { ...where, phase: { notIn: ['DONE', 'CANCELLED'] } },
    select: {
      id: true,
      clusterId: true,
      sourceVmid: true,
      targetNode: true,
      phase: true,
      vmid: true,
      errorCode: true,
      errorMessage: true,
    },
    orderBy: { id: 'asc' },
  });
  const [oldest] = steps;
  if (!oldest) return [];
  const latest = await prisma.replicationStep.groupBy({
    by: ['clusterId', 'sourceVmid', 'targetNode'],
    where: { ...where, id: { gte: oldest.id } },
    _max: { id: true },
  });
  const latestIds = new Set(latest.map(({ _max }) => _max.id));
  return steps.filter(({ id }) => latestIds.has(id));
}

interface SourceColumns {
  readonly clusterId: string | null;
  readonly sourceVmid: number | null;
}

function toSourceKey({ clusterId, sourceVmid }: SourceColumns): string {
  return `${sourceVmid} ${clusterId}`;
}

function groupBySource<Row extends SourceColumns>(rows: readonly Row[]): Map<string, Row[]> {
  return Map.groupBy(rows, toSourceKey);
}

/** Sorts up-to-date replicas first, then those that differ from the original, then those of an earlier build. */
function compareReplicas(a: PlacementGuest, b: PlacementGuest): number {
  const rank = (replica: PlacementGuest) =>
    Number(toPlacementState(replica) === 'OUTDATED') + Number(replica.state === 'OUTDATED');
  return rank(a) - rank(b) || a.id - b.id;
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
  for (const { original, nodes } of await readPlacementRecords(prisma, where))
    placements.set(
      original.id,
      nodes.map((records) => computePlacement(records.node, records)),
    );
  const orphans = await prisma.template.findMany({
    where: { AND: where, state: 'ORPHANED' },
    select: { id: true, vmid: true, node: true },
  });
  const unset = { original: false, stepId: null, reasonCode: null, reason: null };
  for (const { id, vmid, node } of orphans)
    placements.set(id, node === null ? [] : [{ ...unset, node, status: 'ORPHANED', vmid, templateId: id }]);
  return placements;
}
