import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runContract } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-disk-move.jsonl');

/** Values that the simulator does not reproduce, as `<series>:<position> <path>`. Everything else must match. */
const labValues = [
  // The lines of the sender and the receiver interleave by chance.
  'disk-move:46 data log lines',
];

test('the simulator matches recorded-disk-move.jsonl', async () => {
  const warnings: string[] = [];
  const { results, unread } = await runContract({ file, values: true, warn: (text) => warnings.push(text) });
  const differences = results.flatMap(({ exchange: { series, index }, differences: found }) =>
    found.map(({ where }) => `${series}:${index} ${where}`),
  );
  expect(differences).toEqual(labValues);
  expect(results.filter(({ outcome }) => outcome !== 'outside')).toHaveLength(128);
  expect([warnings, unread]).toEqual([[], []]);
});
