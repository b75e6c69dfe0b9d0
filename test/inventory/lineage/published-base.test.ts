import { describe, expect, it } from 'vitest';
import { planAdoption } from '../../../src/features/replication/plan/adoption.ts';
import type { Marker } from '../../../src/inventory/lineage/marker.ts';
import { formatPublishedGeneration } from '../../../src/inventory/lineage/publication.ts';
import type { ObservedTemplate } from '../../../src/inventory/observation.ts';
import { hashClaim, proveTemplate, type LineageClaim } from '../../../src/inventory/proof/rules.ts';
import { reconcileTemplates } from '../../../src/inventory/record/template-changes.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { observe, template } from '../../features/replication/plan/support/observed.ts';
import { templateRow } from '../support/template-row.ts';

const generation = formatPublishedGeneration(2, 'token');
const marker: Marker = { kind: 'class-base', vmid: 101, source: 100, generation, classId: 5, token: 't1' };
const lineage = { isReplica: true, isClassTemplate: true, sourceVmid: 100, sourceGeneration: generation };
const original = template({ vmid: 100, node: 'pve1' });
const base = template({ vmid: 101, node: 'pve2', marker });
const stored = [
  templateRow({ generation: original.details?.generation, buildId: original.details?.generation }),
  templateRow({ id: 2, vmid: 101, ...lineage, generation: base.details?.generation, buildId: generation }),
];

/** Returns the row of a template after a scan. */
function scan(vmid: number, templates: ObservedTemplate[], rows: TemplateRow[]) {
  const gone = templates.some((item) => item.vmid === 100) ? [] : [100];
  const ids = {
    classes: [{ id: 5, state: 'READY', markerKey: 'k5' }] as const,
    clusterIds: new Set(['lab']),
  };
  const observation = observe({ at: 1000, templates, gone });
  const { creates, updates } = reconcileTemplates({ observation, rows, host: 'host', ...ids });
  const row = rows.find((item) => item.vmid === vmid);
  const written =
    creates.find((item) => item.vmid === vmid) ?? updates.find(({ id }) => id === row?.id)?.columns;
  return { ...row, ...written };
}

describe.each<[string, ObservedTemplate[]]>([
  ['is unchanged', [original]],
  ['was rebuilt', [template({ vmid: 100, node: 'pve1', config: { smbios1: 'uuid=new' } })]],
  ['is gone', []],
  ['lost its VMID to another template', [template({ vmid: 100, node: 'pve1', name: 'other', config: {} })]],
])('if the original %s, a published base keeps its own content', (_change, originals) => {
  it.each<[string, ObservedTemplate, TemplateRow[]]>([
    ['with its row', base, stored],
    ['after a lost database', base, []],
    ['without its notes', template({ vmid: 101, node: 'pve2' }), stored],
    ['on an offline node', { ...base, isRead: false }, stored],
  ])('%s', (_condition, observed, rows) => {
    expect(scan(101, [...originals, observed], rows)).toMatchObject({
      ...lineage,
      state: 'PRESENT',
      integrity: 'VERIFIED',
      buildId: generation,
    });
  });
});

it.each([
  ['stays with its class', 5],
  ['does not join a new class that has the same ID after a lost database', null],
])('a published base %s', (_rule, classId) => {
  const rows = stored.map((row) => (row.vmid === 101 ? { ...row, classId } : row));
  expect(scan(101, [original, base], rows)).toMatchObject({ classId });
});

it('a disk that the teacher added does not make a diskless original look damaged', () => {
  const diskless = template({ vmid: 100, node: 'pve1', config: { smbios1: 'uuid=100' } });
  expect(scan(100, [diskless, base], [])).toMatchObject({ integrity: 'VERIFIED' });
});

const claim: LineageClaim = {
  vmid: 101,
  name: 'base',
  template: true,
  identity: 'i1',
  generation: 'g1',
  marker,
};
const clone: LineageClaim = { ...claim, vmid: 150, marker: undefined, inherited: marker };

it("a clone of a published base is unverified, even if it has a legacy replica's name on first use", () => {
  const named = { ...clone, name: 't100-replica-pve2', legacySource: 100 };
  expect(proveTemplate(named, { steps: [], pin: hashClaim(named) })).toEqual({
    evidence: 'none',
    problem: expect.any(String),
  });
});

it('an unverified published base has its own reason, so that no remedy adopts it as an original', () => {
  expect(proveTemplate(claim, { steps: [] })).toMatchObject({
    evidence: 'none',
    problemCode: 'PUBLICATION_UNVERIFIED',
  });
});

describe('adoption', () => {
  const unverified = templateRow({ vmid: 101, integrity: 'UNVERIFIED' });
  const verified = templateRow({ vmid: 101, ...lineage });
  const asCopy = { asCopy: true, confirm: '150' };
  const common = { rows: [], token: 't2', now: new Date(0) };

  it.each([
    ['a published base into an original', verified, claim, { asOriginal: true }],
    [
      'a published base without notes into an original',
      verified,
      { ...claim, marker: undefined },
      { asOriginal: true },
    ],
    ['an unverified published base into an original', unverified, claim, { asOriginal: true }],
    ['an unverified published base into anything without a choice', unverified, claim, {}],
    ['a clone of a published base into a replica', { ...unverified, vmid: 150 }, clone, asCopy],
  ])('does not turn %s', (_case, row, claimed, choice) => {
    expect(() => planAdoption({ ...common, row, claim: claimed, ...choice })).toThrow(
      expect.objectContaining({ code: 'ADOPTION_NOT_POSSIBLE' }),
    );
  });

  it('accepts an unverified published base as what it is', () => {
    expect(planAdoption({ ...common, row: unverified, claim, asCopy: true })).toMatchObject({
      columns: { ...lineage, integrity: 'VERIFIED', buildId: generation },
      marker: { ...marker, guest: 'i1' },
    });
  });
});
