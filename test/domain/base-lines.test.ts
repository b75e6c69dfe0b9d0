import { expect, test } from 'vitest';
import { listBaseLines } from '../../src/domain/base-lines.ts';
import { stateNames } from '../../src/domain/state-names.ts';

const base = {
  name: 'net',
  vmid: 100,
  node: 'pve1',
  state: 'PRESENT',
  integrity: 'VERIFIED',
  isBaseCopy: false,
  placements: [],
};
const copy = { ...base, vmid: 101, node: 'pve2', isBaseCopy: true };
const present = {
  status: 'PRESENT',
  nodeState: 'ONLINE',
  integrity: 'VERIFIED',
  isOriginal: false,
  cloneable: true,
  required: true,
  reasonCode: null,
  reason: null,
} as const;
const absent = { ...present, vmid: null, integrity: null, cloneable: false };

test('a base has one line for each node, followed by the copies that no node uses', () => {
  const placements = [
    { ...present, node: 'pve1', vmid: 100, isOriginal: true },
    { ...present, node: 'pve2', vmid: 101 },
    { ...absent, node: 'pve3', status: 'BLOCKED', reason: 'Full' },
    { ...absent, node: 'pve4', status: 'EXCLUDED', required: false, reason: 'Unused' },
  ] as const;
  const lines = listBaseLines([{ ...copy, vmid: 99, state: 'ORPHANED' }, { ...base, placements }, copy]);
  expect(lines.map(({ node, vmid, state, reason }) => [node, vmid, state?.code, reason])).toEqual([
    ['pve1', 100, 'ORIGINAL', undefined],
    ['pve2', 101, 'PRESENT', undefined],
    ['pve3', null, 'BLOCKED', 'Full'],
    ['pve4', null, 'EXCLUDED', undefined],
    ['pve2', 99, 'ORPHANED', undefined],
  ]);
  expect(lines.map(({ state }) => state?.label)).not.toContain(stateNames.ORPHANED);
});

test('no reason repeats a failure of the latest run', () => {
  const placements = [{ ...absent, node: 'pve2', status: 'FAILED', reason: 'Run 4: Full' }] as const;
  expect(listBaseLines([{ ...base, placements }], { failures: [{ message: 'Full' }] })[0]).toMatchObject({
    node: 'pve2',
    reason: undefined,
  });
});

test('a base without an order shows damage, but not the loss of its original', () => {
  const lines = listBaseLines([
    { ...base, state: 'ORPHANED' },
    { ...base, integrity: 'DISK_MISSING' },
  ]);
  expect(lines.map(({ state }) => state?.code)).toEqual([undefined, 'DISK_MISSING']);
});

test('a template that is pending removal has no line, with or without a placement', () => {
  const placements = [
    { ...present, node: 'pve1', vmid: 100, isOriginal: true },
    { ...present, node: 'pve2', vmid: 101 },
  ] as const;
  const templates = [{ ...base, placements }, copy, { ...copy, vmid: 99, state: 'ORPHANED' }];
  const lines = listBaseLines(templates, { pendingRemovals: [{ vmid: 99 }, { vmid: 101 }] });
  expect(lines.map(({ vmid }) => vmid)).toEqual([100]);
});

test('the bases of two publications differ by their revision', () => {
  const intact = { name: 'lab', node: 'pve1', state: 'PRESENT', integrity: 'VERIFIED', isBaseCopy: false };
  const bases = [0, 1, 2].map((classRevision) => ({
    ...intact,
    vmid: 100 + classRevision,
    classRevision,
    placements: [],
  }));
  expect(listBaseLines(bases).map(({ name }) => name)).toEqual(['lab', 'lab, revision 1', 'lab, revision 2']);
});
