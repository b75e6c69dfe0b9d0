import type { StepRow } from '../../replication/rows.ts';
import type { StepContext } from '../../replication/step/context.ts';
import type { Sight } from '../../replication/step/look.ts';
import { findVolumesLeft, noteVolumes } from '../../replication/step/loose-volumes.ts';
import { formatMakeState, readMakeState } from '../../replication/step-state.ts';
import type { There } from './there.ts';

/**
 * Says in the step which volumes an earlier, broken transfer left under the copy's id at the target. A container's stay
 * there when its transfer breaks off (`found stale volume copy`), and the next one makes new ones beside them.
 */
export async function noteStale(
  { journal }: StepContext,
  step: StepRow,
  { there, sight }: { there: There; sight: Sight },
): Promise<StepRow> {
  if (sight.state !== 'present') return step;
  const stale = await findVolumesLeft(there.context, sight);
  if (stale.length === 0) return step;
  return journal.writeStep(step, { parameters: formatMakeState(noteVolumes(readMakeState(step), stale)) });
}
