import { describe, expect, it } from 'vitest';
import { resolveLineage } from '../../../src/inventory/lineage/lineage.ts';
import {
  formatMarker,
  parseMarker,
  parseTransitMarker,
  type Marker,
} from '../../../src/inventory/lineage/marker.ts';
import type { ObservedTemplate } from '../../../src/inventory/observation.ts';
import { reconcileTemplates } from '../../../src/inventory/record/template-changes.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { observe, template } from '../../features/replication/plan/support/observed.ts';
import { templateRow } from '../support/template-row.ts';

const marker: Marker = {
  kind: 'link-copy',
  vmid: 700,
  source: 9000,
  generation: 'ab12cd34ab12cd34',
  transfer: { from: 'north', to: 'south', via: 105, at: 1_766_290_000 },
  token: 'k3J_9-x',
};

it('a transfer marker identifies the copied guest in both clusters', () => {
  const line = formatMarker(marker);
  expect(line).toContain(' kind=arrival ');
  expect(line).toContain(' from=north to=south via=105 at=1766290000 token=');
  expect(parseMarker(line, 700)).toEqual(marker);
  expect(parseMarker(line, 105)).toBeUndefined();
  expect(parseTransitMarker(line, { vmid: 105, clusterId: 'north' })).toEqual({ ...marker, kind: 'transit' });
  expect(parseTransitMarker(line, { vmid: 105, clusterId: 'south' })).toBeUndefined();
  expect(parseTransitMarker(line, { vmid: 700, clusterId: 'north' })).toBeUndefined();
});

const arrival = (vmid: number, at: number) =>
  template({
    vmid,
    node: 'pve1',
    marker: { ...marker, vmid, transfer: { from: 'north', to: 'south', via: 105, at } },
  });

it('resolveLineage treats the newest transferred copy as the original of older copies', () => {
  const outdated = template({
    vmid: 702,
    name: 't9000-replica',
    node: 'pve2',
    marker: { source: 700, generation: '1'.repeat(16) },
  });
  const lineages = resolveLineage({
    at: 0,
    templates: [arrival(700, 1), arrival(701, 2), outdated],
    rows: [],
    nodes: [],
  });
  const { generation } = marker;
  expect(lineages.get(701)).toMatchObject({
    role: 'original',
    origin: { clusterId: 'north', vmid: 9000, generation, at: 2 },
  });
  expect(lineages.get(700)).toMatchObject({ role: 'replica', sourceVmid: 701, sourceGeneration: generation });
  expect(lineages.get(702)).toMatchObject({
    role: 'replica',
    sourceVmid: 701,
    sourceGeneration: '1'.repeat(16),
  });
});

const [build, otherBuild] = ['b'.repeat(16), 'c'.repeat(16)];

function linkCopy(vmid: number, { at = vmid, content = build, config }: LinkCopyInput = {}) {
  const transfer = { from: 'north', to: 'south', via: 105, at };
  const own = { ...marker, vmid, generation: content, build: content, transfer };
  return template({ vmid, node: 'pve1', config, marker: own });
}

interface LinkCopyInput {
  at?: number;
  content?: string;
  config?: Record<string, string>;
}

const first = linkCopy(700);
const copied = { source: 700, generation: first.details?.generation, build };
const replica = template({ vmid: 702, name: 't9000-replica', node: 'pve2', marker: copied });
const recreated = linkCopy(700, { at: 800, config: { scsi0: 'local:700/base-700-disk-1.raw,size=10G' } });
const diskless = linkCopy(700, { config: { smbios1: 'uuid=700' } });
const transferred = { sourceClusterId: 'north', sourceVmid: 9000, sourceGeneration: build, buildId: build };

/** What the database may remember of link copy 700, which must not matter. */
const histories: Record<string, TemplateRow[]> = {
  lost: [],
  'from before the change': [templateRow({ id: 1, vmid: 700, name: 't9000', ...transferred })],
  'from after a renewal': [
    templateRow({ id: 1, vmid: 700, isReplica: true, sourceVmid: 701, sourceGeneration: build }),
  ],
};

describe.each(Object.entries(histories))('with a database that is %s', (_history, rows) => {
  it.each<[string, ObservedTemplate[], number, string]>([
    ['is unchanged', [first], 700, 'PRESENT'],
    ['has lost its disk', [diskless], 700, 'PRESENT'],
    ['has lost its disk and was transferred again', [diskless, linkCopy(701)], 701, 'OUTDATED'],
    ['was deleted', [], 700, 'ORPHANED'],
    ['was deleted and transferred again', [linkCopy(701)], 701, 'OUTDATED'],
    ['was transferred again to the same VMID', [recreated], 700, 'OUTDATED'],
    [
      'gave its VMID to another template',
      [template({ vmid: 700, node: 'pve1', config: {} }), linkCopy(701)],
      701,
      'OUTDATED',
    ],
    ['was deleted before another build arrived', [linkCopy(701, { content: otherBuild })], 700, 'ORPHANED'],
  ])('a scan follows a replica whose link copy %s', (_case, others, sourceVmid, state) => {
    const observation = observe({
      templates: [...others, replica],
      gone: others.some(({ vmid }) => vmid === 700) ? [] : [700],
      trust: { pools: [], vmidRanges: [{ first: 9000, last: 9999 }] },
    });
    const context = { host: 'south', classes: [], clusterIds: new Set(['north']) };
    const { creates } = reconcileTemplates({ ...context, observation, rows });
    expect(creates.find(({ vmid }) => vmid === 702)).toMatchObject({ sourceVmid, state });
  });
});

it('a deleted link copy does not replace an older one', () => {
  const rows = [{ ...templateRow({ vmid: 701, ...transferred }), copiedAt: new Date(900_000) }];
  const lineages = resolveLineage({ at: 0, templates: [first], rows, nodes: [], gone: [701] });
  expect(lineages.get(700)?.role).toBe('original');
});

it('the recorded build of a replica counts even if its marker has another one', () => {
  const mislabeled = template({ vmid: 702, node: 'pve2', marker: { ...copied, build: copied.generation } });
  const rows = [templateRow({ vmid: 702, generation: mislabeled.details?.generation, buildId: build })];
  const lineages = resolveLineage({ at: 0, templates: [linkCopy(701), mislabeled], rows, nodes: [] });
  expect(lineages.get(702)?.sourceVmid).toBe(701);
});
