import { expect, it } from 'vitest';
import { deriveId } from '../../../../src/cli/commands/init/cluster-id.ts';

it.each([
  ['lab', [], 'lab', false],
  ['lab', ['office'], 'lab', false],
  ['lab', ['lab'], 'lab-2', true],
  ['Lab', ['lab', 'lab_2'], 'Lab-3', true],
  ['pve1.example.org', [], 'pve1.example.org', false],
  ['::1', [], '1', false],
  ['a'.repeat(63), [], 'a'.repeat(45), false],
])('the name %s beside %j gives the ID %s', (name, ids, id, isTaken) => {
  expect(
    deriveId(
      name,
      ids.map((taken) => ({ id: taken })),
    ),
  ).toEqual({ id, isTaken });
});
