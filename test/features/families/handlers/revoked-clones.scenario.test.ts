import { expect, onTestFinished, test } from 'vitest';
import { createFamilyService } from '../../../../src/features/families/service.ts';
import { createTestEnvironment } from '../../../support/environment/environment.ts';
import { cloneLinked, linkedVmid } from '../../replication/support/clone-linked.ts';
import { buildTemplate, buildWorld, machine } from '../../replication/support/small-world.ts';

const hour = 60 * 60_000;

test('the list of clones of a revoked version is refreshed hourly', async () => {
  const meta = 'creation-qemu=9.0.2,ctime=1730000000';
  const storage = { storage: 'data', bytes: 2 ** 20 };
  const template = buildTemplate(9100, 'pve1', storage);
  const copy = machine(400, 'pve2', 'web-1');
  const foreign = [
    { ...template, config: { ...template.config, meta } },
    { ...copy, config: { ...copy.config, meta } },
    machine(401, 'pve2'),
  ];
  const environment = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0, foreign }),
  });
  try {
    const server = environment.boot();
    await environment.settle(server);
    const { store } = environment;
    const service = createFamilyService(environment);
    const version = { pattern: 'template-(?<version>.+)' };
    await service.save({ family: { name: 'template', originals: { names: ['template-*'] }, version } });
    const replica = await store.prisma.template.findFirstOrThrow({ where: { sourceVmid: 9100 } });
    await cloneLinked(environment, server, replica.vmid);
    const list = async () => {
      await environment.drive(server.replicator.scan());
      const clones = await store.prisma.versionClone.findMany({ orderBy: { vmid: 'asc' } });
      return clones.map(({ vmid, node, linked }) => ({ vmid, node, linked }));
    };
    expect(await list()).toEqual([]);

    await service.revoke({ family: 'template', version: '9100', reason: 'a key leaked', actor: 'anna' });
    const linked = { vmid: linkedVmid, node: 'pve2', linked: true };
    const full = { vmid: 400, node: 'pve2', linked: false };
    expect(await list()).toEqual([linked, full]);

    await environment.simulator.control({ do: 'remove-guest', cluster: 'lab', vmid: linkedVmid });
    expect(await list()).toEqual([linked, full]);
    await environment.clock.advance(hour);
    expect(await list()).toEqual([full]);
  } finally {
    await environment.close();
  }
});

test('a previous image with the same creation time does not hide the full clones', async () => {
  const environment = await createTestEnvironment({ world: buildWorld({ nodes: 2, shared: 0 }) });
  onTestFinished(() => environment.close());
  const { simulator, store } = environment;
  await environment.settle(environment.boot());
  for (const template of [null, '1']) {
    await simulator.control({ do: 'set-guest', vmid: 9000, config: { template } });
    await environment.drive(environment.clock.sleep(60_000));
    await environment.settle(environment.boot());
  }
  expect(await store.prisma.template.count({ where: { state: 'PREVIOUS' } })).toBe(1);

  const service = createFamilyService(environment);
  const version = { pattern: 'template-(?<version>.+)' };
  await service.save({ family: { name: 'template', originals: { names: ['template-*'] }, version } });
  await service.revoke({ family: 'template', version: '9000', reason: 'a key leaked', actor: 'anna' });
  await environment.settle(environment.boot());
  expect(await store.prisma.versionClone.findMany()).toMatchObject([{ vmid: 200, linked: false }]);
});

test('the build in its marker reveals the clone of a replica that is no longer recorded', async () => {
  const foreign = [buildTemplate(9100, 'pve1', { storage: 'data', bytes: 2 ** 20 }), machine(400, 'pve2')];
  const environment = await createTestEnvironment({
    world: buildWorld({ storage: 'data', nodes: 2, local: 1, shared: 0, foreign }),
  });
  onTestFinished(() => environment.close());
  const { simulator, store } = environment;
  const server = environment.boot();
  await environment.settle(server);
  const { id, vmid } = await store.prisma.template.findFirstOrThrow({ where: { sourceVmid: 9100 } });
  const replica = simulator.state().clusters[0]?.guests.find((guest) => guest.vmid === vmid);
  const description = replica?.config['description'] ?? null;
  await simulator.control({ do: 'set-guest', vmid: 400, config: { description } });
  await simulator.control({ do: 'remove-guest', vmid });
  await simulator.control({ do: 'broadcast' });
  await store.prisma.template.delete({ where: { id } });

  const service = createFamilyService(environment);
  const version = { pattern: 'template-(?<version>.+)' };
  await service.save({ family: { name: 'template', originals: { names: ['template-*'] }, version } });
  await service.revoke({ family: 'template', version: '9100', reason: 'a key leaked', actor: 'anna' });
  await environment.drive(server.replicator.scan());
  expect(await store.prisma.versionClone.findMany()).toMatchObject([{ vmid: 400, linked: false }]);
});
