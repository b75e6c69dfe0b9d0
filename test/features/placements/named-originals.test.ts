import { expect, test } from 'vitest';
import { chooseNamedOriginals } from '../../../src/features/placements/named-originals.ts';

type Facts = Partial<Parameters<typeof chooseNamedOriginals>[0][number]>;

const base = { clusterId: 'lab', kind: 'QEMU', state: 'PRESENT', integrity: 'VERIFIED' } as const;
const current = { standing: 'CURRENT', isChosen: true } as const;

test.each<[string, Facts[], number[][]]>([
  ['an older build', [{ standing: 'DISPLACED' }, current], [[1]]],
  ['a copy made by hand', [{ standing: 'CURRENT' }, current], [[1, 0]]],
  ['a deleted build', [{ state: 'MISSING' }, {}], [[1]]],
  ['an untrusted namesake', [{ integrity: 'UNTRUSTED' }, {}], [[1]]],
  ['another pool during a rebuild', [{ standing: 'OTHER_POOL' }, { state: 'MISSING' }], [[1]]],
  ['contesting pools', [{ standing: 'CONTESTED' }, { standing: 'CONTESTED' }], [[0], [1]]],
  ['a VM and a container', [current, { ...current, kind: 'LXC' }], [[0], [1]]],
  ['two clusters', [current, { ...current, clusterId: 'edge' }], [[0], [1]]],
  ['a policy that chooses none', [{}, {}], [[0], [1]]],
])('what a name means, given %s', (_title, facts, expected) => {
  const named = chooseNamedOriginals(facts.map((fact, vmid) => ({ ...base, vmid, ...fact })));
  expect(named.map(({ original, handMadeVmids }) => [original.vmid, ...handMadeVmids])).toEqual(expected);
});
