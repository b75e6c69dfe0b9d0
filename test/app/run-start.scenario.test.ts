/** Tests when a server with default settings starts a run by itself, and what it says meanwhile. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { buildTemplate, original, token } from '../campaigns/fault/sweep/world.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from './support/followed-cluster.ts';

const added = { vmid: 8000, name: 'added' };

const addTemplate = (cluster: FollowedCluster) =>
  cluster.change({ do: 'add-guest', guest: buildTemplate(added) });

/** Edits the added template every 12 seconds, as a pipeline does after a conversion. */
async function keepEditing(cluster: FollowedCluster, edits: number): Promise<void> {
  for (let count = 1; count <= edits; count += 1) {
    await cluster.wait(12 * second);
    await cluster.change({ do: 'set-guest', vmid: added.vmid, config: { memory: `${count}000` } });
  }
}

function requestOriginal(cluster: FollowedCluster) {
  const source = `mutation { result: replicate(input: { vmids: [${original.vmid}] }) { __typename } }`;
  return cluster.query(source, z.unknown());
}

async function cancelRun(cluster: FollowedCluster, status: 'QUEUED' | 'RUNNING'): Promise<void> {
  const run = (await cluster.readRuns()).find((candidate) => candidate.status === status);
  expect(run).toBeDefined();
  const source = `mutation { result: cancelReplicationRun(input: { id: "${run?.id}" }) { __typename } }`;
  await cluster.query(source, z.unknown());
}

/** Lists the triggers of the runs, oldest first. */
const listTriggers = async (cluster: FollowedCluster) =>
  (await cluster.readRuns()).map(({ trigger }) => trigger).toReversed();

test('a run that is cancelled after the interval has passed does not restart at once', async () => {
  const cluster = await openFollowedCluster({ environment: { REPLICATION_INTERVAL: '2m' } });
  await cluster.startLongRun();
  await cluster.wait(2 * minute);
  const before = cluster.countClones();
  await cancelRun(cluster, 'RUNNING');
  await cluster.wait(minute);
  expect(cluster.countClones()).toBe(before);
  await cluster.wait(2 * minute);
  expect(cluster.countClones()).toBeGreaterThan(before);
});

test('a request for one template does not take the place of the scheduled run', async () => {
  const cluster = await openFollowedCluster({ replication: { schedule: '4 0 * * *' } });
  await addTemplate(cluster);
  await cluster.startLongRun();
  await cluster.wait(minute);
  await requestOriginal(cluster);
  await cluster.wait(6 * minute);
  expect(cluster.listNodes(added.name)).toEqual(nodes);
  expect(await listTriggers(cluster)).toEqual(['BOOT', 'MUTATION', 'SCHEDULE', 'MUTATION']);
});

test('orphans that the policy removes are no warning, and requests do not delay their removal', async () => {
  const environment = { REPLICATION_INTERVAL: '5m' };
  const cluster = await openFollowedCluster({ environment, replication: { orphans: 'remove' } });
  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await addTemplate(cluster);
  await cluster.wait(30 * second);
  expect([cluster.listNodes(), await cluster.readWarnings()]).toEqual([['pve2', 'pve3'], []]);
  await cluster.installation.mutate('replicate', { vmids: [added.vmid] });
  await cluster.wait(2 * minute);
  expect([cluster.listNodes(), (await listTriggers(cluster)).at(-1)]).toEqual([[], 'INTERVAL']);
});

test.each([
  ['interval', { environment: { REPLICATION_INTERVAL: '205s' } }, ['BOOT', 'INTERVAL', 'CHANGE']],
  ['schedule', { replication: { schedule: '4 0 * * *' } }, ['BOOT', 'SCHEDULE']],
])('the run of the %s waits for an original that is being edited', async (_name, options, triggers) => {
  const cluster = await openFollowedCluster(options);
  await addTemplate(cluster);
  await keepEditing(cluster, 7);
  expect(cluster.countClones()).toBe(0);
  await cluster.wait(2 * minute);
  expect(cluster.listTemplates(added.name).map(({ config }) => config['memory'])).toEqual(
    nodes.map(() => '7000'),
  );
  // A run whose scan finds an edit that the watch has not seen yet copies nothing, and another run follows.
  expect([...new Set(await listTriggers(cluster))]).toEqual(triggers);
});

test('a new template is planned, with its start and without a command', async () => {
  const cluster = await openFollowedCluster();
  await addTemplate(cluster);
  await cluster.wait(30 * second);
  const { placements } = await cluster.query(
    `{ result: template(vmid: ${added.vmid}) { placements { status startsAt } } }`,
    z.object({ placements: z.array(z.object({ status: z.string(), startsAt: z.coerce.date().nullable() })) }),
  );
  const problems = await cluster.query(
    '{ result: problems { code severity commands } }',
    z.array(z.object({ code: z.string(), severity: z.string(), commands: z.array(z.string()) })),
  );
  expect(placements.map(({ status }) => status)).toEqual(['PRESENT', 'WAITING', 'WAITING']);
  expect(problems).toEqual([{ code: 'REPLICA_WAITING', severity: 'INFO', commands: [] }]);

  await cluster.wait(Number(placements[1]?.startsAt) - cluster.clock.now() - second);
  expect(await listTriggers(cluster)).toEqual(['BOOT']);
  await cluster.wait(6 * second);
  expect(await listTriggers(cluster)).toEqual(['BOOT', 'CHANGE']);
});

