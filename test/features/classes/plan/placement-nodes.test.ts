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
  findUsableNodes(facts, computeStorageCapabilities(facts.spec, facts.source, facts.nodes)).map(
    ({ name }) => name,
  );
const { spec, source } = createClassFacts();
const base = { vmid: 10_001, node: 'pve2', name: 'base', removable: true };

describe('findUsableNodes', () => {
  it.each<[string, Partial<NodeFacts>, Partial<ClassFacts>, boolean]>([
    ['accepts a healthy node', {}, {}, true],
    ['rejects an offline node', { online: false }, {}, false],
    ['rejects a node without the storage', { storages: [createStorageFacts({ name: 'other' })] }, {}, false],
    [
      'rejects a node whose storage is unavailable',
      { storages: [createStorageFacts({ usable: false })] },
      {},
      false,
    ],
    [
      'ignores an unrelated unavailable storage',
      { storages: [createStorageFacts(), createStorageFacts({ name: 'other', usable: false })] },
      {},
      true,
    ],
    ['rejects a node that VMs cannot be migrated to', { migrationBlocker: 'a device' }, {}, false],
    [
      'accepts a node that has a base template even if migration is impossible',
      { migrationBlocker: 'a device' },
      { bases: [base] },
      true,
    ],
    [
      'accepts a node that has a replica even if migration is impossible',
      { migrationBlocker: 'a device' },
      { source: { ...source, replicas: [{ vmid: 9001, node: 'pve2', generation }] } },
      true,
    ],
    [
      'accepts a node on which VMs cannot start if the class does not start its VMs',
      { startBlockers: ['no vmbr1'] },
      {},
      true,
    ],
    [
      'rejects a node on which VMs cannot start if the class starts its VMs',
      { startBlockers: ['no vmbr1'] },
      { spec: { ...spec, start: true } },
      false,
    ],
  ])('%s', (_, node, facts, usable) => {
    const nodes = [createNodeFacts('pve1'), createNodeFacts('pve2', node)];
    expect(find(createClassFacts({ ...facts, nodes }))).toEqual(usable ? ['pve1', 'pve2'] : ['pve1']);
    const named = { spec: { ...(facts.spec ?? spec), nodes: ['pve2'] }, nodes };
    if (usable) expect(find(createClassFacts({ ...facts, ...named }))).toEqual(['pve2']);
    else
      expect(() => find(createClassFacts({ ...facts, ...named }))).toThrow(
        /The class cannot use node pve2: /,
      );
  });

  it('does not require a node to accept migrations if the storage is shared', () => {
    const facts = shareStorage(createClassFacts());
    const nodes = facts.nodes.map((item) => ({ ...item, migrationBlocker: 'a device' }));
    expect(find({ ...facts, nodes })).toEqual(['pve1', 'pve2', 'pve3']);
  });
});

it('findUsableNodes throws a descriptive error if no node is usable', () => {
  expect(() => find(createClassFacts({ spec: { ...spec, nodes: ['pve9'] } }))).toThrow(
    'node pve9 does not exist',
  );
  const nodes = ['pve1', 'pve2'].map((name) => createNodeFacts(name, { online: false }));
  expect(() => find(createClassFacts({ nodes }))).toThrow(/node pve1 is not online; node pve2 is not online/);
});

it('findUsableNodes requires access to a base template if the original was deleted', () => {
  const gone = { source: { ...source, gone: true }, bases: [base] };
  expect(find(createClassFacts(gone))).toEqual(['pve2']);
  const bases = [base, { ...base, vmid: 10_002, node: 'pve3' }];
  expect(find(createClassFacts({ ...gone, bases }))).toEqual(['pve2', 'pve3']);
  const shared = shareStorage(createClassFacts());
  expect(find({ ...shared, bases: [base], source: { ...shared.source, gone: true } })).toHaveLength(3);
});
