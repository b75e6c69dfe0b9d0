import { expect, test } from 'vitest';
import { planAdoption } from '../../../../src/features/replication/plan/adoption.ts';
import type { Marker } from '../../../../src/inventory/lineage/marker.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { templateRow } from '../../../inventory/support/template-row.ts';

const inherited: Marker = {
  kind: 'replica',
  vmid: 100,
  source: 9000,
  generation: 'g1',
  build: 'b1',
  token: 't1',
};
const row = templateRow({ vmid: 151, integrity: 'UNVERIFIED' });
const confirmed = { asCopy: true, confirm: '151' };
const gone = { state: 'MISSING' } as const;

/** Adopts template 151, whose notes come from replica 100. */
function adopt(choice: Partial<Parameters<typeof planAdoption>[0]>, replica: Partial<TemplateRow>) {
  const claim = { vmid: 151, name: 'clone', template: true, identity: 'i2', generation: 'g2', inherited };
  const rows = [
    row,
    templateRow({ vmid: 100, isReplica: true, sourceVmid: 9000, buildId: 'b1', ...replica }),
  ];
  return planAdoption({ row, claim, rows, token: 't2', now: new Date(0), ...choice });
}

test.each([
  ['ADOPTION_NOT_POSSIBLE', 'the replica exists', confirmed, {}],
  [
    'ADOPTION_NOT_POSSIBLE',
    'the replica became the original',
    confirmed,
    { isReplica: false, sourceVmid: null },
  ],
  [
    'ADOPTION_NOT_POSSIBLE',
    'the replica is unverified',
    confirmed,
    { integrity: 'UNVERIFIED', sourceVmid: null, buildId: null },
  ],
  ['ADOPTION_NOT_POSSIBLE', 'no role is chosen', { confirm: '151' }, gone],
  ['ADOPTION_NOT_POSSIBLE', 'both roles are chosen', { ...confirmed, asOriginal: true }, gone],
  ['CONFIRMATION_NEEDED', 'the confirmation is missing', { asCopy: true }, gone],
  ['CONFIRMATION_NEEDED', 'another VMID is confirmed', { asCopy: true, confirm: '100' }, gone],
] as const)('adoption as a copy fails with %s if %s', (code, _condition, choice, replica) => {
  expect(() => adopt(choice, replica)).toThrow(expect.objectContaining({ code }));
});

test.each([
  ['the replica is gone', gone],
  ["another template has the replica's VMID", { sourceVmid: 9001, buildId: 'b2' }],
])('a confirmed adoption as a copy succeeds if %s', (_condition, replica) => {
  expect(adopt(confirmed, replica).columns).toMatchObject({ isReplica: true, sourceVmid: 9000 });
});
