import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { Database } from '../../../store/database.ts';
import type { GivenUp } from '../retention.ts';
import type { StepRow } from '../rows.ts';
import { StepFailure } from './failure.ts';
import { vmidOf } from './vmid-of.ts';

interface Entry {
  readonly original: GivenUp;
  readonly outcome: 'BEGUN' | 'DONE' | 'FAILED';
  readonly code?: string;
  readonly at: Date;
}

/** Notes in the audit what becomes of an original: one row a step, begun before the call. */
export async function bookOriginal(
  database: Pick<Database, 'auditEvent'>,
  step: StepRow,
  { original, outcome, code, at }: Entry,
): Promise<void> {
  const { clusterId, runId } = step;
  const { family, version, name } = original;
  const input = JSON.stringify({ clusterId, vmid: vmidOf(step), name, family, version });
  const about = { who: 'retention', what: 'removeOriginal', runId, input };
  const data = { outcome, code: code ?? null };
  const { count } = await database.auditEvent.updateMany({ where: about, data });
  // What was never begun has no end.
  if (count === 0 && outcome === 'BEGUN')
    await database.auditEvent.create({ data: { ...about, ...data, at } });
}

/** The word for why a removal was not done; undefined when this server only lets go of it. */
export function findFailureCode(error: unknown): string | undefined {
  return error instanceof StepFailure || isProxmoxError(error) ? error.code : undefined;
}
