import { describe, expect, it } from 'vitest';
import { planBases, type BaseRequest } from '../../../../src/features/classes/plan/bases.ts';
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

/** Returns the base chosen for each node and the bases to create. */
function plan(facts: ClassFacts, nodes: string[], refresh = false, choice: Partial<BaseRequest> = {}) {
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const { create, choices } = planBases(facts, { nodes, capabilities, refresh, ...choice });
  const chosen = [...choices].map(([node, { source, baseKey }]) => [node, source?.vmid ?? baseKey]);
  return { chosen: Object.fromEntries(chosen), create: create.map(({ key, transfer }) => [key, transfer]) };
}

describe('planBases on local storage', () => {
  it('plans one base template per node', () => {
    expect(plan(createClassFacts(), ['pve1', 'pve2'])).toEqual({
      chosen: { pve1: 'base-pve1', pve2: 'base-pve2' },
      create: [
        ['base-pve1', 'SAME_NODE'],
        ['base-pve2', 'MIGRATE'],
      ],
    });
  });

  it('prefers to reuse base templates that are up to date', () => {
    const bases = [base(1, 'pve1', 'old'), base(2, 'pve1'), base(3, 'pve2', 'old')];
    expect(plan(createClassFacts({ bases }), ['pve1', 'pve2', 'pve3'])).toEqual({
      chosen: { pve1: 2, pve2: 3, pve3: 'base-pve3' },
      create: [['base-pve3', 'MIGRATE']],
    });
  });

  it('reuses a base template during a refresh unless the base template is known to be outdated', () => {
    const bases = [base(1, 'pve1', 'old'), { ...base(2, 'pve2'), sourceGeneration: undefined }];
    const facts = createClassFacts({ bases });
    expect(plan(facts, ['pve1', 'pve2'], true).chosen).toEqual({ pve1: 'base-pve1', pve2: 2 });
    const source = { ...facts.source, generation: undefined };
    expect(plan({ ...facts, source }, ['pve1', 'pve2'], true).chosen).toEqual({ pve1: 1, pve2: 2 });
  });

  it('avoids a migration if the node has a replica of the original', () => {
    const { source } = createClassFacts();
    const replicas = [{ vmid: 9001, node: 'pve2', generation }];
    expect(plan(createClassFacts({ source: { ...source, replicas } }), ['pve2', 'pve3']).create).toEqual([
      ['base-pve2', 'SAME_NODE'],
      ['base-pve3', 'MIGRATE'],
    ]);
  });
});

describe('planBases on shared storage', () => {
  it.each([
    [['pve1', 'pve2'], 'base-pve1', 'SAME_NODE'],
    [['pve3', 'pve2'], 'base-pve2', 'TARGET'],
  ])('plans a single base template for the nodes %j', (nodes, key, transfer) => {
    expect(plan(shareStorage(createClassFacts()), nodes)).toEqual({
      chosen: Object.fromEntries(nodes.map((node) => [node, key])),
      create: [[key, transfer]],
    });
  });

  it('prefers an up-to-date base template, then a base template on the same node', () => {
    const bases = [base(1, 'pve1'), base(2, 'pve2'), base(3, 'pve3', 'old')];
    const facts = shareStorage(createClassFacts({ bases }));
    expect(plan(facts, ['pve1', 'pve2', 'pve3']).chosen).toEqual({ pve1: 1, pve2: 2, pve3: 1 });
  });

  it('ignores a base template on an offline node', () => {
    const nodes = [createNodeFacts('pve1'), createNodeFacts('pve2', { state: 'OFFLINE' })];
    const facts = shareStorage(createClassFacts({ bases: [base(2, 'pve2')], nodes }));
    expect(plan(facts, ['pve1']).chosen).toEqual({ pve1: 'base-pve1' });
  });
});

