import { describe, expect, it } from 'vitest';
import type { ClassFacts, NodeFacts } from '../../../../src/features/classes/plan/facts.ts';
import { findUsableNodes } from '../../../../src/features/classes/plan/placement.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import {
  generation,
  createClassFacts,
  createNodeFacts,
  createStorageFacts,
  shareStorage,
} from '../support/facts.ts';

const find = (facts: ClassFacts) =>
  findUsableNodes(facts, computeStorageCapabilities(facts.order, facts.source, facts.nodes)).map(
    ({ name }) => name,
  );
const { order, source } = createClassFacts();
const base = { vmid: 10_001, node: 'pve2', name: 'base', removable: true };

describe('a node', () => {
  it.each<[string, Partial<NodeFacts>, Partial<ClassFacts>, boolean]>([
    ['as it should be', {}, {}, true],
    ['that is off', { online: false }, {}, false],
    ['without the storage', { storages: [createStorageFacts({ name: 'other' })] }, {}, false],
    ['whose storage is down', { storages: [createStorageFacts({ usable: false })] }, {}, false],
    [
      'of which another storage is down',
      { storages: [createStorageFacts(), createStorageFacts({ name: 'other', usable: false })] },
      {},
      true,
    ],
    ['that nothing can be moved to', { migrationBlocker: 'a device' }, {}, false],
    ['that nothing need be moved to: a base', { migrationBlocker: 'a device' }, { bases: [base] }, true],
    [
      'that nothing need be moved to: a replica',
      { migrationBlocker: 'a device' },
      { source: { ...source, replicas: [{ vmid: 9001, node: 'pve2', generation }] } },
      true,
    ],
    ['where machines would not start', { startBlockers: ['no vmbr1'] }, {}, true],
    [
      'where they are to start and would not',
      { startBlockers: ['no vmbr1'] },
      { order: { ...order, start: true } },
      false,
    ],
  ])('%s', (_, node, facts, usable) => {
    const nodes = [createNodeFacts('pve1'), createNodeFacts('pve2', node)];
    expect(find(createClassFacts({ ...facts, nodes }))).toEqual(usable ? ['pve1', 'pve2'] : ['pve1']);
    const named = { order: { ...(facts.order ?? order), nodes: ['pve2'] }, nodes };
    if (usable) expect(find(createClassFacts({ ...facts, ...named }))).toEqual(['pve2']);
    else
      expect(() => find(createClassFacts({ ...facts, ...named }))).toThrow(
        /The class cannot use node pve2: /,
      );
  });

  it('of shared storage is handed its copies, and nothing is moved', () => {
    const facts = shareStorage(createClassFacts());
    const nodes = facts.nodes.map((one) => ({ ...one, migrationBlocker: 'a device' }));
    expect(find({ ...facts, nodes })).toEqual(['pve1', 'pve2', 'pve3']);
  });
});

it('a node that there is not is refused by name, and none at all with every reason', () => {
  expect(() => find(createClassFacts({ order: { ...order, nodes: ['pve9'] } }))).toThrow(
    'there is no node pve9',
  );
  const nodes = ['pve1', 'pve2'].map((name) => createNodeFacts(name, { online: false }));
  expect(() => find(createClassFacts({ nodes }))).toThrow(/node pve1 is not online; node pve2 is not online/);
});

it('without the original, nodes are left that have a base, or reach one', () => {
  const gone = { source: { ...source, gone: true }, bases: [base] };
  expect(find(createClassFacts(gone))).toEqual(['pve2']);
  const bases = [base, { ...base, vmid: 10_002, node: 'pve3' }];
  expect(find(createClassFacts({ ...gone, bases }))).toEqual(['pve2', 'pve3']);
  const shared = shareStorage(createClassFacts());
  expect(find({ ...shared, bases: [base], source: { ...shared.source, gone: true } })).toHaveLength(3);
});
