import { assert, expect, test } from 'vitest';
import { indexOriginals } from '../../../src/inventory/link-originals.ts';
import { compareLinkCopies } from '../../../src/inventory/record/link-copies.ts';
import { digestSettings, readSettings, writeBaselineNote } from '../../../src/inventory/settings.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { templateRow } from '../support/template-row.ts';

type Row = Partial<TemplateRow>;

const settingsOf = (ciuser: string, bridge: string) =>
  readSettings({ ciuser, net0: `virtio,bridge=${bridge}` });

const withPassword = (cipassword: string): Row => ({
  inheritance: JSON.stringify({ values: { cipassword } }),
});

function originalWith(ciuser: string): Row {
  const cards = [{ key: 'net0', bridge: 'vmbr0' }];
  const settings = settingsOf(ciuser, 'vmbr0');
  return { comparedSettings: JSON.stringify({ settings, disks: ['scsi0'], cards, generations: ['efi'] }) };
}

/** @param noted - The user that Template Hub last gave the copy, according to its notes. */
function copyWith(ciuser: string, noted = 'admin'): Row {
  const description = writeBaselineNote('', settingsOf(noted, 'lan'));
  return {
    comparedSettings: JSON.stringify({ settings: settingsOf(ciuser, 'lan'), disks: ['scsi0'], description }),
    settingsBaseline: digestSettings(settingsOf('admin', 'lan')),
  };
}

/** Returns the rows of a link copy, its replica and a replica of an earlier build after the comparison. */
function compare(original: Row, copy: Row): TemplateRow[] {
  const source = {
    vmid: 9000,
    name: 'debian',
    generation: 'one',
    buildId: 'one',
    ...originalWith('admin'),
    ...withPassword('old'),
  };
  const originals = indexOriginals(
    [templateRow({ ...source, ...original })],
    new Map([['lab', { bridge: { '*': 'lan' } }]]),
  );
  const guest = {
    clusterId: 'edge',
    name: 'debian',
    buildId: 'one',
    ...copyWith('admin'),
    ...withPassword('old'),
  };
  const replica = { ...guest, isReplica: true, sourceVmid: 100 };
  const rows = [
    { ...guest, vmid: 100, sourceClusterId: 'lab', sourceVmid: 9000, sourceGeneration: 'one', ...copy },
    { ...replica, vmid: 101 },
    { ...replica, vmid: 102, state: 'OUTDATED' as const },
  ].map((row) => templateRow(row));
  const changes = compareLinkCopies(rows, originals);
  const after = rows.map((row) => ({ ...row, ...changes.find((change) => change.row === row)?.columns }));
  expect(compareLinkCopies(after, originals)).toEqual([]);
  return after;
}

const changed = originalWith('other');
const rebuilt = { ...changed, generation: 'two', buildId: 'two' };
const later = new Date(1000);
const drifted = { integrity: 'OUTDATED' } as const;

test.each<[string, Row, Row, string]>([
  ['nothing changed', {}, {}, 'PRESENT VERIFIED VERIFIED VERIFIED'],
  ['the original changed', changed, {}, 'PRESENT OUTDATED OUTDATED VERIFIED'],
  ['the change was undone', {}, drifted, 'PRESENT VERIFIED VERIFIED VERIFIED'],
  ['the password changed', withPassword('new'), {}, 'PRESENT OUTDATED OUTDATED VERIFIED'],
  ['the copy was edited', {}, copyWith('other'), 'PRESENT MODIFIED VERIFIED VERIFIED'],
  [
    'both got the same edit',
    changed,
    { ...copyWith('other'), integrity: 'MODIFIED' },
    'PRESENT VERIFIED OUTDATED VERIFIED',
  ],
  [
    'a restored original is older than the copy',
    {},
    copyWith('other', 'other'),
    'PRESENT OUTDATED VERIFIED VERIFIED',
  ],
  [
    'the restored original has been scanned',
    changed,
    { ...copyWith('other', 'other'), ...drifted },
    'PRESENT VERIFIED OUTDATED VERIFIED',
  ],
  [
    'the copy is damaged',
    {},
    { comparedSettings: null, integrity: 'DISK_MISSING' },
    'PRESENT DISK_MISSING VERIFIED VERIFIED',
  ],
  ['the original is untrusted', { integrity: 'UNTRUSTED' }, {}, 'PRESENT UNTRUSTED UNTRUSTED UNTRUSTED'],
  ['the original is trusted again', {}, { integrity: 'UNTRUSTED' }, 'PRESENT VERIFIED VERIFIED VERIFIED'],
  [
    'the original is damaged',
    { ...changed, integrity: 'DISK_MISSING' },
    {},
    'PRESENT VERIFIED VERIFIED VERIFIED',
  ],
  ['the original is gone', { ...changed, state: 'MISSING' }, {}, 'PRESENT VERIFIED VERIFIED VERIFIED'],
  [
    'the original has not been scanned',
    { comparedSettings: null },
    drifted,
    'PRESENT OUTDATED VERIFIED VERIFIED',
  ],
  ['the original was rebuilt', rebuilt, {}, 'OUTDATED VERIFIED VERIFIED VERIFIED'],
  ['the original was reopened', { reopenedAt: later }, {}, 'OUTDATED VERIFIED VERIFIED VERIFIED'],
  ['the earlier build returned', {}, { state: 'OUTDATED' }, 'PRESENT VERIFIED VERIFIED VERIFIED'],
  ['another template took the VMID', { ...rebuilt, name: 'alma' }, {}, 'PRESENT VERIFIED VERIFIED VERIFIED'],
  [
    'an adopted replica changed',
    { ...changed, vmid: 500, generation: 'two' },
    {},
    'PRESENT OUTDATED OUTDATED VERIFIED',
  ],
])('a link copy and its replicas if %s', (_, original, copy, expected) => {
  const rows = compare(original, copy);
  assert(rows[0]);
  expect([rows[0].state, ...rows.map(({ integrity }) => integrity)].join(' ')).toBe(expected);
});

test('a link copy and its replica take the equivalent build ID of the original', () => {
  const rows = compare({ buildId: 'efi' }, {});
  expect(rows.slice(0, 2).map(({ buildId }) => buildId)).toEqual(['efi', 'efi']);
});

test('the copies of an untrusted original do not reveal its VMID to the target cluster', () => {
  const details = compare({ integrity: 'UNTRUSTED' }, {}).map(({ integrityDetail }) => integrityDetail);
  expect(details).not.toContain(null);
  expect(details.join()).not.toContain('9000');
});
