import { expect, it } from 'vitest';
import { resolveLineage } from '../../../src/inventory/lineage/lineage.ts';
import {
  formatMarker,
  parseMarker,
  parseTransitMarker,
  type Marker,
} from '../../../src/inventory/lineage/marker.ts';
import { template } from '../../features/replication/plan/support/observed.ts';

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
  const replica = template({
    vmid: 702,
    name: 't9000-replica',
    node: 'pve2',
    marker: { source: 700, generation: '1'.repeat(16) },
  });
  const lineages = resolveLineage({
    templates: [arrival(700, 1), arrival(701, 2), replica],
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
