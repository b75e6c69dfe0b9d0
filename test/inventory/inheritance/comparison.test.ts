import { describe, expect, test } from 'vitest';
import {
  listUnrelatedDifferences,
  checkInheritance,
  updateRecord,
  type ExpectedInheritance,
} from '../../../src/inventory/inheritance/comparison.ts';
import {
  digestFirewall,
  digestPassword,
  type InheritanceRecord,
} from '../../../src/inventory/inheritance/values.ts';
import type { ObservedStorage } from '../../../src/inventory/observation.ts';

type Values = Record<string, string | undefined>;
type Row = Parameters<typeof checkInheritance>[1];

function has(changes: Values = {}): InheritanceRecord {
  const all = Object.entries({ firewall: 'open', cipassword: '', lxc: '', ide2: '', ...changes });
  const known = all.flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const]));
  return { values: Object.fromEntries(known), isos: [] };
}

const check = (copy: InheritanceRecord, expected?: ExpectedInheritance, row: Row = {}) =>
  checkInheritance(copy, row, expected)?.integrity ?? 'VERIFIED';

describe('a digest', () => {
  const outdated = { integrity: 'OUTDATED', integrityCode: 'NEEDS_NEW_COPY' } as const;

  test.for<[string, Values, Values, Row, string]>([
    ['is equal', {}, {}, outdated, 'VERIFIED'],
    ['of the firewall differs', {}, { firewall: 'closed' }, {}, 'OUTDATED'],
    ['of raw lines is new', {}, { lxc: 'lines' }, {}, 'OUTDATED'],
    ['of the password differs', { cipassword: 'old' }, { cipassword: 'new' }, {}, 'OUTDATED'],
    ['of the password is gone, which an update handles', { cipassword: 'old' }, {}, {}, 'VERIFIED'],
    ['of the original is unknown', {}, { firewall: undefined }, {}, 'VERIFIED'],
    ['of the copy is unknown', { firewall: undefined }, {}, {}, 'VERIFIED'],
    ['is unknown after a difference', {}, { firewall: undefined }, outdated, 'OUTDATED'],
    [
      'differs from a copy with accepted edits',
      {},
      { firewall: 'closed' },
      { editDecision: 'ACCEPTED' },
      'MODIFIED',
    ],
  ])('%s', ([, copy, original, row, integrity]) => {
    expect(check(has(copy), has(original), row)).toBe(integrity);
  });

  test('of a copy without an original shows an edit until it is undone', () => {
    const record = updateRecord(has({ cipassword: 'old' }));
    const edited = updateRecord({ ...record, ...has({ cipassword: 'mine' }) });
    expect([record, edited, { ...edited, ...has({ cipassword: 'old' }) }].map((copy) => check(copy))).toEqual(
      ['VERIFIED', 'MODIFIED', 'VERIFIED'],
    );
  });

  test('that a transfer has changed matches until either side is edited', () => {
    const copy = updateRecord({ ...has({ firewall: 'shortened' }), copiedFrom: { firewall: 'open' } });
    expect([
      check(copy, has()),
      check(copy, has({ firewall: 'closed' })),
      check({ ...copy, ...has({ firewall: 'mine' }) }, has()),
    ]).toEqual(['VERIFIED', 'OUTDATED', 'OUTDATED']);
  });

  test('that was accepted matches until the edits are discarded', () => {
    const copy = updateRecord(has({ firewall: 'mine' }), { editDecision: 'ACCEPTING' }, has());
    expect(check(copy, has(), { editDecision: 'ACCEPTED' })).toBe('VERIFIED');
    expect(check(copy, has(), { editDecision: 'RESTORING' })).toBe('OUTDATED');
  });

  test('of a hash stands for a plain password only across a link, and only for the first one', () => {
    const copy = has({ cipassword: digestPassword('$5$salt$hash') });
    const first = has({ cipassword: digestPassword('first') });
    const record = updateRecord(copy, {}, { ...first, isRemote: true });
    const second = { ...has({ cipassword: digestPassword('second') }), isRemote: true };
    expect([check(copy, first), check(copy, { ...first, isRemote: true }), check(record, second)]).toEqual([
      'OUTDATED',
      'VERIFIED',
      'OUTDATED',
    ]);
  });
});

