import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runContract } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-5.jsonl');

/** Values that the simulator cannot reproduce, as `<series>:<position> <path>`. Everything else must match. */
const labValues = [
  // The lines of the sender and the receiver interleave by chance, and the simulator logs no bandwidth limit.
  'full:0 data log lines',
  // The size of a pool's metadata is chosen when the pool is created.
  'full:3 data[lv=data].metadata_size',
  // The path contains the connection options of the external Ceph cluster.
  'rbd:6 data.path',
  // QEMU ran without KVM and reported no memory use.
  'ha:0 data.memhost',
  // Any node can be the HA master, and each node reports at its own time.
  'ha:1 data[id=master].node',
  'ha:1 data[id=master].timestamp',
  'ha:1 data[id=fencing].node',
  'ha:1 data[id=lrm:pve1].timestamp',
  'ha:1 data[id=lrm:pve2].timestamp',
  'ha:1 data[id=lrm:pve3].timestamp',
  // The HA manager was offline, so it had no state for the new resource.
  'ha:8 data.ha.state',
];

test('the simulator matches recorded-5.jsonl', async () => {
  const warnings: string[] = [];
  const { results, unread } = await runContract({ file, values: true, warn: (text) => warnings.push(text) });
  const differences = results.flatMap(({ exchange: { series, index }, differences: found }) =>
    found.map(({ where }) => `${series}:${index} ${where}`),
  );
  expect(differences).toEqual(labValues);
  expect(results.filter(({ outcome }) => outcome !== 'outside')).toHaveLength(24);
  expect([warnings, unread]).toEqual([[], []]);
});
