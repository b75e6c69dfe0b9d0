import { describe, expect, test } from 'vitest';
import { classifyBaseCopy, type ClassTemplate } from '../../../src/inventory/lineage/base-copy-states.ts';
import type { LineageTemplate } from '../../../src/inventory/lineage/lineage-index.ts';
import { resolveLineage } from '../../../src/inventory/lineage/lineage.ts';
import { template } from '../../features/replication/plan/support/observed.ts';
import { baseRow, copyRow, earlierCopyRow as earlier } from '../support/class-rows.ts';

const base = baseRow();
const later = new Date(5);
const rebuilt = baseRow({ discoveredAt: later, history: 'CONVERTED' });
const successor = copyRow(602);
const kept = { state: 'ORPHANED' } as const;

test.each<[string, ClassTemplate, ClassTemplate[], string]>([
  ['matches its base', copyRow(502), [base], 'PRESENT'],
  ['matches a base without an order', copyRow(502), [baseRow({ replicate: false })], 'PRESENT'],
  ['has lost its base', copyRow(502), [], 'ORPHANED'],
  ['has a base in another class', copyRow(502), [baseRow({ classId: 2 })], 'ORPHANED'],
  ['has lost its class with the database', copyRow(502, { classId: null }), [base], 'ORPHANED'],
  ['was reopened', copyRow(502, { reopenedAt: later }), [base], 'ORPHANED'],
  ['has a base with a new disk of the same size', copyRow(502), [baseRow({ reopenedAt: later })], 'OUTDATED'],
  ['differs from a base without an order', earlier(502), [baseRow({ replicate: false })], 'ORPHANED'],
  [
    'was imported and differs',
    earlier(502, { sourceGeneration: null }),
    [baseRow({ reopenedAt: later })],
    'ORPHANED',
  ],
  ['has a rebuilt base', { ...earlier(502, kept), sourceName: 'net' }, [rebuilt, successor], 'OUTDATED'],
  ['has another base under its VMID', { ...earlier(502), sourceName: 'web' }, [rebuilt], 'ORPHANED'],
  ["does not know its former base's name", earlier(502), [rebuilt], 'ORPHANED'],
  [
    'is the last one from before a restored backup',
    { ...earlier(502), sourceName: 'net' },
    [{ ...rebuilt, history: 'RESTORED' }, successor],
    'ORPHANED',
  ],
  [
    'is the last one from before a base of unknown origin',
    { ...earlier(502), sourceName: 'net' },
    [{ ...rebuilt, history: null }, successor],
    'ORPHANED',
  ],
  [
    'is damaged, but the last one',
    earlier(502, { integrity: 'DISK_MISSING' }),
    [base, successor],
    'ORPHANED',
  ],
  [
    'is damaged, unlike the kept one',
    earlier(502, { ...kept, integrity: 'DISK_MISSING' }),
    [base, successor, earlier(503, kept)],
    'OUTDATED',
  ],
  ['awaits its successor', earlier(502), [base, copyRow(603)], 'OUTDATED'],
  ['has only an edited successor', earlier(502), [base, copyRow(602, { integrity: 'MODIFIED' })], 'OUTDATED'],
  ['is the first with a successor', earlier(502), [base, successor, earlier(493)], 'ORPHANED'],
  ['is beside its base', earlier(501), [base], 'ORPHANED'],
  ['has a shared successor', earlier(502), [base, copyRow(603, { onSharedStorage: true })], 'ORPHANED'],
  ['is kept, and has lost its successor', earlier(502, kept), [base], 'ORPHANED'],
  ['is not the kept one', earlier(502), [base, successor, earlier(503, kept)], 'OUTDATED'],
  [
    'takes over from a damaged one',
    earlier(502),
    [base, successor, earlier(503, { ...kept, integrity: 'DISK_MISSING' })],
    'ORPHANED',
  ],
  [
    'has other disks than the kept one',
    earlier(502),
    [base, successor, earlier(503, { ...kept, replacedAt: later })],
    'ORPHANED',
  ],
])('a copy that %s', (_title, copy, others, state) => {
  expect(classifyBaseCopy(copy, [copy, ...others]).state).toBe(state);
});

describe("a base's standing order during a scan", () => {
  function scanBase(uuid: string, size: string): LineageTemplate {
    const config = { smbios1: `uuid=${uuid}`, scsi0: `local:410/base-410-disk-0.raw,size=${size}` };
    return { vmid: 410, name: 'net', details: template({ vmid: 410, node: 'pve1', config }).details };
  }

  const registered = scanBase('first', '10G');

  /** Returns the state of a copy of `registered`, once a scan finds `scanned` under that base's VMID. */
  function resolveCopy(scanned: LineageTemplate) {
    const { generation, identity } = registered.details ?? {};
    const rows = [
      baseRow({ generation, identity, history: 'CONVERTED' }),
      copyRow(502, { sourceGeneration: generation }),
    ];
    const input = { at: later.getTime(), templates: [scanned], rows, nodes: ['pve1', 'pve2'] };
    return resolveLineage(input).get(502)?.baseCopy;
  }

  test('covers the copies of the same guest, even after a resize', () => {
    expect(resolveCopy(registered)).toEqual({ state: 'PRESENT', baseVmid: 410 });
    expect(resolveCopy(scanBase('first', '20G'))).toMatchObject({ state: 'OUTDATED', baseVmid: 410 });
  });

  // Replication would replace an outdated copy, although nobody has ordered copies of the new guest.
  test('does not pass to another guest with the same VMID and name', () => {
    expect(resolveCopy(scanBase('second', '20G'))).toEqual({ state: 'ORPHANED' });
  });

  test('does not pass to a restored backup', () => {
    expect(resolveCopy({ ...registered, history: 'RESTORED' })).toEqual({ state: 'PRESENT' });
  });
});
