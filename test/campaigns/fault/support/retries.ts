import { findRetryTime, readEvaluation } from '../../../../src/features/placements/index.ts';
import type { TestServer } from '../../../support/environment/environment.ts';

/** Lets time pass until every failed copy, update and transfer is due again, so that nobody has to pass `--retry`. */
export async function waitForRetries({ store, clock }: Pick<TestServer, 'store' | 'clock'>): Promise<void> {
  const { clusters } = await readEvaluation({ store, clock });
  const failures = clusters.flatMap(({ originals }) => originals.flatMap((original) => original.failures));
  // A copy that ran out of space gets no time: it must start as soon as the space is back.
  const waiting = failures.filter(({ code }) => code !== 'STORAGE_FULL');
  const waitMs = Math.max(...waiting.map(findRetryTime)) - clock.now();
  if (waitMs > 0) await clock.sleep(waitMs);
}
