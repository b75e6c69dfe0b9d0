import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runContract } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-9.jsonl');

/** Values that the simulator does not reproduce, as `<series>:<position> <path>`. Everything else must match. */
const labValues = [
  // The lines of the sender and the receiver interleave by chance.
  'identity-qemu:9 data log lines',
  'identity-lxc:9 data log lines',
  // A simulated backup is as large as the guest's data, without the overhead of the archive.
  'identity-qemu:20 data[vmid=400].size',
  'identity-lxc:17 data[vmid=430].size',
  // The container was read before the task that converts it had run.
  'identity-lxc:12 data.rootfs',
  'identity-lxc:12 data.template',
  'identity-lxc:13 data[vmid=431].template',
];

test('the simulator matches recorded-9.jsonl, from Proxmox VE 9.3', async () => {
  const warnings: string[] = [];
  const { results, unread } = await runContract({ file, values: true, warn: (text) => warnings.push(text) });
  const differences = results.flatMap(({ exchange: { series, index }, differences: found }) =>
    found.map(({ where }) => `${series}:${index} ${where}`),
  );
  expect(differences.toSorted()).toEqual(labValues.toSorted());
  expect(results.filter(({ outcome }) => outcome !== 'outside')).toHaveLength(216);
  expect([warnings, unread]).toEqual([[], []]);
});
