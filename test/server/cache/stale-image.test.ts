import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../../src/lib/clock.ts';
import { createBuiltFamily } from '../../features/status/support/built-family.ts';
import { startHub } from '../start-hub.ts';

test('the response cache does not hide an image that becomes stale without a database write', async () => {
  let now = 0;
  const hub = await startHub({ empty: true, clock: { ...systemClock, now: () => now } });
  onTestFinished(() => hub.close());
  await hub.store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'pve1', status: 'ONLINE' } });
  await createBuiltFamily(hub.store, 'lab', new Date(0));
  const document = '{ problems(clusterId: "lab") { code } }';
  expect(await hub.query(document)).toEqual({ data: { problems: [] } });
  now = 90 * 86_400_000;
  expect(await hub.query(document)).toEqual({ data: { problems: [{ code: 'IMAGE_STALE' }] } });
});
