import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createLegacyDatabase } from '../../features/legacy-import/support.ts';
import { buildWorld } from '../../features/replication/support/small-world.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { openSite } from './support.ts';

describe("a template in a limited account's pool is trusted", () => {
  test.each(['before', 'after'])('if it is imported %s the first scan', async (order) => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'ours', { pool: 'tenant' });
    await site.make(500, 'app', 'own', { pool: 'tenant' });
    if (order === 'after') await site.hub('scan');
    const file = createLegacyDatabase(
      join(site.folder, 'legacy.db'),
      `CREATE TABLE templates (id INTEGER PRIMARY KEY, name TEXT, proxmox_vmid INTEGER, cluster_ip TEXT, node TEXT,
         is_replica BOOLEAN, created_at DATETIME);
       INSERT INTO templates VALUES (1, 'ubuntu', 300, '127.0.0.1', 'pve1', 0, '2027-01-01');`,
    );
    expect(await site.hub('import', file)).toMatchObject({ code: 0 });
    await site.run();

    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
    expect(await site.integrity(500)).toBe('UNTRUSTED');
  });

  test('if it was recovered', async () => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'ours');
    await site.run();
    await site.delete(300);
    await site.hub('scan');
    expect(await site.hub('template', 'recover', 'ubuntu', '--pool', 'tenant', '--yes')).toMatchObject({
      code: 0,
    });
    await site.run();

    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
  });

  test("if it came over a link, or if that account is the link's", async () => {
    const site = await openScenario('link', { links: [labToEdge], policy: { pool: 'shared' } });
    const grant = (cluster: string, path: string, id: string, role = 'PVEVMAdmin') =>
      site.apply({ do: 'set-acl', cluster, acl: { path, id, role } });
    for (const cluster of ['lab', 'edge'])
      await site.apply({ do: 'set-pool', cluster, pool: { id: 'shared' } });
    await site.apply({ do: 'set-user', cluster: 'edge', user: { id: 'tenant@pve' } });
    await grant('edge', '/pool/shared', 'tenant@pve');
    await site.run();
    await site.run();
    expect(await site.resolve('debian-1.0.0', 'edge2')).not.toBeNull();

    await grant('edge', '/vms', 'link@pve', 'PVEAuditor');
    await grant('edge', '/vms/700', 'link@pve');
    await site.add(700, 'local', { node: 'edge1' }, 'edge');
    await site.hub('scan');
    expect(await site.resolve('local', 'edge1')).toBe(700);
  });
});

test('only a scan with a verdict to give reads the ACL', async () => {
  const paths: string[] = [];
  const environment = await createTestEnvironment({
    world: buildWorld(),
    isTrusted: false,
    runAtStart: false,
    allowEarlyStop: () => false,
    onRequest: ({ path }) => void paths.push(path),
  });
  onTestFinished(() => environment.close());
  const { replicator } = environment.boot();
  const countAclReads = async () => {
    paths.length = 0;
    await environment.clock.advance(1000);
    await environment.drive(replicator.scan('lab'));
    return paths.filter((path) => path.endsWith('/access/acl')).length;
  };
  expect(await countAclReads()).toBeGreaterThan(0);
  expect([await countAclReads(), await countAclReads()]).toEqual([0, 0]);
});

test('an original that has joined a pool costs no further request, and scans still stop early', async () => {
  const paths: string[] = [];
  let earlyStops = 0;
  const environment = await createTestEnvironment({
    world: buildWorld(),
    isTrusted: false,
    runAtStart: false,
    allowEarlyStop: () => (earlyStops += 1) > 0,
    onRequest: ({ path }) => void paths.push(path),
  });
  onTestFinished(() => environment.close());
  const { replicator } = environment.boot();
  const scan = async () => {
    await environment.clock.advance(60_000);
    await environment.drive(replicator.scan('lab'));
  };
  await scan();
  await environment.simulator.control({ do: 'set-pool', pool: { id: 'gold', guests: [9000] } });
  for (let count = 0; count < 4; count += 1) await scan();

  paths.length = earlyStops = 0;
  await scan();
  expect([paths.filter((path) => path.endsWith('/access/acl')).length, earlyStops]).toEqual([1, 1]);
});
