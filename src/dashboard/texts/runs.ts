import type { RunRow, StepRow } from '../live/fragments.ts';
import { pluralize } from './common.ts';
import { formatNumber } from './format.ts';
import { runKindLabels } from './states.ts';

/** Names a run. A BUILD run has a step only if it builds, and has no family if it only deletes leftover guests. */
export function nameRun({
  kind,
  family,
  stepsTotal,
}: Pick<RunRow, 'kind' | 'family' | 'stepsTotal'>): string {
  if (kind !== 'BUILD') return runKindLabels[kind];
  if (family === null) return 'Build cleanup';
  return `${stepsTotal === 0 ? 'Image check' : runKindLabels.BUILD} for ${family}`;
}

/** What a build does in each phase. The labels alone do not tell, because copies use some of the same phases. */
export const buildPhaseTexts: Readonly<Partial<Record<StepRow['phase'], string>>> = {
  DOWNLOADING: 'Proxmox is downloading the image and checking its digest.',
  IMPORTING: 'Proxmox is importing the image into a new VM.',
  PREPARING: 'The VM is being configured and its disk resized.',
  CUSTOMIZING: 'The VM is installing the packages and applying the cloud-config.',
  TESTING: 'A temporary clone is running the boot test.',
  CONVERTING: 'The VM is being converted to a template.',
  REGISTERING: 'The new version is being recorded.',
  ROLLING_BACK: 'The guests and files of the build are being deleted.',
};

interface Steps {
  readonly stepsTotal: number;
  readonly stepsDone: number;
  readonly stepsFailed: number;
}

/** Formats step counts: "3 of 8 steps done, 1 failed". */
function formatSteps({ stepsTotal, stepsDone, stepsFailed }: Steps): string {
  if (stepsTotal === 0) return 'No steps';
  const done = `${formatNumber(stepsDone)} of ${pluralize(stepsTotal, 'step')} done`;
  return stepsFailed === 0 ? done : `${done}, ${formatNumber(stepsFailed)} failed`;
}

export const runProgressTexts = {
  label: (kind: string, clusterId: string) => `${kind}, ${clusterId}`,
  where: (clusterId: string, run: number) => `${clusterId}, run ${run}`,
  steps: formatSteps,
  cancelling: 'Cancelling the run and deleting partially created guests.',
  queued: 'This run is queued, because a cluster executes one run at a time.',
  viewRun: (run: number) => `View run ${run}`,
  resumes: 'Resumes',
  checking: 'Checking for a new image.',
  upToDate: 'No new image',
};

export const runStateTexts = { QUEUED: 'Queued', RUNNING: 'Running', FINISHED: 'Finished' };

export const runsTexts = {
  title: 'Runs',
  filters: { kind: 'Type', status: 'State' },
  active: 'Active runs',
  noActiveRuns: 'No active runs',
  replicate: 'Choose templates to replicate',
  clear: 'Clear filters',
  finished: 'History',
  none: 'No finished runs yet',
  noResults: 'No runs match the filters.',
  columns: {
    run: 'Run',
    cluster: 'Cluster',
    trigger: 'Trigger',
    started: 'Started',
    steps: 'Steps',
    outcome: 'Outcome',
  },
  number: (run: number) => `run ${run}`,
  neverStarted: 'Never',
};

export const runTexts = {
  title: (kind: string, run: number) => `${kind}, run ${run}`,
  attempts: (count: number) => pluralize(count, 'failed attempt'),
  moreErrors: (count: number) => pluralize(count, 'more error'),
  quarter: (percent: number) => `${percent} percent`,
  missing: 'Run not found',
  all: 'All runs',
  summary: 'Summary',
  failedSteps: (names: readonly string[]) =>
    `${pluralize(names.length, 'step')} failed: ${names.slice(0, 3).join(', ')}${names.length > 3 ? ', …' : ''}`,
  cancel: 'Cancel run',
  retry: 'Retry',
  cluster: 'Cluster',
  class: 'Class',
  family: 'Family',
  trigger: 'Trigger',
  requester: 'Started by',
  requested: 'Requested',
  started: 'Started',
  duration: 'Duration',
  elapsed: 'Elapsed',
  steps: 'Steps',
  noSteps: 'Steps are planned when the run starts.',
  hadNoSteps: 'This run had no steps.',
  upToDate: 'Nothing was built, because the newest version already has the current image and settings.',
  columns: {
    guest: 'Guest',
    node: 'Node',
    state: 'State',
  },
  kinds: {
    REPLICA: 'replica',
    REMOVE: 'removal',
    UPDATE: 'settings update',
    CLASS_BASE: 'class base template',
    CLASS_TEACHER: 'teacher VM',
    CLASS_STUDENT: 'student VM',
    TRANSFER: 'cross-cluster transfer',
    BUILD: 'image build',
  },
  method: (source: string | null, target: string) =>
    source === null || source === target ? target : `${source} → ${target}`,
  notBefore: 'Next attempt',
  detail: 'Error details',
  noDetail: 'Proxmox returned no further details.',
  task: 'Proxmox task',
};

export const timelineTexts = {
  title: 'Timeline',
  legend: { good: 'Done', busy: 'Running', bad: 'Failed', cancelled: 'Cancelled' },
  step: (name: string, phase: string, after: string, duration: string) =>
    `${name}: ${phase}, started after ${after}, took ${duration}`,
};

export const cancelTexts = {
  title: 'Cancel this run',
  start: 'Cancel run',
  success: 'Cancellation requested.',
  description: (left: number) =>
    `${left > 0 ? `${pluralize(left, 'step')} left. ` : ''}Running tasks will be stopped and partially created guests will be deleted. Completed steps are not undone.`,
};

export const retryTexts = {
  title: 'Retry this run',
  start: 'Retry run',
  started: 'Retry started.',
  description: (count: number) => `A new run will retry ${pluralize(count, 'failed or cancelled step')}.`,
};
