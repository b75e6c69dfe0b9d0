import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy } from '../../domain/remedy.ts';
import { connectionAdvice, formatUnmatched } from '../../domain/unmatched-records.ts';
import { readUnmatchedAddresses } from '../../inventory/unmatched-records.ts';
import type { Store } from '../../store/store.ts';

/** Reports all imported records that match no cluster in one note. */
export async function readUnmatchedRecordProblems({ prisma }: Store): Promise<Problem[]> {
  const addresses = await readUnmatchedAddresses(prisma);
  if (addresses.length === 0) return [];
  const deletions = addresses.map(({ address }) => cliStep('cluster', 'forget', address));
  const note = createProblem(
    {},
    {
      kind: 'ORPHANED',
      severity: 'INFO',
      code: 'IMPORT_UNMATCHED',
      subject: 'import',
      title: 'Imported records without a cluster',
      summary: `Some imported records have an address that matches no configured cluster. ${connectionAdvice}`,
      message: `The imported records of ${addresses.map(formatUnmatched).join(', ')} match no configured cluster. ${connectionAdvice} If a cluster no longer exists, delete its records.`,
      remedies: [createRemedy('If a cluster no longer exists, delete its records', ...deletions)],
    },
  );
  return [note];
}
