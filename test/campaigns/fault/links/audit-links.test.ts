import { afterEach, expect, test } from 'vitest';
import { openSites } from '../../../features/links/support/two-sites.ts';
import type { Laboratory } from '../../../features/replication/support/laboratory.ts';
import { followLinkAdvice } from './advice.ts';
import { auditLinks, findUnreported } from './audit-links.ts';

let laboratory: Laboratory | undefined;
afterEach(async () => {
  await laboratory?.close();
  laboratory = undefined;
});

test('a locked guest that nothing names is told, until root has removed it as he was told', async () => {
  laboratory = await openSites();
  const { simulator, store } = laboratory;
  const { control } = simulator;
  const before = simulator.state();
  const look = () => ({ before, after: simulator.state(), store });
  const guest = { vmid: 520, node: 'south1', name: 'VM520', config: { lock: 'create' } };
  await control({ do: 'add-guest', cluster: 'south', guest });
  const volume = { storage: 'vault', name: '520/vm-520-disk-0.raw', node: 'south1', vmid: 520 };
  await control({ do: 'add-volume', cluster: 'south', volume: { ...volume, format: 'raw', size: '1G' } });
  const told = [
    'south: guest 520 (VM520) on south1 (create)',
    'south: volume vault:520/vm-520-disk-0.raw on south1',
  ];
  expect(await findUnreported(look())).toEqual(told);
  expect((await auditLinks(look())).orphans).toEqual(told);

  const reason = 'Only root can remove it: run "qm unlock 520 && qm destroy 520 --purge" on south1.';
  const now = new Date(laboratory.clock.now());
  const place = { clusterId: 'south', vmid: 520, node: 'south1', name: 'VM520', kind: 'QEMU' } as const;
  await store.prisma.looseGuest.create({
    data: { ...place, role: 'TRANSFER', state: 'UNKNOWN', reason, since: now, lookedAt: now },
  });
  expect(await findUnreported(look())).toEqual([]);
  expect(await followLinkAdvice({ store, control, state: () => simulator.state() })).toBe(1);
  expect((await auditLinks(look())).orphans).toEqual([]);
});

test('originals that have no copy are missing, and machines of others that are gone are told', async () => {
  laboratory = await openSites();
  const { simulator, store } = laboratory;
  const before = simulator.state();
  const originals = before.clusters[0]?.guests.filter(({ template }) => template) ?? [];
  await simulator.control({ do: 'remove-guest', cluster: 'south', vmid: 300 });
  const books = await auditLinks({ before, after: simulator.state(), store });
  expect(books.missing).toEqual(originals.map(({ vmid }) => `${vmid} → south`));
  expect(books.foreignDeleted).toEqual(['south: guest 300 (registry) on south2 (unlocked)']);
});
