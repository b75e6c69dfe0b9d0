import { afterEach, expect, test } from 'vitest';
import type { ReplicationHooks } from '../../../src/features/replication/runtime.ts';
import type { Clock } from '../../../src/lib/clock.ts';
import { createLaboratory, type Laboratory, type LabServer } from './support/laboratory.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

let laboratory: Laboratory;
afterEach(() => laboratory.close());

/** When the scans began that something followed from. */
let begun: number[];

/** Takes stock for so many milliseconds, and then writes when its scan began. */
function takeStockFor(ms: number): (clock: Clock) => ReplicationHooks['scanListeners'] {
  begun = [];
  return (clock) => [
    async ({ store, observation: { at } }) => {
      begun.push(at);
      await clock.sleep(ms);
      const change = { kind: 'UNTRACKED_FOUND', clusterId, vmid: 100, name: 'left', node: 'pve1' } as const;
      await store.transaction((database) =>
        database.templateChange.create({ data: { ...change, at: new Date(at) } }),
      );
    },
  ];
}

test('a scan that is older than the last one has no consequences: its server stood still', async () => {
  let first: LabServer | undefined;
  laboratory = await createLaboratory({
    world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
    scanListeners: takeStockFor(0),
    onRequest: () => {
      first?.life.suspend({ ms: 40_000, clock });
      first = undefined;
    },
  });
  const { clock, drive } = laboratory;
  const late = laboratory.boot();
  const told: boolean[] = [];
  late.replicator.events.on('scan', ({ reached }) => told.push(reached));
  first = late;
  const scanned = late.replicator.scan();
  await drive(clock.sleep(10_000));
  const now = clock.now();
  await drive(laboratory.boot().replicator.scan());
  await drive(scanned);
  expect(begun).toEqual([now]);
  expect(told).toEqual([]);
});

test('what follows from a scan is not written once a later one is recorded', async () => {
  laboratory = await createLaboratory({
    world: buildWorld({ nodes: 2, local: 1, shared: 0 }),
    scanListeners: takeStockFor(30_000),
  });
  const { clock, drive } = laboratory;
  const [first, second] = [laboratory.boot(), laboratory.boot()];
  const early = first.replicator.scan();
  await drive(clock.sleep(10_000));
  const late = second.replicator.scan();
  await drive(Promise.all([early, late]));
  expect(begun).toHaveLength(2);
  const written = await laboratory.store.prisma.templateChange.findMany({ where: { kind: 'UNTRACKED_FOUND' } });
  expect(written.map(({ at }) => at.getTime())).toEqual(begun.slice(1));
});
