import { describe, expect, it } from 'vitest';
import { drawShape, sizes } from '../../../bench/breadth/shape.ts';

const seeds = Array.from({ length: 30 }, (_, index) => index + 1);

describe.each(['small', 'large'] as const)('the %s shape', (size) => {
  const shapes = seeds.map((seed) => drawShape(size, seed));

  it('depends on the seed, and on nothing else', () => {
    expect(drawShape(size, 1)).toEqual(shapes[0]);
    expect(drawShape(size, 2)).not.toEqual(shapes[0]);
  });

  it('has the same totals for every seed', () => {
    const totals = sizes[size];
    for (const { nodes, originals, families, classes, clones, linked } of shapes) {
      expect(Math.abs(nodes.length * originals.length - totals.templates)).toBeLessThan(nodes.length);
      expect(classes.reduce((sum, { students }) => sum + students, 0)).toBe(totals.students);
      expect(families).toHaveLength(totals.families);
      expect(clones).toHaveLength(totals.clones);
      expect(linked).toHaveLength(totals.linked);
    }
  });

  it('has subjects for which every case finds something', () => {
    for (const { subjects, originals, classes, clones, deleted } of shapes) {
      expect(clones).toContain(subjects.template);
      expect(classes[0]?.source).toBe(subjects.template);
      expect(subjects.node).not.toBe(subjects.template.node);
      expect(deleted).toContain(subjects.deleted);
      expect(originals.map(({ name }) => name)).toContain(`${subjects.family}-${subjects.version}`);
    }
  });

  it('deletes no original that is in use', () => {
    for (const { classes, clones, linked, deleted } of shapes) {
      const used = new Set([...classes.map(({ source }) => source), ...clones, ...linked]);
      expect(deleted.filter((original) => used.has(original))).toEqual([]);
    }
  });
});
