import { describe, expect, it } from 'vitest';
import { applyImage } from '../../../../src/features/classes/plan/bases.ts';
import type { ClassFacts, NodeFacts } from '../../../../src/features/classes/plan/facts.ts';
import { findUsableNodes } from '../../../../src/features/classes/plan/placement.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import {
  createBaseFacts,
  generation,
  createClassFacts,
  createNodeFacts,
  createSource,
  createStorageFacts,
  lackBridge,
  shareStorage,
} from '../support/facts.ts';
import { createStudents } from '../support/images.ts';

const find = (facts: ClassFacts) =>
  findUsableNodes(facts, computeStorageCapabilities(facts.spec, facts.source, facts.nodes)).map(
    ({ name }) => name,
  );
const unmovable = createSource({ serial0: '/dev/ttyS0' });
const base = createBaseFacts(10_001, 'pve2');
const { spec } = createClassFacts();

describe('findUsableNodes', () => {
  it.each<[string, Partial<NodeFacts>, Partial<ClassFacts>, boolean]>([
    ['accepts a healthy node', {}, {}, true],
    ['rejects an offline node', { state: 'OFFLINE' }, {}, false],
    ['rejects a node without the storage', { storages: [createStorageFacts({ name: 'other' })] }, {}, false],
    [
      'rejects a node whose storage is unavailable',
      { storages: [createStorageFacts({ active: false })] },
      {},
      false,
    ],
    [
      'ignores an unrelated unavailable storage',
      { storages: [createStorageFacts(), createStorageFacts({ name: 'other', active: false })] },
      {},
      true,
    ],
    ['rejects a node with too few CPUs', { cpus: 2 }, { source: createSource({ cores: '4' }) }, false],
    ['rejects a node that VMs cannot be migrated to', {}, { source: unmovable }, false],
    [
      'accepts a node that has a base template even if migration is impossible',
      {},
      { source: unmovable, bases: [base] },
      true,
    ],
    [
      'accepts a node that has a replica even if migration is impossible',
      {},
      { source: { ...unmovable, replicas: [{ vmid: 9001, node: 'pve2', generation }] } },
      true,
    ],
    [
      'accepts a node on which VMs cannot start if the class does not start its VMs',
      {},
      lackBridge('pve2'),
      true,
    ],
    [
      'rejects a node on which VMs cannot start if the class starts its VMs',
      {},
      { ...lackBridge('pve2'), spec: { ...spec, start: true } },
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
    expect(find(shareStorage(createClassFacts({ source: unmovable })))).toEqual(['pve1', 'pve2', 'pve3']);
  });
});

it('findUsableNodes throws a descriptive error if no node is usable', () => {
  expect(() => find(createClassFacts({ spec: { ...spec, nodes: ['pve9'] } }))).toThrow(
    'Node pve9 does not exist',
  );
  const nodes = ['pve1', 'pve2'].map((name) => createNodeFacts(name, { state: 'OFFLINE' }));
  expect(() => find(createClassFacts({ nodes }))).toThrow(/Node pve1 is offline; Node pve2 is offline/);
});

it('findUsableNodes requires access to a base template if the original was deleted', () => {
  const findFor = (facts: ClassFacts, bases: ClassFacts['bases']) =>
    find(
      applyImage(
        { ...facts, source: { ...facts.source, gone: true }, bases, students: createStudents(base.image) },
        {},
      ),
    );
  expect(findFor(createClassFacts(), [base])).toEqual(['pve2']);
  expect(findFor(createClassFacts(), [base, createBaseFacts(10_002, 'pve3')])).toEqual(['pve2', 'pve3']);
  const reach = ['pve1', 'pve2', 'pve3'];
  expect(findFor(shareStorage(createClassFacts()), [{ ...base, reach }])).toEqual(reach);
});
