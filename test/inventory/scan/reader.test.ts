import { expect, test } from 'vitest';
import { ClusterReader } from '../../../src/inventory/scan/reader.ts';
import { pollTemplateResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import { FakeCluster, fakeTemplate } from '../support/fake-cluster.ts';
import { simulateCluster } from '../support/simulated-cluster.ts';

test('a poll does not validate a list that differs only in the order of its rows', async () => {
  const { run, connect } = simulateCluster();
  const [client, vmids] = [connect(), new Set<number>()];
  const first = await run(pollTemplateResources(client, { vmids }));
  expect(first.resources?.guests).toHaveLength(2);
  const second = await run(pollTemplateResources(client, { vmids, knownDigest: first.digest }));
  expect(second).toEqual({ digest: first.digest, resources: undefined });
});

test.each<Parameters<Simulator['control']>[0]>([
  { do: 'set-guest', vmid: 101, config: { tags: 'new' } },
  { do: 'set-guest', vmid: 101, config: { memory: '4096' } },
  { do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } },
  { do: 'fault-on', fault: { kind: 'storage-offline', storage: 'san' } },
])('after unchanged polls, every poll reports %j until the next scan', async (change) => {
  const { run, connect, simulator, clock } = simulateCluster();
  const reader = new ClusterReader(connect());
  // These polls read the configuration of template 100, so only the list can show the change.
  const pollTwice = async () => [await run(reader.poll(0)), await run(reader.poll(0))];
  await run(reader.observe({ known: [] }));
  expect(await pollTwice()).toEqual([false, false]);
  await simulator.control(change);
  await clock.advance(10 * 60_000);
  expect(await pollTwice()).toEqual([true, true]);
  await run(reader.observe({ known: [] }));
  expect(await pollTwice()).toEqual([false, false]);
});

test('a poll notices a rebuild on a node whose running tasks fill the list of the cluster, once', async () => {
  const { run, connect, clock } = simulateCluster();
  const toTask = (id: number, type: string, startTime: number) => ({
    upid: `UPID:pve1:${id.toString(16).padStart(8, '0')}:00000001:${startTime.toString(16).padStart(8, '0')}:${type}:100:root@pam:`,
  });
  const consoles = Array.from({ length: 25 }, (_, index) => toTask(index, 'vncproxy', 1000));
  const history = [{ ...toTask(30, 'vzdump', 900), endtime: 901, status: 'OK' }];
  const client = connect({
    wrapTransport: (transport) => async (request) => {
      if (!/\/(?:cluster|pve1)\/tasks/.test(request.path)) return transport(request);
      const data = request.path.includes('cluster') ? consoles : history;
      return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
    },
  });
  const reader = new ClusterReader(client);
  const poll = () => run(reader.poll(0));
  await run(reader.observe({ known: [] }));
  expect([await poll(), await poll()]).toEqual([false, false]);

  history.unshift({ ...toTask(31, 'qmtemplate', 1100), endtime: 1101, status: 'OK' });
  await clock.advance(15_000);
  expect(await poll()).toBe(true);
  await run(reader.observe({ known: [] }));
  expect([await poll(), await poll()]).toEqual([false, false]);
});

/** A cluster with template 100, and copies of it that have rows. */
async function openCopies(count: number) {
  const cluster = new FakeCluster();
  const vmids = Array.from({ length: count }, (_, index) => 1000 + index);
  cluster.guests = [100, ...vmids].map((vmid) => fakeTemplate(vmid, 'pve1'));
  const reader = new ClusterReader(cluster.client);
  const first = await reader.observe({ known: [] });
  let known = first.templates.map(({ vmid, details }) => ({
    vmid,
    isReplica: vmid !== 100,
    sourceVmid: 100,
    generation: details?.generation,
    inheritance: JSON.stringify(details?.inheritance),
    lastVerifiedAt: new Date(first.at),
  }));
  const listVmids = (paths: string[], end: string) =>
    paths.filter((path) => path.endsWith(end)).map((path) => Number(path.split('/')[4]));
  const verify = (at: number) => (known = known.map((row) => ({ ...row, lastVerifiedAt: new Date(at) })));
  /** Scans after some minutes, and returns the VMIDs whose configurations and firewalls it has read. */
  const scan = async (minutes: number, isJustVerified = false) => {
    await cluster.clock.advance(minutes * 60_000);
    if (isJustVerified) verify(cluster.clock.now());
    cluster.calls.length = cluster.firewallCalls.length = 0;
    const { at } = await reader.observe({ known });
    verify(at);
    return {
      configurations: listVmids(cluster.calls, '/config'),
      firewalls: listVmids(cluster.firewallCalls, '/options'),
    };
  };
  return { cluster, reader, vmids, scan };
}

test("a day of scans reads each copy's firewall once, and so does a requested scan, but no other request", async () => {
  const { reader, vmids, scan } = await openCopies(20);
  const readCopies = async (minutes: number) =>
    (await scan(minutes)).firewalls.filter((vmid) => vmid !== 100);
  const day: number[] = [];
  for (let count = 0; count < 24 * 12; count += 1) day.push(...(await readCopies(5)));
  expect(day.toSorted((a, b) => a - b)).toEqual(vmids);

  reader.note('request-made');
  expect(await readCopies(0)).toEqual([]);
  reader.note('scan-requested');
  expect((await readCopies(0)).toSorted((a, b) => a - b)).toEqual(vmids);
  expect(await readCopies(0)).toEqual([]);
});

test.each([
  [300, 10],
  [600, 20],
  [1900, 60],
])('each of %i copies is reread every %i minutes, and the original every ten', async (count, minutes) => {
  const { vmids, scan } = await openCopies(count);
  const reads: number[] = [];
  // A due firewall would add a read, so each scan directly follows a verification by another process.
  for (let elapsed = 0; elapsed < minutes; elapsed += 10)
    reads.push(...(await scan(10, true)).configurations);
  expect(reads.filter((vmid) => vmid !== 100).toSorted((a, b) => a - b)).toEqual(vmids);
  expect(reads.filter((vmid) => vmid === 100)).toHaveLength(minutes / 10);
});

test('in a large cluster, a copy whose entry in the list has changed is read at once', async () => {
  const { cluster, scan } = await openCopies(400);
  cluster.guests[1] = fakeTemplate(1000, 'pve1', { tags: 'edited' });
  expect((await scan(0)).configurations).toEqual([1000]);
});
