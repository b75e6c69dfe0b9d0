/**
 * No problem advises deleting a guest that no scan has seen. The legacy application kept stale rows, so the VMID of an
 * imported row may belong to another guest by now.
 */
import type { Problem, Remedy } from '../../domain/problem.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Store } from '../../store/store.ts';
import { addSentence } from './problem.ts';
import { createDeleteRemedy, createRemovalRequest } from './template-remedies.ts';

type Guest = Pick<TemplateRow, 'clusterId' | 'node' | 'kind' | 'vmid'>;

const caution =
  'This is based on imported records that no scan has confirmed, and a VMID may belong to another guest by now. Delete nothing until a scan has seen these guests';

/** Replaces the remedies that delete such a guest with a caution. The problems and their other remedies stay. */
export async function withholdUnseenDeletions(
  { prisma }: Store,
  problems: readonly Problem[],
): Promise<readonly Problem[]> {
  const clusterIds = new Set(problems.flatMap(({ clusterId, remedy }) => (remedy && clusterId) ?? []));
  if (clusterIds.size === 0) return problems;
  const unseen = await prisma.template.findMany({
    where: { clusterId: { in: [...clusterIds] }, imported: true, state: { not: 'MISSING' } },
    select: { clusterId: true, node: true, kind: true, vmid: true },
  });
  const deletions = new Map<string | null, Set<string>>();
  for (const [clusterId, guests] of Map.groupBy(unseen, (guest) => guest.clusterId))
    deletions.set(clusterId, new Set(guests.flatMap(listDeleteCommands)));
  return problems.map((problem) => withholdCommands(problem, deletions.get(problem.clusterId)));
}

function listDeleteCommands(guest: Guest): string[] {
  const remedies = [createDeleteRemedy(guest), createRemovalRequest(guest.clusterId, [guest.vmid])];
  return remedies.flatMap(({ commands }) => commands);
}

/** The commands of a remedy depend on each other, so it is offered whole or not at all. */
function withholdCommands(problem: Problem, unsafe: ReadonlySet<string> | undefined): Problem {
  if (!problem.remedy || !unsafe) return problem;
  const { alternative, ...first } = problem.remedy;
  const choices = alternative ? [first, alternative] : [first];
  const isSafe = ({ commands }: Remedy) => !commands.some((command) => unsafe.has(command));
  if (choices.every(isSafe)) return problem;
  return { ...problem, message: addSentence(problem.message, caution), remedy: choices.find(isSafe) ?? null };
}
