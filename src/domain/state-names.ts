/** The words for states in the dashboard, the CLI and messages. The API and `--json` keep their codes. */
import type { ProblemCode } from './problem-codes.ts';

/** The name of each state of a template on a node. */
export const stateNames = {
  ORIGINAL: 'Original',
  PRESENT: 'Synced',
  SHARED: 'On shared storage',
  WAITING: 'Planned',
  IN_PROGRESS: 'Copying',
  MISSING: 'Missing',
  OUTDATED: 'Outdated',
  MODIFIED: 'Modified',
  DISK_MISSING: 'Disk missing',
  UNVERIFIED: 'Unverified',
  UNTRUSTED: 'Untrusted',
  REVOKED: 'Revoked',
  UNUSABLE: 'Cannot be cloned',
  OFFLINE: 'Offline',
  FAILED: 'Failed',
  BLOCKED: 'Blocked',
  ON_DEMAND: 'On demand',
  EXCLUDED: 'Excluded',
  UNKNOWN: 'Unknown',
  PREVIOUS: 'Previous image',
  ORPHANED: 'Original deleted',
};

/**
 * The word for each state that is shown for a template on a node. The row of a deleted original has two kinds of cell:
 * the nodes that still have a replica, and those that have nothing.
 */
export const placementLabels = { ...stateNames, ORPHANED: 'Replica kept', DELETED: stateNames.ORPHANED };

const templateNames: Readonly<Record<string, string>> = { ...stateNames, GONE: 'Deleted' };

/** Names a placement status, version state, integrity or problem kind: `PRESENT` is "Synced". */
export function nameState(code: string): string {
  return templateNames[code] ?? spellOut(code);
}

/**
 * Names the state of a template itself, or the kind of a change to it. There, `MISSING` means that the template was
 * deleted, whereas as a placement status it means that a node lacks a copy. The copy of a class base can be
 * `ORPHANED` although nothing was deleted.
 */
export function nameTemplateState(code: string, template?: { readonly isBaseCopy?: boolean }): string {
  if (code === 'ORPHANED' && template?.isBaseCopy) return 'Copy kept';
  return code === 'MISSING' ? 'Deleted' : nameState(code);
}

const vmNames: Readonly<Record<string, string>> = { PRESENT: 'Created', PLANNED: 'Not created' };

/** Names the state or power state of a class's VM. */
export function nameVmState(code: string): string {
  return vmNames[code] ?? spellOut(code);
}

/** The scan errors of a cluster that does answer, although its status is `UNREACHABLE`. */
const refusalNames: Readonly<Record<string, string>> = {
  UNAUTHENTICATED: 'Credentials rejected',
  TLS_UNTRUSTED: 'Certificate untrusted',
} satisfies Partial<Record<ProblemCode, string>>;

/** Returns the name that replaces "Unreachable" for a cluster whose last scan failed with this code, if any. */
export function nameRefusal(errorCode: string | null): string | undefined {
  return refusalNames[errorCode ?? ''];
}

function spellOut(code: string): string {
  return code.charAt(0) + code.slice(1).toLowerCase().replaceAll('_', ' ');
}
