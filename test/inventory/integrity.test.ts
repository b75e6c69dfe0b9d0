import { assert, expect, test } from 'vitest';
import type { TrustRule } from '../../src/domain/trust.ts';
import { toDriftColumns } from '../../src/inventory/drift.ts';
import { assessIntegrity, type IntegrityRow } from '../../src/inventory/integrity.ts';
import type { Lineage } from '../../src/inventory/lineage/lineage.ts';
import { readProfile } from '../../src/inventory/lineage/profile.ts';
import type { ObservedTemplate } from '../../src/inventory/observation.ts';
import { digestSettings, readSettings, writeBaselineNote } from '../../src/inventory/settings.ts';
import { observe, template } from '../features/replication/plan/support/observed.ts';

type Config = Record<string, string>;

const disk = { scsi0: 'thin:base-100-disk-0,size=10G' };
const config = { ...disk, memory: '1024' };
const edited = { ...config, memory: '512' };
const settingsBaseline = digestSettings(readSettings(config));

interface Situation {
  /** The configuration of original 9000, or null if the original was deleted. */
  source?: Config | null;
  pool?: string;
  /** The configuration of replica 100. */
  copy?: Config;
  copyDetails?: Partial<ObservedTemplate['details']>;
  /** The row of the replica, or null if the database was lost. */
  row?: Partial<IntegrityRow> | null;
  lineage?: Partial<Lineage>;
  trust?: TrustRule;
}

/** Returns the integrity of the original and of the replica. */
function assess({ source = config, copy = config, copyDetails, pool, row, lineage, trust }: Situation) {
  const { details, ...replica } = template({
    vmid: 100,
    node: 'pve2',
    config: copy,
    marker: { source: 9000 },
  });
  assert(details);
  const observed = { ...replica, details: { ...details, ...copyDetails } };
  const templates = [
    ...(source ? [template({ vmid: 9000, node: 'pve1', config: source, more: { pool } })] : []),
    observed,
  ];
  const context = {
    observation: observe({ templates, trust }),
    templatesByVmid: new Map(templates.map((item) => [item.vmid, item])),
    rows: new Map(row === null ? [] : [[100, { vmid: 100, name: replica.name, settingsBaseline, ...row }]]),
    lineages: new Map<number, Lineage>([
      [9000, { role: 'original', marked: false }],
      [100, { role: 'replica', marked: true, sourceVmid: 9000, ...lineage }],
    ]),
  };
  const recorded = toDriftColumns(observed, context);
  return { original: assessIntegrity(9000, context), replica: assessIntegrity(100, context), recorded };
}

const lost = { row: null, copyDetails: { description: writeBaselineNote('', readSettings(config)) } };

test.each<[string, string, Situation]>([
  ['VERIFIED', 'nothing changed', {}],
  ['VERIFIED', 'only the tags of the original changed', { source: { ...config, tags: 'gold' } }],
  ['OUTDATED', 'the original was edited', { source: edited }],
  ['OUTDATED', 'the original was edited and the database lost', { source: edited, ...lost }],
  [
    'OUTDATED',
    'the original gained a cloud-init drive',
    { source: { ...config, ide2: 'thin:vm-9000-cloudinit,media=cdrom' } },
  ],
  ['MODIFIED', 'the replica was edited', { copy: edited }],
  ['MODIFIED', 'the replica was edited and the database lost', { copy: edited, ...lost }],
  ['MODIFIED', 'both were edited', { copy: edited, source: { ...config, ciuser: 'new' } }],
  [
    'MODIFIED',
    'both were edited and the database lost',
    { copy: edited, source: { ...config, ciuser: 'new' }, ...lost },
  ],
  ['MODIFIED', 'they differ and no baseline is known', { source: edited, row: null }],
  ['MODIFIED', 'the replica was edited and the original deleted', { copy: edited, source: null }],
  ['VERIFIED', 'the edit was accepted', { copy: edited, row: { editDecision: 'ACCEPTING' } }],
  ['VERIFIED', 'it belongs to a class', { source: edited, lineage: { classId: 1 } }],
  ['DISK_MISSING', 'its disk was detached', { copy: { memory: '1024' } }],
  ['DISK_MISSING', 'its volume was deleted', { copyDetails: { missingDisks: ['scsi0'] } }],
])('a replica is %s if %s', (integrity, _change, situation) => {
  expect(assess(situation).replica.integrity).toBe(integrity);
});

test.each<[string, string, Situation]>([
  ['VERIFIED', 'nothing changes', {}],
  ['MODIFIED', 'it is edited again', { copy: { ...config, memory: '256' } }],
  ['MODIFIED', 'the original is edited', { source: { ...config, memory: '256' } }],
])('a replica with accepted edits is %s if %s', (integrity, _change, later) => {
  const { recorded } = assess({ copy: edited, row: { editDecision: 'ACCEPTING' } });
  expect(assess({ copy: edited, row: recorded, ...later }).replica.integrity).toBe(integrity);
});

test('an original whose disks were detached is not a new build', () => {
  const lineage = { sourceProfile: readProfile({ vmid: 9000, name: 't9000', dataDisks: 1 }) };
  expect(assess({ source: { memory: '1024' }, lineage }).original.integrity).toBe('DISK_MISSING');
});

test('an original without a disk is intact if no template of its name has had one', () => {
  expect(assess({ source: { memory: '1024' } }).original.integrity).toBe('VERIFIED');
});

const byRange = { pools: [], vmidRanges: [{ first: 9000, last: 9099 }] };
const byPool = { pools: ['templates'], vmidRanges: [] };

test.each<[string, Situation, string, string]>([
  ['in a trusted VMID range', { trust: byRange }, 'VERIFIED', 'VERIFIED'],
  ['in a trusted pool', { trust: byPool, pool: 'templates' }, 'VERIFIED', 'VERIFIED'],
  ['in another pool', { trust: byPool, pool: 'students' }, 'UNTRUSTED', 'UNTRUSTED'],
  ['in no pool', { trust: byPool }, 'UNTRUSTED', 'UNTRUSTED'],
  [
    'that is untrusted and reuses the VMID',
    { trust: byPool, lineage: { sourceReused: true } },
    'UNTRUSTED',
    'VERIFIED',
  ],
])('the trust in an original %s, and in the replica', (_name, situation, original, replica) => {
  expect(assess(situation)).toMatchObject({
    original: { integrity: original },
    replica: { integrity: replica },
  });
});

test.each(['VERIFIED', 'UNTRUSTED'] as const)(
  'a replica stays %s after its original is deleted',
  (integrity) => {
    expect(assess({ trust: byPool, source: null, row: { integrity } }).replica.integrity).toBe(integrity);
  },
);
