import {
  createFamilyReconciler,
  type FamilyReconciler,
} from '../../../../src/features/families/reconciler.ts';
import { cloneLinked, linkedVmid } from '../../../features/replication/support/clone-linked.ts';
import {
  createLaboratory,
  type Laboratory,
  type LabServer,
} from '../../../features/replication/support/laboratory.ts';
import type { KillPoint } from '../../../features/replication/support/life.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { emptyViolations, findUntrackedGuests, isClean } from '../support/audit.ts';
import type { FaultRunResult } from '../support/run-in-process.ts';
import { isRemovable, readDeletion, type Deletion } from './deletions.ts';
import { Ledger } from './ledger.ts';
import { ResolutionAuditor } from './resolution-audit.ts';
import { SimulatedUsers } from './users.ts';
import { submitWeeklyRequests } from './weekly-requests.ts';
import { buildFamilyWorld, weeks as allWeeks } from './world.ts';

export interface FamilyRun {
  readonly seed: number;
  /** Where the first server of each week dies; nowhere in weeks that have none. */
  readonly killAt: readonly KillPoint[];
  /** How many weeks it has; 13 unless told. */
  readonly weeks?: number;
  /** Told of the first server of each week, and of each that succeeds it. */
  readonly observe?: (server: LabServer, week: number) => void;
}

/** The weeks at whose end somebody makes a linked clone of a replica, and takes it away again. */
const linked = { from: 4, until: 10 } as const;
const weekMs = 7 * 24 * 60 * 60 * 1000;

/** A quarter of weekly builds: each week a server is killed and another one succeeds it, and every answer is looked at. */
export async function runFamilies({
  seed,
  killAt,
  weeks = allWeeks,
  observe,
}: FamilyRun): Promise<FaultRunResult> {
  const random = createRandom(seed);
  const ledger = new Ledger();
  const keepers = new Map<LabServer, FamilyReconciler>();
  const troubles: string[] = [];
  let week = 0;
  let current: LabServer | undefined;
  const deletions: Deletion[] = [];
  const look = async (): Promise<void> => {
    const life = current?.life;
    // Time stands still meanwhile.
    if (life) life.pending += 1;
    for (const deletion of deletions.splice(0))
      if (await isRemovable(deletion, laboratory, ledger)) ledger.release(deletion);
    await answers.check();
    if (life) life.pending -= 1;
  };
  const laboratory = await createLaboratory({
    world: buildFamilyWorld(),
    seed,
    onRequest: (request, { status }) => {
      const deletion = status === 200 ? readDeletion(request) : undefined;
      if (deletion) deletions.push(deletion);
    },
    spoil: (transport) => async (request) => {
      const response = await transport(request);
      await look();
      return response;
    },
    observe: (server) => {
      current = server;
      keepers.set(server, startFamilyReconciler(server, troubles));
      server.replicator.events.on('scan', ({ clusterId, reached }) => {
        const cluster = laboratory.simulator.state().clusters.find(({ id }) => id === clusterId);
        if (reached && cluster) ledger.see(cluster);
      });
      observe?.(server, week);
    },
  });
  const answers = new ResolutionAuditor(laboratory, ledger);
  const { simulator, clock } = laboratory;
  for (const { id, guests } of simulator.state().clusters)
    for (const { vmid } of guests) ledger.machines.add(`${id}/${vmid}`);
  const people = new SimulatedUsers({ simulator, ledger, random, now: () => clock.now() });
  const live = async (killPoint?: KillPoint): Promise<LabServer> => {
    const server = laboratory.boot({ killAt: killPoint });
    const work = async (): Promise<void> => {
      await server.replicator.start();
      await server.replicator.settled();
      await keepers.get(server)?.settled();
      await submitWeeklyRequests(server, { week, ledger, random });
      await server.replicator.settled();
      await server.replicator.stop();
      await keepers.get(server)?.settled();
    };
    await laboratory.drive(work(), () => server.life.killed);
    await look();
    return server;
  };
  const lives: LabServer[] = [];
  const books = emptyViolations();
  try {
    for (week = 1; week <= weeks; week += 1) {
      // A removal that a killed server had begun may be over since.
      await look();
      await people.act(week);
      const first = await live(killAt[week - 1]);
      lives.push(first);
      if (first.life.killed) await live();
      if (week === linked.from) await linkReplica(laboratory, ledger);
      if (week === linked.until) await people.removeMachine('lab', linkedVmid);
      await clock.advance(weekMs);
    }
    await people.switchOn();
    // Two more without faults: what was retired at the end of the one goes in the other.
    for (let rest = 0; rest < 2; rest += 1) await live();
    people.history.push(`${ledger.removedOriginals} originals were given up`);
    books.wrongAnswers.push(...answers.wrong, ...(await answers.findMissing(['latest', 'stable'])));
    books.foreignDeleted.push(...answers.deleted);
    books.lost.push(...(await findLost(laboratory)), ...troubles);
    return {
      books,
      clean: isClean(books),
      repeated: 0,
      troubles: people.history,
      passes: 1,
      died: lives.map(({ life }) => (life.killed ? (life.points.at(-1) ?? '') : 'not killed')),
      points: lives.flatMap(({ life }) => life.points),
      faults: new Map(),
    };
  } finally {
    await laboratory.close();
  }
}

/** As the product's own workshop does it. */
function startFamilyReconciler(
  { store, clock, replicator, life }: LabServer,
  troubles: string[],
): FamilyReconciler {
  const error = ({ err }: { err?: unknown }) => {
    if (!life.killed) troubles.push(`families could not be written down: ${String(err)}`);
  };
  const keeper = createFamilyReconciler({ store, clock, logger: { error } });
  replicator.events.on('scan', keeper.trigger);
  replicator.events.on('run', ({ status }) => {
    if (status === 'FINISHED') keeper.trigger();
  });
  return keeper;
}

/** Retention is not to touch what it hangs on. */
async function linkReplica(laboratory: Laboratory, { machines }: Ledger): Promise<void> {
  const { nodes = [] } = laboratory.simulator.state().clusters.find(({ id }) => id === 'lab') ?? {};
  const there = nodes.filter(({ online }) => online).map(({ name }) => name);
  const replica = await laboratory.store.prisma.template.findFirst({
    where: {
      clusterId: 'lab',
      node: { in: there },
      isReplica: true,
      isClassTemplate: false,
      state: 'PRESENT',
    },
  });
  if (!replica) return;
  await cloneLinked(laboratory, laboratory.boot(), replica.vmid);
  machines.add(`lab/${linkedVmid}`);
}

async function findLost({ simulator, store }: Laboratory): Promise<string[]> {
  const found: string[] = [];
  for (const cluster of simulator.state().clusters)
    found.push(...(await findUntrackedGuests(cluster, store)).map((guest) => `${guest} of ${cluster.id}`));
  return found;
}
