/** Finds the cases of an operation by recording it, and executes them. */
import { createMirror } from '../../../features/builds/support/mirror.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import { listRootCommands } from '../people/remedies.ts';
import { cleanupCommandPattern, runCommand } from '../support/administrator.ts';
import { hourMs } from '../year/server.ts';
import { getCausePattern, isRollback, listFaults, type Fault, type Point } from './faults.ts';
import { Lab, Unbounded, type Log } from './lab.ts';
import { operations, type Operation } from './operations.ts';
import { listRemainders, Oracle, type Outcome } from './oracle.ts';
import { buildTemplate, bystander, locations } from './world.ts';

export interface Case {
  readonly operation: string;
  readonly fault: Fault;
  /** The fault that causes the rollback in which the point of `fault` lies. */
  readonly provocation?: Fault;
}

export interface CaseReport {
  readonly findings: Oracle['findings'];
  /** The commands that had to be run as root. */
  readonly remedies: readonly string[];
  /** Set if the case could not be judged. */
  readonly error?: string;
}

/** The hours between the chances that the server gets after a fault has ended. They add up to two days. */
const recoveryHours = [1, 5, 19, 23];

/** With the lab's idle time before and after it, this stays within the two minutes that users are promised. */
const reactionMs = 90_000;

/** Removing a lock can uncover volumes that the same task has left. */
const remedyRounds = 2;

/** Identifies a case within its operation. */
export function nameCase({ fault: { point, kind, isLasting } }: Case): string {
  return `${point.phase} ${point.request} ${kind} ${isLasting ? 'lasting' : 'once'}`;
}

/** Records a clean run, and runs in which each task fails until the step rolls back. Lists the faults of each point. */
export async function listCases(operation: string): Promise<Case[]> {
  const clean = await recordPoints(operation);
  const found = new Map<string, Omit<Case, 'fault'> & { point: Point }>();
  for (const [key, point] of clean) found.set(key, { operation, point });
  for (const provoked of [...clean.values()].filter(({ task }) => task !== undefined))
    for (const kind of ['403', 'task-midway'] as const) {
      const provocation = { point: provoked, kind, isLasting: true };
      for (const [key, point] of await recordPoints(operation, provocation))
        if (isRollback(point) && !found.has(key)) found.set(key, { operation, point, provocation });
    }
  return [...found.values()]
    .filter(({ point }) => operations[operation]?.steps.includes(point.phase.replace(/\..*/, '')))
    .flatMap(({ point, ...context }) => listFaults(point).map((fault) => ({ ...context, fault })));
}

function recordPoints(name: string, provocation?: Fault): Promise<ReadonlyMap<string, Point>> {
  return withLab(name, undefined, async (lab, operation) => {
    const oracle = new Oracle(lab, operation);
    const points = lab.interceptor.record();
    lab.interceptor.inject({ provocation });
    // The case of the provocation itself reports the loop.
    await catchLoop(() => operation.begin(lab));
    if (provocation) return points;
    const defects = [...listRemainders(await oracle.inspect()), ...Object.values(oracle.findings)];
    if (defects.length > 0) throw new Error(`${name} fails without a fault: ${defects.join('; ')}`);
    return points;
  });
}

export function executeCase(item: Case, log?: Log): Promise<CaseReport> {
  return withLab(item.operation, log, async (lab, operation) => {
    const oracle = new Oracle(lab, operation);
    const experiment: Experiment = { lab, operation, oracle, remedies: [] };
    lab.onChange = async () => void (await oracle.checkOffers());
    const loop = await catchLoop(async () => {
      lab.interceptor.inject(item);
      await operation.begin(lab);
      if (!lab.interceptor.triggered.has(item.fault)) throw new Error('The point was not reached');
      let outcome = await oracle.inspect();
      if (item.fault.isLasting && listRemainders(outcome).length > 0)
        outcome = await endure(experiment, item, outcome);
      lab.interceptor.inject({});
      log?.('the fault has ended');
      await recover(experiment, outcome);
    });
    if (loop !== undefined) oracle.report('unbounded', loop);
    return { findings: oracle.findings, remedies: experiment.remedies };
  });
}

