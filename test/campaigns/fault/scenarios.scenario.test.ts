import { expect, test } from 'vitest';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { findScenario } from './scenarios.ts';
import { audit } from './support/audit.ts';

test.each([
  ['replication', 'LINKED_MIGRATE'],
  ['replication-zfs', 'LOCAL_MIGRATE'],
])(
  'the scenario %s copies by %s, and its audit finds a leftover volume and a wrong disk',
  async (name, method) => {
    const { world } = findScenario(name);
    const environment = await createTestEnvironment({ world, intervals: {} });
    const { simulator, store } = environment;
    try {
      const before = simulator.state();
      await environment.settle(environment.boot());
      const steps = await store.prisma.replicationStep.findMany({ where: { sourceVmid: 9000 } });
      expect(steps).toMatchObject([{ method, phase: 'DONE' }]);

      // The replica's volume has the same ID, but is on the other node.
      const vmid = steps[0]?.vmid ?? 0;
      const storage = world.clusters[0]?.storages?.[1]?.id ?? '';
      const volume = { storage, node: 'pve1', vmid, name: `base-${vmid}-disk-0`, format: 'raw', size: '4M' };
      await simulator.control({ do: 'add-volume', volume });
      await simulator.control({ do: 'write-data', vmid, image: 'other' });
      const { orphans, wrongResolutions } = await audit({ before, after: simulator.state(), store });
      expect(wrongResolutions).toEqual([`scsi0 of ${vmid} on pve2 has other, not lab/9000/scsi0`]);
      expect(orphans).toEqual([`volume ${storage}:${volume.name} on pve1`]);
    } finally {
      await environment.close();
    }
  },
);
