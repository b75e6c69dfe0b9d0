import { describe, expect, it } from 'vitest';
import { getImageKey } from '../../../../src/domain/class-image.ts';
import { applyImage, planBases } from '../../../../src/features/classes/plan/bases.ts';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import {
  generation,
  createBaseFacts,
  createClassFacts,
  createNodeFacts,
  shareStorage,
} from '../support/facts.ts';
import { createBaseImage, createRegistered, createStudents } from '../support/images.ts';

const earlier = { kind: 'ORIGINAL', generation: 'old' } as const;
const base = createBaseFacts;
const oldBase = (vmid: number, node: string) => base(vmid, node, { image: earlier });

/** Returns the base chosen for each node and the bases to create. */
function plan(facts: ClassFacts, nodes: string[]) {
  const capabilities = computeStorageCapabilities(facts.spec, facts.source, facts.nodes);
  const { create, choices } = planBases(applyImage(facts, {}), nodes, capabilities);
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

  it('reuses only the base templates that have the image', () => {
    const bases = [oldBase(1, 'pve1'), base(2, 'pve1'), oldBase(3, 'pve2')];
    expect(plan(createClassFacts({ bases }), ['pve1', 'pve2']).chosen).toEqual({
      pve1: 2,
      pve2: 'base-pve2',
    });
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
    const bases = [base(1, 'pve1'), base(2, 'pve2'), oldBase(3, 'pve3')];
    const facts = shareStorage(createClassFacts({ bases }));
    expect(plan(facts, ['pve1', 'pve2', 'pve3']).chosen).toEqual({ pve1: 1, pve2: 2, pve3: 1 });
  });

  it('ignores a base template on an offline node', () => {
    const nodes = [createNodeFacts('pve1'), createNodeFacts('pve2', { state: 'OFFLINE' })];
    const facts = shareStorage(createClassFacts({ bases: [base(2, 'pve2')], nodes }));
    expect(plan(facts, ['pve1']).chosen).toEqual({ pve1: 'base-pve1' });
  });
});

describe('planBases with a registered base', () => {
  const nodes = ['pve1', 'pve2'];
  const week = createRegistered(1, 'week');

  it('uses the base and its copies', () => {
    const bases = [week, base(2, 'pve2'), { ...week, vmid: 3, node: 'pve2', reach: ['pve2'] }];
    expect(plan(createClassFacts({ bases }), nodes)).toEqual({ chosen: { pve1: 1, pve2: 3 }, create: [] });
  });

  it('uses a base on shared storage, although the original is local', () => {
    const bases = [{ ...week, reach: nodes, hasOrder: false }];
    expect(plan(createClassFacts({ bases }), nodes).chosen).toEqual({ pve1: 1, pve2: 1 });
  });

  it.each([
    [true, undefined],
    [false, 'template-hub class register-template 7 1 --replicate'],
  ])('fills no gap with other content (standing order: %s)', (hasOrder, command) => {
    const facts = createClassFacts({ bases: [{ ...week, hasOrder }, base(2, 'pve2')] });
    expect(() => plan(facts, nodes)).toThrow(
      expect.objectContaining({ code: 'COPY_NOT_POSSIBLE', ...(command && { command }) }),
    );
  });
});

describe('a deployment of an image that the original does not have', () => {
  const facts = createClassFacts({ bases: [oldBase(1, 'pve1')], students: createStudents(earlier) });
  const request = { students: 3, teacher: false };

  it('copies an existing base to the other nodes', () => {
    const holder = { vmid: 1, node: 'pve1' };
    const source = { ...facts.source, generation: 'old', substitute: holder, replicas: [holder] };
    const earlierSources = new Map([[getImageKey(earlier), source]]);
    const { create } = planDeployment({ ...facts, earlierSources }, request);
    const copy = { copy: holder, source: { vmid: 9000, generation: 'old' } };
    expect(create.filter(({ role }) => role === 'BASE')).toMatchObject([copy, copy]);
  });

  it('stays on the nodes that have it, if it cannot be copied', () => {
    const student = { role: 'STUDENT', node: 'pve1', source: { vmid: 1 } };
    expect(planDeployment(facts, request).create).toMatchObject([student, student]);
  });

  it('stays on the nodes that have a kept copy, and says so', () => {
    const bases = [base(2, 'pve2', { image: { ...createBaseImage(1, 'week'), kind: 'KEPT' } })];
    const { create, warnings } = planDeployment({ ...facts, bases }, { ...request, baseVmid: 2 });
    expect(create.map(({ node }) => node)).toEqual(['pve2', 'pve2']);
    expect(warnings).toEqual([expect.stringContaining('pve2')]);
  });
});
