import { expect, test } from 'vitest';
import { planBaseCopies, type BaseCopyRequest } from '../../../../src/features/classes/plan/base-copies.ts';
import type { ClassFacts, NodeFacts } from '../../../../src/features/classes/plan/facts.ts';
import { createClassFacts, createNodeFacts, createStorageFacts, gib } from '../support/facts.ts';

const { spec } = createClassFacts();
const on = (node: string) => ({ node, storageNames: 'local-lvm', cloneStorageNames: 'local-lvm' });
const withThirdNode = (change: Partial<NodeFacts>) => ({
  nodes: [createNodeFacts('pve1'), createNodeFacts('pve2'), createNodeFacts('pve3', change)],
});

function plan(facts: Partial<ClassFacts>, request: Partial<BaseCopyRequest> = {}) {
  const availability = { quorate: true, nodes: [], storages: [] };
  return planBaseCopies(createClassFacts(facts), {
    holders: [on('pve1')],
    availability,
    outdated: [],
    ...request,
  });
}

test("copies only to the class's nodes, where another base fills no gap", () => {
  const bases = [{ vmid: 9200, node: 'pve3', name: 'other', removable: false }];
  expect(plan({ spec: { ...spec, nodes: ['pve3'] }, bases }).create).toMatchObject([
    { node: 'pve3', name: 'debian-replica', source: { vmid: 9000 } },
  ]);
});

test.each<[string, Partial<NodeFacts>, string]>([
  ['is offline', { state: 'OFFLINE' }, 'NO_NODE'],
  ['lacks the storage', { storages: [createStorageFacts({ name: 'tank', type: 'zfspool' })] }, 'NO_NODE'],
  ['is full', { storages: [createStorageFacts({ total: 500 * gib, available: gib })] }, 'NO_SPACE'],
])('a node that %s does not hold up the others', (_title, change, code) => {
  expect(plan(withThirdNode(change))).toMatchObject({
    create: [{ node: 'pve2' }],
    skipped: [{ node: 'pve3', code }],
  });
});

test('an offline node that has a copy is not reported', () => {
  expect(plan(withThirdNode({ state: 'OFFLINE' }), { holders: [on('pve1'), on('pve3')] }).skipped).toEqual(
    [],
  );
});

test('refuses a VMID range that is too small', () => {
  expect(() => plan({ spec: { ...spec, vmids: { first: 500, last: 500 } } })).toThrow(
    expect.objectContaining({ code: 'VMID_RANGE_TOO_SMALL' }),
  );
});

test("a copy does not take the name of an original's replicas", () => {
  expect(plan({ templateNames: new Set(['debian-replica']) }).create[0]?.name).toBe('debian-class-replica');
});

test('removes an outdated copy only if it is ours and has no linked clones', () => {
  const copy = { role: 'BASE', node: 'pve2', name: 'old', managed: true, status: 'OURS' } as const;
  const outdated = [
    { ...copy, vmid: 501 },
    { ...copy, vmid: 502, children: [600] },
    { ...copy, vmid: 503, managed: false },
  ];
  expect(plan({}, { outdated })).toMatchObject({
    remove: [{ vmid: 501 }],
    attempt: [],
    keep: [{ reason: 'STILL_IN_USE' }, { reason: 'NOT_MANAGED' }],
  });
});
