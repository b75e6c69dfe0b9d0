import { describe, expect, it } from 'vitest';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import { computeVisibility } from '../../../src/inventory/scan/cluster-lists.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import { FakeCluster, fakeTemplate, localStorage } from '../support/fake-cluster.ts';

const all = {
  '/': { 'Sys.Audit': true },
  '/vms': { 'VM.Audit': true },
  '/storage': { 'Datastore.Audit': true },
};
const nothing = { guests: [], storages: [] };
const guest = { kind: 'qemu', vmid: 100, node: 'pve1', status: 'stopped', tags: [] } as const;
const storage = { storage: 'local', node: 'pve1', available: true, shared: false, content: [] };

describe('an empty guest list', () => {
  it('is trusted if the account has the audit privileges', () => {
    expect(computeVisibility(nothing, all, 'lab')).toEqual({});
  });

  it.each([
    ['no privileges', {}],
    ['Sys.Audit only', { '/': { 'Sys.Audit': true } }],
    ['privileges on a pool only', { '/pool/hub': { 'VM.Audit': true } }],
    ['VM.Audit without propagation', { ...all, '/vms': { 'VM.Audit': false } }],
  ])('is reported as NO_GUESTS_VISIBLE for an account with %s', (_what, permissions) => {
    const { guestsHidden } = computeVisibility(nothing, permissions, 'lab');
    expect(guestsHidden?.code).toBe('NO_GUESTS_VISIBLE');
    expect(guestsHidden?.message).toContain('VM.Audit on /vms and below');
    expect(guestsHidden?.message).toContain('template-hub doctor');
  });

  it('produces an error that lists exactly which privileges are missing', () => {
    expect(computeVisibility(nothing, {}, 'lab').guestsHidden?.message).toContain(
      'does not have VM.Audit on /vms and below, Sys.Audit on /, Datastore.Audit on /storage and below.',
    );
    const some = { '/': { 'Sys.Audit': false }, '/storage': { 'Datastore.Audit': true } };
    const message = computeVisibility(nothing, some, 'lab').guestsHidden?.message;
    expect(message).toContain('does not have VM.Audit on /vms and below.');
  });
});

describe('the visibility check with a non-empty guest list', () => {
  it('does not require cluster-wide privileges', () => {
    expect(computeVisibility({ guests: [{ ...guest, tags: [] }], storages: [storage] }, {}, 'lab')).toEqual(
      {},
    );
  });

  it('treats an empty storage list as hidden if Datastore.Audit is not granted', () => {
    const seen = { guests: [{ ...guest, tags: [] }], storages: [] };
    expect(computeVisibility(seen, {}, 'lab').storagesHidden).toMatchObject({ code: 'NO_STORAGES_VISIBLE' });
    expect(computeVisibility(seen, all, 'lab')).toEqual({});
  });
});

describe('a scan', () => {
  function observe(cluster: FakeCluster) {
    const { client, clock } = cluster;
    const cache = createTemplateCache();
    return observeCluster({ client, clusterId: 'lab', known: [], cache, clock });
  }

  it("requests the account's permissions only if the guest or storage list is empty", async () => {
    const cluster = new FakeCluster();
    cluster.guests = [fakeTemplate(100, 'pve1')];
    cluster.storages = [localStorage('pve1')];
    await observe(cluster);
    expect(cluster.takeCalls()).not.toContain('/access/permissions');
    cluster.guests = [];
    await observe(cluster);
    expect(cluster.takeCalls()).toContain('/access/permissions');
  });

  it('is marked as incomplete on every node if the account has no permission to list guests', async () => {
    const cluster = new FakeCluster();
    cluster.permissions = {};
    const seen = await observe(cluster);
    const failure = { code: 'NO_GUESTS_VISIBLE' };
    expect(seen).toMatchObject({ reachable: true, complete: false, failure, guestsHidden: failure });
    const nodes = new Set(seen.nodes.map(({ listed, failure }) => `${listed} ${failure?.code}`));
    expect([...nodes]).toEqual(['false NO_GUESTS_VISIBLE']);
  });

  it("assumes that guests are hidden if the account's permissions cannot be read", async () => {
    const cluster = new FakeCluster();
    cluster.faults.set('/access/permissions', 'NOT_IMPLEMENTED');
    const { guestsHidden } = await observe(cluster);
    expect(guestsHidden).toMatchObject({
      code: 'NOT_IMPLEMENTED',
      message: expect.stringContaining('permissions could not be read'),
    });
  });

  it('is marked as complete if the cluster really has no guests', async () => {
    expect(await observe(new FakeCluster())).toMatchObject({ complete: true, guestsHidden: undefined });
  });
});
