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
  /** How many servers get SIGKILL while clients write. */
  readonly kills: number;
  readonly random: Random;
  readonly log?: (line: string) => void;
}

/** What became of the store. */
export interface KillReport {
  kills: number;
  /** Servers that were killed besides, while they were starting. */
  killedStarts: number;
  /** Kills after which the next server found a sound database. */
  integrity: number;
  /** Writes that were answered as done and are not there, in words. */
  readonly lost: string[];
  acknowledged: number;
  /** Copies that replication finished meanwhile. */
  copies: number;
}

/** Writes that a server answers at most, and milliseconds until it dies after the last of them. */
const maxLifetime = { writes: 50, thenMs: 100 };
/** Of so many starts one is cut short, within so many milliseconds. */
const interruptedStarts = { share: 0.1, withinMs: 3000 };

/**
 * Starts the server as users do, on a SQLite file and a simulated cluster whose templates it replicates, lets five
 * clients write and kills it at any moment, again and again. The next one has to have all that clients were told is done.
 */
export async function killServers({ kills, random, log }: KillOptions): Promise<KillReport> {
  const place = createTempFolder();
  const simulator = await startSimulated(place.folder);
  const book = new AckTracker();
  const report: KillReport = {
    kills: 0,
    killedStarts: 0,
    integrity: 0,
    lost: [],
    acknowledged: 0,
    copies: 0,
  };
  try {
    await prepare(place.folder, book);
    for (let life = 0; life <= kills; life += 1) {
      if (random() < interruptedStarts.share) await cutStart();
      const { hub, url } = await startServer(place.folder);
      try {
        look();
        // The last one is there to be looked at.
        if (life === kills) break;
        await writeUntilKilled(connectClient({ url, token, book }), { hub, life, random });
        report.kills += 1;
      } finally {
        await end(hub, 'SIGKILL');
      }
    }
    report.acknowledged = book.acknowledged;
    return report;
  } finally {
    await end(simulator, 'SIGTERM');
    place.remove();
  }

  async function cutStart(): Promise<void> {
    const hub = serve(place.folder);
    await delay(random() * interruptedStarts.withinMs);
    await end(hub, 'SIGKILL');
    report.killedStarts += 1;
  }

  function look(): void {
    const { damages, things, copies } = readStore(join(place.folder, 'hub.db'));
    const lost = book.compare(things);
    if (damages.length === 0 && report.kills > 0) report.integrity += 1;
    report.lost.push(...lost);
    report.copies = copies;
    for (const line of [...damages, ...lost]) log?.(`after kill ${report.kills}: ${line}`);
    if (report.kills > 0 && report.kills % 10 === 0) log?.(`${report.kills} servers killed`);
  }
}

/** Classes are made of templates that were seen. A server that ends in order leaves the compiled program for others. */
async function prepare(folder: string, book: AckTracker): Promise<void> {
  const { hub, url } = await startServer(folder);
  try {
    await connectClient({ url, token, book }).mutate({ mutation: 'scanCluster', input: { clusterId } });
  } finally {
    await end(hub, 'SIGTERM');
  }
}

interface Life {
  readonly hub: RunningHub;
  readonly life: number;
  readonly random: Random;
}

/** All clients write until the server dies, which is why their last write is not answered. */
async function writeUntilKilled(client: Client, { hub, life, random }: Life): Promise<void> {
  const killing = new AbortController();
  const { signal: killed } = killing;
  const writeOn = async (write: Writer): Promise<void> => {
    try {
      for (let turn = 0; ; turn += 1) await write(client, `${life}-${life * 10_000 + turn}`);
    } catch (error) {
      if (!killed.aborted || error instanceof RangeError) throw error;
    }
  };
  const writing = Promise.all(writers.map(writeOn));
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
