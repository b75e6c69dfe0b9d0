import { expect, test } from 'vitest';
import { findBaseCopyStandIn } from '../../../../src/features/removals/plan/base-copies.ts';
import type { TemplateRow } from '../../../../src/inventory/template-rows.ts';
import { baseRow, copyRow, earlierCopyRow as earlier } from '../../../inventory/support/class-rows.ts';

/** Nothing is known about pve4. */
const nodes = ['pve1', 'pve2', 'pve3'].map((name) => ({ name, state: 'ONLINE' as const }));
const availability = { quorate: true, nodes, storages: [] };

const base = baseRow();
const later = new Date(5);
const rebuilt = baseRow({ discoveredAt: later, history: 'CONVERTED' });
const successor = copyRow(602);
const kept = (change: Partial<TemplateRow> = {}) => earlier(503, { state: 'ORPHANED', ...change });

function findStandIn(copy: TemplateRow, others: TemplateRow[]): number | undefined {
  return findBaseCopyStandIn(copy, { templates: [copy, ...others], availability })?.vmid;
}

test.each<[string, TemplateRow, TemplateRow[], number]>([
  ['has old settings', copyRow(502, { integrity: 'OUTDATED' }), [base, successor], 410],
  ['is beside its base', copyRow(501), [base], 410],
  ['has lost a disk', copyRow(502, { integrity: 'DISK_MISSING' }), [base, successor], 410],
  ['has a rebuilt base', earlier(502), [rebuilt, successor], 410],
  ['has the disks of the kept copy', earlier(502), [base, successor, kept()], 503],
])('a replaced copy may go if it %s', (_title, copy, others, vmid) => {
  expect(findStandIn(copy, others)).toBe(vmid);
});

test.each<[string, TemplateRow, TemplateRow[]]>([
  ['it has no successor', copyRow(502), [base, copyRow(603)]],
  ['its base is gone', copyRow(502), [successor]],
  ['its base has no order', copyRow(502), [baseRow({ replicate: false }), successor]],
  ['its base has lost a disk', copyRow(502), [baseRow({ integrity: 'DISK_MISSING' }), successor]],
  ['its base is out of reach', copyRow(502), [baseRow({ node: 'pve4' }), successor]],
  ['it is an orphan', earlier(502, { state: 'ORPHANED' }), [base, successor, kept()]],
  ['no scan has tied it to the rebuilt base', earlier(502, { state: 'PRESENT' }), [rebuilt, successor]],
  ['its base was restored from a backup', earlier(502), [{ ...rebuilt, history: 'RESTORED' }, successor]],
  ['nothing proves that its base was rebuilt', earlier(502), [{ ...rebuilt, history: 'UNKNOWN' }, successor]],
  ['it is damaged, but the last one', earlier(502, { integrity: 'DISK_MISSING' }), [base, successor]],
  ['it is the last copy of earlier disks', earlier(502), [base, successor]],
  ['the other copy may be removed too', earlier(502), [base, successor, earlier(503)]],
  ['the kept copy is out of reach', earlier(502), [base, successor, kept({ node: 'pve4' })]],
  ['the kept copy was edited', earlier(502), [base, successor, kept({ integrity: 'MODIFIED' })]],
  ['the kept copy was reopened', earlier(502), [base, successor, kept({ reopenedAt: later })]],
  [
    'the kept copy has another generation',
    earlier(502),
    [base, successor, kept({ sourceGeneration: 'older' })],
  ],
  [
    'the kept copy was replaced at another time',
    earlier(502),
    [base, successor, kept({ replacedAt: later })],
  ],
])('a copy stays if %s', (_title, copy, others) => {
  expect(findStandIn(copy, others)).toBeUndefined();
});
