import { expect, test } from 'vitest';
import { ClusterReader } from '../../../src/inventory/scan/reader.ts';
import { pollTemplateResources } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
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
