import { describe, expect, it } from 'vitest';
import { matchesSelector, type SelectableTemplate } from '../../../../src/domain/template-selector.ts';
import {
  replicationPolicySchema,
  type ReplicationPolicyInput,
} from '../../../../src/features/placements/policy/policy.ts';
import {
  findNodeExclusion,
  findTemplateExclusion,
  getTargetStorage,
} from '../../../../src/features/placements/policy/selection.ts';

const policy = (raw: ReplicationPolicyInput) => replicationPolicySchema.parse(raw);
const template: SelectableTemplate = { vmid: 100, name: 'debian-12', tags: ['gold', 'old'], pool: 'lab' };
const nothing = { names: [], tags: [], pools: [], vmids: [] };

describe('matchesSelector', () => {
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
  ])('checks whether the selector %j matches a template (expected: %s)', (selector, selected) => {
    expect(matchesSelector({ ...nothing, ...selector }, template)).toBe(selected);
  });

  it('does not match a pool wildcard against a template that is in no pool', () => {
    expect(matchesSelector({ ...nothing, pools: ['*'] }, { ...template, pool: undefined })).toBe(false);
  });
});

describe('findTemplateExclusion', () => {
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
  ])(
    'decides whether the policy %j excludes a template (explicitly requested: %s, expected reason: %s)',
    (raw, requested, code) => {
      expect(findTemplateExclusion(policy(raw), template, requested)?.code).toBe(code);
    },
  );
});

describe('findNodeExclusion', () => {
  it.each([
    [{}, undefined],
    [{ include: ['pve1'] }, undefined],
    [{ include: ['pve2'] }, 'Node pve1 does not match nodes.include in the policy'],
    [{ include: ['pve1'], exclude: ['pve*'] }, 'The policy excludes node pve1'],
    [{ exclude: ['pve2'] }, undefined],
  ])('decides whether the node filter %j excludes pve1 (expected reason: %s)', (nodes, message) => {
    expect(findNodeExclusion(policy({ nodes }), 'pve1')?.message).toBe(message);
  });
});

it('the storage configured for a specific node overrides the storage configured for all nodes ("*")', () => {
  const { storage } = policy({ storage: { pve1: 'fast', '*': 'slow' } });
  expect(['pve1', 'pve2'].map((node) => getTargetStorage(policy({ storage }), node))).toEqual([
    'fast',
    'slow',
  ]);
  expect(getTargetStorage(policy({ storage: { pve1: 'fast' } }), 'pve2')).toBeUndefined();
});
