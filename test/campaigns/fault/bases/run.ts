import { isClean } from '../support/audit.ts';
import { noticeMs, type FaultRunResult } from '../support/run-in-process.ts';
import { Lab } from './lab.ts';
import { BaseOracle } from './oracle.ts';
import type { BaseRun, Stage } from './plan.ts';
import { Teacher } from './teacher.ts';

interface Term {
  readonly lab: Lab;
  readonly oracle: BaseOracle;
  readonly teacher: Teacher;
}

/** Requests fail for this many intervals after an action. The oracle looks after each. */
const faultyIntervals = 8;
const intervalMs = 20_000;
/** The pause before each round doubles, like the wait after a failed copy. Together, they last two days. */
const maxRounds = 8;
/** Longer than any period for which status holds a warning back. */
const calmMs = 3 * 60 * 60_000;

/** Takes registered bases through a term while requests fail and servers crash. Stops at the first failed stage. */
export async function runBases(run: BaseRun): Promise<FaultRunResult> {
  const lab = new Lab(run);
  const oracle = new BaseOracle(lab);
  const teacher = new Teacher(lab, oracle, run.storage);
  const term = { lab, oracle, teacher };
  const { violations } = oracle;
  const notes: string[] = [];
  let passes = 0;
  try {
    await lab.hub.start();
    await lab.skip(noticeMs);
    for (const [index, stage] of run.stages.entries()) {
      if (!isClean(violations)) break;
      const when = `stage ${index} (${stage.action})`;
      if (stage.disruption === 'none') await actCalmly(term, stage);
      else if (await disturb(term, stage, when)) {
        notes.push(`${run.stages[index + 1]?.action} during the copies of ${when}`);
        continue;
      }
      passes = Math.max(passes, await recover(term, when, { isOver: false }));
      await teacher.teach();
    }
    if (isClean(violations)) {
      await teacher.deleteStudents();
      passes = Math.max(passes, await recover(term, 'at the end', { isOver: true }));
    }
    const details = { passes, notes, killedAt: lab.killedAt, faults: lab.injector.counts };
    return { violations, clean: isClean(violations), repeated: 0, points: [], ...details };
  } finally {
    await lab.hub.close();
  }
}

/** Does a stage's action without faults, and lets hours pass once the server has noticed it. */
async function actCalmly({ lab, teacher }: Term, { action }: Stage): Promise<void> {
  await teacher.change(action);
  await teacher.request(action);
  await lab.skip(noticeMs);
  lab.clock.skip(calmMs);
}

/** Does a stage's action, and lets the server react under faults. Returns whether the next stage overlaps a copy. */
async function disturb({ lab, oracle, teacher }: Term, stage: Stage, when: string): Promise<boolean> {
  await teacher.change(stage.action);
  lab.disturb(stage);
  await teacher.request(stage.action);
  for (let interval = 0; interval < faultyIntervals && !lab.isOverlapDue; interval += 1) {
    // Some changes are noticed only by a scheduled scan.
    if (interval === faultyIntervals / 2) lab.clock.skip(noticeMs);
    await lab.wait(intervalMs);
    await oracle.check(when);
  }
  await lab.endFaults();
  // The faults may have held the work up. A copy must come in the end, whereas the write for a crash may never come.
  const rounds = stage.disruption === 'next stage' ? maxRounds : 1;
  for (let round = 0; round < rounds && lab.isDisruptionPending; round += 1)
    await lab.skip(noticeMs * 2 ** round);
  const { isOverlapDue } = lab;
  lab.cancelDisruption();
  return isOverlapDue;
}

/** Lets time pass without faults until nothing is pending, and returns the number of rounds. */
async function recover(
  { lab, oracle, teacher }: Term,
  when: string,
  goal: { isOver: boolean },
): Promise<number> {
  for (let round = 1; ; round += 1) {
    await lab.skip(noticeMs * 2 ** (round - 1));
    oracle.expectNoticed();
    await oracle.check(when);
    await lab.followAdvice();
    const pending = await oracle.listPending(goal);
    if (await teacher.repeatUnfinished()) pending.push(['missing', ['the result of the last request']]);
    if (round < maxRounds && pending.some(([, items]) => items.length > 0)) continue;
    for (const [kind, items] of pending) for (const item of items) oracle.report(kind, `${when}: ${item}`);
    return round;
  }
}
