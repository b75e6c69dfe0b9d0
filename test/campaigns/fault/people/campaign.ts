import { executeInPool } from '../support/pool.ts';
import type { SequenceReport } from './oracle.ts';
import { executeSequence, generateSequences, shrinkSequence, type Sequence } from './sequence.ts';
import type { Log } from './session.ts';

const maxPrintedViolations = 5;

interface CampaignOptions {
  readonly runs: number;
  readonly seed: number;
  readonly workers: number;
  /** The maximum number of failing sequences to shrink. */
  readonly shrink: number;
  readonly log: Log;
}

/** Executes generated sequences, logs the failures and a summary, and returns whether all sequences passed. */
export async function runPeopleCampaign({
  runs,
  seed,
  workers,
  shrink,
  log,
}: CampaignOptions): Promise<boolean> {
  const reports = new Map<Sequence, SequenceReport>();
  await executeInPool<Sequence, SequenceReport>(await generateSequences({ runs, seed }), {
    program: new URL('pool-worker.ts', import.meta.url),
    workers,
    fail: (error) => ({ violations: [], converged: false, error }),
    onReport: (sequence, report) => {
      reports.set(sequence, report);
      if (!hasPassed(report)) log(`FAILED ${describeFailure(sequence, report)}`);
      if (reports.size % 50 === 0) log(`${reports.size} runs done`);
    },
  });
  const failures = [...reports].filter(([, { violations }]) => violations.length > 0);
  for (const [sequence, { violations }] of failures.slice(0, shrink)) {
    const shrunk = await shrinkSequence(
      sequence,
      async (candidate) => (await executeSequence(candidate)).violations[0]?.kind === violations[0]?.kind,
    );
    log(`SHRUNK ${describeFailure(shrunk, await executeSequence(shrunk))}`);
  }
  log(summarize([...reports.values()]));
  return [...reports.values()].every(hasPassed);
}

/** Executes space-separated actions, logs their effects, and returns whether the sequence passed. */
export async function replaySequence(text: string, log: Log): Promise<boolean> {
  const sequence = text.split(' ').filter(Boolean);
  const report = await executeSequence(sequence, log);
  if (!hasPassed(report)) log(`FAILED ${describeFailure(sequence, report)}`);
  log(summarize([report]));
  return hasPassed(report);
}

function hasPassed({ converged, violations }: SequenceReport): boolean {
  return converged && violations.length === 0;
}

function describeFailure(sequence: Sequence, { violations, error }: SequenceReport): string {
  const lines = violations.slice(0, maxPrintedViolations).map(({ kind, message }) => `${kind}: ${message}`);
  return [`--replay '${sequence.join(' ')}'`, ...lines, ...(error === undefined ? [] : [error])].join('\n  ');
}

/** Formats the number of sequences with each kind of violation. */
function summarize(reports: readonly SequenceReport[]): string {
  const counts = [
    'wrong_image',
    'revoked_served',
    'unsafe_removals',
    'lost',
    'name_taken',
    'false_success',
    'selector_wrong',
    'silent',
    'stale_problems',
    'bad_advice',
  ].map(
    (name) =>
      `${name}=${reports.filter(({ violations }) => violations.some(({ kind }) => kind === name)).length}`,
  );
  return `PEOPLE runs=${reports.length} ${counts.join(' ')} converged=${reports.filter(({ converged }) => converged).length}`;
}
