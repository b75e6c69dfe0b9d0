import { describe, expect, it } from 'vitest';
import type { ObservedNode } from '../../../src/inventory/observation.ts';
import { findClusterEvent, computeClusterStatus } from '../../../src/inventory/record/cluster-state.ts';
import { isClusterReachable } from '../../../src/server/metrics/store-metrics.ts';

const node: ObservedNode = { name: 'pve1', state: 'ONLINE', listed: true, guests: 1 };
const healthy = { reachable: true, quorate: true, nodes: [node] };
const failure = { code: 'GUEST_LIST_INCOMPLETE', message: 'The guest list is incomplete.' } as const;

describe('computeClusterStatus', () => {
  it.each([
    ['ONLINE', healthy],
    ['ONLINE', { ...healthy, quorate: undefined }],
    ['DEGRADED', { ...healthy, failure }],
    ['DEGRADED', { ...healthy, quorate: false }],
    ['DEGRADED', { ...healthy, nodes: [node, { ...node, state: 'OFFLINE' as const }] }],
    ['DEGRADED', { ...healthy, nodes: [node, { ...node, state: 'UNKNOWN' as const }] }],
    ['UNREACHABLE', { ...healthy, reachable: false, nodes: [], failure }],
  ])('returns the status %s for the scan result %j', (expected, seen) => {
    expect(computeClusterStatus(seen)).toBe(expected);
  });
});

it.each([
  ['ONLINE', true],
  ['DEGRADED', true],
  ['UNREACHABLE', false],
  ['NEVER_SCANNED', false],
] as const)('isClusterReachable(%s) returns %s', (status, expected) => {
  expect(isClusterReachable(status)).toBe(expected);
});

describe('findClusterEvent', () => {
  const online = { status: 'ONLINE', code: null } as const;
  const unreachable = (code: string) => ({ status: 'UNREACHABLE', code }) as const;

  it.each([
    [undefined, online, undefined],
    [online, online, undefined],
    [undefined, unreachable('TIMEOUT'), 'CLUSTER_UNREACHABLE'],
    [online, unreachable('TIMEOUT'), 'CLUSTER_UNREACHABLE'],
    [unreachable('TIMEOUT'), unreachable('UNREACHABLE'), undefined],
    [unreachable('TIMEOUT'), unreachable('TLS_UNTRUSTED'), 'CLUSTER_CERTIFICATE_CHANGED'],
    [unreachable('TLS_UNTRUSTED'), unreachable('UNAUTHENTICATED'), 'CLUSTER_AUTH_FAILED'],
    [
      unreachable('UNAUTHENTICATED'),
      { status: 'DEGRADED', code: 'GUEST_LIST_INCOMPLETE' } as const,
      'CLUSTER_RECOVERED',
    ],
    [{ status: 'DEGRADED', code: 'GUEST_LIST_INCOMPLETE' } as const, online, undefined],
  ])('maps the transition from %j to %j to the event %s', (before, after, expected) => {
    expect(findClusterEvent(before, after)).toBe(expected);
  });
});
