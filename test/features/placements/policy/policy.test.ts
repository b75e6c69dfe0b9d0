import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import {
  defaultPolicy,
  getDefaultClusterLimit,
  replicationPolicySchema,
} from '../../../../src/features/placements/policy/policy.ts';

it('derives the default cluster limit from the node count', () => {
  expect([1, 6, 7, 32].map(getDefaultClusterLimit)).toEqual([3, 3, 4, 16]);
});

describe('replicationPolicySchema', () => {
  it('defaults to replicating every template to every node', () => {
    expect(defaultPolicy).toEqual({
      paused: false,
      reservePercent: 10,
      keepPreviousDays: 7,
      sameName: 'merge',
      mode: 'ALL_NODES',
      templates: { exclude: { names: [], tags: [], pools: [], vmids: [] } },
      nodes: { exclude: [] },
      storage: {},
      namePattern: '<name>-replica',
      limits: { perSource: 1, perTarget: 1, perStorage: 2 },
      quietHours: [],
      timezone: 'UTC',
      sharedStorage: 'replicate',
      fullCloneOnly: 'skip',
      copyFrom: 'any',
      outdated: 'replace',
      orphans: 'keep',
    });
  });

  it('fills in nested defaults', () => {
    const policy = replicationPolicySchema.parse({
      templates: { include: { names: ['debian-*'] } },
      limits: { perCluster: 8 },
      quietHours: [{ from: '22:00', to: '06:30' }],
      schedule: '0 2 * * *',
      timezone: 'Europe/Vienna',
    });
    expect(policy.templates.include).toEqual({ names: ['debian-*'], tags: [], pools: [], vmids: [] });
    expect(policy.limits).toEqual({ perSource: 1, perTarget: 1, perStorage: 2, perCluster: 8 });
    expect(policy.quietHours[0]?.days).toHaveLength(7);
  });

  it('accepts a VMID range that contains a single VMID', () => {
    const vmidRange = { first: 900, last: 900 };
    expect(replicationPolicySchema.parse({ vmidRange }).vmidRange).toEqual(vmidRange);
  });

  it('preserves a policy across a JSON round trip', () => {
    const policy = replicationPolicySchema.parse({
      templates: { include: { tags: ['gold'] } },
      vmidRange: { first: 900, last: 999 },
    });
    expect(replicationPolicySchema.parse(JSON.parse(JSON.stringify(policy)))).toEqual(policy);
  });

  it.each<[string, object, string]>([
    ['an unknown key', { node: {} }, 'node'],
    ['an unknown mode', { mode: 'SOME' }, 'mode'],
    ['a reversed range', { vmidRange: { first: 200, last: 100 } }, 'must not be greater than'],
    ['an invalid VMID', { templates: { include: { vmids: [99] } } }, 'vmids'],
    ['an invalid schedule', { schedule: 'at night' }, 'cron expression'],
    ['a schedule for a day that does not exist', { schedule: '0 2 30 2 *' }, 'must recur'],
    ['a date as a schedule', { schedule: '2099-01-01T02:00:00' }, 'must recur'],
    ['a schedule for a past year', { schedule: '0 0 2 * * * 2020' }, 'must recur'],
    ['an invalid time', { quietHours: [{ from: '25:00', to: '06:00' }] }, 'time of day'],
    ['an unknown time zone', { timezone: 'Middle/Earth' }, 'time zone'],
    ['a limit of zero', { limits: { perCluster: 0 } }, 'perCluster'],
    ['an empty name', { namePattern: ' ' }, 'must not be empty'],
  ])('rejects %s and explains why', (_, raw, text) => {
    const result = replicationPolicySchema.safeParse(raw);
    expect(result.success).toBe(false);
    if (!result.success) expect(z.prettifyError(result.error)).toContain(text);
  });
});
