/** Decides on which page a problem is shown, and whether it is folded away. */
import { getDiscriminator, needsAction, type Problem } from '../../../domain/problem.ts';

/** Puts each problem in exactly one list. `open` has those that need action now, and then those that soon will. */
export function splitProblems<
  Item extends Pick<Problem, 'severity' | 'acknowledged'> & { readonly warnsAt: string | null },
>(problems: readonly Item[]): Record<'open' | 'notes' | 'acknowledged', Item[]> {
  const notes = problems.filter((problem) => !needsAction(problem) && !problem.acknowledged);
  return {
    open: [...problems.filter(needsAction), ...notes.filter(({ warnsAt }) => warnsAt !== null)],
    notes: notes.filter(({ warnsAt }) => warnsAt === null),
    acknowledged: problems.filter(({ acknowledged }) => acknowledged),
  };
}

type Located = Pick<Problem, 'key' | 'subject' | 'clusterId' | 'vmids' | 'blocksTransfer'>;
type Guests = readonly { readonly clusterId: string | null; readonly vmid: number }[];

const concerns = ({ clusterId, vmids }: Located, guests: Guests) =>
  guests.some((guest) => guest.clusterId === clusterId && vmids?.includes(guest.vmid));

/** Returns whether a problem concerns a class itself, or one of its bases or their copies. */
export function isClassProblem(problem: Located, classId: number, bases: Guests): boolean {
  if (problem.subject === 'classes') return getDiscriminator(problem) === String(classId);
  return concerns(problem, bases);
}

/** Returns whether a problem concerns a link, its transfers or one of its copies. */
export function isLinkProblem(problem: Located, copies: Guests): boolean {
  return problem.subject === 'link' || problem.blocksTransfer === true || concerns(problem, copies);
}
