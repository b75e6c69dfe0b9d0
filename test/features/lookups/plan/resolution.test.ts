import { expect, test } from 'vitest';
import { findPreviousVersion } from '../../../../src/domain/channel-history.ts';
import { resolveTemplate, resolveVmid } from '../../../../src/features/lookups/plan/resolution.ts';
import type {
  ResolutionFacts,
  ResolutionReason,
  ResolutionRequest,
  VmidFacts,
} from '../../../../src/features/lookups/plan/types.ts';

const instance = {
  id: 1,
  vmid: 100,
  name: 'x',
  clusterId: 'lab',
  node: 'pve1',
  isReplica: true,
  proxmoxName: 'x',
  clusterIp: null,
  isClassTemplate: false,
  hasStaleBase: false,
  replicate: false,
  sourceVmid: 200,
  sourceGeneration: null,
  buildId: null,
  integrity: 'VERIFIED',
  storageNames: null,
  cloneStorageNames: null,
  lastVerifiedAt: null,
} as const;
const availability = { quorate: true, nodes: [], storages: [] };
const pointer = { isChannel: true, version: '1', revokedFrom: new Date(1000), revokedReason: 'old' };
const facts: ResolutionFacts = { pointer, clusterIds: ['lab'], availability, instances: [instance] };
const request = { name: 'x', channel: 'stable', node: 'pve1' };

test('a version with a scheduled revocation can still be looked up until the revocation takes effect', () => {
  expect(resolveTemplate(request, facts, 999).instance).toEqual(instance);
  expect(resolveTemplate(request, facts, 1000)).toMatchObject({ instance: null, reasonCode: 'REVOKED' });
});

test('a channel lookup prefers the original template to its replicas', () => {
  const original = { ...instance, id: 2, vmid: 200, isReplica: false };
  const foreign = { ...original, id: 3, clusterId: 'office' };
  const both = { ...facts, instances: [instance, original, foreign] };
  expect(resolveTemplate(request, both, 0).instance).toEqual(original);
  const elsewhere = { ...facts, instances: [foreign] };
  expect(resolveTemplate({ ...request, clusterId: 'lab' }, elsewhere, 0).reasonCode).toBe('NOT_ON_NODE');
});

test('a channel lookup returns CHANNEL_EMPTY if the channel does not point to a version', () => {
  const empty = { ...facts, pointer: { ...pointer, version: null } };
  expect(resolveTemplate(request, empty, 0).reasonCode).toBe('CHANNEL_EMPTY');
});

test('each channel rollback selects an earlier version and skips unusable versions', () => {
  const moves = ['1', '2', '3'].map((toVersion) => ({ toVersion }));
  expect(findPreviousVersion(moves, () => true)).toBe('2');
  expect(findPreviousVersion(moves, (version) => version !== '2')).toBe('1');
  expect(findPreviousVersion([...moves, { toVersion: '2' }], () => true)).toBe('1');
  expect(findPreviousVersion([{ toVersion: '1' }], () => true)).toBeUndefined();
});

const noChannel = { ...pointer, isChannel: false, version: null };

test.each<[ResolutionReason | null, Partial<ResolutionRequest>, Partial<ResolutionFacts>]>([
  [null, {}, { pointer: { ...noChannel, matchingVmids: [200] } }],
  ['NAME_AMBIGUOUS', {}, { pointer: { ...noChannel, matchingVmids: [200, 300] } }],
  ['TEMPLATE_NOT_FOUND', { channel: 'latest' }, { pointer: undefined }],
  ['FAMILY_NOT_FOUND', {}, { pointer: undefined }],
  ['CHANNEL_NOT_FOUND', {}, { pointer: noChannel }],
  ['CLUSTER_NOT_FOUND', { node: null }, { clusterIds: [] }],
  ['NODE_NOT_FOUND', {}, { clusterIds: [] }],
  ['NODE_AMBIGUOUS', {}, { clusterIds: ['lab', 'office'] }],
  ['NOT_IN_CLUSTER', { node: null }, { instances: [] }],
  ['NOT_CLONEABLE', {}, { availability: { ...availability, quorate: false } }],
])('a lookup by name gives the reason %s', (reasonCode, asked, known) => {
  expect(resolveTemplate({ ...request, ...asked }, { ...facts, ...known }, 0)).toMatchObject({
    reasonCode,
    instance: reasonCode ? null : instance,
  });
});

test.each<[ResolutionReason | null, Partial<VmidFacts>]>([
  [null, {}],
  ['VMID_AMBIGUOUS', { clusterIds: ['lab', 'office'] }],
  ['NODE_NOT_FOUND', { availability: { ...availability, nodes: [{ name: 'pve2', state: 'ONLINE' }] } }],
  ['REVOKED', { image: null, isRevoked: true }],
  ['TEMPLATE_NOT_FOUND', { image: null }],
])('a lookup by VMID gives the reason %s', (reasonCode, change) => {
  const known = { ...facts, image: { clusterId: 'lab', instances: [instance] }, isRevoked: false, ...change };
  expect(resolveVmid({ vmid: 200, node: 'pve1' }, known)).toMatchObject({
    reasonCode,
    instance: reasonCode ? null : instance,
  });
});
