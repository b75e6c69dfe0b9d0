import { nameTemplateState, type placementLabels } from '../../domain/state-names.ts';
import type { ChangeKind, RunRow } from '../live/fragments.ts';
import { formatNumber, pluralize } from './format.ts';

export type DisplayState = keyof typeof placementLabels;

/** The label of each copy method. If a method has no label, its code is displayed. */
export const copyMethodLabels: Readonly<Record<string, string>> = {
  SHARED_TARGET: 'Clone via shared storage',
  LINKED_MIGRATE: 'Migrate a linked clone',
  LOCAL_MIGRATE: 'Clone and migrate',
  LOCAL_MIGRATE_STORAGE: 'Clone and migrate to another storage',
  CONVERTING_CLONE: 'Clone via intermediate storage',
  REMOTE_MIGRATE: 'Clone and migrate to another cluster',
  LINKED_COPY: 'Independent linked clone',
  FULL_CLONE: 'Full clone',
  LINKED_CLONE: 'Linked clone',
  REMOVE: 'Removal',
  UPDATE: 'Update settings in place',
  IMPORT: 'Import of a cloud image',
};

/** Display names for VM `ostype` codes, matching the Proxmox web UI. Container OS types are not listed. */
export const osLabels: Readonly<Record<string, string>> = {
  l26: 'Linux',
  l24: 'Linux 2.4',
  win11: 'Windows 11, 2022 or 2025',
  win10: 'Windows 10, 2016 or 2019',
  win8: 'Windows 8 or 2012',
  win7: 'Windows 7 or 2008 R2',
};

export const runKindLabels: Readonly<Record<RunRow['kind'], string>> = {
  REPLICATION: 'Replication',
  REMOVAL: 'Removal',
  CLASS_DEPLOY: 'Class deployment',
  CLASS_STUDENTS: 'Roster change',
  CLASS_REPLICATE: 'Class base replication',
  CLASS_RESET: 'VM reset',
  CLASS_PUBLISH: 'Class publication',
  CLASS_DELETE: 'Class deletion',
  BUILD: 'Image build',
  RECOVERY: 'Recovery',
};

export const triggerLabels: Readonly<Record<RunRow['trigger'], string>> = {
  BOOT: 'Server startup',
  CHANGE: 'Change',
  RETRY: 'Retry',
  INTERVAL: 'Interval',
  SCHEDULE: 'Schedule',
  TIMER: 'Timer',
  MUTATION: 'API request',
  COMMAND: 'CLI command',
};

export const changeLabels: Readonly<Record<ChangeKind, string>> = {
  DISCOVERED: 'Discovered',
  UNTRACKED_FOUND: 'Untracked guest found',
  MOVED: 'Moved',
  ORPHANED: nameTemplateState('ORPHANED'),
  OUTDATED: 'Outdated',
  MODIFIED: 'Modified',
  REVOKED: 'Revoked',
  UNREVOKED: 'Revocation undone',
  REBUILT: 'Rebuilt',
  RECOVERED: 'Recovered',
  REGISTERED: 'Registered for a class',
  REMOVED: 'Removed',
  RENAMED: 'Renamed',
  REPLICATED: 'Replicated',
  REAPPEARED: 'Reappeared',
  MISSING: nameTemplateState('MISSING'),
};

/** Names a run. A BUILD run has a step only if it builds, and has no family if it only deletes leftover guests. */
export function nameRun({
  title,
  kind,
  family,
  stepsTotal,
}: Pick<RunRow, 'title' | 'kind' | 'family' | 'stepsTotal'>): string {
  if (kind !== 'BUILD') return title ?? runKindLabels[kind];
  if (family === null) return 'Build cleanup';
  return `${stepsTotal === 0 ? 'Image check' : runKindLabels.BUILD} for ${family}`;
}

/** Formats step counts: "3 of 8 steps done, 1 failed", or "8 steps done" if none is left. */
export function formatSteps({
  stepsTotal,
  stepsDone,
  stepsFailed,
}: Pick<RunRow, 'stepsTotal' | 'stepsDone' | 'stepsFailed'>): string {
  if (stepsTotal === 0) return 'No steps';
  if (stepsDone === stepsTotal) return `${pluralize(stepsTotal, 'step')} done`;
  const done = `${formatNumber(stepsDone)} of ${pluralize(stepsTotal, 'step')} done`;
  return stepsFailed === 0 ? done : `${done}, ${formatNumber(stepsFailed)} failed`;
}

export const runStateLabels = { QUEUED: 'Queued', RUNNING: 'Running', FINISHED: 'Finished' };
