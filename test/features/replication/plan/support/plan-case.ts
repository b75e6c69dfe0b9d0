/** Describes a cluster as a scan and a database, and evaluates it as the planner's callers do. */
import type { BaseOrder } from '../../../../../src/features/placements/base-orders.ts';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../../../src/features/placements/policy/policy.ts';
import { createBlankState } from '../../../../../src/features/placements/scanned-snapshot.ts';
import type { SnapshotFamily } from '../../../../../src/features/placements/snapshot.ts';
import {
  evaluateScan,
  type StoredCluster,
} from '../../../../../src/features/replication/plan/evaluated-scan.ts';
import type { PlanInput, RunningStep } from '../../../../../src/features/replication/plan/types.ts';
import type { ClusterObservation } from '../../../../../src/inventory/observation.ts';
import { previewRows } from '../../../../../src/inventory/record/preview.ts';
import { getBuildKey } from '../../../../../src/inventory/revocations.ts';
import type { TemplateRow } from '../../../../../src/inventory/template-rows.ts';

export interface StoredCase {
  rows?: readonly TemplateRow[];
  baseOrders?: ReadonlyMap<number, BaseOrder>;
  /** The VMIDs of the templates whose version is retired. */
  retired?: ReadonlySet<number>;
  revoked?: ReadonlySet<number>;
  /** A family whose version 1 is template 100. */
  family?: Partial<SnapshotFamily>;
}

export interface PlanCase
  extends
    StoredCase,
    Partial<Pick<PlanInput, 'request' | 'facts' | 'failures' | 'postponed' | 'pendingRemovals'>> {
  observation: ClusterObservation;
  policy?: ReplicationPolicyInput;
  running?: readonly (Omit<RunningStep, 'classId'> & Partial<RunningStep>)[];
}

export type CaseInput = PlanInput & { given: PlanCase };

export function toPlanInput(given: PlanCase): CaseInput {
  const { observation, request, facts, failures, postponed, pendingRemovals = [] } = given;
  const policy = replicationPolicySchema.parse(given.policy ?? {});
  const running = (given.running ?? []).map((step) => ({ classId: null, ...step }));
  const stored = toStoredCluster(observation, given);
  const steps = running.map((step, id) => ({ ...openStep, ...step, id, clusterId: observation.clusterId }));
  const scan = evaluateScan(
    { observation, policy, request },
    { ...stored, snapshot: { ...stored.snapshot, steps } },
  );
  return { ...scan, given, request, facts, failures, postponed, pendingRemovals, running };
}

const openStep = {
  phase: 'CLONING',
  sourceGeneration: null,
  remoteClusterId: null,
  errorCode: null,
  errorMessage: null,
  errorCause: null,
} as const;

/** Evaluates a case again, with some of its parts replaced. */
export function vary({ given }: CaseInput, changes: Partial<PlanCase>): CaseInput {
  return toPlanInput({ ...given, ...changes });
}

const retiredVersion = { id: 9, name: '0', isRetired: true, isRevoked: false };
const plainFamily = { id: 1, name: 'family', dormant: false, aliases: {}, channels: [] };

export function toStoredCluster(
  observation: ClusterObservation,
  { rows = [], baseOrders, retired, revoked, family }: StoredCase = {},
): StoredCluster {
  const { snapshot, catalog } = createBlankState(observation.clusterId);
  const clusterIds = new Set([observation.clusterId, 'north', 'south']);
  const records = { rows: rows.toSorted((a, b) => a.id - b.id), host: 'host', classes: [], clusterIds };
  if (!retired && !revoked && !family) return { snapshot: { ...snapshot, baseOrders }, catalog, records };
  // Only recorded templates have a version or a revocation.
  const findVersion = (vmid: number) =>
    retired?.has(vmid) ? retiredVersion.id : family && vmid === 100 ? 1 : null;
  const recorded = previewRows({ ...records, observation }).map((row) => ({
    ...row,
    versionId: findVersion(row.vmid),
  }));
  const versions = [1, 2].map((id) => ({ id, name: String(id), isRetired: false, isRevoked: false }));
  return {
    snapshot: { ...snapshot, baseOrders },
    catalog: {
      ...catalog,
      families: [{ ...plainFamily, versions: [...versions, retiredVersion], ...family }],
      revoked: new Set(recorded.filter(({ vmid }) => revoked?.has(vmid)).map(getBuildKey)),
    },
    records: { ...records, rows: recorded },
  };
}

/** Returns a family in which `latest` has an alias, and points to a version. */
export function withAlias(alias: string, versionId = 1): Partial<SnapshotFamily> {
  return { aliases: { latest: alias }, channels: [{ name: 'latest', versionId, previous: null }] };
}
