import { describe, expect, test } from 'vitest';
import type { FamilyLookup } from '../../../src/inventory/lineage/successors.ts';
import type { RecordedOriginal, ScannedOriginal } from '../../../src/inventory/trust/input.ts';
import { judgeOriginals, type Finding, type Permissions } from '../../../src/inventory/trust/rules.ts';
import type { Verdict } from '../../../src/inventory/trust/verdict.ts';

const at = 1_800_000_000_000;
const dayMs = 86_400_000;
const ubuntu = { vmid: 500, name: 'ubuntu', kind: 'qemu', tags: [], pool: 'packer' } as const;

const findFamily: FamilyLookup = ({ name }) =>
  name.startsWith('debian-') ? { family: 'debian', version: name, hasRetention: false } : undefined;

/** One account can change the guests in `packer` and `tenant`, and guest 600. Another, all but those in `golden`. */
const permissions: Permissions = ({ vmid, pool }, holder) => {
  if (holder)
    return holder.pool === 'golden' && pool !== 'golden' ? [{ id: 'ann@pve', isClosed: false }] : [];
  return pool === 'packer' || pool === 'tenant' || vmid === 600 ? [{ id: 'ci@pve', isClosed: false }] : [];
};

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
    ['stays in service in a new pool', { record: record('TRUSTED', { pool: 'templates' }) }, [], 'INHERITED'],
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

describe('a template that has joined a managed pool', () => {
  const join = (state: Verdict['state'], changes: Partial<ScannedOriginal> = {}) =>
    judge(scan({ record: record(state, { pool: 'templates' }), pool: 'tenant', ...changes }));
  const joined = record('INHERITED', { pool: 'tenant', verdict: join('TRUSTED') });
  const later = (original: ScannedOriginal, others: RecordedOriginal[] = []) =>
    judgeOriginals({ ...toInput([original], others), at: at + dayMs }, permissions).get(original.vmid);

  test.each([
    ['TRUSTED', false],
    ['INHERITED', false],
    ['ACCEPTED', false],
    ['ACCEPTED', true],
  ] as const)('gives the pool no trust if it was %s (made by Template Hub: %s)', (state, isOwn) => {
    const verdict = join(state, { isOwn });
    expect(verdict).toMatchObject({ isMoved: true, account: 'ci@pve' });
    const moved = record(state, { pool: 'tenant', verdict });
    const originals = [scan({ pool: 'tenant', record: moved, isOwn }), scan({ vmid: 501, pool: 'tenant' })];
    expect(judgeOriginals(toInput(originals), permissions).get(501)?.state).toBe('UNTRUSTED');
  });

  test.each<Case>([
    ['a rebuild under its VMID', { record: joined, continuity: 'OTHER_GUEST' }, [], 'UNTRUSTED'],
    ['other disks', { record: joined, continuity: 'SAME_GUEST' }, [], 'UNTRUSTED'],
    [
      'other disks, and no pool',
      { record: joined, continuity: 'SAME_GUEST', pool: undefined },
      [],
      'UNTRUSTED',
    ],
    ['a free name', { record: joined, name: 'app' }, [], 'INHERITED'],
    ['a used name', { record: joined, name: 'app' }, [trusted({ name: 'app' })], 'UNTRUSTED'],
    [
      'a name that was last used long ago',
      { record: joined, name: 'app' },
      [trusted({ name: 'app', missingSince: at })],
      'INHERITED',
    ],
    ['a used family', { record: joined, name: 'debian-2' }, [trusted({ name: 'debian-1' })], 'UNTRUSTED'],
  ])('with %s', (_, changes, others, state) => {
    expect(later(scan({ pool: 'tenant', ...changes }), others)?.state).toBe(state);
  });

  test('vouches for no namesake that is found with it after the loss of the database', () => {
    const originals = [scan({ pool: 'tenant', hasReplicas: true }), scan({ vmid: 501, pool: 'tenant' })];
    const verdicts = judgeOriginals(toInput(originals), permissions);
    expect([...verdicts.values()].map(({ state }) => state)).toEqual(['INHERITED', 'UNTRUSTED']);
  });

  test('leaves the trust of its former pool, and finds it again there', () => {
    const verdict = judge(scan({ record: record('ACCEPTED'), pool: 'tenant' }));
    const moved = record('ACCEPTED', { pool: 'tenant', verdict });
    expect(later(scan({ vmid: 501 }), [moved])?.state).toBe('INHERITED');
    expect(later(scan({ record: moved }))).toEqual({
      state: 'ACCEPTED',
      pool: 'packer',
      predecessors: expect.anything(),
    });
  });
});

