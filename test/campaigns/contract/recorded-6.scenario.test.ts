import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runContract } from './run.ts';

const file = join(import.meta.dirname, '../../data/recorded-6.jsonl');

test('the simulator matches recorded-6.jsonl', async () => {
  const warnings: string[] = [];
  const { results, unread } = await runContract({ file, values: true, warn: (text) => warnings.push(text) });
  expect(results.flatMap(({ differences }) => differences)).toEqual([]);
  expect(results.filter(({ outcome }) => outcome !== 'outside')).toHaveLength(5);
  expect([warnings, unread]).toEqual([[], []]);
});
