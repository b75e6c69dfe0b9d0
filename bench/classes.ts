/**
 * Measures the time to create 30 linked clones, relative to the lower bound that storage locks impose. The
 * simulator runs on a manual clock, so the results do not depend on the hardware.
 *
 * The bound is measured with an ideal client that runs four clones per storage and sees each task finish
 * immediately. `serial_ms` is the total time for which the lock is held. No client can achieve it, because
 * Proxmox polls the lock of a shared storage every 1.1 s.
 */
import { cloneGuest } from '../src/proxmox/endpoints/guest-tasks.ts';
import {
  openClassEnvironment,
  type ClassEnvironment,
} from '../test/features/classes/support/class-environment.ts';
import { clusterId, original, type ClassWorld } from '../test/features/classes/support/class-world.ts';

const students = 30;
const nodes = ['pve1', 'pve2', 'pve3'];
const concurrency = 4;
/** Time that an idle simulated storage takes to create a volume. */
const idleMs = 30;

interface Case {
  storage: NonNullable<ClassWorld['storage']>;
  shared: boolean;
  /** Time for which the storage is locked per volume. */
  lockMs: number;
}

const cases = [500, 1000, 2000].flatMap((lockMs): Case[] => [
  { storage: 'thin', shared: false, lockMs },
  { storage: 'nas', shared: true, lockMs },
]);

let worst = 0;
for (const benchCase of cases) {
  const makespan = await withClass(benchCase, measureRun);
  const bound = await withClass(benchCase, (environment, classId) =>
    measureBound(environment, classId, benchCase),
  );
  const serial = (benchCase.shared ? students : students / nodes.length) * benchCase.lockMs;
  worst = Math.max(worst, makespan / bound);
  const ratio = (makespan / bound).toFixed(3);
  const figures = `serial_ms=${serial} bound_ms=${bound} makespan_ms=${makespan} ratio=${ratio}`;
  process.stdout.write(
    `${benchCase.storage} lock_ms=${benchCase.lockMs} clones=${students} nodes=${nodes.length} ${figures}\n`,
  );
}
process.stdout.write(`CLASSES makespan_over_bound=${worst.toFixed(3)}\n`);
process.exitCode = worst <= 1.2 ? 0 : 1;

/** Deploys a class with one student per node, slows down the storages, and runs the measurement. */
async function withClass(
  { storage, lockMs }: Case,
  measure: (environment: ClassEnvironment, classId: number) => Promise<number>,
): Promise<number> {
  const environment = await openClassEnvironment({ storage, nodes: nodes.length }, {});
  try {
    const size = students + nodes.length;
    const input = { name: 'Bench', clusterId, sourceVmid: original, students: size };
    const { id: classId } = await environment.drive(environment.classes.createClass(input));
    await environment.finish(
      environment.classes.deployClass({ classId, students: nodes.length, trigger: 'COMMAND' }),
    );
    await environment.simulator.control({
      do: 'fault-on',
      fault: { kind: 'slow-volumes', ms: lockMs - idleMs },
    });
    const before = countLinked(environment);
    const took = await measure(environment, classId);
    const created = countLinked(environment) - before;
    if (created !== students)
      throw new Error(`Expected ${students} linked clones, but ${created} were created`);
    return took;
  } finally {
    await environment.close();
  }
}

/** Adds 30 students to the class and returns the duration of the run in milliseconds. */
async function measureRun(environment: ClassEnvironment, classId: number): Promise<number> {
  const run = await environment.finish(
    environment.classes.addStudents({ classId, count: students, trigger: 'COMMAND' }),
  );
  if (run.outcome !== 'SUCCEEDED' || run.finishedAt === null)
    throw new Error(`The run finished with outcome ${run.outcome}`);
  return run.finishedAt.getTime() - run.createdAt.getTime();
}

/** Creates the same clones with an ideal client and returns the duration in milliseconds. */
async function measureBound(
  environment: ClassEnvironment,
  classId: number,
  { shared }: Case,
): Promise<number> {
  const bases = await environment.store.prisma.template.findMany({ where: { classId } });
  const targets = Array.from({ length: students }, (_, index) => nodes[index % nodes.length] ?? '');
  const queues = shared ? [targets] : nodes.map((node) => targets.filter((target) => target === node));
  const started = environment.clock.now();
  let newid = 50_000;
  const work = async (queue: string[]): Promise<void> => {
    for (let target = queue.shift(); target !== undefined; target = queue.shift()) {
      const base = bases.find(({ node }) => shared || node === target);
      const guest = { kind: 'qemu', node: base?.node ?? '', vmid: base?.vmid ?? 0 } as const;
      newid += 1;
      const upid = await cloneGuest(environment.client, guest, {
        newid,
        full: false,
        target: shared ? target : undefined,
      });
      if (!(await isHealthy(environment, upid))) queue.push(target);
    }
  };
  await environment.drive(
    Promise.all(queues.flatMap((queue) => Array.from({ length: concurrency }, () => work(queue)))),
  );
  return environment.clock.now() - started;
}

/** Waits for a task by reading the simulator's state directly. Returns whether the task succeeded. */
async function isHealthy({ simulator, clock }: ClassEnvironment, upid: string): Promise<boolean> {
  for (;;) {
    const task = simulator.state().clusters[0]?.tasks.find((other) => other.upid === upid);
    if (task?.status === 'stopped') return task.exitStatus === 'OK';
    await clock.sleep(5);
  }
}

function countLinked({ simulator }: ClassEnvironment): number {
  return simulator.state().clusters[0]?.counts.linkedClones ?? 0;
}