describe('planBases with a standing order', () => {
  const holder = (vmid: number, node: string, baseVmid: number, nodes = [node]): BaseFacts => ({
    ...base(vmid, node),
    order: { baseVmid, discoveredAt: baseVmid, nodes },
  });
  const nodes = ['pve1', 'pve2'];

  it('uses one base on all nodes', () => {
    const bases = [holder(1, 'pve1', 1), holder(2, 'pve2', 2), holder(3, 'pve2', 1)];
    expect(plan(createClassFacts({ bases }), nodes, false, { baseVmid: 1 })).toEqual({
      chosen: { pve1: 1, pve2: 3 },
      create: [],
    });
  });

  describe('under several names', () => {
    const bases = [
      holder(1, 'pve1', 1),
      holder(2, 'pve1', 2),
      { ...holder(3, 'pve1', 3), name: 'base-2' },
      holder(4, 'pve2', 1),
      base(5, 'pve1'),
    ];
    const facts = createClassFacts({ bases });
    const follow = (...names: (string | undefined)[]) => ({
      follow: names.map((baseName) => ({ baseName })),
    });

    it.each([
      ['the students’ name', follow('base-1', 'base-1'), 1],
      ['the newest base of the students’ name', follow('base-2'), 3],
      ['exactly the chosen base', { ...follow('base-1'), baseVmid: 2 }, 2],
    ])('uses %s', (_title, choice, vmid) => {
      expect(plan(facts, ['pve1'], false, choice).chosen).toEqual({ pve1: vmid });
    });

    it.each([
      ['no students', follow()],
      ['students with different bases', follow('base-1', 'base-2')],
      ['a student whose base is unknown', follow('base-1', undefined)],
      ['students whose base has no order', follow('base-5')],
      ['a refresh that leaves several names', { refresh: true }],
      ['the choice of a copy', { baseVmid: 4 }],
      ['the choice of a base without an order', { baseVmid: 5 }],
    ])('refuses %s', (_title, choice) => {
      expect(() => plan(facts, ['pve1'], false, choice)).toThrow(
        expect.objectContaining({ code: 'INVALID_INPUT', field: ['baseVmid'] }),
      );
    });

    it('needs no choice for a refresh from a rebuilt original', () => {
      const rebuilt = { ...facts, source: { ...facts.source, generation: 'new' } };
      expect(plan(rebuilt, ['pve1'], true).chosen).toEqual({ pve1: 'base-pve1' });
    });
  });

  it('uses the newest of the bases that share a name', () => {
    const bases = [holder(1, 'pve1', 1), { ...holder(2, 'pve1', 2), name: 'base-1' }];
    expect(plan(createClassFacts({ bases }), ['pve1']).chosen).toEqual({ pve1: 2 });
  });

  it('uses a base on shared storage, although the original is local', () => {
    const bases = [holder(1, 'pve1', 1, nodes)];
    expect(plan(createClassFacts({ bases }), nodes).chosen).toEqual({ pve1: 1, pve2: 1 });
  });

  it.each([false, true])('fills no gap with other content (refresh: %s)', (refresh) => {
    const facts = createClassFacts({ bases: [holder(1, 'pve1', 1), base(2, 'pve2')] });
    expect(() => plan(facts, nodes, refresh)).toThrow(expect.objectContaining({ code: 'COPY_NOT_POSSIBLE' }));
  });

  it('leaves the base for a rebuilt original only on request', () => {
    const facts = createClassFacts({ bases: [{ ...holder(1, 'pve1', 1), sourceGeneration: 'old' }] });
    expect(plan(facts, ['pve1']).chosen).toEqual({ pve1: 1 });
    expect(plan(facts, ['pve1'], true).chosen).toEqual({ pve1: 'base-pve1' });
  });
});

describe('planBases if the students’ base is gone', () => {
  const ordered = (vmid: number, name: string): BaseFacts => ({
    ...base(vmid, 'pve1'),
    name,
    order: { baseVmid: vmid, discoveredAt: vmid, nodes: ['pve1'] },
  });
  const withExam = createClassFacts({ bases: [ordered(2, 'exam')], hasRegisteredBase: true });
  const withNone = createClassFacts({ lostBase: { vmid: 1, replicate: true } });
  const unordered = { ...base(1, 'pve1'), name: 'week-1' };
  const week1 = { baseName: 'week-1' };
  const published = { ...withNone, source: { ...withNone.source, publication: 'EXISTING' as const } };

  it.each([
    ['one other base is left', withExam, [week1]],
    ['no base is left', createClassFacts(), [week1]],
    ['only some students had it', withExam, [{ baseName: 'exam' }, week1]],
    ['it came back without its order', { ...withNone, bases: [unordered] }, [week1]],
    ['only another base has an order', { ...withExam, bases: [unordered, ...withExam.bases] }, [week1]],
    ['it is unknown, and the class has a registered base', withExam, [{}]],
    ['it is unknown, and the class has lost a base', withNone, [{}]],
  ])('refuses if %s', (_title, facts, follow) => {
    expect(() => plan(facts, ['pve1'], false, { follow })).toThrow(
      expect.objectContaining({ code: 'INVALID_INPUT', field: ['baseVmid'] }),
    );
  });

  it.each([
    ['a chosen base', withExam, { follow: [week1], baseVmid: 2 }, 2],
    ['a newer namesake', { ...withExam, bases: [ordered(3, 'week-1')] }, { follow: [week1] }, 3],
    ['a base that never had an order', createClassFacts({ bases: [unordered] }), { follow: [week1] }, 1],
    ['students from a base that Template Hub made', withExam, { follow: [{ isBaseManaged: true }] }, 2],
    ['an unknown base in a class that registered none', createClassFacts(), { follow: [{}] }, 'base-pve1'],
    ['a reset of the whole class', withExam, { follow: [] }, 2],
    ['a refresh', withNone, { follow: [week1], refresh: true }, 'base-pve1'],
    ['a publication', published, { follow: [week1] }, 'base-pve1'],
  ])('accepts %s', (_title, facts, request, expected) => {
    expect(plan(facts, ['pve1'], false, request).chosen).toEqual({ pve1: expected });
  });
});
