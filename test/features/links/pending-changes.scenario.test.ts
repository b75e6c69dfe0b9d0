import { expect, onTestFinished, test } from 'vitest';
import { northToSouth, openSites, pick, readSites } from './support/two-sites.ts';

test('the link copy of a template with pending changes is current, and equals a clone', async () => {
  const world = await readSites();
  for (const guest of world.clusters[0]?.guests ?? [])
    if (guest.vmid === 9000) guest.pending = { memory: '12345' };
  const open = await openSites({ world, links: [northToSouth({ templates: pick('debian-12') })] });
  onTestFinished(() => open.close());
  const server = open.boot();
  await open.settle(server);
  await open.clock.advance(60_000);
  await open.drive(server.replicator.scan('south'));
  const copies = await open.store.prisma.template.findMany({ where: { sourceClusterId: 'north' } });
  expect(copies).toMatchObject([{ state: 'PRESENT', integrity: 'VERIFIED' }]);
  const guests = open.simulator.state().clusters.find(({ id }) => id === 'south')?.guests ?? [];
  expect(guests.map(({ config }) => config['memory'])).not.toContain('12345');
});
