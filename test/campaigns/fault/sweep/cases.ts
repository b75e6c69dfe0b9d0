/** Finds the cases of an operation by recording it, and executes them. */
import { z } from 'zod';
import { createMirror } from '../../../features/builds/support/mirror.ts';
import { ManualClock } from '../../../support/manual-clock.ts';
import { listOfferedCommands } from '../../../support/remedies.ts';
import { listRootCommands } from '../people/remedies.ts';
import { cleanupCommandPattern, runCommand } from '../support/administrator.ts';
import { hourMs } from '../year/server.ts';
import {
  getCausePattern,
  isRollback,
  listExceptions,
  listFaults,
  namePhase,
  type Fault,
  type Point,
  type Step,
} from './faults.ts';
import { Lab, Unbounded, type Log } from './lab.ts';
import { change, operations, type Operation } from './operations.ts';
import { describeProblems, listRemainders, Oracle, type Outcome } from './oracle.ts';
import { listActions, Person, type Intervention } from './people.ts';
import { buildTemplate, bystander, isOriginal } from './world.ts';

interface Setting {
  readonly operation: string;
  /** The fault that causes the rollback in which the case takes place. */
  readonly provocation?: Fault;
}

type FaultCase = Setting & { readonly fault: Fault };
type PersonCase = Setting & Intervention;
export type Case = FaultCase | PersonCase;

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

/** Users are promised a warning after an hour without progress. */
const stallMs = hourMs + 5 * 60_000;

/** A cancelled run gives up on its rollback after 15 minutes without progress. */
const cancellationMs = 20 * 60_000;

/** Shorter than the first backoff, so that a server which backs off has nothing to do. */
const retryProbeMs = 3 * 60_000;

/** Removing a lock can uncover volumes that the same task has left. */
const remedyRounds = 2;

/** Identifies a case within its operation. */
export function nameCase(item: Case): string {
  if ('action' in item) return `${item.phase} ${item.action}`;
  const { point, kind, isLasting } = item.fault;
  return `${point.phase} ${point.request} ${kind} ${isLasting ? 'lasting' : 'once'}`;
}

/**
 * Records a clean run, and runs in which each task fails until the step rolls back. Lists the faults of each point,
 * and the exceptions and people's actions of each phase.
 */
export async function listCases(operation: string): Promise<Case[]> {
  const { steps, hasBothRefusals } = getOperation(operation);
  const clean = await record(operation);
  const absent = steps.find((kind) => !clean.points.values().some(({ phase }) => phase.startsWith(kind)));
  if (absent !== undefined) throw new Error(`${operation} has no ${absent} step to disturb`);
  const points = new Map<string, Setting & { point: Point }>();
  const phases = new Map<string, Setting & { step: Step }>();
  for (const [key, point] of clean.points) points.set(key, { operation, point });
  for (const [phase, step] of clean.phases) phases.set(phase, { operation, step });
  for (const provoked of [...clean.points.values()].filter(({ task }) => task !== undefined))
    for (const kind of ['403', 'task-midway'] as const) {
      const provocation = { point: provoked, kind, isLasting: true };
      const recording = await record(operation, provocation);
      for (const [key, point] of recording.points) {
        if (!isRollback(point) || points.has(key)) continue;
        points.set(key, { operation, point, provocation });
        // People act in the first rollback that has a guest to delete.
        const step = recording.phases.get(point.phase);
        if (step && point.task?.type.endsWith('destroy') && !phases.has(point.phase))
          phases.set(point.phase, { operation, step, provocation });
      }
    }
  const isSwept = (phase: string) => steps.includes(phase.replace(/\..*/, ''));
  const requestCases = [...points.values()]
    .filter(({ point }) => isSwept(point.phase))
    .flatMap(({ point, ...setting }, index) =>
      listFaults(point, hasBothRefusals ? undefined : index).map((fault) => ({ ...setting, fault })),
    );
  const phaseCases = [...phases]
    .filter(([phase]) => isSwept(phase))
    .flatMap(([phase, { step, ...setting }]): Case[] => [
      ...listExceptions(phase).map((fault) => ({ ...setting, fault })),
      ...listActions(step).map((action) => ({ ...setting, phase, action })),
    ]);
  return [...requestCases, ...phaseCases];
}

interface Recording {
  readonly points: ReadonlyMap<string, Point>;
  /** The first step that entered each phase. */
  readonly phases: ReadonlyMap<string, Step>;
}

function record(name: string, provocation?: Fault): Promise<Recording> {
  return withLab(name, undefined, async (lab, operation) => {
    const oracle = new Oracle(lab, operation);
    const points = lab.interceptor.record();
    const phases = new Map<string, Step>();
    lab.interceptor.observer = {
      onPhase: (step) => phases.set(namePhase(step), phases.get(namePhase(step)) ?? step),
    };
    lab.interceptor.inject({ provocation });
    // The case of the provocation itself reports the loop.
    await catchLoop(() => operation.begin(lab));
    if (provocation) return { points, phases };
    const defects = [...listRemainders(await oracle.inspect()), ...Object.values(oracle.findings)];
    if (defects.length > 0) throw new Error(`${name} fails without a fault: ${defects.join('; ')}`);
    return { points, phases };
  });
}

