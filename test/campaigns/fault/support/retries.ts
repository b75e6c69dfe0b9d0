import { findRetryTime, readEvaluation } from '../../../../src/features/placements/index.ts';
import type { TestServer } from '../../../support/environment/environment.ts';

/** Lets time pass until every failed copy, update and transfer is due again, so that nobody has to pass `--retry`. */
export async function waitForRetries({ store, clock }: Pick<TestServer, 'store' | 'clock'>): Promise<void> {
  const { clusters } = await readEvaluation({ store, clock });
  const failures = clusters.flatMap(({ originals }) => originals.flatMap((original) => original.failures));
  const waitMs = Math.max(...failures.map(findRetryTime)) - clock.now();
  if (waitMs > 0) await clock.sleep(waitMs);
}
