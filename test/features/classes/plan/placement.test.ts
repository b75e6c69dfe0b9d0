import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { placeStudents, type NodeCapacity } from '../../../../src/features/classes/plan/placement.ts';

const gib = 1024 ** 3;

function count(nodes: readonly NodeCapacity[], placed: readonly string[]): number[] {
  return nodes.map(({ node, students }) => students + placed.filter((name) => name === node).length);
}

const capacities = fc.uniqueArray(
  fc.record({
    node: fc.stringMatching(/^pve[1-9][0-9]?$/),
    freeMemory: fc.option(
      fc.integer({ min: 0, max: 64 }).map((size) => size * gib),
      { nil: undefined },
    ),
    students: fc.integer({ min: 0, max: 5 }),
  }),
  { selector: ({ node }) => node, minLength: 1, maxLength: 8 },
);

describe('placeStudents', () => {
  it('puts 30 students on 3 nodes, 10 on each', () => {
    const nodes = ['a', 'b', 'c'].map((node, index) => ({
      node,
      freeMemory: (100 + index) * gib,
      students: 0,
    }));
    expect(count(nodes, placeStudents({ nodes, count: 30, memory: gib }).nodes)).toEqual([10, 10, 10]);
  });

  it('prefers the node with more free memory if the nodes have the same number of students', () => {
    const nodes = [
      { node: 'a', freeMemory: 4 * gib, students: 0 },
      { node: 'b', freeMemory: 8 * gib, students: 0 },
    ];
    expect(placeStudents({ nodes, count: 1, memory: gib }).nodes).toEqual(['b']);
  });

  it('still places VMs that do not fit in free memory and counts them as overcommitted', () => {
    const nodes = [{ node: 'a', freeMemory: 2 * gib, students: 0 }];
    expect(placeStudents({ nodes, count: 3, memory: gib })).toEqual({
      nodes: ['a', 'a', 'a'],
      overcommitted: 1,
    });
  });

  it('places no student VMs if there are no nodes', () => {
    expect(placeStudents({ nodes: [], count: 3, memory: gib }).nodes).toEqual([]);
  });

  it('places every student VM on one of the given nodes', async () => {
    await fc.assert(
      fc.property(capacities, fc.nat(60), fc.nat(8), (nodes, wanted, size) => {
        const { nodes: placed } = placeStudents({ nodes, count: wanted, memory: size * gib });
        expect(placed).toHaveLength(wanted);
        expect(placed.every((name) => nodes.some(({ node }) => node === name))).toBe(true);
      }),
    );
  });

  it('distributes students evenly if the nodes have enough memory', async () => {
    await fc.assert(
      fc.property(capacities, fc.nat(60), fc.nat(8), (inputs, wanted, size) => {
        const memory = size * gib;
        const nodes = inputs.map((capacity) => ({
          ...capacity,
          students: 0,
          freeMemory: (capacity.freeMemory ?? 0) + wanted * memory,
        }));
        const counts = count(nodes, placeStudents({ nodes, count: wanted, memory }).nodes);
        expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
      }),
    );
  });

  it('never increases an existing imbalance in the number of students per node', async () => {
    await fc.assert(
      fc.property(capacities, fc.nat(60), (inputs, wanted) => {
        const nodes = inputs.map((capacity) => ({ ...capacity, freeMemory: undefined }));
        const before = nodes.map(({ students }) => students);
        const after = count(nodes, placeStudents({ nodes, count: wanted, memory: gib }).nodes);
        const spread = Math.max(...after) - Math.min(...after);
        expect(spread).toBeLessThanOrEqual(Math.max(1, Math.max(...before) - Math.min(...before)));
      }),
    );
  });

  it('does not overcommit a node while another has free memory', async () => {
    await fc.assert(
      fc.property(capacities, fc.nat(60), fc.integer({ min: 1, max: 8 }), (nodes, wanted, size) => {
        const memory = size * gib;
        const { nodes: placed, overcommitted } = placeStudents({ nodes, count: wanted, memory });
        const capacity = nodes.reduce(
          (sum, { freeMemory = Infinity }) => sum + Math.floor(freeMemory / memory),
          0,
        );
        expect(overcommitted).toBe(Math.max(0, wanted - capacity));
        for (const { node, freeMemory = Infinity } of nodes) {
          const here = placed.filter((name) => name === node).length;
          if (overcommitted === 0) expect(here * memory).toBeLessThanOrEqual(freeMemory);
        }
      }),
    );
  });
});
