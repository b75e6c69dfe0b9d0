/** Decides how the mutations of a remedy are offered as buttons. */
import type { RemedyInputs } from '../../../domain/remedy.ts';

interface MutationButton {
  /** The button's text, where the mutation is one of several steps. */
  readonly label: string;
  readonly role: 'OPERATOR' | 'ADMIN';
  /** Whether it only repeats or continues work that someone has already asked for. */
  readonly isRoutine?: boolean;
}

const buttons: Readonly<Record<string, MutationButton>> = {
  adoptTemplate: { label: 'Adopt', role: 'ADMIN' },
  approveRemovals: { label: 'Approve removals', role: 'ADMIN' },
  buildFamily: { label: 'Build', role: 'OPERATOR' },
  cancelReplicationRun: { label: 'Cancel run', role: 'OPERATOR' },
  discardTemplateEdits: { label: 'Discard edits', role: 'ADMIN' },
  recoverTemplate: { label: 'Recover', role: 'ADMIN' },
  removeReplicas: { label: 'Remove replicas', role: 'ADMIN' },
  replicate: { label: 'Retry', role: 'OPERATOR', isRoutine: true },
  resumeLink: { label: 'Resume', role: 'ADMIN', isRoutine: true },
  resumeReplication: { label: 'Resume', role: 'OPERATOR', isRoutine: true },
  retryReplicationRun: { label: 'Retry', role: 'OPERATOR', isRoutine: true },
  rollbackChannel: { label: 'Roll back', role: 'OPERATOR' },
  scanCluster: { label: 'Scan now', role: 'OPERATOR', isRoutine: true },
} satisfies Record<keyof RemedyInputs, MutationButton>;

/** Returns the button of a step, or undefined if only a command can perform the step. */
export function findButton({ mutation, isDestructive }: { mutation: string | null; isDestructive: boolean }) {
  const button = buttons[mutation ?? ''];
  return button && { ...button, needsConfirmation: isDestructive || !button.isRoutine };
}
