/** Says when failed work is tried again, and how to skip the wait. */
import type { Problem } from '../../domain/problem.ts';
import { isMutation, type RemedyStep } from '../../domain/remedy.ts';
import { isInFuture } from '../../lib/clock.ts';
import {
  findNextCronTime,
  findQuietEnd,
  findRetryTime,
  formatTime,
  type ClusterEvaluation,
  type FailedAttempt,
  type ReplicationPolicy,
} from '../placements/index.ts';
import { addSentence } from './problem.ts';

type Schedule = Partial<Pick<ReplicationPolicy, 'schedule' | 'quietHours' | 'timezone'>>;

/** Returns when a run can repeat failed work, given the cluster's policy and, for work over a link, its schedule. */
export function planNextAttempt(
  failure: FailedAttempt,
  policy: ReplicationPolicy,
  link: Schedule = {},
): Problem['retry'] {
  return { failedAt: failure.failedAt, dueAt: alignWith(policy, alignWith(link, findRetryTime(failure))) };
}

function alignWith({ schedule, quietHours = [], timezone = 'UTC' }: Schedule, time: number): number {
  const scheduledAt = findNextCronTime({ schedule, timezone }, time - 1) ?? time;
  return findQuietEnd({ quietHours, timezone }, scheduledAt) ?? scheduledAt;
}

/** Adds the time of the next attempt to each problem that has one, and `--retry` to each run that would have to wait. */
export function addRetries(
  problems: readonly Problem[],
  clusters: readonly ClusterEvaluation[],
  now: number,
): Problem[] {
  const failed = new Map(
    clusters.map(({ id, originals, bases }) => [
      id,
      [...originals, ...bases].flatMap(({ vmid, failures }) => (failures.length > 0 ? vmid : [])),
    ]),
  );
  const skipWait = (step: RemedyStep): RemedyStep => {
    if (!isMutation(step, 'replicate')) return step;
    const { clusterId, vmids } = step.input;
    const mayWait = failed.get(clusterId)?.some((vmid) => vmids?.includes(vmid) ?? true);
    return mayWait ? { ...step, input: { ...step.input, retry: true } } : step;
  };
  return problems.map(({ retry, ...problem }) => ({
    ...problem,
    message: addSentence(problem.message, retry && describeNextAttempt(retry, now)),
    remedies: problem.remedies.map((remedy) => ({ ...remedy, steps: remedy.steps.map(skipWait) })),
  }));
}

function describeNextAttempt({ failedAt, dueAt }: NonNullable<Problem['retry']>, now: number): string {
  const isDue = dueAt <= now || isInFuture(failedAt, now);
  return isDue ? 'The next run tries again' : `The next attempt is due at ${formatTime(dueAt)}`;
}
