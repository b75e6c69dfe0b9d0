import { optionalFeatures } from '../../../../src/app/optional-features.ts';
import { createStages, type Stages } from '../../../../src/app/stages.ts';
import { cloneLinked, linkedVmid } from '../../../features/replication/support/clone-linked.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import {
  createTestEnvironment,
  silentLogger,
  type TestEnvironment,
  type TestServer,
} from '../../../support/environment/environment.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';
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
  /** Kill point for the first server of each week. Weeks without an entry have no crash. */
  readonly killAt: readonly KillPoint[];
  /** Defaults to 13. */
  readonly weeks?: number;
  /** Called for every server that starts. */
  readonly observe?: (server: TestServer, week: number) => void;
}

/**
 * A user creates a linked clone of a replica at the end of week `from` and deletes it at the end of week
 * `until`.
 */
const linked = { from: 4, until: 10 } as const;
const weekMs = 7 * 24 * 60 * 60 * 1000;

/**
 * Simulates a quarter of weekly builds. Each week one server is killed and replaced. Every resolution is
 * checked.
 */
export async function runFamilies({
  seed,
  killAt,
  weeks = allWeeks,
  observe,
}: FamilyRun): Promise<FaultRunResult> {
  const random = createRandom(seed);
  const ledger = new Ledger();
  const reconcilers = new Map<TestServer, Stages>();
  const errors: string[] = [];
  let week = 0;
  let current: TestServer | undefined;
  const deletions: Deletion[] = [];
  const inspect = async (): Promise<void> => {
    const lifetime = current?.lifetime;
    // Pause the simulated clock during the check.
    if (lifetime) lifetime.pending += 1;
    for (const deletion of deletions.splice(0))
      if (await isRemovable(deletion, environment, ledger)) ledger.release(deletion);
    await auditor.check();
    if (lifetime) lifetime.pending -= 1;
  };
  const environment = await createTestEnvironment({
    world: buildFamilyWorld(),
    intervals: {},
    seed,
    onRequest: (request, { status }) => {
      const deletion = status === 200 ? readDeletion(request) : undefined;
      if (deletion) deletions.push(deletion);
    },
    injectFaults: (transport) => async (request) => {
      const response = await transport(request);
      await inspect();
      return response;
    },
    observe: (server) => {
      current = server;
      reconcilers.set(server, startFamilyReconciler(server, errors));
      server.jobs.events.on('scan', ({ clusterId, reached }) => {
        const cluster = environment.simulator.state().clusters.find(({ id }) => id === clusterId);
        if (reached && cluster) ledger.see(cluster);
      });
      observe?.(server, week);
    },
  });
  const auditor = new ResolutionAuditor(environment, ledger);
  const { simulator, clock } = environment;
  for (const { id, guests } of simulator.state().clusters)
    for (const { vmid } of guests) ledger.machines.add(`${id}/${vmid}`);
  const users = new SimulatedUsers({ simulator, ledger, random, now: () => clock.now() });
  const runServer = async (killPoint?: KillPoint): Promise<TestServer> => {
    const server = environment.boot({ killAt: killPoint });
    const work = async (): Promise<void> => {
      await server.jobs.start();
      await server.jobs.settled();
      await reconcilers.get(server)?.settled();
      await submitWeeklyRequests(server, { week, ledger, random });
      await server.jobs.settled();
      await server.jobs.stop();
      await reconcilers.get(server)?.settled();
    };
    await environment.drive(work(), () => server.lifetime.killed);
    await inspect();
    return server;
  };
  const servers: TestServer[] = [];
  const violations = emptyViolations();
  try {
    for (week = 1; week <= weeks; week += 1) {
      // A removal that a killed server started may have finished by now.
      await inspect();
      ledger.previousStable = new Set(ledger.stable);
      await users.act(week);
      const first = await runServer(killAt[week - 1]);
      servers.push(first);
      if (first.lifetime.killed) await runServer();
      if (week === linked.from) await linkReplica(environment, ledger);
      if (week === linked.until) await users.removeMachine('lab', linkedVmid);
      await clock.advance(weekMs);
    }
    await users.switchOn();
    // Run twice more without faults. The second run removes what the first one retired.
    for (let rest = 0; rest < 2; rest += 1) await runServer();
    users.history.push(`retention removed ${ledger.removedOriginals} originals`);
    violations.wrongResolutions.push(...auditor.wrong, ...(await auditor.findMissing(['latest', 'stable'])));
    violations.foreignDeleted.push(...auditor.deleted);
    violations.lost.push(...(await findLost(environment)), ...errors);
    return {
      violations,
      clean: isClean(violations),
      repeated: 0,
      notes: users.history,
      passes: 1,
      killedAt: servers.map(({ lifetime }) =>
        lifetime.killed ? (lifetime.points.at(-1) ?? '') : 'not killed',
      ),
      points: servers.flatMap(({ lifetime }) => lifetime.points),
      faults: new Map(),
    };
  } finally {
    await environment.close();
  }
}

/** Runs the application's stages after each scan and run, without those that change Proxmox. */
export function startFamilyReconciler(
  { store, clock, clients, jobs, lifetime }: TestServer,
  errors: string[],
): Stages {
  const error = ({ err }: { err?: unknown }) => {
    if (!lifetime.killed) errors.push(`family reconciliation failed: ${String(err)}`);
  };
  const stages = createStages(
    { store, clock, clients, random: () => 1, logger: { ...silentLogger, error } },
    optionalFeatures,
  );
  stages.follow(jobs.events);
  return stages;
}

/** Creates a linked clone of a replica, which retention must then keep. */
async function linkReplica(environment: TestEnvironment, { machines }: Ledger): Promise<void> {
  const { nodes = [] } = environment.simulator.state().clusters.find(({ id }) => id === 'lab') ?? {};
  const onlineNodes = nodes.filter(({ online }) => online).map(({ name }) => name);
  const replica = await environment.store.prisma.template.findFirst({
    where: {
      clusterId: 'lab',
      node: { in: onlineNodes },
      isReplica: true,
      isClassTemplate: false,
      state: 'PRESENT',
    },
  });
  if (!replica) return;
  await cloneLinked(environment, environment.boot(), replica.vmid);
  machines.add(`lab/${linkedVmid}`);
}

async function findLost({ simulator, store }: TestEnvironment): Promise<string[]> {
  const found: string[] = [];
  for (const cluster of simulator.state().clusters)
    found.push(...(await findUntrackedGuests(cluster, store)).map((guest) => `${guest} of ${cluster.id}`));
  return found;
}
