import { formatNumber } from '../components/format.ts';
import { pluralize } from './common.ts';

interface Steps {
  readonly stepsTotal: number;
  readonly stepsDone: number;
  readonly stepsFailed: number;
}

/** 3 of 8 steps done, 1 failed. */
function formatSteps({ stepsTotal, stepsDone, stepsFailed }: Steps): string {
  if (stepsTotal === 0) return 'No steps';
  const done = `${formatNumber(stepsDone)} of ${pluralize(stepsTotal, 'step')} done`;
  return stepsFailed === 0 ? done : `${done}, ${formatNumber(stepsFailed)} failed`;
}

export const runProgressTexts = {
  label: (kind: string, clusterId: string) => `${kind}, ${clusterId}`,
  where: (clusterId: string, run: number) => `${clusterId}, run ${run}`,
  steps: formatSteps,
  cancelling: 'It is being cancelled: what is half made is taken back.',
  resumes: 'That is over',
};

export const runStateTexts = { QUEUED: 'waiting', RUNNING: 'under way', FINISHED: 'over' };

export const runsTexts = {
  title: 'Runs',
  filters: { kind: 'For', status: 'State' },
  active: 'Under way and waiting',
  quiet: 'Nothing is under way. A run begins when copies are missing, or with Replicate at a template.',
  finished: 'Over',
  none: 'No run is over yet. What each one did can be read here then.',
  nothing: 'No run fits.',
  columns: {
    run: 'Run',
    cluster: 'Cluster',
    trigger: 'Begun by',
    begun: 'Begun',
    took: 'Took',
    steps: 'Steps',
    outcome: 'Outcome',
  },
  number: (run: number) => `run ${run}`,
  neverStarted: 'never',
};

export const runTexts = {
  title: (kind: string, run: number) => `${kind}, run ${run}`,
  quarter: (percent: number) => `${percent} percent`,
  missing: 'There is no such run.',
  all: 'All runs',
  cancel: 'Cancel',
  retry: 'Try again',
  cluster: 'Cluster',
  class: 'Class',
  trigger: 'Begun by',
  asked: 'Asked for',
  begun: 'Begun',
  took: 'Took',
  soFar: 'So far',
  steps: 'Steps',
  noSteps: 'Its steps are planned when it begins.',
  hadNoSteps: 'It ended without a step.',
  columns: {
    guest: 'Guest',
    place: 'Where',
    state: 'State',
    attempts: 'Failed tries',
    took: 'Took',
  },
  kinds: {
    REPLICA: 'replica',
    REMOVE: 'removal',
    CLASS_BASE: 'base of a class',
    CLASS_TEACHER: "teacher's machine",
    CLASS_STUDENT: "student's machine",
    TRANSFER: 'for another cluster',
  },
  way: (source: string | null, target: string) =>
    source === null || source === target ? target : `${source} → ${target}`,
  notBefore: 'Tried again',
  detail: 'All that Proxmox said',
  noDetail: 'Proxmox said nothing more.',
  task: 'Task of Proxmox',
};

export const timelineTexts = {
  title: 'In time',
  hint: (duration: string) => `From the beginning to ${duration} later.`,
  step: (name: string, phase: string, after: string, took: string) =>
    `${name}: ${phase}, begun after ${after}, took ${took}`,
};

export const cancelTexts = {
  title: 'Cancel this run',
  start: 'Cancel the run',
  why: (left: number) =>
    `${left > 0 ? `${pluralize(left, 'step')} left. ` : ''}Tasks under way are stopped and what is half made is taken back; what is done stays.`,
};

export const retryTexts = {
  title: 'Try again',
  why: (many: number) => `A new run does what this one did not: ${pluralize(many, 'step')}.`,
};