export function executeCase(item: Case, log?: Log): Promise<CaseReport> {
  return withLab(item.operation, log, async (lab, operation) => {
    const oracle = new Oracle(lab, operation);
    const experiment: Experiment = { lab, operation, oracle, remedies: [] };
    lab.onChange = async () => {
      await oracle.checkOffers();
    };
    lab.interceptor.inject(item);
    const loop = await catchLoop(async () => {
      const outcome = await ('action' in item
        ? letPersonAct(experiment, item, log)
        : injectFault(experiment, item));
      lab.interceptor.inject({});
      log?.('the disturbance has ended');
      await recover(experiment, outcome);
    });
    if (loop !== undefined) oracle.report('unbounded', loop);
    if (operation.needsNoRoot && !item.provocation && experiment.remedies.length > 0)
      oracle.report('stuck', `root had to run: ${experiment.remedies.join('; ')}`);
    return { findings: oracle.findings, remedies: experiment.remedies };
  });
}

async function injectFault(experiment: Experiment, item: FaultCase): Promise<Outcome> {
  const { lab, operation, oracle } = experiment;
  const { fault } = item;
  if (fault.kind === 'task-hangs' || fault.kind === 'throw') lab.maxRunMs = stallMs;
  await operation.begin(lab);
  if (!lab.interceptor.triggered.has(fault)) throw new Error('The point was not reached');
  const outcome = await oracle.inspect();
  if (fault.kind === 'task-hangs') return endHang(experiment, outcome);
  return fault.isLasting && listRemainders(outcome).length > 0 ? endure(experiment, item, outcome) : outcome;
}

/** A change of the original is no failure: it causes no warning, and its copies follow without a backoff. */
async function letPersonAct(experiment: Experiment, item: PersonCase, log?: Log): Promise<Outcome> {
  const { lab, operation, oracle } = experiment;
  const person = new Person(item, { ...experiment, log });
  lab.interceptor.observer = person;
  await operation.begin(lab);
  const target = await person.finish();
  const isRoutine = isOriginal(target) && !item.provocation && !operation.keepsContent;
  const { warnings } = await oracle.inspect();
  await change(lab);
  await lab.wait(reactionMs);
  // This scan is the first that must have included other clusters.
  if (!isRoutine) await lab.wait(hourMs);
  oracle.unseen = undefined;
  const outcome = await oracle.inspect();
  const alarms = [...warnings, ...outcome.warnings];
  if (isRoutine && alarms.length > 0) oracle.report('stuck', `a false alarm; ${describeProblems(alarms)}`);
  if (isRoutine && !outcome.isServed)
    oracle.report(
      'stuck',
      `two minutes after a scan: ${outcome.missing.join('; ')}; ${describeProblems(outcome.problems)}`,
    );
  if (!outcome.problems.some(({ code }) => code === 'ORIGINAL_MISSING')) return outcome;
  // The warning about a deleted original may take two hours.
  await lab.wait(2 * hourMs);
  return oracle.inspect();
}

/** The hang ends only once the cluster is free. If a run has given up on the task by itself, it must have warned. */
async function endHang(experiment: Experiment, initial: Outcome): Promise<Outcome> {
  const { lab, oracle } = experiment;
  if (!initial.hasOpenRun) await oracle.checkExplained(initial, [/./]);
  const outcome = initial.hasOpenRun ? await freeCluster(experiment, initial) : initial;
  lab.interceptor.stopHungTask();
  return outcome;
}

/** Follows the warning about a run whose task has hung for an hour. Another template must then get its replica. */
async function freeCluster({ lab, oracle }: Experiment, { warnings, problems }: Outcome): Promise<Outcome> {
  const commands = warnings.flatMap((warning) => warning.commands);
  if (commands.length === 0)
    oracle.report('silent', `a task has hung for an hour; ${describeProblems(problems)}`);
  for (const command of commands) await paste(lab, command);
  await lab.simulator.control({ do: 'add-guest', guest: buildTemplate(bystander) });
  lab.maxRunMs = cancellationMs;
  await lab.settle();
  await lab.wait(hourMs);
  if (!(await oracle.hasBystanderReplica())) await lab.wait(reactionMs);
  const outcome = await oracle.inspect();
  await oracle.checkBystander(true, outcome);
  lab.maxRunMs = stallMs;
  return outcome;
}

/** Does what a command of a stalled run's warning does. */
async function paste(lab: Lab, command: string): Promise<void> {
  const [, id] = /^template-hub replicate cancel (\d+)/.exec(command) ?? [];
  if (id === undefined) return;
  await lab.query(
    `mutation { result: cancelReplicationRun(input: { id: "${id}" }) { __typename } }`,
    z.unknown(),
  );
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
  { fault, provocation }: FaultCase,
  previous: Outcome,
): Promise<Outcome> {
  await probeRetries(lab);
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

/** A skipped hour gives the server only one chance to retry. This gives it more, for as long as it takes them. */
async function probeRetries(lab: Lab): Promise<void> {
  const { attempts } = lab.interceptor;
  const latest = lab.clock.now() + hourMs;
  for (let seen = -1; attempts.length > seen && lab.clock.now() < latest;) {
    seen = attempts.length;
    await lab.wait(retryProbeMs);
  }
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
  const printed = problems.flatMap((problem) => [
    ...listRootCommands(listOfferedCommands(problem)),
    ...[...problem.message.matchAll(cleanupCommandPattern)].map(([, command = '', node = '']) => ({
      command,
      node,
    })),
  ]);
  for (const { command, node } of printed) {
    const cluster =
      simulator.state().clusters.find(({ nodes }) => nodes.some(({ name }) => name === node))?.id ?? '';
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

function getOperation(name: string): Operation {
  const operation = operations[name];
  if (!operation) throw new Error(`The sweep has no operation ${name}`);
  return operation;
}

/** Calls `use` with a lab in which the operation is about to begin. */
async function withLab<Result>(
  name: string,
  log: Log | undefined,
  use: (lab: Lab, operation: Operation) => Promise<Result>,
): Promise<Result> {
  const operation = getOperation(name);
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
