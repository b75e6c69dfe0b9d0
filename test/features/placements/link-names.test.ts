import { describe, expect, test } from 'vitest';
import { evaluateCluster } from '../../../src/features/placements/evaluate.ts';
import {
  listNameDifferences,
  listOwnNamesakes,
  planLinkRenames,
  type LinkedClusters,
} from '../../../src/features/placements/link-names.ts';
import { replicationPolicySchema } from '../../../src/features/placements/policy/policy.ts';
import { listLinkGaps } from '../../../src/features/placements/readiness.ts';
import type { SnapshotTemplate } from '../../../src/features/placements/snapshot.ts';
import { readProfile } from '../../../src/inventory/lineage/profile.ts';
import { buildSnapshot, original, replica, type World } from './world.ts';

type Change = Partial<SnapshotTemplate>;

const plain = (build: number, name: string, change: Change = {}) =>
  original(build, { name, versionId: null, ...change });
const copyOf = (build: number, name: string, change: Change = {}) =>
  plain(build, name, { vmid: 9000 + build, sourceClusterId: 'main', sourceVmid: build * 100, ...change });
const own = (name: string, change: Change = {}) => plain(8, name, change);
const orphan = (name: string, change: Change = {}) => replica(8, 2, { name, state: 'ORPHANED', ...change });
const base = (name: string) => own(name, { isReplica: true, isClassTemplate: true, classId: 1 });

interface Options {
  readonly link?: Partial<LinkedClusters['link']>;
  readonly from?: Partial<LinkedClusters['from']>;
  readonly to?: Partial<World>;
  /** The target's originals that were deleted within the waiting period. */
  readonly deleted?: SnapshotTemplate[];
  /** The names that a family claims in the target. */
  readonly claims?: string[];
}

function connect(
  sources: SnapshotTemplate[],
  targets: SnapshotTemplate[],
  options: Options = {},
): LinkedClusters {
  const source = buildSnapshot({ templates: sources });
  const { cluster, catalog } = buildSnapshot({ templates: targets, ...options.to });
  const deleted = options.deleted?.map((row) => ({ ...row, profile: readProfile(row) }));
  return {
    link: {
      fromId: 'main',
      toId: 'lab',
      paused: false,
      templates: cluster.policy.templates,
      ...options.link,
    },
    from: { ...evaluateCluster(source.cluster, source.catalog), id: 'main', ...options.from },
    to: evaluateCluster({ ...cluster, deleted }, catalog),
    families: catalog.families.map((family) => ({ ...family, claims: { names: options.claims ?? [] } })),
  };
}

const justDeleted = (name: string, change: Change = {}) => ({
  deleted: [own(name, { state: 'MISSING', ...change })],
});

const selecting = (...names: string[]) => ({
  link: { templates: replicationPolicySchema.parse({ templates: { include: { names } } }).templates },
});

describe('a transfer of web', () => {
  test.each<[string, SnapshotTemplate[], boolean, Options?]>([
    ['nothing', [], false],
    ["the target's original", [own('web')], true],
    ["the target's container", [own('web', { kind: 'LXC' })], true],
    ["the target's damaged original", [own('web', { integrity: 'DISK_MISSING' })], true],
    ['an original with the name of its replicas', [own('web-replica')], true],
    ['a class base', [base('web')], true],
    ['a replica of a deleted original', [orphan('web-replica')], true],
    ['a just-deleted original without replicas', [], true, justDeleted('web')],
    ['a just-deleted container', [], true, justDeleted('web', { kind: 'LXC' })],
    ['a just-deleted untrusted template', [], false, justDeleted('web', { integrity: 'UNTRUSTED' })],
    [
      'a just-deleted original that had left the name to a link copy',
      [copyOf(5, 'web')],
      false,
      justDeleted('web'),
    ],
    ['a previous image', [orphan('web', { state: 'PREVIOUS' })], false],
    ['an untrusted template', [own('web', { integrity: 'UNTRUSTED' })], false],
    ['a copy from another link', [copyOf(5, 'web', { sourceClusterId: 'other' })], false],
    [
      'an original under sameName: separate',
      [own('web')],
      false,
      { to: { policy: { sameName: 'separate' } } },
    ],
  ])('beside %s', (_title, targets, waits, options) => {
    const { link, from, to, families } = connect([plain(1, 'web')], targets, options);
    expect(listOwnNamesakes(plain(1, 'web'), to).length > 0).toBe(waits);
    const evaluation = {
      ...buildSnapshot({ templates: [] }).catalog,
      families,
      links: [link],
      clusters: [from, to],
    };
    expect(listLinkGaps(evaluation, () => true)).toHaveLength(waits ? 0 : 1);
  });
});

test("a transfer waits for the name that a replica of the target's original got when it yielded", () => {
  const { to } = connect([], [own('db'), replica(8, 2, { name: 'namesake-800-db' })]);
  expect(listOwnNamesakes(plain(1, 'namesake-800-db'), to)).toHaveLength(1);
});

