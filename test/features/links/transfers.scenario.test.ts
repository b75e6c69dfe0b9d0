import { afterEach, expect, test } from 'vitest';
import type { TestEnvironment, TestServer } from '../../support/environment/environment.ts';
import { listGuests, northToSouth, openSites, pick } from './support/two-sites.ts';

let environment: TestEnvironment | undefined;
afterEach(async () => {
  await environment?.close();
  environment = undefined;
});

const originals = ['alpine-3-20', 'debian-12', 'windows-2022'];

function arrivals({ simulator }: TestEnvironment): number | undefined {
  return simulator.state().clusters.find(({ id }) => id === 'south')?.counts.arrivals;
}

function templates(open: TestEnvironment): (string | undefined)[] {
  return listGuests(open, 'south')
    .filter(({ template }) => template)
    .map(({ name }) => name)
    .sort();
}

test('a link transfers each original exactly once despite server restarts and database loss', async () => {
  environment = await openSites();
  const before = listGuests(environment, 'north').map(({ vmid }) => vmid);
  await environment.settle(environment.boot());
  expect(templates(environment)).toEqual(expect.arrayContaining(originals));
  expect(arrivals(environment)).toBe(3);
  expect(listGuests(environment, 'north').map(({ vmid }) => vmid)).toEqual(before);
  const rows = await environment.store.prisma.template.findMany({
    where: { sourceClusterId: 'north' },
    orderBy: { sourceVmid: 'asc' },
  });
  expect(rows.map(({ sourceVmid, clusterId, isReplica }) => [sourceVmid, clusterId, isReplica])).toEqual([
    [9000, 'south', false],
    [9001, 'south', false],
    [9100, 'south', false],
  ]);

  for (let restart = 1; restart <= 20; restart += 1) {
    if (restart === 10 || restart === 11) await environment.forgetDatabase();
    const server = environment.boot();
    await environment.settle(server);
    await environment.drive(server.jobs.stop());
  }
  expect(arrivals(environment)).toBe(3);
});

test('a transfer creates no duplicate if the database is lost during cloning or migration', async () => {
  for (const phase of ['CLONING', 'MIGRATING'] as const) {
    const open = await openSites({ links: [northToSouth({ templates: pick('debian-12') })] });
    environment = open;
    const before = listGuests(open, 'north').map(({ vmid }) => vmid);
    const server = open.boot();
    const started = new Promise<string>((resolve) => {
      server.jobs.events.on('step', (step) => {
        if (step.phase === phase && step.upid !== null) resolve(step.upid);
      });
    });
    const upid = await open.drive(server.jobs.start().then(() => started));
    server.lifetime.kill();
    if (phase === 'CLONING')
      await open.drive(open.simulator.control({ do: 'kill-worker', cluster: 'north', upid: upid ?? '' }));
    await open.forgetDatabase();
    for (let pass = 0; pass < 3; pass += 1) {
      await open.settle(open.boot());
      await open.drive(open.clock.sleep(120_000));
    }
    expect(arrivals(open), phase).toBe(1);
    expect(templates(open), phase).toContain('debian-12');
    // Only root can remove a guest that a killed worker left locked, so it is reported.
    const left = listGuests(open, 'north').filter(({ vmid }) => !before.includes(vmid));
    const reported = await open.store.prisma.leftoverGuest.findMany({ where: { clusterId: 'north' } });
    expect(left.map(({ vmid, lock }) => [vmid, lock])).toEqual(reported.map(({ vmid }) => [vmid, 'clone']));
    expect(left).toHaveLength(phase === 'CLONING' ? 1 : 0);
    await open.close();
    environment = undefined;
  }
});

test('a slow transfer does not block other runs', async () => {
  environment = await openSites({
    links: [northToSouth({ templates: pick('debian-12'), bandwidthLimit: 40_960 })],
  });
  const open = environment;
  const server = open.boot();
  const sending = new Promise<void>((resolve) => {
    server.jobs.events.on('step', ({ remoteUpid }) => remoteUpid !== null && resolve());
  });
  await open.drive(server.jobs.start().then(() => sending));
  const startedAt = open.clock.now();
  const request = { clusterId: 'north', vmids: [9100], nodes: ['north2'], trigger: 'COMMAND' } as const;
  const [run] = (await open.drive(server.replicator.request(request))) ?? [];
  const other = await open.drive(server.jobs.finished(run?.id ?? 0));
  expect(other).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 1 });
  expect(open.clock.now() - startedAt).toBeLessThan(60_000);
  expect(arrivals(open)).toBe(0);
  await open.drive(server.jobs.settled());
  expect(arrivals(open)).toBe(1);
  expect(open.clock.now() - startedAt).toBeGreaterThan(120_000);
});

test('a template is transferred once and then replicated within the target cluster', async () => {
  environment = await openSites({
    policy: { mode: 'ALL_NODES' },
    links: [northToSouth({ templates: pick('debian-12') })],
  });
  const server = environment.boot();
  await environment.settle(server);
  await environment.drive(server.replicator.request({ clusterId: 'south', trigger: 'COMMAND' }));
  await environment.drive(server.jobs.settled());
  const copies = listGuests(environment, 'south').filter(({ name }) => name?.includes('debian-12'));
  expect(copies.map(({ node, template }) => `${node} ${template}`).sort()).toEqual([
    'south1 true',
    'south2 true',
  ]);
  expect(arrivals(environment)).toBe(1);
});

test('a server cannot continue a transfer after losing its lease', async () => {
  const converted: string[] = [];
  const suspended = Promise.withResolvers<void>();
  let first: TestServer | undefined;
  const open = await openSites({
    links: [northToSouth({ templates: pick('debian-12') })],
    onRequest: ({ cluster, method, path }) => {
      if (cluster !== 'south') return;
      if (method === 'POST' && path.endsWith('/template')) converted.push(path);
      // Suspend at the last read before the conversion.
      if (!path.includes('typefilter=qmtemplate')) return;
      first?.lifetime.suspend({ ms: 45_000, clock: open.clock });
      first = undefined;
      suspended.resolve();
    },
  });
  environment = open;
  first = open.boot();
  await open.drive(first.jobs.start().then(() => suspended.promise));
  await open.drive(open.clock.sleep(30_000));
  await open.settle(open.boot());
  await open.drive(open.clock.sleep(120_000));
  expect(templates(open)).toContain('debian-12');
  expect(converted).toHaveLength(1);
});
