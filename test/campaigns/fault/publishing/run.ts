import { ClassError } from '../../../../src/features/classes/errors.ts';
import { createClassService } from '../../../../src/features/classes/service.ts';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import { isProxmoxError } from '../../../../src/proxmox/errors.ts';
import type { SimulatorRequest } from '../../../../src/simulator/simulator.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { buildWorld, clusterId, machine } from '../../../features/replication/support/small-world.ts';
import {
  createTestEnvironment,
  silentLogger,
  type TestEnvironment,
  type TestServer,
} from '../../../support/environment/environment.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';
import { followAdvice } from '../support/administrator.ts';
import { isClean } from '../support/audit.ts';
import { CopyTracker } from '../support/copy-tracker.ts';
import { createFaultInjector } from '../support/injector.ts';
import { InterferenceInjector } from '../support/interference.ts';
import {
  interferenceSeed,
  interferenceShare,
  noticeMs,
  waitForTasks,
  type FaultRunResult,
} from '../support/run-in-process.ts';
import { className, PublishingOracle, students, teacher } from './oracle.ts';
import { listStages, type Stage } from './term.ts';

export interface PublishingRun {
  kind: 'publishing';
  storage: 'local-lvm' | 'local-zfs' | 'shared';
  seed: number;
  share: number;
  /** Whether the teacher VM is running before each publication. */
  running: readonly boolean[];
  /** For each phase with a crash, such as `publication 2: restart`, the checkpoints that the server passes in it. */
  crashes: Readonly<Record<string, number>>;
  /** The phase in which a user cancels the run. */
  cancelIn?: string;
  /** The stage in whose first attempt the teacher VM ignores the shutdown request. */
  hangsIn?: string;
}

/** A run fails if a stage is not done after this many requests. */
const maxAttempts = 25;

/** Takes a class through a term while servers crash. `points` has the phase of each checkpoint. */
export async function runPublishing(run: PublishingRun): Promise<FaultRunResult> {
  const { seed, share, storage } = run;
  const tracker = new CopyTracker(() => environment.simulator.state());
  const environment = await createTestEnvironment({
    world: buildPublishingWorld(storage),
    intervals: {},
    seed,
    policy: { mode: 'ON_DEMAND' },
    injectFaults: (transport) => injector.wrap(transport),
    onRequest: (request, response) => {
      tracker.note(request, response);
      term.tick();
      if (response.status === 200 && request.method !== 'GET') term.note(request);
    },
  });
  const { simulator } = environment;
  const injector = createFaultInjector({
    random: createRandom(seed),
    share,
    cluster: clusterId,
    control: simulator.control,
    tasks: [
      [/\/shutdown$/, 'qmshutdown'],
      [/\/start$/, 'qmstart'],
    ],
    onFault: (request) => tracker.excuse(request),
  });
  const term = new Term(run, environment, tracker);
  try {
    const passes = await term.teach();
    const violations = await term.oracle.finish();
    const repeated = await tracker.countRepeated(environment.store);
    const { killedAt, points, notes } = term;
    const clean = isClean(violations) && repeated === 0;
    return { violations, clean, repeated, passes, killedAt, points, notes, faults: injector.counts };
  } finally {
    await environment.close();
  }
}

function buildPublishingWorld(storage: PublishingRun['storage']) {
  const world = buildWorld({
    ...(storage === 'shared' ? { local: 0, shared: 1 } : { storage, local: 1, shared: 0 }),
    nodes: 2,
    bytes: 100 * 1024 ** 2,
    cloudinit: true,
    foreign: [machine(200, 'pve1'), machine(201, 'pve2', teacher)],
  });
  const [cluster] = world.clusters;
  const [disk] = cluster?.guests?.[0]?.disks ?? [];
  if (disk) disk.image = 'original';
  cluster?.users?.push({ id: teacherAccess });
  return world;
}

const teacherAccess = 'anna@pve';

/** Sends the teacher's requests, and replaces each server that crashes. */
class Term {
  readonly oracle: PublishingOracle;
  readonly killedAt: string[] = [];
  readonly points: string[] = [];
  readonly notes: string[] = [];
  readonly #run: PublishingRun;
  readonly #environment: TestEnvironment;
  readonly #tracker: CopyTracker;
  readonly #entered = new Set<string>();
  #interference: InterferenceInjector | undefined;
  #killAt: KillPoint = { point: Number.POSITIVE_INFINITY };
  #server: TestServer;
  #stage = '';
  #phase = '';
  #phaseStart = 0;
  #runId: number | undefined;

  constructor(run: PublishingRun, environment: TestEnvironment, tracker: CopyTracker) {
    this.#run = run;
    this.#environment = environment;
    this.#tracker = tracker;
    this.oracle = new PublishingOracle(environment);
    this.#server = environment.boot({ killAt: this.#killAt });
  }

