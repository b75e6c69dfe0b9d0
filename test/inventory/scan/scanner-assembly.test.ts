/** What follows for each guest from its row in the lists and from its configuration. */
import { describe, expect, it } from 'vitest';
import { createTemplateCache } from '../../../src/inventory/scan/cache.ts';
import type { GuestReadResult } from '../../../src/inventory/scan/guests.ts';
import { assembleObservation, type ScanData } from '../../../src/inventory/scan/scanner.ts';
import type { GuestResource } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { node, template } from '../../features/replication/plan/support/observed.ts';

const failure = { code: 'FORBIDDEN', message: 'no' };
const details = template({ vmid: 100, node: 'pve1' }).details;
const config = { fingerprint: '', readAt: 0, name: 'read', tags: [] };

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
    unseen: [],
    known: new Set(),
    free: [],
    unconfirmed: [],
    cache: createTemplateCache(),
    ...rest,
  });
}

/** What is made of one guest that the store knows as a template, or does not. */
function judge(one: GuestReadResult, known: number[] = []) {
  const found = assemble({ guestReads: [one], known: new Set(known) });
  const [seen] = found.templates;
  const { gone, complete, nodes } = found;
  return { template: seen && [seen.name, seen.seen], gone, complete, listed: nodes.map((n) => n.listed) };
}

const good = { gone: [], complete: true, listed: [true, true] };

describe('a guest', () => {
  it.each<[string, GuestReadResult, number[], object]>([
    [
      'is a template by its configuration',
      { row: row(), read: { ...config, details } },
      [],
      { template: ['read', true] },
    ],
    ['is none without', { row: row(), read: config }, [], {}],
    ['is gone as a template by both', { row: row({ template: false }), read: config }, [], { gone: [100] }],
    ['is not gone by one', { row: row({ template: true }), read: config }, [100], {}],
    [
      'that cannot be read is a template by the lists',
      { row: row({ template: true, name: 'listed' }), failure },
      [100],
      { template: ['listed', false], complete: false },
    ],
    [
      'that cannot be read is one by the store where the lists say nothing',
      { row: row(), failure },
      [100],
      { template: ['VM 100', false], complete: false },
    ],
    [
      'that cannot be read is none by the lists',
      { row: row({ template: false }), failure },
      [100],
      { complete: false },
    ],
    [
      'that cannot be read and is not known makes its node doubtful',
      { row: row(), failure },
      [],
      { complete: false, listed: [false, true] },
    ],
  ])('%s', (_, one, known, expected) => {
    expect(judge(one, known)).toEqual({ template: undefined, ...good, ...expected });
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
  ])('is shown by what was read of it, and by its row: %j', (more, expected) => {
    const one = row(more);
    const { guests } = assemble({ guests: [one], guestReads: [{ row: one, read: { ...config, details } }] });
    expect(guests).toMatchObject([{ vmid: 100, ...expected }]);
    expect(assemble({ guests: [row({ template: true })] }).guests).toMatchObject([{ template: true }]);
  });
});

it('a template of a node that is off is as it was', () => {
  const cache = createTemplateCache();
  cache.guests.set(101, { ...config, details });
  const unseen = [row({ vmid: 102 }), row({ vmid: 101 }), row({ vmid: 100, name: 'listed' })];
  expect(assemble({ unseen, cache }).templates).toMatchObject([
    { vmid: 100, name: 'listed', seen: false, details: undefined },
    { vmid: 101, name: 'read', seen: false, details },
    { vmid: 102, name: 'VM 102', seen: false, details: undefined },
  ]);
});

it('known templates in no list whose ids are not free are in doubt, and named', () => {
  const found = assemble({ unconfirmed: [7, 9], free: [12, 11] });
  expect(found).toMatchObject({ complete: false, gone: [11, 12], failure: { code: 'LIST_CUT' } });
  expect(found.failure?.message).toContain('7, 9');
  expect(assemble({})).toMatchObject({ complete: true, failure: undefined });
});

it('of several faults the gravest is told', () => {
  const [guestsHidden, storagesHidden] = ['blind', 'hidden'].map((code) => ({ code, message: '' }));
  const tell = (lists: ScanData['lists']) => assemble({ lists, unconfirmed: [7] }).failure?.code;
  expect(tell({ failure, visibility: { guestsHidden, storagesHidden } })).toBe('blind');
  expect(tell({ failure, visibility: { storagesHidden } })).toBe('FORBIDDEN');
  expect(tell({ visibility: { storagesHidden } })).toBe('hidden');
  const nodes = [node('pve1', { failure }), node('pve2')];
  const seen = assemble({ nodes, lists: { visibility: { guestsHidden } } }).nodes;
  expect(seen.map((one) => [one.listed, one.failure?.code])).toEqual([
    [false, 'FORBIDDEN'],
    [false, 'blind'],
  ]);
});
