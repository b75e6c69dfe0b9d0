import { describe, expect, it } from 'vitest';
import { planBases } from '../../../../src/features/classes/plan/bases.ts';
import type { BaseFacts, ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import { generation, createClassFacts, createNodeFacts, shareStorage } from '../support/facts.ts';

const base = (vmid: number, node: string, sourceGeneration: string | undefined = generation): BaseFacts => ({
  vmid,
  node,
  name: `base-${vmid}`,
  sourceGeneration,
  removable: true,
});

/** By node, what its students' machines are cloned from; and the bases that are made. */
function plan(facts: ClassFacts, nodes: string[], refresh = false) {
  const fit = computeStorageCapabilities(facts.order, facts.source, facts.nodes);
  const { make, choices } = planBases(facts, { nodes, fit, refresh });
  const chosen = [...choices].map(([node, { source, baseKey }]) => [node, source?.vmid ?? baseKey]);
  return { chosen: Object.fromEntries(chosen), make: make.map(({ key, transfer }) => [key, transfer]) };
}

describe('on local storage', () => {
  it('each node has a base of its own', () => {
    expect(plan(createClassFacts(), ['pve1', 'pve2'])).toEqual({
      chosen: { pve1: 'base-pve1', pve2: 'base-pve2' },
      make: [
        ['base-pve1', 'SAME_NODE'],
        ['base-pve2', 'MIGRATE'],
      ],
    });
  });

  it('what is there is used, the present generation first', () => {
    const bases = [base(1, 'pve1', 'old'), base(2, 'pve1'), base(3, 'pve2', 'old')];
    expect(plan(createClassFacts({ bases }), ['pve1', 'pve2', 'pve3'])).toEqual({
      chosen: { pve1: 2, pve2: 3, pve3: 'base-pve3' },
      make: [['base-pve3', 'MIGRATE']],
    });
  });

  it('a refresh wants the present generation, or one that nobody knows', () => {
    const bases = [base(1, 'pve1', 'old'), { ...base(2, 'pve2'), sourceGeneration: undefined }];
    const facts = createClassFacts({ bases });
    expect(plan(facts, ['pve1', 'pve2'], true).chosen).toEqual({ pve1: 'base-pve1', pve2: 2 });
    const source = { ...facts.source, generation: undefined };
    expect(plan({ ...facts, source }, ['pve1', 'pve2'], true).chosen).toEqual({ pve1: 1, pve2: 2 });
  });

  it('a replica of the original that is there saves the way', () => {
    const { source } = createClassFacts();
    const replicas = [{ vmid: 9001, node: 'pve2', generation }];
    expect(plan(createClassFacts({ source: { ...source, replicas } }), ['pve2', 'pve3']).make).toEqual([
      ['base-pve2', 'SAME_NODE'],
      ['base-pve3', 'MIGRATE'],
    ]);
  });
});

describe('on shared storage', () => {
  it.each([
    [['pve1', 'pve2'], 'base-pve1', 'SAME_NODE'],
    [['pve3', 'pve2'], 'base-pve2', 'TARGET'],
  ])('one base serves %j', (nodes, key, transfer) => {
    expect(plan(shareStorage(createClassFacts()), nodes)).toEqual({
      chosen: Object.fromEntries(nodes.map((node) => [node, key])),
      make: [[key, transfer]],
    });
  });

  it('of several the present one counts, then the one on the node', () => {
    const bases = [base(1, 'pve1'), base(2, 'pve2'), base(3, 'pve3', 'old')];
    const facts = shareStorage(createClassFacts({ bases }));
    expect(plan(facts, ['pve1', 'pve2', 'pve3']).chosen).toEqual({ pve1: 1, pve2: 2, pve3: 1 });
  });

  it('a base on a node that is off serves nobody', () => {
    const nodes = [createNodeFacts('pve1'), createNodeFacts('pve2', { online: false })];
    const facts = shareStorage(createClassFacts({ bases: [base(2, 'pve2')], nodes }));
    expect(plan(facts, ['pve1']).chosen).toEqual({ pve1: 'base-pve1' });
  });
});
