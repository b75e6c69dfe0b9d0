import { expect, test } from 'vitest';
import { describePlanSize } from '../../../../src/cli/commands/init/plan-size.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import {
  gibibyte,
  input,
  node,
  observe,
  storage,
  template,
} from '../../../features/replication/plan/support/observed.ts';

test('both tables add up to the heading, even if a disk has less data than its size', () => {
  const names = ['pve1', 'pve2', 'pve3'];
  const volume = 'tank:base-100-disk-0';
  const written = new Map([[volume, 3 * gibibyte]]);
  const observation = observe({
    nodes: names.map((name) => node(name)),
    storages: names.map((name) => storage(`${name}/tank`, { type: 'zfspool', sparse: true, written })),
    templates: [template({ vmid: 100, node: 'pve1', config: { scsi0: `${volume},size=10G` } })],
  });
  const plan = planReplication(input(observation));
  const images = [{ name: 'debian', bytes: gibibyte, storages: names.map((name) => `${name}/tank`) }];

  // Without storages, no free space is listed beside the planned sizes.
  const blocks = describePlanSize({ plan, images }, { storages: [] }).filter((block) => block !== '');
  const sizes = blocks.map((block) =>
    JSON.stringify(block)
      .match(/[\d.]+(?= GiB)/g)
      ?.map(Number),
  );
  expect(sizes).toEqual([[9], [6, 3], undefined, [1, 4, 4]]);
});
