import { expect, onTestFinished, test } from 'vitest';
import { createClusterServices } from '../../../src/app/cluster-services.ts';
import { HealthLog } from '../../../src/app/health-log.ts';
import { optionalFeatures } from '../../../src/app/optional-features.ts';
import { Secret } from '../../../src/config/secret.ts';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { findTemplatesByName } from '../../../src/features/lookups/find-by-name.ts';
import { findInstances } from '../../../src/features/lookups/find-by-vmid.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { createTestConfig } from '../../support/config.ts';
import { northToSouth, openSites, readSites } from '../links/support/two-sites.ts';
import { password, user } from '../replication/support/small-world.ts';

const family = {
  name: 'os',
  originals: { names: ['os-*'] },
  version: { pattern: 'os-(?<version>.+)' },
  aliases: { stable: 'linux' },
};
const buildOriginal = (version: number) => ({
  vmid: 9000 + version,
  node: `north${version}`,
  name: `os-${version}`,
  template: true,
  disks: [{ key: 'scsi0', storage: 'thin', size: 2 ** 21, data: 2 ** 20, image: `os-${version}` }],
});

/** Starts the services of a server, because their wiring decides when names are reconciled. */
async function startServer() {
  const clusters = (await readSites()).clusters.map((cluster) => ({
    ...cluster,
    guests: cluster.id === 'north' ? [1, 2].map(buildOriginal) : [],
  }));
  const environment = await openSites({ world: { clusters } });
  onTestFinished(() => environment.close());
  const { store, clock, lifetime } = environment.boot();
  const logger = createSilentLogger();
  const { from, to, token, fingerprint, endpoints, storage } = northToSouth();
  const access = { port: 8006, user, password: new Secret(password), tls: { mode: 'insecure' } } as const;
  const services = createClusterServices({
    features: optionalFeatures,
    store,
    clock,
    logger,
    random: environment.random,
    leaseMs: 240_000,
    config: createTestConfig({
      databaseUrl: 'file:unused.db',
      replicateAtStart: true,
      replicationInterval: 30 * 60_000,
      clusters: [from, to].map((id) => ({ ...access, id, name: id, host: `${id}.test` })),
      links: [{ from, to, token: new Secret(token.reveal()), fingerprint, endpoints, rules: { storage } }],
    }),
    healthLog: new HealthLog(logger, clock),
    observe: () => undefined,
    onTemplate: () => undefined,
    createClient: (options) => {
      const transport = createSimulatorTransport(environment.simulator, {
        cluster: options.connection.clusterId,
      });
      return createProxmoxClient({ ...options, transport: lifetime.watchTransport(transport) });
    },
  });
  /** Waits for a change and for the runs that it causes. */
  const apply = async (change: Promise<unknown>) => {
    await environment.drive(change);
    for (let round = 0; round < 3; round += 1)
      await environment.drive(clock.sleep(1000).then(() => services.jobs?.settled()));
  };
  await apply(services.start());
  const service = createFamilyService({ store, clock }, () => services.reconcileFamilies());
  return { ...environment, apply, service };
}

test('an alias follows promotions, revocations and rollbacks across a link', async () => {
  const { simulator, store, apply, service } = await startServer();
  const listHolders = () =>
    simulator
      .state()
      .clusters.flatMap(({ guests, volumes }) =>
        guests
          .filter(({ name }) => name === 'linux')
          .map(({ node, vmid }) => `${node} ${volumes.find((volume) => volume.vmid === vmid)?.image}`),
      )
      .sort();
  const expectServed = async (version: number) => {
    const { name, vmid } = buildOriginal(version);
    const nodes = ['north1', 'north2', 'south1', 'south2'];
    expect(listHolders()).toEqual(nodes.map((node) => `${node} ${name}`));
    const named = await findTemplatesByName({ store, now: 0 }, { name });
    expect(new Set(named.map(({ node }) => node))).toEqual(new Set(nodes));
    const distribution = await findInstances({ store, now: 0 }, { vmid });
    expect(distribution?.original.name).toBe(name);
    expect(new Set(distribution?.instances.map(({ node }) => node))).toEqual(new Set(['north1', 'north2']));
  };
  const request = { family: 'os', channel: 'stable', actor: 'anna', isAdmin: true };

  await apply(service.save({ family }));
  await apply(service.promote({ ...request, version: '1' }));
  await expectServed(1);
  await apply(service.promote({ ...request, version: '2' }));
  await expectServed(2);
  await apply(service.rollback(request));
  await expectServed(1);
  await apply(service.promote({ ...request, version: '2' }));
  await apply(service.revoke({ ...request, version: '2', reason: 'a leaked key' }));
  expect(listHolders()).toEqual([]);
  expect(await findTemplatesByName({ store, now: 0 }, { name: 'os-2' })).toEqual([]);
  await apply(service.rollback(request));
  await expectServed(1);

  // Each version needs two replicas in north, a transfer, and a replica in south.
  expect(await store.prisma.replicationStep.count({ where: { kind: 'REPLICA' } })).toBe(6);
  expect(simulator.state().clusters[1]?.counts.arrivals).toBe(2);
  expect(await store.prisma.template.count({ where: { integrity: 'VERIFIED' } })).toBe(10);
});
