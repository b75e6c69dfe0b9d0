import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { planLink } from '../../../../src/features/links/plan/planner.ts';
import type { LinkPlanInput } from '../../../../src/features/links/plan/types.ts';
import { defaultPolicy } from '../../../../src/features/placements/index.ts';
import { unknownFacts } from '../../../../src/inventory/cluster-facts.ts';
import type { ObservedGuest, ObservedTemplate } from '../../../../src/inventory/observation.ts';
import { failedAttempt } from '../../../support/failed-attempt.ts';
import {
  cluster,
  gibibyte,
  node,
  observe,
  storage,
  template,
} from '../../replication/plan/support/observed.ts';
import { toStoredCluster } from '../../replication/plan/support/plan-case.ts';
import { northToSouth } from '../support/two-sites.ts';

const all = { permissions: undefined };
const endpoints = [
  { entry: { host: 'a', port: 8006 }, node: 'pve1', ...all },
  { entry: { host: 'b', port: 8006 }, node: 'pve2', ...all },
];
const plain = northToSouth({ storage: {}, bridge: {} });

function toGuest({ vmid, kind, node: place, name, tags }: ObservedTemplate): ObservedGuest {
  return { vmid, kind, node: place, name, tags, template: true, running: false };
}

type Parts = Partial<Omit<LinkPlanInput, 'target' | 'source'>> & {
  retired?: ReadonlySet<number>;
  target?: Partial<LinkPlanInput['target']>;
};

function plan(
  originals: ObservedTemplate[],
  copies: ObservedTemplate[] = [],
  { target, retired, ...more }: Parts = {},
) {
  const north = { ...cluster(...originals), clusterId: 'north', guests: originals.map(toGuest) };
  const south = { ...cluster(...copies), clusterId: 'south', guests: copies.map(toGuest) };
  return planLink({
    link: plain,
    source: {
      observation: north,
      stored: toStoredCluster(north, { retired }),
      facts: unknownFacts,
      policy: defaultPolicy,
    },
    target: {
      observation: south,
      stored: toStoredCluster(south),
      endpoints: endpoints,
      facts: unknownFacts,
      policy: defaultPolicy,
      vmids: { range: { first: 100, last: 999 } },
      claimed: new Set(),
      ...target,
    },
    running: new Set(),
    ...more,
  });
}

/** Creates the transferred copy of an original. */
function arrival(vmid: number, original: ObservedTemplate, more: { generation?: string; at?: number } = {}) {
  const { generation = original.details?.generation ?? '', at = 1 } = more;
  const transfer = { from: 'north', to: 'south', via: 999, at };
  return template({
    vmid,
    node: 'pve1',
    marker: { kind: 'link-copy', source: original.vmid, generation, transfer },
  });
}

const original = template({ vmid: 9000, node: 'pve1' });

function findReason(result: ReturnType<typeof plan>) {
  return result.lines[0]?.reason?.code;
}

describe('the transfer planner', () => {
  it('plans exactly one transfer for each original that has no current copy on the target cluster', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 100, max: 140 }), { maxLength: 12 }),
        fc.array(fc.constantFrom('NONE', 'CURRENT', 'OLD', 'RUNNING'), { minLength: 12, maxLength: 12 }),
        (vmids, states) => {
          const originals = vmids.map((vmid) => template({ vmid, node: 'pve1' }));
          const copies = originals.flatMap((item, index) => {
            const generation = states[index] === 'OLD' ? 'f'.repeat(16) : undefined;
            return states[index] === 'NONE' || states[index] === 'RUNNING'
              ? []
              : [arrival(200 + index, item, { generation })];
          });
          const running = new Set(vmids.filter((_vmid, index) => states[index] === 'RUNNING'));
          const { steps, blocker } = plan(originals, copies, { running });
          expect(blocker).toBeUndefined();
          const open = vmids.filter((_vmid, index) => states[index] === 'NONE' || states[index] === 'OLD');
          expect(new Set(steps.map(({ sourceVmid }) => sourceVmid))).toEqual(new Set(open));
          const taken = [...vmids, ...copies.map(({ vmid }) => vmid)];
          expect(steps.filter(({ vmid }) => taken.includes(vmid))).toEqual([]);
          expect(new Set(steps.map(({ vmid }) => vmid)).size).toBe(steps.length);
        },
      ),
    );
  });

  it('skips replicas and templates transferred from another cluster', () => {
    const transferred = template({
      vmid: 300,
      node: 'pve1',
      marker: { kind: 'link-copy', source: 5000, transfer: { from: 'south', to: 'north', via: 1, at: 1 } },
    });
    const replica = template({ vmid: 301, node: 'pve2', marker: { source: 9000 } });
    expect(plan([original, transferred, replica]).steps.map(({ sourceVmid }) => sourceVmid)).toEqual([9000]);
  });

  it('chooses the node with the most free space', () => {
    const config = { scsi0: 'local:9000/a.raw,size=10G', net0: 'virtio=AA,bridge=vmbr0' };
    const roomy = observe({
      clusterId: 'south',
      nodes: [node('pve1'), node('pve2')],
      storages: [storage('pve1/data', { available: 20 * gibibyte }), storage('pve2/data')],
    });
    const link = northToSouth({ storage: { local: 'data' }, bridge: { '*': 'lan' } });
    const { steps } = plan([template({ vmid: 9000, node: 'pve1', config })], [], {
      link,
      target: { observation: roomy },
    });
    expect(steps).toMatchObject([{ node: 'pve2', storage: 'local:data', bridge: 'vmbr0:lan' }]);
  });
});

