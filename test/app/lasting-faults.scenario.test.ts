/** Tests that a fault which lasts is announced once, and stays acknowledged. */
import { describe, expect, test } from 'vitest';
import type { ControlStepInput } from '../../src/simulator/control/schema.ts';
import { buildTemplate, original, token } from '../campaigns/fault/sweep/world.ts';
import { minute } from './support/followed-cluster.ts';
import {
  build,
  deletion,
  openWatchedCluster,
  powerOff,
  rename,
  type WatchedCluster,
} from './support/lasting-faults.ts';

function lock(cluster: WatchedCluster, node: string): Promise<void> {
  const { vmid = 0, clusterId } =
    cluster.listTemplates(original.name).find((guest) => guest.node === node) ?? {};
  return cluster.settle({ do: 'set-guest', cluster: clusterId, vmid, config: { lock: 'backup' } });
}

/** Link copies arrive on edge1, which must stay on because it answers the API. */
async function powerOffLinkCopies(cluster: WatchedCluster): Promise<void> {
  const copies = cluster.listGuests().filter(({ node, template }) => template && node === 'edge1');
  await cluster.settle(
    ...copies.map(({ vmid }) => ({ do: 'move-guest', cluster: 'edge', vmid, node: 'edge2' }) as const),
  );
  await cluster.settle(powerOff('edge2', 'edge'));
}

const link = { from: 'lab', to: 'edge', token };
const linked = { link, edgeNodes: ['edge2', 'edge3'] };
const full: ControlStepInput = {
  do: 'fault-on',
  fault: { kind: 'storage-full', storage: 'data', node: 'pve3' },
};

describe.each([
  ['rebuild', [deletion, build()]],
  ['rename', [rename(original.vmid, 'renamed')]],
])('after a %s', (_change, steps) => {
  test.each<[string, (cluster: WatchedCluster) => Promise<void>, object?]>([
    ["a replica's offline node", (cluster) => cluster.settle(powerOff('pve3'))],
    ["a replica's stale lock", (cluster) => lock(cluster, 'pve3')],
    ['a full storage', (cluster) => cluster.settle(full)],
    ["a link copy's offline node", powerOffLinkCopies, linked],
    ["a link copy's stale lock", (cluster) => lock(cluster, 'edge1'), linked],
  ])('%s makes no noise', async (_fault, inject, options) => {
    const cluster = await openWatchedCluster(options);
    await inject(cluster);
    await cluster.settle(...steps);
    expect(await cluster.listNoise()).toEqual([]);
    expect(await cluster.readAlarms()).not.toEqual([]);
  });
});

test("a swap of names warns once while the link copy's node is off", async () => {
  const cluster = await openWatchedCluster(linked);
  await cluster.settle({ do: 'add-guest', guest: buildTemplate({ vmid: 9001, name: 'next' }) });
  await powerOffLinkCopies(cluster);
  await cluster.acknowledgeAll();
  await cluster.settle(rename(original.vmid, 'former'), rename(9001, original.name));
  expect(await cluster.listNoise()).toEqual([]);
  const open = (await cluster.readAlarms()).filter(({ acknowledged }) => !acknowledged);
  expect(open.map(({ code }) => code)).toEqual(['TAGS_NOT_APPLIED', 'TAGS_NOT_APPLIED']);
  expect(await cluster.readChat()).toEqual(expect.arrayContaining(open.map(({ key }) => `OPENED ${key}`)));
});

test.each([
  [20, true],
  [130, false],
])(
  'after a rebuild that takes %i minutes, a missing bridge is acknowledged: %s',
  async (minutes, acknowledged) => {
    const cluster = await openWatchedCluster();
    const config = { net0: 'virtio=BC:24:11:40:00:01,bridge=vmbr9' };
    await cluster.settle(
      { do: 'set-node', node: 'pve1', bridges: ['vmbr0', 'vmbr9'] },
      { do: 'set-guest', vmid: original.vmid, config },
    );
    await cluster.wait(60 * minute);
    await cluster.acknowledgeAll();
    const [{ key } = { key: '' }] = await cluster.readAlarms();
    await cluster.change(deletion);
    await cluster.wait(minutes * minute);
    await cluster.settle(build(config));
    await cluster.wait(60 * minute);
    expect(await cluster.readAlarms()).toMatchObject([{ key, code: 'BRIDGE_MISSING', acknowledged }]);
    expect((await cluster.readChat()).filter((message) => message.endsWith(key))).toEqual([
      `OPENED ${key}`,
      `RESOLVED ${key}`,
      ...(acknowledged ? [] : [`OPENED ${key}`]),
    ]);
  },
);