describe("an empty drive, while the original's has an ISO", () => {
  const iso = {
    drive: 'ide2',
    storage: 'isos',
    volume: 'isos:iso/live.iso',
    size: 1024,
    isInBootOrder: true,
  };
  const storage = { node: 'pve2', name: 'isos', type: 'dir', shared: false, content: ['iso'], active: true };

  test.for<[string, Partial<ObservedStorage>, { isInBootOrder?: boolean; isRemote?: boolean }, string]>([
    ['on shared storage', { shared: true }, { isInBootOrder: false }, 'OUTDATED'],
    ['on shared storage that the node cannot reach', { shared: true, active: false }, {}, 'VERIFIED'],
    ["on another cluster's shared storage", { shared: true, isos: [] }, { isRemote: true }, 'VERIFIED'],
    ['that the node has too', { isos: [iso] }, {}, 'OUTDATED'],
    ['outside the boot order', { isos: [iso] }, { isInBootOrder: false }, 'VERIFIED'],
    ['that has another size on the node', { isos: [{ ...iso, size: 1 }] }, {}, 'VERIFIED'],
    ['on a storage that the node lacks', { name: 'other', isos: [iso] }, {}, 'VERIFIED'],
  ])('%s', ([, changes, { isInBootOrder = true, isRemote }, integrity]) => {
    const { values } = has({ ide2: iso.volume });
    const expected = {
      values,
      isos: [{ ...iso, isInBootOrder }],
      isRemote,
      storages: [{ ...storage, ...changes }],
    };
    expect(check(has(), expected)).toBe(integrity);
  });
});

test('a firewall has the same digest after Proxmox has rewritten it in another cluster', () => {
  const [first, second] = [{ cidr: '192.0.2.1' }, { cidr: '192.0.2.2', nomatch: 1 }];
  const rule = { type: 'in', action: 'ACCEPT', source: 'dc/office', enable: 1 };
  const build = (fields: object, entries: { cidr: string }[]) =>
    digestFirewall({
      options: {},
      rules: [{ ...rule, ...fields }],
      aliases: [],
      ipsets: [{ name: 'set', entries }],
    });
  const sent = build({ ipversion: 4, digest: 'a' }, [second, first, second]);
  expect(build({ errors: { source: 'no such alias' }, digest: 'b' }, [first, second])).toBe(sent);
  expect(build({ enable: 0 }, [first, second])).not.toBe(sent);
});

test.each<[Record<string, string>, Record<string, string>, string[]]>([
  [{ firewall: 'a', lxc: '' }, { firewall: 'b', lxc: 'c' }, ['firewall', 'lxc']],
  [{ firewall: 'a' }, {}, []],
  [{ cipassword: 'a' }, { cipassword: '' }, ['cipassword']],
  [{ cipassword: 'plain:a' }, { cipassword: 'plain:b' }, ['cipassword']],
  [{ cipassword: 'a' }, { cipassword: 'b' }, []],
  [{ cipassword: 'plain:a' }, { cipassword: 'b' }, []],
])('the unrelated guests %j and %j differ in %j', (first, second, keys) => {
  expect(listUnrelatedDifferences(first, second)).toEqual(keys);
});

test.for<[Record<string, string | number>, string]>([
  [{ enable: 0 }, 'VERIFIED'],
  [{ enable: '0', dhcp: 0, macfilter: 1, policy_in: 'DROP', log_level_in: 'nolog', digest: 'a' }, 'VERIFIED'],
  [{ enable: 1 }, 'OUTDATED'],
  [{ enable: 0, policy_in: 'ACCEPT' }, 'OUTDATED'],
])('between no firewall file and one with the options %j, a copy is %s', ([options, integrity]) => {
  const empty = { options: {}, rules: [], aliases: [], ipsets: [] };
  const none = has({ firewall: digestFirewall(empty) });
  const written = has({ firewall: digestFirewall({ ...empty, options }) });
  expect([check(none, written), check(written, none)]).toEqual([integrity, integrity]);
  expect(listUnrelatedDifferences(none.values, written.values)).toEqual(
    integrity === 'VERIFIED' ? [] : ['firewall'],
  );
});
