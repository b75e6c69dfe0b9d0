import { expect, test } from 'vitest';
import { groupClones } from '../../src/domain/clone-groups.ts';

const current = { kind: 'CURRENT', template: { name: 'noble', vmid: 9000 }, clones: [] } as const;

test('possibly related guests come last, under no image', () => {
  const images = [current, { ...current, kind: 'PREVIOUS', clones: [101] }] as const;
  const groups = groupClones({ images, possiblyRelated: [102], isComplete: true });
  expect(groups.map(({ clones }) => clones)).toEqual([[], [101], [102]]);
});

test('the note on an image without clones reflects each kind of doubt', () => {
  const notes = [true, false].flatMap((isComplete) =>
    [[], [102]].map(
      (possiblyRelated) => groupClones({ images: [current], possiblyRelated, isComplete })[0]?.note,
    ),
  );
  expect(new Set(notes).size).toBe(4);
  for (const note of notes) expect(note).not.toMatch(/unused/i);
});
