import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, getNamedType, isInputObjectType, type GraphQLInputObjectType } from 'graphql';
import { describe, expect, it } from 'vitest';
import { toFile, toForm, toInput, type Policy } from '../../../../src/dashboard/pages/policy/policy-form.ts';
import { validatePolicy } from '../../../../src/features/placements/policy/validation.ts';

const schema = buildSchema(readFileSync(join(import.meta.dirname, '../../../../schema.graphql'), 'utf8'));

/** A policy with a non-default value in every field. */
const policy: Policy = {
  digest: 'digest',
  source: 'STORED',
  storedAt: '2026-12-18T12:00:00Z',
  paused: true,
  mode: 'SELECTED',
  templates: {
    include: { names: ['debian-*', 'ubuntu-24.04'], tags: ['lab'], pools: ['courses'], vmids: [9000, 9001] },
    exclude: { names: ['test-*'], tags: ['private'], pools: ['old'], vmids: [9100] },
  },
  nodes: { include: ['pve?'], exclude: ['pve-backup'] },
  storage: [
    { node: '*', storage: 'local-zfs' },
    { node: 'pve3', storage: 'fast' },
  ],
  pool: 'replicas',
  namePattern: '<name>-<node>',
  tags: { copy: true, add: ['replica'], remove: ['golden'] },
  vmidRange: { first: 20_000, last: 29_999 },
  bandwidthLimit: 102_400,
  limits: { perSource: 2, perTarget: 3, perStorage: 4, perCluster: 5, scalesWithNodes: false },
  schedule: '0 2 * * *',
  quietHours: [{ from: '07:00', to: '19:00', days: [1, 2, 3, 4, 5] }],
  timezone: 'Europe/Vienna',
  sharedStorage: 'SKIP',
  fullCloneOnly: 'REPLICATE',
  copyFrom: 'ORIGINALS',
  reservePercent: 15,
  keepPreviousDays: 3,
  overcommit: 1.5,
  sameName: 'MERGE',
  outdated: 'KEEP',
  orphans: 'REMOVE',
};

const defaults: Policy = {
  ...policy,
  mode: 'ALL_NODES',
  templates: { include: null, exclude: { names: [], tags: [], pools: [], vmids: [] } },
  nodes: { include: null, exclude: [] },
  storage: [],
  pool: null,
  tags: null,
  vmidRange: null,
  bandwidthLimit: null,
  schedule: null,
  quietHours: [],
  overcommit: null,
};

function withoutOrigin({ source: _source, storedAt: _storedAt, digest: _digest, ...rest }: Policy) {
  const { scalesWithNodes, perCluster, ...limits } = rest.limits;
  return { ...rest, limits: { ...limits, perCluster: scalesWithNodes ? undefined : perCluster } };
}

describe('policy form', () => {
  it('preserves every field when a policy is converted to form values and back', () => {
    expect(toInput(toForm(policy))).toEqual(withoutOrigin(policy));
    expect(toInput(toForm(defaults))).toEqual(withoutOrigin(defaults));
    const tags = { copy: false, add: ['replica'], remove: [] };
    expect(toInput(toForm({ ...policy, tags })).tags).toEqual(tags);
    const unset = toInput(toForm({ ...policy, tags: { ...tags, copy: null } }));
    expect(unset.tags).toEqual({ add: ['replica'], remove: [] });
  });

  it('provides a value for every field of ReplicationPolicyInput', () => {
    const type = schema.getType('ReplicationPolicyInput');
    if (!isInputObjectType(type)) throw new TypeError('the schema has no ReplicationPolicyInput');
    expect(listMissing(type, toInput(toForm(policy)))).toEqual([]);
  });

  it('distinguishes an empty include list from an absent list', () => {
    const nothing = { names: [], tags: [], pools: [], vmids: [] };
    const { templates, nodes } = toInput(
      toForm({
        ...policy,
        templates: { include: nothing, exclude: nothing },
        nodes: { include: [], exclude: [] },
      }),
    );
    expect(templates?.include).toEqual(nothing);
    expect(nodes?.include).toEqual([]);
  });

  it('lets the mode decide whether templates are listed, without changing what a policy copies', () => {
    expect(toInput(toForm({ ...policy, mode: 'ALL_NODES' }))).toEqual(withoutOrigin(policy));
    expect(toInput({ ...toForm(policy), mode: 'ALL_NODES' }).templates?.include).toBeNull();
    expect(toInput({ ...toForm(defaults), mode: 'SELECTED' }).templates?.include).toMatchObject({
      names: [],
    });
    for (const saved of [policy, defaults])
      expect(toInput(toForm({ ...saved, mode: 'ON_DEMAND' })).templates).toEqual(saved.templates);
  });

  it.each(['0', '1,5', '50 MB', '99999999999', '-99999999999'])(
    'sends the bandwidth %j as an invalid Int',
    (text) => {
      expect(toInput({ ...toForm(policy), bandwidthLimit: text }).bandwidthLimit).toBe(-1);
    },
  );

  it('does not disable the storage reserve if its value is mistyped', () => {
    expect(toInput({ ...toForm(policy), reservePercent: 'ten' }).reservePercent).toBe(-1);
  });

  it('converts invalid numbers to 0 so that the server rejects them', () => {
    const form = { ...toForm(policy), 'vmidRange.last': '', 'limits.perCluster': 'two', overcommit: 'x' };
    const { vmidRange, limits, overcommit } = toInput({ ...form, 'templates.include.vmids': '9000, abc' });
    expect(vmidRange).toEqual({ first: 20_000, last: 0 });
    expect(limits?.perCluster).toBe(0);
    expect(overcommit).toBe(0);
  });

  it('exports an equivalent policy in the clusters file format', () => {
    const written = validatePolicy(JSON.parse(toFile(toInput(toForm(policy)))));
    expect(written).toEqual({
      ...withoutOrigin(policy),
      storage: { '*': 'local-zfs', pve3: 'fast' },
      sharedStorage: 'skip',
      fullCloneOnly: 'replicate',
      copyFrom: 'originals',
      sameName: 'merge',
      outdated: 'keep',
      orphans: 'remove',
    });
    expect(validatePolicy(JSON.parse(toFile(toInput(toForm(defaults)))))).not.toHaveProperty('vmidRange');
  });
});

/** Recursively lists the fields of an input type that are missing from a value. */
function listMissing(type: GraphQLInputObjectType, value: unknown, prefix = ''): string[] {
  return Object.values(type.getFields()).flatMap((field) => {
    const path = `${prefix}${field.name}`;
    const found: unknown = Object(value)[field.name];
    if (found === undefined) return [path];
    const inner = getNamedType(field.type);
    const [sample] = Array.isArray(found) ? found : [found];
    return isInputObjectType(inner) ? listMissing(inner, sample, `${path}.`) : [];
  });
}
