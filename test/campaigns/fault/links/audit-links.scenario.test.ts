import { afterEach, expect, test } from 'vitest';
import { openSites } from '../../../features/links/support/two-sites.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';
import { followLinkAdvice } from './advice.ts';
import { auditLinks, findUnreported } from './audit-links.ts';

let environment: TestEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

test('the link audit reports a leftover guest until the guest is cleaned up', async () => {
  environment = await openSites();
  const { simulator, store } = environment;
  const { control } = simulator;
  const before = simulator.state();
  const inspect = () => ({ before, after: simulator.state(), store });
  const guest = { vmid: 520, node: 'south1', name: 'VM520', config: { lock: 'create' } };
  await control({ do: 'add-guest', cluster: 'south', guest });
  const volume = { storage: 'vault', name: '520/vm-520-disk-0.raw', node: 'south1', vmid: 520 };
  await control({ do: 'add-volume', cluster: 'south', volume: { ...volume, format: 'raw', size: '1G' } });
  const expected = [
    'south: guest 520 (VM520) on south1 (create)',
    'south: volume vault:520/vm-520-disk-0.raw on south1',
  ];
  expect(await findUnreported(inspect())).toEqual(expected);
  expect((await auditLinks(inspect())).orphans).toEqual(expected);

  const reason = 'Only root can remove it: run "qm unlock 520 && qm destroy 520 --purge" on south1.';
  const now = new Date(environment.clock.now());
  const location = { clusterId: 'south', vmid: 520, node: 'south1', name: 'VM520', kind: 'QEMU' } as const;
  await store.prisma.leftoverGuest.create({
    data: { ...location, role: 'TRANSFER', state: 'UNKNOWN', reason, since: now, lastCheckedAt: now },
  });
  expect(await findUnreported(inspect())).toEqual([]);
  expect(await followLinkAdvice({ store, control, state: () => simulator.state() })).toBe(1);
  expect((await auditLinks(inspect())).orphans).toEqual([]);
});

test('the link audit reports missing copies and deleted unmanaged VMs', async () => {
  environment = await openSites();
  const { simulator, store } = environment;
  const before = simulator.state();
  const originals = before.clusters[0]?.guests.filter(({ template }) => template) ?? [];
  await simulator.control({ do: 'remove-guest', cluster: 'south', vmid: 300 });
  const violations = await auditLinks({ before, after: simulator.state(), store });
  expect(violations.missing).toEqual(originals.map(({ vmid }) => `${vmid} → south`));
  expect(violations.foreignDeleted).toEqual(['south: guest 300 (registry) on south2 (unlocked)']);
});
