import { describe, expect, test } from 'vitest';
import type { FamilyLookup } from '../../../src/inventory/lineage/successors.ts';
import {
  judgeOriginals,
  type Finding,
  type Permissions,
  type RecordedOriginal,
  type ScannedOriginal,
} from '../../../src/inventory/trust/rules.ts';
import type { Verdict } from '../../../src/inventory/trust/verdict.ts';

const at = 1_800_000_000_000;
const dayMs = 86_400_000;
const ubuntu = { vmid: 500, name: 'ubuntu', kind: 'qemu', tags: [], pool: 'packer' } as const;

const findFamily: FamilyLookup = ({ name }) =>
  name.startsWith('debian-') ? { family: 'debian', version: name, hasRetention: false } : undefined;

/** A limited account can change the guests in `packer` and `tenant`, and guest 600. */
const permissions: Permissions = ({ vmid, pool }) =>
  pool === 'packer' || pool === 'tenant' || vmid === 600 ? ['ci@pve'] : [];

function record(state: Verdict['state'], changes: Partial<RecordedOriginal> = {}): RecordedOriginal {
  const identity = { ...ubuntu, ...changes };
  const isPending = state === 'HELD' || state === 'PROVISIONAL';
  return {
    verdict: { state, pool: identity.pool, ...(isPending && { obstacle: 'unavailable' }) },
    wasInService: state !== 'UNTRUSTED' && state !== 'HELD',
    ...identity,
  };
}

function scan(changes: Partial<ScannedOriginal> = {}): ScannedOriginal {
  const continuity = changes.record ? 'SAME_BUILD' : 'OTHER_GUEST';
  return { ...ubuntu, continuity, isOwn: false, hasReplicas: false, isUnverified: false, ...changes };
}

function toInput(originals: ScannedOriginal[], others: RecordedOriginal[] = []) {
  const records = [...originals.flatMap((original) => original.record ?? []), ...others];
  return { at, originals, records, copyNames: new Set(['ubuntu-replica']), findFamily };
}

function judge(original: ScannedOriginal, others: RecordedOriginal[] = [], finding?: Finding) {
  const verdicts = judgeOriginals(toInput([original], others), finding ? () => finding : permissions);
  return verdicts.get(original.vmid);
}

type Case = [string, Partial<ScannedOriginal>, RecordedOriginal[], Verdict['state']];

const trusted = (changes: Partial<RecordedOriginal> = {}) => record('ACCEPTED', { vmid: 300, ...changes });

describe('a new original', () => {
  test.each<Case>([
    ['that no limited account can change', { pool: 'templates' }, [], 'TRUSTED'],
    ['that a limited account can change', {}, [], 'UNTRUSTED'],
    ['whose pool is unknown', { pool: undefined, isPoolUnknown: true }, [trusted()], 'HELD'],
    ['that Template Hub made', { isOwn: true }, [], 'ACCEPTED'],
    ['whose replicas are in service', { hasReplicas: true }, [], 'INHERITED'],
    ['beside a trusted namesake in its pool', {}, [trusted()], 'INHERITED'],
    ['beside a trusted namesake in another pool', {}, [trusted({ pool: 'tenant' })], 'UNTRUSTED'],
    [
      'in no pool, like its namesake',
      { vmid: 600, pool: undefined },
      [trusted({ pool: undefined })],
      'UNTRUSTED',
    ],
    ['beside an untrusted namesake', {}, [record('UNTRUSTED', { vmid: 300 })], 'UNTRUSTED'],
    ['beside an unverified namesake', {}, [trusted({ wasInService: false })], 'UNTRUSTED'],
    ['beside a namesake without a verdict yet', {}, [record('PROVISIONAL', { vmid: 300 })], 'UNTRUSTED'],
    ['beside a namesake of the other guest type', {}, [trusted({ kind: 'lxc' })], 'UNTRUSTED'],
    ['beside another name in its pool', {}, [trusted({ name: 'alpine' })], 'UNTRUSTED'],
    ['in the pool of its family', { name: 'debian-2' }, [trusted({ name: 'debian-1' })], 'INHERITED'],
    ['outside it', { name: 'debian-2', pool: 'tenant' }, [trusted({ name: 'debian-1' })], 'UNTRUSTED'],
    ['long after its namesake was deleted', {}, [trusted({ missingSince: at - dayMs })], 'INHERITED'],
    [
      'after the name has moved to another pool',
      {},
      [trusted({ missingSince: at - dayMs }), trusted({ vmid: 301, pool: 'templates' })],
      'UNTRUSTED',
    ],
    [
      'during a rebuild, although another pool has the name too',
      {},
      [trusted({ missingSince: at - 600_000 }), trusted({ vmid: 301, pool: 'templates' })],
      'INHERITED',
    ],
  ])('%s', (_, original, others, state) => {
    expect(judge(scan(original), others)?.state).toBe(state);
  });
});

