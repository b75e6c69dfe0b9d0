/** Reads what a plan needs from the database. */
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { readReconcileInput } from '../../inventory/record/recorder.ts';
import { finalPhases } from '../../jobs/index.ts';
import { readClusterState } from '../placements/index.ts';
import { evaluateScan, listFailures, type Scan, type StoredCluster } from './plan/evaluated-scan.ts';
import { assumeRegistered } from './plan/registration.ts';
import type { PlanInput, RunningStep } from './plan/types.ts';
import type { ReplicationRuntime, ScanOptions } from './runtime.ts';

type Context = Pick<ReplicationRuntime, 'store' | 'clock'>;

/** Evaluates a scan, recorded or not, and adds the steps and removals that are in progress. */
export async function readPlanInput(
  options: ScanOptions,
  { observation, policy, isRecorded }: Omit<Scan, 'request'>,
): Promise<PlanInput> {
  const { engine, cluster, request, registration } = options;
  // The steps are read before the rows, so that a copy that finishes in between is not taken for a missing one.
  const steps = await readRunningSteps(options);
  const findFamily = await engine.planning.loadFamilyLookup(cluster.id);
  const read = { observation, stored: await readStoredCluster(engine, observation, findFamily) };
  const assumed = registration?.dryRun ? assumeRegistered(read, registration) : read;
  const scan = evaluateScan(
    { observation: assumed.observation, policy, request, isRecorded },
    assumed.stored,
  );
  // A step for a base that lacks the class was planned before the registration, and is going to be cancelled.
  const isObsolete = ({ sourceVmid, classId }: RunningStep) =>
    scan.bases.some((base) => base.vmid === sourceVmid && base.classId !== classId);
  return {
    ...scan,
    request,
    running: steps.filter((step) => !isObsolete(step)),
    failures: listFailures(scan.evaluation),
    pendingRemovals: await engine.planning.listOriginalRemovals(cluster.id),
  };
}

function readRunningSteps({ engine, cluster, registration }: ScanOptions): Promise<RunningStep[]> {
  // A registration overtakes the copies that a background run has not started. Those steps then cancel themselves.
  const waiting = { kind: 'REPLICA', phase: 'PLANNED', run: { kind: 'REPLICATION' } } as const;
  return engine.store.prisma.replicationStep.findMany({
    where: {
      clusterId: cluster.id,
      kind: { in: ['REPLICA', 'UPDATE'] },
      phase: { notIn: [...finalPhases] },
      NOT: registration && { ...waiting, sourceVmid: registration.vmid },
    },
    select: { sourceVmid: true, targetNode: true, vmid: true, classId: true },
  });
}

/** Reads the state to which `evaluateScan` applies an observation. */
export async function readStoredCluster(
  context: Context,
  observation: ClusterObservation,
  findFamily: FamilyLookup,
): Promise<StoredCluster> {
  const { clusterId } = observation;
  const state = await readClusterState(context, clusterId);
  const { host } = await readClusterKey(context, clusterId);
  const records = await readReconcileInput(context.store.prisma, observation, {
    host,
    now: context.clock.now(),
  });
  return { ...state, records: { ...records, findFamily } };
}

/** Reads a cluster's ID and host, by which its template rows are found, and its name. */
export function readClusterKey({ store }: Pick<Context, 'store'>, id: string) {
  const select = { id: true, host: true, name: true };
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select });
}
