import type { Limiter } from '../../../proxmox/http/limiter.ts';
import type { Engine, EngineCluster } from '../engine.ts';
import { LeaseLostError, nameLease } from '../lease.ts';
import { readNextTurns } from '../read-schedule.ts';
import { createRequest } from './queue-run.ts';
import { scanOnce } from './survey.ts';

/**
 * Asks for a run when the policy's schedule or the timer says so, and scans in between when that is wanted.
 *
 * @returns when there is something to be done by the timers again, epoch milliseconds; Infinity = never as things are.
 */
export async function requestIfDue(
  engine: Engine,
  cluster: EngineCluster,
  signal: AbortSignal,
): Promise<number> {
  const { runAt = Infinity, scanAt = Infinity } = await readNextTurns(engine, cluster.id);
  const now = engine.clock.now();
  if (runAt <= now && !(await hasUnfinishedRun(engine, cluster.id))) {
    await createRequest(engine, { clusterId: cluster.id, request: { trigger: 'TIMER' } });
  } else if (scanAt <= now) await scanIfOurs(engine, cluster, signal);
  return Math.min(runAt, scanAt);
}

async function hasUnfinishedRun({ store }: Engine, clusterId: string): Promise<boolean> {
  const last = await store.prisma.replicationRun.findFirst({
    where: { clusterId, kind: 'REPLICATION' },
    orderBy: { id: 'desc' },
    select: { status: true },
  });
  return last !== null && last.status !== 'FINISHED';
}

/**
 * Another server scans a cluster that went to it while this one waited for its turn to read, or read: what this one saw is not
 * written then.
 */
async function scanIfOurs(engine: Engine, cluster: EngineCluster, signal: AbortSignal): Promise<void> {
  const assertOurs = async () => {
    if (engine.roster?.holds(cluster.id) === false) throw new LeaseLostError(nameLease(cluster.id));
  };
  const places: Pick<Limiter, 'run'> = {
    run: (read, aborted) => engine.places.run(() => assertOurs().then(read), aborted),
  };
  try {
    await scanOnce({ engine, cluster, places, lease: { guard: assertOurs }, signal });
  } catch (error) {
    if (!(error instanceof LeaseLostError)) throw error;
  }
}