describe('planLink', () => {
  const unread = template({ vmid: 500, node: 'pve3', more: { isRead: false, details: undefined } });
  const unprivileged = {
    ...endpoints[0],
    entry: { host: 'a', port: 8006 },
    permissions: { '/': {}, '/vms': {} },
  };
  it.each([
    ['a copy may exist on an offline node', plan([original], [unread]), 'TARGET_NOT_LISTED'],
    ['the link has no usable endpoint', plan([original], [], { target: { endpoints: [] } }), 'NO_ENDPOINT'],
    [
      'the token lacks privileges',
      plan([original], [], { target: { endpoints: [unprivileged] } }),
      'PRIVILEGE_MISSING',
    ],
    [
      'the target storage does not exist',
      plan([original], [], { link: northToSouth() }),
      'STORAGE_UNAVAILABLE',
    ],
    [
      'failed transfers have left too many guests behind',
      plan([original], [], { leftovers: ['one', 'two'] }),
      'LEFTOVERS',
    ],
    ['the version is retired', plan([original], [], { retired: new Set([9000]) }), 'VERSION_RETIRED'],
    [
      'the request is limited to specific nodes',
      plan([original], [], { request: { nodes: ['pve2'] } }),
      'NOT_REQUESTED',
    ],
  ])('plans no transfer if %s', (_title, result, code) => {
    expect(findReason(result)).toBe(code);
    expect(result.steps).toEqual([]);
  });

  it('does not use the reserved storage space of the target cluster', () => {
    const policy = { ...defaultPolicy, reservePercent: 90 };
    expect(findReason(plan([original], [], { target: { policy } }))).toBe('NO_SPACE');
  });

  it('plans no transfer if the target lacks a bridge or free space', () => {
    const config = { scsi0: 'local:9000/a.raw,size=10G', net0: 'virtio=AA,bridge=vmbr0' };
    const bridges = new Map(['pve1', 'pve2'].map((name) => [name, new Set(['lan'])]));
    const plugged = template({ vmid: 9000, node: 'pve1', config });
    expect(findReason(plan([plugged], [], { target: { facts: { ...unknownFacts, bridges } } }))).toBe(
      'BRIDGE_MISSING',
    );
    const huge = template({ vmid: 9000, node: 'pve1', config: { scsi0: 'local:9000/a.raw,size=2T' } });
    expect(findReason(plan([huge]))).toMatch(/^NO_SPACE/);
  });

  it('repeats a failed transfer after its wait, after a change or on request', () => {
    const inputs = plan([original]).steps[0]?.inputs ?? {};
    const failedAt = cluster(original).at;
    const failure = failedAttempt({
      kind: 'TRANSFER',
      sourceVmid: 9000,
      linkTo: plan([]).to,
      failedAt,
      inputs,
    });
    const failures = [failure];
    expect(plan([original], [], { failures }).lines[0]).toMatchObject({
      status: 'FAILED',
      reason: { code: 'PREVIOUSLY_REJECTED' },
    });
    expect(plan([original], [], { failures, request: { retry: true } }).steps).toHaveLength(1);
    for (const change of [{ inputs: { template: 'other' } }, { failedAt: failedAt - 5 * 60_000 }])
      expect(plan([original], [], { failures: [{ ...failure, ...change }] }).steps).toHaveLength(1);
  });

  it('does not retry a rejected transfer if only the order of privileges changed', () => {
    const [first, second] = [
      { '/a': { x: true, y: true }, '/b': {} },
      { '/b': {}, '/a': { y: true, x: true } },
    ].map((permissions) => {
      const target = { endpoints: endpoints.map((endpoint) => ({ ...endpoint, permissions })) };
      return plan([original], [], { target }).steps[0]?.inputs;
    });
    expect(first).toBeDefined();
    expect(second).toEqual(first);
  });

  it('uses another endpoint while a node is in maintenance mode', () => {
    const facts = { ...unknownFacts, maintenance: new Set(['pve1']) };
    expect(plan([original], [], { target: { facts } }).steps).toMatchObject([{ node: 'pve2' }]);
  });

  it("plans no transfer if the target's VMID range is full", () => {
    const policy = { ...defaultPolicy, vmidRange: { first: 500, last: 500 } };
    expect(findReason(plan([original], [], { target: { policy, claimed: new Set([500]) } }))).toBe(
      'NO_FREE_VMID',
    );
  });

  it('does not replace an outdated copy if the link is configured to keep outdated copies', () => {
    const old = arrival(200, original, { generation: 'f'.repeat(16) });
    expect(plan([original], [old]).steps).toHaveLength(1);
    const kept = plan([original], [old], { link: { ...plain, outdated: 'keep' } });
    expect(kept.lines[0]).toMatchObject({ status: 'OUTDATED', vmid: 200, reason: { code: 'OUTDATED_KEPT' } });
  });
});
