import type { ChangeKind, PlacementStatus, RunRow, StepRow } from '../live/fragments.ts';

/** What is the case at a place, in a word, as the legend has it. */
export const placementLabels: Readonly<Record<PlacementStatus | 'ORIGINAL', string>> = {
  ORIGINAL: 'original',
  PRESENT: 'replica',
  SHARED: 'on shared storage',
  WAITING: 'waiting',
  BEING_MADE: 'being made',
  MISSING: 'missing',
  OUTDATED: 'outdated',
  FAILED: 'failed',
  NOT_POSSIBLE: 'not possible now',
  NOT_WANTED: 'not wanted',
  UNKNOWN: 'unknown',
  ORPHANED: 'original is gone',
};

export const phaseLabels: Readonly<Record<StepRow['phase'], string>> = {
  PLANNED: 'waiting',
  CLONING: 'cloning',
  PREPARING: 'preparing',
  MIGRATING: 'migrating',
  CONVERTING: 'converting',
  REGISTERING: 'registering',
  STARTING: 'starting',
  REMOVING: 'removing',
  TAKING_BACK: 'taking back',
  DONE: 'done',
  FAILED: 'failed',
  CANCELLED: 'cancelled',
};

/** How a copy is made; ways that are not here are shown as they are. */
export const copyMethodLabels: Readonly<Record<string, string>> = {
  SHARED_TARGET: 'a clone over shared storage',
  LOCAL_MIGRATE: 'a clone that is moved',
  LOCAL_MIGRATE_STORAGE: 'a clone that is moved to another storage',
  CONVERTING_CLONE: 'a clone by way of a third storage',
  REMOTE_MIGRATE: 'a clone that is moved to the other cluster',
  FULL_CLONE: 'a full clone',
  LINKED_CLONE: 'a linked clone',
  REMOVE: 'a removal',
};

/** Systems of virtual machines as Proxmox's own page names them; those of containers are words already. */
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
  CLASS_DEPLOY: 'Class: machines made',
  CLASS_STUDENTS: 'Class: more students',
  CLASS_RESET: 'Class: machines made anew',
  CLASS_DELETE: 'Class: deleted',
};

export const outcomeLabels: Readonly<Record<NonNullable<RunRow['outcome']>, string>> = {
  SUCCEEDED: 'done',
  PARTIAL: 'partly done',
  FAILED: 'failed',
  CANCELLED: 'cancelled',
};

export const triggerLabels: Readonly<Record<RunRow['trigger'], string>> = {
  BOOT: 'start of the server',
  TIMER: 'timer',
  MUTATION: 'a request',
  COMMAND: 'a command',
};

export const changeLabels: Readonly<Record<ChangeKind, string>> = {
  APPEARED: 'appeared',
  FOUND: 'found again',
  MOVED: 'moved',
  ORPHANED: 'lost its original',
  OUTDATED: 'became outdated',
  REBUILT: 'was rebuilt',
  REGISTERED: 'became the base of a class',
  REMOVED: 'was removed',
  RENAMED: 'was renamed',
  REPLICATED: 'was copied',
  RETURNED: 'came back',
  VANISHED: 'vanished',
};