test('a run that takes over a minute to plan gets no successor, and causes no warning', async () => {
  const cluster = await openFollowedCluster();
  await addTemplate(cluster);
  await cluster.wait(50 * second);
  await cluster.change({ do: 'fault-on', fault: { kind: 'slow-answers', ms: 20 * second } });
  await cluster.wait(2 * minute);
  expect([cluster.countClones(), await listTriggers(cluster)]).toEqual([0, ['BOOT', 'CHANGE']]);
  expect(await cluster.readWarnings()).toEqual([]);

  await cluster.change({ do: 'fault-off' });
  await cluster.wait(2 * minute);
  expect([cluster.listNodes(added.name), await listTriggers(cluster)]).toEqual([nodes, ['BOOT', 'CHANGE']]);
});

test('a failed copy is repeated by a run that is recorded as a retry', async () => {
  const cluster = await openFollowedCluster();
  const fault = {
    kind: 'refuse',
    status: 403,
    reason: 'Forbidden',
    method: 'POST',
    path: '/clone$',
  } as const;
  await cluster.change({ do: 'fault-on', fault });
  await addTemplate(cluster);
  await cluster.wait(2 * minute);
  await cluster.change({ do: 'fault-off' });
  await cluster.wait(6 * minute);
  expect([cluster.listNodes(added.name), await listTriggers(cluster)]).toEqual([
    nodes,
    ['BOOT', 'CHANGE', 'RETRY'],
  ]);
});

test('cancelling runs, with or without steps, does not delay the copies of another template', async () => {
  const cluster = await openFollowedCluster();
  await cluster.startLongRun({ gibibytes: 100 });
  await addTemplate(cluster);
  await cluster.wait(30 * second);
  await requestOriginal(cluster);
  await cancelRun(cluster, 'QUEUED');
  await cancelRun(cluster, 'RUNNING');
  await cluster.wait(5 * minute);
  expect([cluster.listNodes(added.name), cluster.listNodes('large')]).toEqual([nodes, ['pve1']]);
});

test('the quiet minute applies to a template that was blocked for 40 minutes', async () => {
  const cluster = await openFollowedCluster();
  const guest = buildTemplate(added);
  const config = { ...guest.config, hostpci0: '0000:01:00.0' };
  await cluster.change({ do: 'add-guest', guest: { ...guest, config } });
  await cluster.wait(40 * minute);
  await cluster.change({ do: 'set-guest', vmid: added.vmid, config: { hostpci0: null } });
  await keepEditing(cluster, 7);
  expect(cluster.countClones()).toBe(0);
  await cluster.wait(4 * minute);
  expect(cluster.listNodes(added.name)).toEqual(nodes);
});

test('a restore that has failed does not discard the edits later', async () => {
  const cluster = await openFollowedCluster();
  const vmid = cluster.listTemplates(original.name)[1]?.vmid ?? 0;
  await cluster.change({ do: 'set-guest', vmid, config: { memory: '4096' } });
  await cluster.wait(11 * minute);
  expect(await cluster.readWarnings()).toEqual(['MODIFIED']);
  // Proxmox stops answering between the mutation's first scan and its second.
  const fault = { kind: 'refuse', status: 503, reason: 'Service Unavailable', path: '/cluster/' } as const;
  cluster.beforeRequest(`/${vmid}/config?current=1`, [{ do: 'fault-on', fault }]);
  const errors = await cluster.query(
    `mutation { result: discardTemplateEdits(input: { clusterId: "lab", vmid: ${vmid} }) { userErrors { code } } }`,
    z.object({ userErrors: z.array(z.object({ code: z.string() })) }),
  );
  expect(errors.userErrors).toEqual([{ code: 'CLUSTER_UNREACHABLE' }]);
  await cluster.change({ do: 'fault-off' });
  await cluster.wait(6 * minute);
  const writes = cluster.requests.filter(({ method, body }) => method !== 'GET' && body.includes('memory'));
  expect([writes.map(({ path }) => path), await cluster.readWarnings()]).toEqual([[], ['MODIFIED']]);
});

test.each([
  ['the default settings', {}, 2],
  ['no periodic scans', { SCAN_INTERVAL: '0' }, 2],
  ['an interval of 0', { REPLICATION_INTERVAL: '0' }, 1],
])('with %s, a transferred template is work without a quiet minute', async (_name, environment, copies) => {
  const cluster = await openFollowedCluster({
    environment,
    link: { from: 'lab', to: 'edge', token },
    edgeNodes: ['edge2'],
  });
  await addTemplate(cluster);
  await cluster.installation.mutate('replicate', { clusterId: 'lab' });
  const countCopies = () => cluster.listNodes(added.name).filter((node) => !nodes.includes(node)).length;
  for (let waits = 0; waits < 60 && countCopies() === 0; waits += 1) await cluster.wait(5 * second);
  await cluster.wait(50 * second);
  expect(countCopies()).toBe(copies);
});