interface Experiment {
  readonly lab: Lab;
  readonly operation: Operation;
  readonly oracle: Oracle;
  readonly remedies: string[];
}

/** Lets the fault last through the next run, which has another template to replicate. */
async function endure(
  { lab, oracle }: Experiment,
  { fault, provocation }: Case,
  previous: Outcome,
): Promise<Outcome> {
  await lab.simulator.control({ do: 'add-guest', guest: buildTemplate(bystander) });
  await lab.wait(hourMs);
  const outcome = await oracle.inspect();
  oracle.checkReported(previous, outcome);
  // No rollback can remove a lock that the provocation has left, so the rollback's fault is not its cause.
  const leftovers = outcome.leftovers.filter(({ isLocked }) => !(provocation && isLocked));
  // If the rollback has succeeded despite the fault, only the provocation has consequences.
  const causes = provocation && leftovers.length === 0 ? [fault, provocation] : [fault];
  await oracle.checkExplained(
    { ...outcome, leftovers },
    causes.map(({ kind }) => getCausePattern(kind)),
  );
  // The server could not see the new template during the skipped hour, so its time to copy it starts only now.
  if (!(await oracle.hasBystanderReplica())) await lab.wait(reactionMs);
  await oracle.checkBystander(!lab.interceptor.hasFailedScan, outcome);
  return outcome;
}

/** Waits for two days. If only root can then remove what is left, runs the printed commands and waits again. */
async function recover(experiment: Experiment, initial: Outcome): Promise<void> {
  let outcome = await awaitConvergence(experiment, initial);
  for (
    let round = 0;
    round < remedyRounds && outcome.leftovers.some(({ needsRoot }) => needsRoot);
    round += 1
  ) {
    if (!(await runRootCommands(experiment, outcome))) break;
    outcome = await awaitConvergence(experiment, outcome);
  }
  const remainders = listRemainders(outcome);
  if (remainders.length > 0) experiment.oracle.report('stuck', remainders.join('; '));
}

async function awaitConvergence({ lab, operation, oracle }: Experiment, initial: Outcome): Promise<Outcome> {
  let outcome = initial;
  let dueAt = lab.clock.now();
  for (const hours of recoveryHours) {
    if (listRemainders(outcome).length === 0) break;
    dueAt += hours * hourMs;
    await lab.wait(Math.max(0, dueAt - lab.clock.now()));
    await operation.repeat?.(lab);
    const previous = outcome;
    outcome = await oracle.inspect();
    oracle.checkReported(previous, outcome);
  }
  return outcome;
}

/** Returns whether the problems had any such command. */
async function runRootCommands(
  { lab: { simulator }, remedies }: Experiment,
  { problems }: Outcome,
): Promise<boolean> {
  const printed = problems.flatMap(({ commands, message }) => [
    ...listRootCommands(commands),
    ...[...message.matchAll(cleanupCommandPattern)].map(([, command = '', node = '']) => ({ command, node })),
  ]);
  for (const { command, node } of printed) {
    const cluster = locations.find((location) => location.node === node)?.clusterId ?? '';
    await runCommand({ cluster, control: simulator.control, state: () => simulator.state() }, command, node);
    if (!remedies.includes(command)) remedies.push(command);
  }
  return printed.length > 0;
}

/** Returns the description of the loop that ended the work, if one did. */
async function catchLoop(work: () => Promise<void>): Promise<string | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    if (error instanceof Unbounded) return error.message;
    throw error;
  }
}

/** Calls `use` with a lab in which the operation is about to begin. */
async function withLab<Result>(
  name: string,
  log: Log | undefined,
  use: (lab: Lab, operation: Operation) => Promise<Result>,
): Promise<Result> {
  const operation = operations[name];
  if (!operation) throw new Error(`The sweep has no operation ${name}`);
  const clock = new ManualClock();
  const logWithTime =
    log && ((line: string) => log(`${new Date(clock.now()).toISOString().slice(8, 19)} ${line}`));
  const lab = new Lab({ ...operation, clock, mirror: await createMirror(), log: logWithTime });
  try {
    await operation.prepare?.(lab);
    return await use(lab, operation);
  } finally {
    await lab.close();
  }
}
