import { describe, expect, it } from 'vitest';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../../src/features/replication/policy/policy.ts';
import {
  matchesSelector,
  findNodeExclusion,
  findTemplateExclusion,
  getTargetStorage,
  type SelectableTemplate,
} from '../../../../src/features/replication/policy/selection.ts';

const policy = (written: ReplicationPolicyInput) => replicationPolicySchema.parse(written);
const template: SelectableTemplate = { vmid: 100, name: 'debian-12', tags: ['gold', 'old'], pool: 'lab' };
const nothing = { names: [], tags: [], pools: [], vmids: [] };

describe('a selector', () => {
  it.each([
    [{}, false],
    [{ vmids: [100] }, true],
    [{ vmids: [101] }, false],
    [{ names: ['x', 'debian-*'] }, true],
    [{ names: ['gold', 'lab'] }, false],
    [{ tags: ['ol?'] }, true],
    [{ tags: ['debian-12'] }, false],
    [{ pools: ['lab'] }, true],
    [{ pools: ['gold'] }, false],
    [{ vmids: [101], pools: ['l*'] }, true],
  ])('%j', (selector, selected) => {
    expect(matchesSelector({ ...nothing, ...selector }, template)).toBe(selected);
  });

  it('of every pool names no template that is in none', () => {
    expect(matchesSelector({ ...nothing, pools: ['*'] }, { ...template, pool: undefined })).toBe(false);
  });
});

describe('a template is refused', () => {
  const named = { include: { vmids: [100] } };
  it.each<[ReplicationPolicyInput, boolean, string | undefined]>([
    [{}, false, undefined],
    [{ templates: named }, false, undefined],
    [{ templates: { include: { vmids: [101] } } }, true, 'NOT_SELECTED'],
    [{ templates: { ...named, exclude: { tags: ['gold'] } } }, true, 'EXCLUDED_TEMPLATE'],
    [{ mode: 'SELECTED' }, true, 'NOT_SELECTED'],
    [{ mode: 'SELECTED', templates: named }, false, undefined],
    [{ mode: 'ON_DEMAND' }, false, 'ON_DEMAND'],
    [{ mode: 'ON_DEMAND' }, true, undefined],
  ])('%j, asked for: %s, %s', (written, asked, code) => {
    expect(findTemplateExclusion(policy(written), template, asked)?.code).toBe(code);
  });
});

describe('a node is refused', () => {
  it.each([
    [{}, undefined],
    [{ include: ['pve1'] }, undefined],
    [{ include: ['pve2'] }, "The policy's nodes.include does not name node pve1"],
    [{ include: ['pve1'], exclude: ['pve*'] }, 'The policy excludes node pve1'],
    [{ exclude: ['pve2'] }, undefined],
  ])('%j: %s', (nodes, message) => {
    expect(findNodeExclusion(policy({ nodes }), 'pve1')?.message).toBe(message);
  });
});

it('the storage of a node stands over that of all', () => {
  const { storage } = policy({ storage: { pve1: 'fast', '*': 'slow' } });
  expect(['pve1', 'pve2'].map((node) => getTargetStorage(policy({ storage }), node))).toEqual([
    'fast',
    'slow',
  ]);
  expect(getTargetStorage(policy({ storage: { pve1: 'fast' } }), 'pve2')).toBeUndefined();
});
