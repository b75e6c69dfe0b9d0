/** What follows for each guest from its row in the lists and from its configuration. */
import { describe, expect, it } from 'vitest';
import { assembleObservation, type Collected } from '../../../src/inventory/observe/assemble-observation.ts';
import type { GuestKnowledge } from '../../../src/inventory/observe/observe-guests.ts';
import { createTemplateCache } from '../../../src/inventory/observe/template-cache.ts';
import type { GuestResource } from '../../../src/proxmox/endpoints/cluster-resources.ts';
import { node, template } from '../../features/replication/plan/support/observed.ts';

const fault = { code: 'FORBIDDEN', message: 'no' };
const details = template({ vmid: 100, node: 'pve1' }).details;
const config = { fingerprint: '', readAt: 0, name: 'read', tags: [] };

function row(more: Partial<GuestResource> = {}): GuestResource {
  return { kind: 'qemu', vmid: 100, node: 'pve1', status: 'stopped', tags: [], ...more };
}

function assemble(more: Partial<Collected> & { guests?: GuestResource[] }) {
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
    knowledge: [],
    unseen: [],
    known: new Set(),
    free: [],
    doubtful: [],
    cache: createTemplateCache(),
    ...rest,
  });
}

/** What is made of one guest that the store knows as a template, or does not. */
function judge(one: GuestKnowledge, known: number[] = []) {
  const found = assemble({ knowledge: [one], known: new Set(known) });
  const [seen] = found.templates;
  const { gone, complete, nodes } = found;
  return { template: seen && [seen.name, seen.seen], gone, complete, listed: nodes.map((n) => n.listed) };
}

const good = { gone: [], complete: true, listed: [true, true] };

describe('a guest', () => {
  it.each<[string, GuestKnowledge, number[], object]>([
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
      { row: row({ template: true, name: 'listed' }), fault },
      [100],
      { template: ['listed', false], complete: false },
    ],
    [
      'that cannot be read is one by the store where the lists say nothing',
      { row: row(), fault },
      [100],
      { template: ['VM 100', false], complete: false },
    ],
    [
      'that cannot be read is none by the lists',
      { row: row({ template: false }), fault },
      [100],
      { complete: false },
    ],
    [
      'that cannot be read and is not known makes its node doubtful',
      { row: row(), fault },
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
    const { guests } = assemble({ guests: [one], knowledge: [{ row: one, read: { ...config, details } }] });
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
  const found = assemble({ doubtful: [7, 9], free: [12, 11] });
  expect(found).toMatchObject({ complete: false, gone: [11, 12], fault: { code: 'LIST_CUT' } });
  expect(found.fault?.message).toContain('7, 9');
  expect(assemble({})).toMatchObject({ complete: true, fault: undefined });
});

it('of several faults the gravest is told', () => {
  const [blind, hidden] = ['blind', 'hidden'].map((code) => ({ code, message: '' }));
  const tell = (lists: Collected['lists']) => assemble({ lists, doubtful: [7] }).fault?.code;
  expect(tell({ fault, sight: { blind, hidden } })).toBe('blind');
  expect(tell({ fault, sight: { hidden } })).toBe('FORBIDDEN');
  expect(tell({ sight: { hidden } })).toBe('hidden');
  const nodes = [node('pve1', { fault }), node('pve2')];
  const seen = assemble({ nodes, lists: { sight: { blind } } }).nodes;
  expect(seen.map((one) => [one.listed, one.fault?.code])).toEqual([
    [false, 'FORBIDDEN'],
    [false, 'blind'],
  ]);
});
