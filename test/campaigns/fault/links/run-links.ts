import type { Transport } from '../../../../src/proxmox/http/transport.ts';
import { northToSouth } from '../../../features/links/support/two-sites.ts';
import {
  createLaboratory,
  type Laboratory,
  type LabServer,
} from '../../../features/replication/support/laboratory.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { isClean } from '../support/audit.ts';
import { createFaultInjector, injectedErrors, type FaultInjector } from '../support/injector.ts';
import { noticeMs, waitForTasks, type FaultRunResult } from '../support/run-in-process.ts';
import { followLinkAdvice } from './advice.ts';
import { auditLinks, findUnreported } from './audit-links.ts';
import type { LinkRun } from './link-run.ts';
import { buildSites } from './world.ts';

/** After so many passes it is called a failure. */
const maxRounds = 25;
/** Between two passes, as the hub's own timer has it. */
const pauseMs = 30 * 60_000;
const longestCutMs = 20 * 60_000;
/** Refusals in these words were made up, and somebody asks again: so a transfer ends that was stopped or cut. */
const injectedMessages = [...injectedErrors, 'migration aborted'];

/**
 * One run: servers die while templates go from cluster to cluster, and transfers break. Then nothing fails any more: what
 * is left has to be named, an administrator does what he is told, and the last server brings the rest to its end.
 */
export async function runLinks(run: LinkRun): Promise<FaultRunResult> {
  const { seed, killAt, breaks, forgets, observe } = run;
  const random = createRandom(seed);
  const spoilers: FaultInjector[] = [];
  let isPeace = false;
  const cutOff = countDown(run.apartAfter, async () => {
    const { control } = laboratory.simulator;
    await control({ do: 'fault-on', cluster: 'north', fault: { kind: 'clusters-apart' }, id: 'apart' });
    await laboratory.clock.sleep(random() * longestCutMs);
    await control({ do: 'fault-off', cluster: 'north', id: 'apart' });
  });
  const laboratory = await createLaboratory({
    world: await buildSites(),
    seed,
    // Whoever has nothing to do looks less often than in life: simulated hours pass between two passes.
    intervals: { pollMs: 30_000 },
    // Nothing is copied within a cluster.
    policy: { mode: 'SELECTED' },
    links: [northToSouth()],
    observe,
    onRequest: cutOff,
    spoil: (transport) => {
      // Links connect anew for each look.
      if (isPeace) return transport;
      const made = ['north', 'south'].map((cluster) =>
        createFaultInjector({
          ...run,
          random,
          cluster,
          control: (step) => laboratory.simulator.control(step),
        }),
      );
      spoilers.push(...made);
      return injectIntoBoth(made, transport);
    },
  });
  const { simulator } = laboratory;
  const before = simulator.state();
  try {
    for (const one of breaks)
      await simulator.control({
        do: 'fault-on',
        cluster: 'north',
        fault: { kind: 'transfer-breaks', ...one, times: 1 },
      });
    const lives: LabServer[] = [];
    for (const point of killAt) {
      lives.push(await runUntilKilled(laboratory, point));
      if (forgets && lives.length === 1) await laboratory.forgetDatabase();
    }
    const last = laboratory.boot();
    await laboratory.settle(last);
    isPeace = true;
    for (const spoiler of spoilers) spoiler.stop();
    for (const cluster of ['north', 'south']) await simulator.control({ do: 'fault-off', cluster });
    await laboratory.drive(laboratory.clock.sleep(noticeMs));
    await runRound(laboratory, last);
    const { store } = laboratory;
    const findNow = () => findUnreported({ before, after: simulator.state(), store });
    let unnamed = await findNow();
    if (unnamed.length > 0) {
      // What that pass itself has left is named by the next one.
      await runRound(laboratory, last);
      const still = await findNow();
      unnamed = unnamed.filter((leftover) => still.includes(leftover));
    }
    const look = async () => ({
      ...(await auditLinks({ before, after: simulator.state(), store })),
      unnamed,
    });
    let books = await look();
    let passes = 1;
    let advised = 0;
    const isDone = () => isClean({ ...books, unnamed: [] });
    for (; !isDone() && passes < maxRounds; passes += 1) {
      advised += await followLinkAdvice({
        store,
        control: simulator.control,
        state: () => simulator.state(),
      });
      await laboratory.drive(laboratory.clock.sleep(pauseMs));
      await runRound(laboratory, last);
      books = await look();
    }
    const reasons = books.missing.length > 0 ? await readReasons(laboratory, last) : [];
    await laboratory.drive(last.replicator.stop());
    return {
      books,
      clean: isClean(books),
      repeated: 0,
      troubles: [...breaks.map(({ at, by }) => `${by} at ${at}`), `${advised} commands of root`, ...reasons],
      passes,
      died: lives.map(({ life }) => (life.killed ? (life.points.at(-1) ?? '') : 'not killed')),
      points: lives[0]?.life.points ?? [],
      faults: new Map(),
    };
  } finally {
    await laboratory.close();
  }
}

/** A server that dies at a point, if it comes there. */
async function runUntilKilled(laboratory: Laboratory, killAt: LinkRun['killAt'][number]): Promise<LabServer> {
  const server = laboratory.boot({ killAt });
  await laboratory.settle(server);
  if (!server.life.killed) await laboratory.drive(server.replicator.stop(), () => server.life.killed);
  return server;
}

/** One pass over both clusters. What was refused in made-up words is asked for again: nothing would change by itself. */
async function runRound(laboratory: Laboratory, { replicator, links }: LabServer): Promise<void> {
  const work = async (): Promise<void> => {
    const plans = (await links?.plan({})) ?? [];
    const refused = plans
      .flatMap(({ plan }) => plan.lines)
      .filter(({ reason }) => reason?.code === 'REFUSED_BEFORE')
      .filter(({ reason }) => injectedMessages.some((lie) => reason?.message.includes(lie)));
    const runs = await replicator.request({ trigger: 'TIMER' });
    const vmids = refused.map(({ sourceVmid }) => sourceVmid);
    if (vmids.length > 0)
      runs.push(
        ...(await replicator.request({ clusterId: 'north', vmids, retry: true, trigger: 'COMMAND' })),
      );
    for (const { id } of runs) await replicator.finished(id);
  };
  await laboratory.drive(work());
  await waitForTasks(laboratory);
}

/** Why templates are not sent, by the product's own words. */
async function readReasons(laboratory: Laboratory, { links }: LabServer): Promise<string[]> {
  const plans = (links && (await laboratory.drive(links.plan({})))) ?? [];
  return plans
    .flatMap(({ plan }) => plan.lines)
    .flatMap(({ sourceVmid, status, reason }) =>
      status === 'PRESENT' ? [] : `${sourceVmid} is ${status}: ${reason?.code} ${reason?.message}`,
    );
}

/** Faults of tasks are arranged with the cluster that a request is for. */
function injectIntoBoth([north, south]: readonly FaultInjector[], transport: Transport): Transport {
  const here = north?.wrap(transport) ?? transport;
  const there = south?.wrap(transport) ?? transport;
  return (request) => (request.path.includes('/nodes/south') ? there : here)(request);
}

/** Called `count` times, it does its work once. */
function countDown(count: number | undefined, work: () => Promise<void>): () => void {
  let left = count;
  return () => {
    if (left === undefined) return;
    left -= 1;
    if (left > 0) return;
    left = undefined;
    void work();
  };
}
