import { findRetryTime, readEvaluation } from '../../../../src/features/placements/index.ts';
import type { TestServer } from '../../../support/environment/environment.ts';

/**
 * Lets time pass until every failed copy, update and transfer is due again, so that nobody has to pass `--retry`.
 *
 * @param options.showsFreedSpace - Whether the end of a full storage shows in its usage. A copy that ran out of space
 * then gets no time, because it must start as soon as the space is back.
 */
export async function waitForRetries(
  { store, clock }: Pick<TestServer, 'store' | 'clock'>,
  { showsFreedSpace = true } = {},
): Promise<void> {
  const { clusters } = await readEvaluation({ store, clock });
  const failures = clusters.flatMap(({ originals }) => originals.flatMap((original) => original.failures));
  const waiting = failures.filter(({ code }) => !showsFreedSpace || code !== 'STORAGE_FULL');
  const waitMs = Math.max(...waiting.map(findRetryTime)) - clock.now();
  if (waitMs > 0) await clock.sleep(waitMs);
}
