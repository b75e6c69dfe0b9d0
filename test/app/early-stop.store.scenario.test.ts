/**
 * Applies the same changes to two installations, of which only one may stop its scans early. Every change occurs once.
 * `TEST_SEED` determines their order, their targets, who writes to the database, and which cluster is scanned first.
 */
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { TestEnvironment } from '../support/environment/environment.ts';
import { clusterIds, copyInstallation, createOrigin } from './support/installation.ts';
import { changes, harmlessChanges, type Change, type ChangeContext } from './support/scan-changes.ts';

/** In longer sequences, the damage from earlier changes would hide the effect of later ones. */
const sequenceCount = 6;
const maxRounds = 6;

const shuffled = <Item>(items: readonly Item[]) =>
  fc.shuffledSubarray([...items], { minLength: items.length });

const allSteps = shuffled(Object.entries(changes)).chain((entries) =>
  fc.tuple(
    ...entries.map(([name, change]) =>
      fc.record({
        name: fc.constant(name),
        change: fc.constant(change),
        node: fc.constantFrom('north1', 'north2', 'south1', 'south2'),
        writer: fc.constantFrom('own', 'other'),
        order: shuffled(clusterIds),
      }),
    ),
  ),
);
const samples = await fc.sample(fc.noBias(allSteps), { numRuns: 1 });
const sequences = Map.groupBy(samples.flat(), (_, index) => index % sequenceCount);

let origin: TestEnvironment;
beforeAll(async () => {
  origin = await createOrigin();
});
afterAll(() => origin.close());

test.each([...sequences])('the early stop changes no row or problem in sequence %i', async (_, steps) => {
  const { twins, scanUntilStopped } = await openTwins();
  const history: string[] = [];
  await scanUntilStopped(clusterIds, 'the start');
  for (const [index, { name, change, node, writer, order }] of steps.entries()) {
    const { clusterId, vmid } = await origin.store.prisma.template.findFirstOrThrow({ where: { node } });
    const choices = { target: { clusterId: String(clusterId), vmid }, serial: 7000 + index };
    const running = twins.map((twin) =>
      apply(change, { ...twin, ...choices, prisma: twin.stores[writer].prisma }),
    );
    history.push(`${name} (${node}, ${writer} connection, ${order[0]} first)`);
    for (let part = 1, isDone = false; !isDone; part += 1) {
      for (const parts of running) isDone = (await parts.next()).done === true;
      const label = `${history.join('; ')}, part ${part}`;
      const rounds = await scanUntilStopped(order, label);
      expect(rounds, `Scans until an early stop after ${label}`).toBeLessThanOrEqual(
        name in harmlessChanges ? 1 : maxRounds,
      );
    }
  }
});

async function* apply(change: Change, context: ChangeContext) {
  const result = change(context);
  if (Symbol.asyncIterator in result) yield* result;
  else await result;
}

async function openTwins() {
  const stopped = new Set<string>();
  const early = await copyInstallation(origin, (clusterId) => {
    stopped.add(clusterId);
    return true;
  });
  onTestFinished(early.close);
  const full = await copyInstallation(origin, () => false);
  onTestFinished(full.close);
  /** Returns the number of the first round in which the scans of both clusters stopped early. */
  const scanUntilStopped = async (order: readonly string[], label: string) => {
    for (let round = 1; round <= maxRounds; round += 1) {
      stopped.clear();
      await Promise.all([early.scan(order), full.scan(order)]);
      if (stopped.size === 0) continue;
      const [actual, expected] = await Promise.all([early.readState(), full.readState()]);
      expect(actual, `Scan ${round} after ${label}`).toEqual(expected);
      if (stopped.size === order.length) return round;
    }
    return Infinity;
  };
  return { twins: [early, full], scanUntilStopped };
}