describe('a template that someone can change who cannot change those in `golden`', () => {
  const golden = (changes: Partial<RecordedOriginal> = {}) => trusted({ pool: 'golden', ...changes });
  const open = { pool: undefined };
  const debian = golden({ name: 'debian-1' });

  test.each<Case>([
    ['has a new name', {}, [], 'TRUSTED'],
    ['takes no name', {}, [golden()], 'UNTRUSTED'],
    ['joins no family', { name: 'debian-2' }, [debian], 'UNTRUSTED'],
    [
      'takes no name by a rename',
      { record: record('TRUSTED', { ...open, name: 'app' }) },
      [golden()],
      'UNTRUSTED',
    ],
    ['takes no name during a rebuild', {}, [golden({ missingSince: at - 600_000 })], 'UNTRUSTED'],
    [
      'takes no name from replicas',
      {},
      [golden({ missingSince: at - dayMs, hasOrphans: true })],
      'UNTRUSTED',
    ],
    ['takes a name that is no longer used', {}, [golden({ missingSince: at - dayMs })], 'TRUSTED'],
    ['takes no name from a link copy', {}, [golden({ pool: undefined, linkPool: 'golden' })], 'UNTRUSTED'],
    ['keeps a name that it has', { record: record('TRUSTED', open) }, [golden()], 'TRUSTED'],
  ])('%s', (_, changes, others, state) => {
    expect(judge(scan({ ...open, ...changes }), others)?.state).toBe(state);
  });

  test('is trusted once it has a name of its own', () => {
    const refused = record('UNTRUSTED', { ...open, verdict: judge(scan(open), [golden()]) });
    expect(refused.verdict).toMatchObject({ holder: 300, account: 'ann@pve' });
    expect(judge(scan({ ...open, record: refused }), [golden()])?.state).toBe('UNTRUSTED');
    expect(judge(scan({ ...open, record: refused, name: 'app' }), [golden()])?.state).toBe('TRUSTED');
  });

  test.each([
    [300, 'UNTRUSTED'],
    [301, 'TRUSTED'],
  ])('is held only against the current one of several (%i)', (current, state) => {
    const ranks = { yielding: new Set([601 - current]), newest: new Set([current]) };
    const judgeBeside = (name: string, others: RecordedOriginal[]) =>
      judgeOriginals({ ...toInput([scan({ ...open, name })], others), ...ranks }, permissions).get(500)
        ?.state;
    expect(judgeBeside('ubuntu', [golden(), trusted({ ...open, vmid: 301 })])).toBe(state);
    expect(judgeBeside('debian-3', [debian, trusted({ ...open, vmid: 301, name: 'debian-2' })])).toBe(state);
  });

  test('joins no family in the first scan', () => {
    const originals = [
      scan({ ...open, name: 'debian-2' }),
      scan({ vmid: 300, name: 'debian-1', pool: 'golden' }),
    ];
    const verdicts = judgeOriginals(toInput(originals), permissions);
    expect([...verdicts.values()].map(({ state }) => state)).toEqual(['UNTRUSTED', 'TRUSTED']);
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
    ['a pool change stops nothing', { record: record('TRUSTED'), pool: 'tenant' }, [], 'INHERITED'],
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
