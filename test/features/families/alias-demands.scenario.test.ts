import { expect, onTestFinished, test } from 'vitest';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { lookUpTemplate } from '../../../src/features/lookups/lookup.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld } from '../replication/support/small-world.ts';

const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  aliases: { stable: 'base' },
};

test.each(['local-lvm', 'local-zfs'] as const)(
  'on %s, moving an aliased channel queues a run that puts a replica next to the original',
  async (storage) => {
    const environment = await createTestEnvironment({
      world: buildWorld({ storage, nodes: 2, local: 3, shared: 0, bytes: 2 ** 20 }),
      intervals: { pollMs: 60_000, leaseMs: 240_000, runMs: 24 * 3_600_000 },
    });
    onTestFinished(() => environment.close());
    const { store, clock } = environment;
    const server = environment.boot();
    await environment.settle(server);
    const service = createFamilyService(environment, server.replicator.startOutstandingWork);
    const request = { family: 'template', channel: 'stable', actor: 'admin', isAdmin: true };
    /** Makes a change, and lists the originals that then have a replica on their own node. */
    const apply = async (change: Promise<unknown>) => {
      await environment.drive(change);
      await environment.settle(server);
      const rows = await store.prisma.template.findMany({
        where: { state: 'PRESENT', integrity: 'VERIFIED' },
      });
      return rows
        .filter(({ vmid, node }) => rows.some((row) => row.sourceVmid === vmid && row.node === node))
        .map(({ vmid }) => vmid)
        .sort((a, b) => a - b);
    };

    expect(await apply(service.save({ family }))).toEqual([]);
    expect(await apply(service.promote({ ...request, version: '9000' }))).toEqual([9000]);
    expect(await apply(service.promote({ ...request, version: '9001' }))).toEqual([9000, 9001]);
    expect(await apply(service.promote({ ...request, version: '9002' }))).toEqual([9001, 9002]);
    expect(await apply(service.rollback(request))).toEqual([9001, 9002]);
    expect(await apply(service.rollback(request))).toEqual([9000, 9001]);
    const { instance } = await lookUpTemplate(
      { store, channels: familyChannels, now: clock.now() },
      { name: request.family, channel: request.channel, node: 'pve1' },
    );
    expect(instance?.vmid).toBe(9000);

    // Three aliases of one version need three replicas on each node, which one run creates.
    await apply(service.promote({ ...request, version: '9002' }));
    await apply(service.promote({ ...request, channel: 'beta', version: '9002' }));
    await apply(service.save({ family: { ...family, aliases: { stable: 'a', latest: 'b', beta: 'c' } } }));
    expect(await store.prisma.template.count({ where: { sourceVmid: 9002, state: 'PRESENT' } })).toBe(6);
    await environment.drive(service.save({ family: { ...family, aliases: {} } }));
    expect(await apply(server.replicator.request({ trigger: 'TIMER' }))).toEqual([]);
  },
);
