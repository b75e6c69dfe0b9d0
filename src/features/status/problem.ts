import type { Problem } from '../../domain/problem.ts';
import { createRemedy, type RemedyStep } from '../../domain/remedy.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import type { ClusterEvaluation } from '../placements/index.ts';

/** Reads one group of problems for the given clusters, within the store's access scope. */
export type ProblemSource = (
  store: Store,
  clusterIds: string[],
  clock: Pick<Clock, 'now'>,
) => Promise<Problem[]>;

/** The functions of one file that find problems. */
export interface Topic {
  /** Pure functions of one cluster's evaluation. */
  readonly rules?: readonly ((cluster: ClusterEvaluation) => Problem[])[];
  /** Problems that are read from other records. */
  readonly sources?: readonly ProblemSource[];
}

/** Formats a guest as `debian-12 (9000) on pve1`. */
export function formatGuest(guest: {
  name: string;
  assignedName?: string | null;
  vmid: number;
  node: string | null;
}): string {
  return `${formatTemplate(guest)} on ${guest.node ?? 'an unknown node'}`;
}

/** Returns the first words of a name that a person has chosen freely, so that it fits a summary. */
export function shortenName(name: string): string {
  return name.split(/\s+/, 8).join(' ');
}

/** Appends a sentence to a message that may or may not end with a period. */
export function addSentence(message: string, sentence: string | false | undefined): string {
  return sentence ? `${message.replace(/\.$/, '')}. ${sentence}` : message;
}

/** Returns the texts of a problem with one remedy. The message includes the advice, because a chat message omits a remedy without commands. */
export function advise(
  summary: string,
  advice: string,
  ...steps: RemedyStep[]
): Pick<Problem, 'summary' | 'message' | 'remedies'> {
  return { summary, message: addSentence(summary, advice), remedies: [createRemedy(advice, ...steps)] };
}

/** Turns the problem of an outdated copy into a note, because the server is about to repair it. */
export const updatePending = { severity: 'INFO', title: 'Copy being updated', remedies: [] } as const;