  /** Returns the largest number of requests that a stage needed. */
  async teach(): Promise<number> {
    await this.#environment.settle(this.#server);
    let passes = 0;
    for (const stage of listStages(this.oracle, this.#run.running)) {
      const attempts = await this.#complete(stage);
      passes = Math.max(passes, attempts);
      if (attempts <= maxAttempts) continue;
      this.oracle.report('missing', stage.name);
      break;
    }
    await this.#environment.drive(this.#server.jobs.stop());
    return passes;
  }

  async #complete(stage: Stage): Promise<number> {
    const { simulator, store } = this.#environment;
    this.#stage = stage.name;
    this.oracle.confirm(stage.confirmed ?? []);
    const interference = this.#createInterference();
    this.#interference = interference;
    await interference.tick();
    let attempts = 0;
    for (; attempts <= maxAttempts; attempts += 1) {
      const row = await store.prisma.class.findFirst({ where: { name: className } });
      if (row && stage.isDone(row) && !interference.isActive) break;
      const vmid = this.oracle.findVm(teacher)?.vmid;
      if (attempts === 0 && this.#run.hangsIn === stage.name && vmid !== undefined)
        await simulator.control({ do: 'fault-on', fault: { kind: 'ignores-shutdown', vmid } });
      if (!row || !stage.isDone(row)) await this.#attempt(stage);
      await simulator.control({ do: 'fault-off', kind: 'ignores-shutdown' });
      await followAdvice({
        store,
        cluster: clusterId,
        control: simulator.control,
        state: () => simulator.state(),
      });
      await this.oracle.check(
        interference.isActive && interference.history.some((name) => blocksStart.has(name)),
      );
      if (await interference.passed()) await this.#environment.drive(this.#environment.clock.sleep(noticeMs));
    }
    this.notes.push(...interference.history.map((name) => `${name} in ${stage.name}`));
    return attempts;
  }

  /** Spreads the interference of an ordinary run over the stages. */
  #createInterference(): InterferenceInjector {
    return new InterferenceInjector({
      random: createRandom((this.#run.seed ^ interferenceSeed) + 7919 * this.#entered.size),
      share: this.#run.share > 0 ? interferenceShare / 4 : 0,
      cluster: clusterId,
      simulator: this.#environment.simulator,
      onChange: () => this.#tracker.change(),
    });
  }

  /** Sends one request and waits until it, or the recovery from a crash, has ended. */
  async #attempt(stage: Stage): Promise<void> {
    const environment = this.#environment;
    this.#enter('request');
    await environment.drive(this.#request(stage), () => this.#server.lifetime.killed);
    while (this.#server.lifetime.killed) {
      this.killedAt.push(`${this.#phase} (${this.#server.lifetime.points.at(-1)})`);
      this.#tracker.excuseAll();
      this.#killAt = { point: Number.POSITIVE_INFINITY };
      this.#server = environment.boot({ killAt: this.#killAt });
      this.#phaseStart = 0;
      await environment.settle(this.#server);
    }
    this.#countCheckpoints();
    this.#killAt.point = Number.POSITIVE_INFINITY;
    await waitForTasks(environment);
  }

  async #request(stage: Stage): Promise<void> {
    const { jobs, replicator, store } = this.#server;
    const service = createClassService({
      ...this.#server,
      random: this.#environment.random,
      logger: silentLogger,
    });
    try {
      let row = await store.prisma.class.findFirst({ where: { name: className } });
      if (row === null) {
        await replicator.scan(clusterId);
        const sourceVmid = (await store.prisma.template.findFirst())?.vmid ?? 9000;
        const input = { name: className, clusterId, sourceVmid, students: students.length, teacherAccess };
        row = await service.createClass(input);
      }
      this.#runId = undefined;
      this.#runId = (await stage.request(service, row)).run?.id;
      if (this.#runId !== undefined) await jobs.finished(this.#runId);
    } catch (error) {
      if (!(error instanceof ClassError || isProxmoxError(error))) throw error;
    }
    await jobs.settled();
  }

  /** Derives the phase of a publication from a write request that the simulator has accepted. */
  note({ method, path, body = '' }: SimulatorRequest): void {
    const [, vmid, action = method] = /\/qemu\/(\d+)(?:\/status)?(?:\/(\w+))?(?:\?|$)/.exec(path) ?? [];
    if (vmid === undefined || !this.#stage.startsWith('publication')) return;
    const vm = this.oracle.findVm(teacher);
    const isTeacher = Number(vmid) === vm?.vmid;
    if (isTeacher && action === 'stop') this.oracle.report('lost', 'the teacher VM was stopped by force');
    if (isTeacher && action === 'clone' && vm.running)
      this.oracle.report('lost', 'a running disk was copied');
    const form = new URLSearchParams(body);
    const made = parseMarker(form.get('description') ?? undefined, Number(form.get('newid')))?.kind;
    const phase = isTeacher ? teacherPhases[action] : otherPhases[made ?? action];
    if (phase !== undefined) this.#enter(phase);
  }

  /** Lets interference start with any request. */
  tick(): void {
    void this.#interference?.tick();
  }

  /** Starts a phase. The first time, also schedules its crash or cancellation. */
  #enter(name: string): void {
    this.#countCheckpoints();
    const phase = `${this.#stage}: ${name}`;
    this.#phase = phase;
    if (this.#entered.has(phase)) return;
    this.#entered.add(phase);
    const offset = this.#run.crashes[phase];
    if (offset !== undefined) this.#killAt.point = this.#server.lifetime.passed + offset;
    if (this.#run.cancelIn !== phase || this.#runId === undefined) return;
    this.notes.push(`cancellation in ${phase}`);
    this.#tracker.excuseAll();
    void this.#server.jobs.cancel(this.#runId);
  }

  #countCheckpoints(): void {
    const { passed } = this.#server.lifetime;
    for (; this.#phaseStart < passed; this.#phaseStart += 1) this.points.push(this.#phase);
  }
}

const teacherPhases: Partial<Record<string, string>> = {
  shutdown: 'shutdown',
  clone: 'capture',
  start: 'restart',
};
const otherPhases: Partial<Record<string, string>> = {
  template: 'conversion',
  'class-base': 'copy',
  migrate: 'migration',
  student: 'students',
  DELETE: 'removal',
};

/** The kinds of interference during which Proxmox may refuse to start a VM. */
const blocksStart: ReadonlySet<string> = new Set(['privilege missing', 'storage without images']);
