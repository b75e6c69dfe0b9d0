import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sanitizeLegacyName, findLegacyReplicas } from '../../../src/inventory/lineage/legacy.ts';

const nodes = ['pve1', 'pve2', 'PVE_3'];

function find(...names: string[]): Map<number, number> {
  return findLegacyReplicas(
    names.map((name, index) => ({ vmid: 100 + index, name })),
    nodes,
  );
}

describe('findLegacyReplicas', () => {
  it('recognizes a replica named after its original and node', () => {
    expect(find('Ubuntu 22.04', 'ubuntu-22-04-replica-pve2')).toEqual(new Map([[101, 100]]));
  });

  it('traces a replica of a replica back to the original template', () => {
    expect(find('a', 'a-replica-pve2', 'a-replica-pve2-replica-pve-3')).toEqual(
      new Map([
        [101, 100],
        [102, 100],
      ]),
    );
  });

  it('finds the original template even if the intermediate replicas in a chain of copies were deleted', () => {
    expect(find('a', 'a-replica-pve2-replica-pve1')).toEqual(new Map([[101, 100]]));
  });

  it.each([
    ['a replica name without an original', ['b-replica-pve2']],
    ['an unknown node suffix', ['a', 'a-replica-pve9']],
    ['the current naming scheme', ['a', 'a-replica']],
    ['an ordinary name', ['a', 'ab']],
  ])('ignores %s', (_, names) => {
    expect(find(...names).size).toBe(0);
  });

  it('chooses the lowest VMID among originals with the same name', () => {
    const templates = [
      { vmid: 300, name: 'a' },
      { vmid: 200, name: 'A' },
      { vmid: 400, name: 'a-replica-pve1' },
    ];
    expect(findLegacyReplicas(templates, nodes).get(400)).toBe(200);
  });

  it('recognizes every replica name that the legacy application generates', async () => {
    const name = fc
      .stringMatching(/^[a-zA-Z][a-zA-Z0-9 _.]{0,20}[a-z0-9]$/)
      .filter((value) => !/replica/i.test(value));
    await fc.assert(
      fc.property(
        name,
        fc.array(fc.constantFrom(...nodes), { minLength: 1, maxLength: 2 }),
        (original, path) => {
          const replica = path.reduce(
            (before, node) => sanitizeLegacyName(`${before}-replica-${node}`),
            original,
          );
          expect(find(original, replica)).toEqual(new Map([[101, 100]]));
        },
      ),
    );
  });
});
