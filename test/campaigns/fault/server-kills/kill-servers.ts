import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Random } from '../../../../src/lib/clock.ts';
import { createTempFolder, type RunningHub } from '../../../cli/support.ts';
import { clusterId } from '../../../features/replication/support/small-world.ts';
import { AckTracker } from './ack-tracker.ts';
import { connectClient, type Client } from './client.ts';
import { end, serve, startServer, startSimulated, token } from './processes.ts';
import { readStore } from './read-store.ts';
import { writers, type Writer } from './writers.ts';

export interface KillOptions {
  /** Number of servers to kill while clients write. */
  readonly kills: number;
  readonly random: Random;
  readonly log?: (line: string) => void;
}

export interface KillReport {
  kills: number;
  /** Additional kills during startup. */
  killedStarts: number;
  /** Number of kills after which the database passed its integrity checks. */
  integrity: number;
  /** Descriptions of acknowledged writes that were lost. */
  readonly lost: string[];
  acknowledged: number;
  /** Number of completed replication steps. */
  copies: number;
}

/** Maximum number of writes before a kill, and maximum delay after the last of them. */
const maxLifetime = { writes: 50, thenMs: 100 };
/** Fraction of starts that are interrupted, and maximum delay before the kill. */
const interruptedStarts = { share: 0.1, withinMs: 3000 };

/**
 * Repeatedly starts the CLI server on SQLite and kills it at a random time, while it replicates and five
 * clients write. Checks after each restart that all acknowledged writes survived.
 */
export async function killServers({ kills, random, log }: KillOptions): Promise<KillReport> {
  const temp = createTempFolder();
  const simulator = await startSimulated(temp.folder);
  const tracker = new AckTracker();
  const report: KillReport = {
    kills: 0,
    killedStarts: 0,
    integrity: 0,
    lost: [],
    acknowledged: 0,
    copies: 0,
  };
  try {
    await prepare(temp.folder, tracker);
    for (let lifetime = 0; lifetime <= kills; lifetime += 1) {
      if (random() < interruptedStarts.share) await cutStart();
      const { hub, url } = await startServer(temp.folder);
      try {
        inspect();
        // The last server is started only for the check.
        if (lifetime === kills) break;
        await writeUntilKilled(connectClient({ url, token, tracker }), { hub, lifetime, random });
        report.kills += 1;
      } finally {
        await end(hub, 'SIGKILL');
      }
    }
    report.acknowledged = tracker.acknowledged;
    return report;
  } finally {
    await end(simulator, 'SIGTERM');
    temp.remove();
  }

  async function cutStart(): Promise<void> {
    const hub = serve(temp.folder);
    await delay(random() * interruptedStarts.withinMs);
    await end(hub, 'SIGKILL');
    report.killedStarts += 1;
  }

  function inspect(): void {
    const { integrityErrors, resources, copies } = readStore(join(temp.folder, 'hub.db'));
    const lost = tracker.compare(resources);
    if (integrityErrors.length === 0 && report.kills > 0) report.integrity += 1;
    report.lost.push(...lost);
    report.copies = copies;
    for (const line of [...integrityErrors, ...lost]) log?.(`after kill ${report.kills}: ${line}`);
    if (report.kills > 0 && report.kills % 10 === 0) log?.(`${report.kills} servers killed`);
  }
}

/**
 * Scans the cluster, because classes need known templates. The graceful shutdown also saves Node's compile
 * cache.
 */
async function prepare(folder: string, tracker: AckTracker): Promise<void> {
  const { hub, url } = await startServer(folder);
  try {
    await connectClient({ url, token, tracker }).mutate({ mutation: 'scanCluster', input: { clusterId } });
  } finally {
    await end(hub, 'SIGTERM');
  }
}

interface ServerLifetime {
  readonly hub: RunningHub;
  readonly lifetime: number;
  readonly random: Random;
}

/** Runs all writers until the server is killed, which leaves their last writes unacknowledged. */
async function writeUntilKilled(client: Client, { hub, lifetime, random }: ServerLifetime): Promise<void> {
  const killing = new AbortController();
  const { signal: killed } = killing;
  const writeLoop = async (write: Writer): Promise<void> => {
    try {
      for (let iteration = 0; ; iteration += 1)
        await write(client, `${lifetime}-${lifetime * 10_000 + iteration}`);
    } catch (error) {
      if (!killed.aborted || error instanceof RangeError) throw error;
    }
  };
  const writing = Promise.all(writers.map(writeLoop));
  const last = client.tracker.acknowledged + Math.floor(random() * maxLifetime.writes);
  const enough = async (): Promise<void> => {
    while (!killed.aborted && client.tracker.acknowledged < last) await delay(5);
    await delay(random() * maxLifetime.thenMs);
  };
  try {
    await Promise.race([writing, enough()]);
  } finally {
    killing.abort();
    await end(hub, 'SIGKILL');
  }
  await writing;
}