describe('the copy of an original that was renamed from web to db', () => {
  const rename = (targets: SnapshotTemplate[], options?: Options, change: Change = {}) => [
    ...planLinkRenames(connect([plain(1, 'db', change)], [copyOf(1, 'web'), ...targets], options)).values(),
  ];

  test('follows', () => {
    expect(rename([])).toEqual(['db']);
  });

  test('follows beside an untrusted template, which does not hold the name', () => {
    expect(rename([own('db', { integrity: 'UNTRUSTED' })])).toEqual(['db']);
  });

  test.each<[string, SnapshotTemplate[], Options?, Change?]>([
    ['the link is paused', [], { link: { paused: true } }],
    ['the link does not select the new name', [], selecting('web')],
    ['the original is untrusted', [], {}, { integrity: 'UNTRUSTED' }],
    ['a family would claim the name', [], { claims: ['d*'] }],
    ['an alias has the name', [original(3)], { to: { aliases: { stable: 'db' }, channels: { stable: 3 } } }],
    ["the target's original has the name", [own('db')]],
    ["the target's original with that name was just deleted", [], justDeleted('db')],
    ['a class base has the name', [base('db')]],
    ['an orphan has the name', [orphan('db-replica')]],
    ["another link's copy has the name", [copyOf(5, 'db', { sourceClusterId: 'other' })]],
  ])('stays if %s', (_title, targets, options, change) => {
    expect(rename(targets, options, change)).toEqual([]);
  });

  test('stays while another web awaits its transfer', () => {
    expect(planLinkRenames(connect([plain(1, 'db'), plain(2, 'web')], [copyOf(1, 'web')])).size).toBe(0);
  });

  test('makes room for another copy, even if the link no longer selects its original', () => {
    const sides = connect(
      [plain(1, 'db'), plain(2, 'web')],
      [copyOf(1, 'web'), copyOf(2, 'new')],
      selecting('web'),
    );
    expect(Object.fromEntries(planLinkRenames(sides))).toEqual({ 9001: 'web-9001', 9002: 'web' });
  });
});

test("copies swap their names beside another pool's template, which does not hold the name", () => {
  const sides = connect(
    [plain(1, 'web-old'), plain(2, 'web')],
    [copyOf(1, 'web'), copyOf(2, 'web-new'), own('web', { id: 9999, pool: 'tenant', buildId: null })],
  );
  expect(Object.fromEntries(planLinkRenames(sides))).toEqual({ 9001: 'web-old', 9002: 'web' });
});

test('a just-deleted original makes the link wait, but gives no image', () => {
  const [difference] = listNameDifferences(connect([plain(1, 'web')], [], justDeleted('web')));
  expect(difference).toMatchObject({ holders: [], obstacles: [{ profile: { vmid: 800 } }] });
});

describe('a copy that has the name web, although its original is gone', () => {
  const rename = (targets: SnapshotTemplate[], options?: Options) =>
    Object.fromEntries(planLinkRenames(connect([plain(2, 'web')], targets, options)));
  const onDemand = { to: { policy: { mode: 'ON_DEMAND' } } } as const;

  test('makes room if the target would not displace it', () => {
    expect(rename([copyOf(1, 'web'), copyOf(2, 'web')], onDemand)).toEqual({ 9001: 'web-9001' });
  });

  test.each<[string, SnapshotTemplate[], Options?]>([
    ['the other copy has not arrived', [copyOf(1, 'web')], onDemand],
    ['it is about to be replaced', [copyOf(1, 'web', { state: 'OUTDATED' }), copyOf(2, 'web')], onDemand],
    ['it has another guest type', [copyOf(1, 'web', { kind: 'LXC' }), copyOf(2, 'web')], onDemand],
    ['it has yielded already', [copyOf(1, 'web', { assignedName: 'namesake-9001-web' }), copyOf(2, 'web')]],
    [
      'the target allows namesakes',
      [copyOf(1, 'web'), copyOf(2, 'web')],
      { to: { policy: { sameName: 'separate' } } },
    ],
  ])('stays if %s', (_title, targets, options) => {
    expect(rename(targets, options)).toEqual({});
  });
});

describe('a name whose original was rebuilt', () => {
  const outdated = copyOf(1, 'web', { state: 'OUTDATED' });
  const count = (targets: SnapshotTemplate[], options?: Options) =>
    listNameDifferences(connect([plain(2, 'web')], targets, options)).length;
  const due = { link: { transfers: [{ vmid: 200 }] } };
  const work = { vmid: 200, linkTo: 'lab', isUnplanned: true } as const;
  const blocker = { subject: 'link', kind: 'BLOCKED', code: 'NO_SPACE', message: '', linkTo: 'lab' } as const;

  test.each<[string, SnapshotTemplate[], Options?]>([
    ['the old copy', [outdated]],
    ['the old copy after several runs', [outdated], { from: { dueWork: [{ ...work, isDeferred: true }] } }],
    ['the old copy under sameName: separate', [outdated], { to: { policy: { sameName: 'separate' } } }],
    ['nothing', []],
    ["the target's original", [own('web')]],
    ["the target's original despite a schedule", [own('web')], { link: { schedule: '0 2 * * *' } }],
  ])('differs if it gives %s', (_title, targets, options) => {
    expect(count(targets, options)).toBe(1);
  });

  test.each<[string, SnapshotTemplate[], Options?]>([
    ['the rebuild has arrived', [copyOf(2, 'web')]],
    ['its transfer is due', [outdated], due],
    ['the server is about to try again', [outdated], { from: { dueWork: [work] } }],
    ['a blocker explains it', [outdated], { from: { blockers: [{ ...blocker, templateId: 200 }] } }],
    ['a rename is outstanding', [copyOf(2, 'new')], { link: { renames: new Map([[9002, 'web']]) } }],
    ['the link is paused', [outdated], { link: { paused: true } }],
    ['the link has a schedule', [outdated], { link: { schedule: '0 2 * * *' } }],
    ['the link keeps outdated copies', [outdated], { link: { outdated: 'keep' } }],
    ['the link does not select it', [outdated], selecting('db')],
    ['the source is unreachable', [outdated], { from: { isAvailable: false } }],
    ['a family claims the name', [own('web')], { claims: ['web'] }],
    ['the target allows namesakes', [own('web')], { to: { policy: { sameName: 'separate' } } }],
  ])('is not reported if %s', (_title, targets, options) => {
    expect(count(targets, options)).toBe(0);
  });
});
