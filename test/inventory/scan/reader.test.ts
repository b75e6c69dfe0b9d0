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