describe('a recorded original', () => {
  const poolless = { vmid: 600, pool: undefined };
  test.each<Case>([
    ['keeps its verdict after a grant', { record: record('TRUSTED') }, [], 'TRUSTED'],
    ['is judged in a new pool', { record: record('TRUSTED', { pool: 'templates' }) }, [], 'UNTRUSTED'],
    ['can be cleared by a new pool', { record: record('UNTRUSTED'), pool: 'templates' }, [], 'TRUSTED'],
    ['stays adopted in a new pool', { record: record('ACCEPTED'), pool: 'tenant' }, [], 'ACCEPTED'],
    ['stays trusted without its pool', { record: record('INHERITED'), pool: undefined }, [], 'INHERITED'],
    ['stays untrusted without its pool', { record: record('UNTRUSTED'), pool: undefined }, [], 'UNTRUSTED'],
    [
      'stays untrusted without its pool and with other disks',
      { record: record('UNTRUSTED'), pool: undefined, continuity: 'SAME_GUEST' },
      [],
      'UNTRUSTED',
    ],
    [
      'is first judged in the pool that it left',
      { record: record('HELD'), pool: undefined },
      [],
      'UNTRUSTED',
    ],
    [
      'passes no verdict on to another guest',
      { record: record('UNTRUSTED'), pool: undefined, continuity: 'OTHER_GUEST' },
      [],
      'TRUSTED',
    ],
    [
      'is judged again with other disks',
      { ...poolless, record: record('ACCEPTED', poolless), continuity: 'SAME_GUEST' },
      [],
      'UNTRUSTED',
    ],
    ['stays untrusted when a namesake is adopted', { record: record('UNTRUSTED') }, [trusted()], 'UNTRUSTED'],
    [
      'becomes a rebuild by a rename',
      { record: record('UNTRUSTED', { name: 'new' }) },
      [trusted()],
      'INHERITED',
    ],
    ['stays adopted under a free name', { record: record('ACCEPTED', { name: 'app' }) }, [], 'ACCEPTED'],
    [
      "does not take an adoption along to another pool's name",
      { record: record('ACCEPTED', { name: 'app' }) },
      [trusted({ pool: 'templates' })],
      'UNTRUSTED',
    ],
    [
      "does not take an adoption along to another pool's family",
      { name: 'debian-9', record: record('ACCEPTED', { name: 'app' }) },
      [trusted({ name: 'debian-1', pool: undefined })],
      'UNTRUSTED',
    ],
    [
      'stays an adopted version when its tags change',
      { name: 'debian-2', tags: ['stable'], record: record('ACCEPTED', { name: 'debian-2' }) },
      [trusted({ name: 'debian-1', pool: undefined })],
      'ACCEPTED',
    ],
  ])('%s', (_, original, others, state) => {
    expect(judge(scan(original), others)?.state).toBe(state);
  });

  test('vouches for the rebuild of its former name', () => {
    const verdict = judge(scan({ name: 'ubuntu-old', record: record('ACCEPTED') }));
    const renamed = record('ACCEPTED', { name: 'ubuntu-old', verdict });
    expect(judge(scan({ vmid: 501 }), [renamed])?.state).toBe('INHERITED');
  });
});

describe('with unreadable permissions', () => {
  test.each<Case>([
    ['a free name is served', {}, [], 'PROVISIONAL'],
    ['a used name is not', {}, [trusted({ pool: 'templates' })], 'HELD'],
    ['nor is the name of a replica', { name: 'ubuntu-replica' }, [], 'HELD'],
    ['nor a family', { name: 'debian-2' }, [trusted({ name: 'debian-1', pool: undefined })], 'HELD'],
    ['a rebuild in the same pool needs none', {}, [trusted()], 'INHERITED'],
    ['a rebuild shares a provisional state', {}, [record('PROVISIONAL', { vmid: 300 })], 'PROVISIONAL'],
    ['a pool change stops nothing', { record: record('TRUSTED'), pool: 'tenant' }, [], 'PROVISIONAL'],
    ['a pool change starts nothing', { record: record('UNTRUSTED'), pool: 'templates' }, [], 'HELD'],
    [
      'a rename takes no used name',
      { record: record('PROVISIONAL', { name: 'app' }) },
      [trusted({ pool: 'templates' })],
      'HELD',
    ],
  ])('%s', (_, original, others, state) => {
    expect(judge(scan(original), others, 'unavailable')?.state).toBe(state);
  });

  test('neither of two new namesakes is served', () => {
    const verdicts = judgeOriginals(toInput([scan(), scan({ vmid: 300 })]), () => 'forbidden');
    expect([...verdicts.values()].map(({ state }) => state)).toEqual(['HELD', 'HELD']);
  });
});

test('only the originals whose verdict is due need the permissions', () => {
  const originals = [
    scan({ record: record('UNTRUSTED') }),
    scan({ vmid: 501, name: 'alpine' }),
    scan({ vmid: 502, name: 'debian-2' }),
  ];
  const verdicts = judgeOriginals(toInput(originals, [trusted({ name: 'debian-1' })]));
  expect([...verdicts.keys()]).toEqual([500, 502]);
});
