import { describe, expect, it } from 'vitest';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import type { GuestReadResult } from '../../../src/inventory/scan/guests.ts';
import { assembleObservation, type ScanData } from '../../../src/inventory/scan/scanner.ts';
import type { GuestResource } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { node, template } from '../../features/replication/plan/support/observed.ts';

const failure = { code: 'FORBIDDEN', message: 'no' } as const;
const details = template({ vmid: 100, node: 'pve1' }).details;
const config = { fingerprint: '', name: 'read', tags: [] };

function row(more: Partial<GuestResource> = {}): GuestResource {
  return { kind: 'qemu', vmid: 100, node: 'pve1', status: 'stopped', tags: [], ...more };
}

function assemble(more: Partial<ScanData> & { guests?: GuestResource[] }) {
  const { guests = [], ...rest } = more;
  return assembleObservation({
    clusterId: 'lab',
    at: 0,
    lists: {},
    nodes: [node('pve1'), node('pve2')],
    resources: {
      guests,
      nodes: [],
      storages: [],
    },
    guestReads: [],
    offline: [],
    known: new Set(),
    free: [],
    unconfirmed: [],
    cache: createTemplateCache(),
    ...rest,
  });
}

/** Summarizes the observation for one guest, given the VMIDs of the tracked templates. */
function summarize(entry: GuestReadResult, known: number[] = []) {
  const found = assemble({ guestReads: [entry], known: new Set(known) });
  const [seen] = found.templates;
  const { gone, complete, nodes } = found;
  return { template: seen && [seen.name, seen.isRead], gone, complete, listed: nodes.map((n) => n.listed) };
}

const good = { gone: [], complete: true, listed: [true, true] };

describe('assembleObservation', () => {
  it.each<[string, GuestReadResult, number[], object]>([
    [
      'treats a guest as a template if its configuration has the template flag',
      { row: row(), read: { ...config, details } },
      [],
      { template: ['read', true] },
    ],
    [
      'does not treat a guest as a template if its configuration lacks the template flag',
      { row: row(), read: config },
      [],
      {},
    ],
    [
      'reports a template as gone if both the guest list and the configuration show a regular guest',
      { row: row({ template: false }), read: config },
      [],
      { gone: [100] },
    ],
    [
      'reports a template as gone if a regular guest has taken its VMID, and the guest list has no flag yet',
      { row: row(), read: config },
      [100],
      { gone: [100] },
    ],
    [
      'does not report a template as gone while the guest list still shows it as a template',
      { row: row({ template: true }), read: config },
      [100],
      {},
    ],
    [
      'keeps a template whose configuration is unreadable if the guest list shows it as a template',
      { row: row({ template: true, name: 'listed' }), failure },
      [100],
      { template: ['listed', false], complete: false },
    ],
    [
      'keeps a tracked template if its configuration is unreadable and the guest list omits the template flag',
      { row: row(), failure },
      [100],
      { template: ['VM 100', false], complete: false },
    ],
    [
      'does not treat an unreadable guest as a template if the guest list shows a regular guest',
      { row: row({ template: false }), failure },
      [100],
      { complete: false },
    ],
    [
      'marks the scan of a node as incomplete if an untracked guest on the node is unreadable',
      { row: row(), failure },
      [],
      { complete: false, listed: [false, true] },
    ],
  ])('%s', (_, entry, known, expected) => {
    expect(summarize(entry, known)).toEqual({ template: undefined, ...good, ...expected });
  });

  it.each([
    [{ status: 'running' }, { running: true, name: 'read', template: true }],
    [
      { status: 'paused', name: 'listed' },
      { running: true, name: 'listed' },
    ],
    [
      { status: 'stopped', template: false },
      { running: false, template: true },
    ],
    [{ status: 'unknown' }, { running: false }],
  ])("combines a guest's configuration with the guest list entry %j", (more, expected) => {
    const entry = row(more);
    const { guests } = assemble({
      guests: [entry],
      guestReads: [{ row: entry, read: { ...config, details } }],
    });
    expect(guests).toMatchObject([{ vmid: 100, ...expected }]);
    expect(assemble({ guests: [row({ template: true })] }).guests).toMatchObject([{ template: true }]);
  });
});

it('a scan says why it could not read a guest that is no longer listed as a template', () => {
  const entry = row({ template: false });
  const { guests } = assemble({ guests: [entry], guestReads: [{ row: entry, failure }] });
  expect(guests).toMatchObject([{ vmid: 100, failure }]);
});

it('a scan keeps the last known state of templates on offline nodes', () => {
  const cache = createTemplateCache();
  cache.guests.set(101, { ...config, details });
  const offline = [row({ vmid: 102 }), row({ vmid: 101 }), row({ vmid: 100, name: 'listed' })];
  expect(assemble({ offline, cache }).templates).toMatchObject([
    { vmid: 100, name: 'listed', isRead: false, details: undefined },
    { vmid: 101, name: 'read', isRead: false, details },
    { vmid: 102, name: 'VM 102', isRead: false, details: undefined },
  ]);
});

it('a scan reports GUEST_LIST_INCOMPLETE if the guest list omits existing templates', () => {
  const found = assemble({ unconfirmed: [7, 9], free: [12, 11] });
  expect(found).toMatchObject({
    complete: false,
    gone: [11, 12],
    failure: { code: 'GUEST_LIST_INCOMPLETE' },
  });
  expect(found.failure?.message).toContain('7, 9');
  expect(assemble({})).toMatchObject({ complete: true, failure: undefined });
});

it('a scan with several failures reports the most severe failure', () => {
  const [guestsHidden, storagesHidden] = (['NO_GUESTS_VISIBLE', 'NO_STORAGES_VISIBLE'] as const).map(
    (code) => ({ code, message: '' }),
  );
  const getFailureCode = (lists: ScanData['lists']) => assemble({ lists, unconfirmed: [7] }).failure?.code;
  expect(getFailureCode({ failure, visibility: { guestsHidden, storagesHidden } })).toBe('NO_GUESTS_VISIBLE');
  expect(getFailureCode({ failure, visibility: { storagesHidden } })).toBe('FORBIDDEN');
  expect(getFailureCode({ visibility: { storagesHidden } })).toBe('NO_STORAGES_VISIBLE');
  const nodes = [node('pve1', { failure }), node('pve2')];
  const seen = assemble({ nodes, lists: { visibility: { guestsHidden } } }).nodes;
  expect(seen.map((entry) => [entry.listed, entry.failure?.code])).toEqual([
    [false, 'FORBIDDEN'],
    [false, 'NO_GUESTS_VISIBLE'],
  ]);
});
