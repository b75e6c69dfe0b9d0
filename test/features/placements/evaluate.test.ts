/** Tests what the rules of placements, `latest`, retention, names and status decide together. */
import { describe, expect, test } from 'vitest';
import { createProblem } from '../../../src/domain/problem.ts';
import { assignBuilds } from '../../../src/features/families/plan/builds.ts';
import { computeCoverage, computeDesiredFamily } from '../../../src/features/families/plan/desired-state.ts';
import type { StoredFamily } from '../../../src/features/families/repository.ts';
import { familySchema } from '../../../src/features/families/spec.ts';
import type { SnapshotTemplate } from '../../../src/features/placements/index.ts';
import { listAliasProblems, listConflictingGuestProblems } from '../../../src/features/status/aliases.ts';
import { groupProblems } from '../../../src/features/status/causes.ts';
import { addChannelProblems } from '../../../src/features/status/channels.ts';
import { listCopyProblems } from '../../../src/features/status/placements.ts';
import { isConsequence } from '../../../src/features/status/transitions.ts';
import {
  clusterId,
  evaluate,
  getShownName,
  original,
  replica,
  settleNames,
  versionIds,
  type World,
} from './world.ts';

const epoch = new Date(0);
const spec = familySchema.parse({
  name: 'deb',
  originals: { names: ['deb-*'] },
  version: { pattern: 'deb-(?<version>.+)', order: 'NUMBER' },
  keep: { versions: 1 },
});

function decideFamily(world: World) {
  const family: StoredFamily = {
    id: 1,
    name: 'deb',
    fromFile: false,
    warnings: '[]',
    spec,
    versions: versionIds.map((id) => ({
      id,
      familyId: 1,
      name: String(id),
      builds: JSON.stringify({ accepted: [`build-${id}`] }),
      firstSeenAt: epoch,
      readySince: null,
      retiredAt: null,
      keptByRules: null,
      revokedFrom: world.revoked?.includes(id) ? epoch : null,
      revokedByAdmin: false,
      revokesLater: false,
      revokedReason: null,
      revokedBy: null,
    })),
    channels: Object.entries(world.channels ?? {}).map(([name, versionId], id) => ({
      id,
      familyId: 1,
      name,
      versionId,
      movedAt: epoch,
    })),
  };
  const originals = world.templates
    .filter(({ versionId }) => versionId !== null)
    .map((row) => ({
      ...row,
      clusterId,
      tags: [],
      pool: undefined,
      builtAt: epoch,
      machineId: null,
      ctime: null,
      isMerged: false,
    }));
  const decisions = assignBuilds({ families: [family], originals, now: 1 });
  const coverage = computeCoverage(evaluate(world).evaluation);
  return computeDesiredFamily(family, { decisions, coverage, revocations: new Map(), now: 1 });
}

/** Moves `latest`, renames the templates, and summarizes the result. */
function reconcile(start: World) {
  const latest = Number(decideFamily(start).latest) || null;
  const world = settleNames({ ...start, channels: { ...start.channels, latest } });
  const { cluster, evaluation } = evaluate(world);
  const problems = addChannelProblems(
    { evaluation, clusterIds: [clusterId], isRestricted: false, moves: [] },
    [listCopyProblems, listAliasProblems, listConflictingGuestProblems].flatMap((list) => list(cluster)),
  );
  return {
    latest,
    retired: decideFamily(world).versions.flatMap(({ id, retiredAt }) => (retiredAt ? id : [])),
    /** The VMIDs of the templates that a tool finds under the alias. */
    named: world.templates.flatMap((row) => (/^os(-pve\d)?$/.test(getShownName(row)) ? row.vmid : [])),
    problems: groupProblems(problems).map(
      ({ severity, code, nodes }) => `${severity} ${code} ${nodes.join()}`,
    ),
  };
}

type Row = [title: string, world: World, expected: Partial<ReturnType<typeof reconcile>>];

function check(_title: string, world: World, expected: Row[2]) {
  expect(reconcile(world)).toMatchObject(expected);
}

const holds = { assignedName: 'os' };
const everywhere = (version: number, change: Partial<SnapshotTemplate> = {}) => [
  original(version, change),
  replica(version, 2, change),
  replica(version, 3, change),
];
const blocked = (version: number, node: string, code = 'NO_SPACE') => [
  { original: original(version), node, code },
];

/** A cloud image family whose first version has the alias on every node. */
const image = {
  isBuilt: true,
  aliases: { latest: 'os' },
  channels: { latest: 1 },
  templates: everywhere(1, holds),
};
const partly = { ...image, templates: [...image.templates, original(2), replica(2, 2)] };
const updated = { ...image, templates: [...image.templates, ...everywhere(2)] };

describe('selectors', () => {
  const first = { channels: { latest: 1 }, templates: everywhere(1) };
  const add = (...rows: SnapshotTemplate[]) => ({ ...first, templates: [...first.templates, ...rows] });
  const excluding = { templates: { exclude: { names: ['test-*'], tags: ['staging'] } } };
  const byTag: World['policy'] = { mode: 'SELECTED', templates: { include: { tags: ['golden'] } } };
  const pending = ['INFO REPLICA_MISSING pve2,pve3'];
  const tool = (tags: string) => ({
    policy: byTag,
    templates: [original(9, { name: 'tool', versionId: null, tags })],
  });

  test.each<Row>([
    [
      'an excluded template needs no copy',
      { ...add(original(2, { name: 'test-deb', versionId: null })), policy: excluding },
      { latest: 1, problems: [] },
    ],
    [
      'once it is renamed to a version, latest waits for its copies',
      { ...add(original(2)), policy: excluding },
      { latest: 1, retired: [], problems: pending },
    ],
    ['a template that is not selected needs no copy', tool(''), { problems: [] }],
    ['once it is tagged, its copies are pending', tool('golden'), { problems: pending }],
    [
      'a version that is excluded everywhere neither takes latest nor retires another',
      { ...add(original(2, { tags: 'staging' })), policy: excluding },
      { latest: 1, retired: [], problems: [] },
    ],
    [
      'nor does a version that only an excluded node can clone',
      {
        ...add(original(2)),
        policy: { nodes: { exclude: ['pve1'] } },
        blockers: [...blocked(2, 'pve2'), ...blocked(2, 'pve3')],
      },
      { latest: 1, retired: [] },
    ],
    [
      'an excluded node holds nothing back',
      { ...add(original(2), replica(2, 2)), policy: { nodes: { exclude: ['pve3'] } } },
      { latest: 2, retired: [1], problems: [] },
    ],
  ])('%s', check);
});

describe('stored blockers', () => {
  const tool = (change: Partial<SnapshotTemplate> = {}) =>
    original(1, { name: 'tool', versionId: null, ...change });
  const found = { original: tool(), node: 'pve3' };
  const base = { templates: [tool(), replica(1, 2)], blockers: [found] };
  const after = (change: Partial<SnapshotTemplate>) => ({
    ...base,
    templates: [tool(change), replica(1, 2)],
  });
  const step = { sourceVmid: 100, targetNode: 'pve3', phase: 'FAILED' } as const;
  const full = ['WARNING NO_SPACE pve3'];
  const pending = ['INFO REPLICA_MISSING pve3'];

  test.each<[string, World, string[]]>([
    ['a blocker explains a missing copy', base, full],
    ['it outlasts a rename', after({ name: 'other' }), full],
    [
      'it outlasts a pause',
      { ...base, policy: { paused: true }, blockers: [{ ...found, policy: {} }] },
      full,
    ],
    ['it ends with a rebuild', after({ generation: 'rebuilt' }), pending],
    ['it ends when the disks shrink', after({ diskBytes: 1n }), pending],
    ['it ends when the disks move', after({ storageNames: 'nas' }), pending],
    [
      'it ends with the policy',
      { ...base, policy: { reservePercent: 0 }, blockers: [{ ...found, policy: {} }] },
      pending,
    ],
    ['it ends when the copy exists', { ...base, templates: [...base.templates, replica(1, 3)] }, []],
    [
      'it yields to a copy in progress',
      { ...base, step: { ...step, phase: 'CLONING' } },
      ['INFO REPLICA_IN_PROGRESS pve3'],
    ],
    ['a template that takes the VMID does not inherit it', after({ id: 7 }), pending],
    ['a failed step explains a missing copy', { ...base, blockers: [], step }, ['ERROR STEP_FAILED pve3']],
    [
      'a template that takes the VMID does not inherit the failure',
      { ...after({ id: 7, generation: 'other' }), step },
      pending,
    ],
    [
      'a plan that finds no obstacle lifts the failure',
      { ...base, step, blockers: [{ ...found, kind: 'PENDING' }] },
      pending,
    ],
  ])('%s', (_title, world, problems) => {
    expect(reconcile(world).problems).toEqual(problems);
  });

  test('a copy in progress needs no remedy', () => {
    const { cluster } = evaluate({ ...base, step: { ...step, phase: 'CLONING' } });
    expect(listCopyProblems(cluster)).toMatchObject([{ remedies: [] }]);
  });
});

describe('a node that cannot receive a version', () => {
  const full = { ...partly, blockers: blocked(2, 'pve3') };

  test.each<Row>([
    [
      'does not withhold the first version',
      {
        ...image,
        channels: { latest: null },
        templates: [original(1), replica(1, 2)],
        blockers: blocked(1, 'pve3', 'NO_STORAGE'),
      },
      { latest: 1, named: [100, 102], problems: ['ERROR NO_STORAGE pve3', 'ERROR ALIAS_MISSING pve3'] },
    ],
    [
      'keeps its previous version, which retention spares',
      full,
      {
        latest: 2,
        named: [103, 200, 202],
        retired: [],
        problems: ['ERROR NO_SPACE pve3', 'WARNING ALIAS_BEHIND pve3'],
      },
    ],
    [
      'also blocks the alias that waits for the holder of that version',
      { ...full, aliases: { latest: 'os', stable: 'old' }, channels: { latest: 1, stable: 1 } },
      { problems: ['ERROR NO_SPACE pve3', 'WARNING ALIAS_BEHIND pve3', 'ERROR ALIAS_MISSING pve3'] },
    ],
    [
      'loses a revoked version, while the others serve the new one',
      { ...full, revoked: [1] },
      { latest: 2, named: [200, 202], problems: ['ERROR NO_SPACE pve3', 'ERROR ALIAS_MISSING pve3'] },
    ],
    [
      'is only information while it is offline',
      { ...partly, nodes: { pve3: 'OFFLINE' } },
      { latest: 2, named: [103, 200, 202], retired: [], problems: ['INFO ALIAS_BEHIND pve3'] },
    ],
    [
      'or in maintenance',
      { ...partly, blockers: blocked(2, 'pve3', 'NODE_IN_MAINTENANCE') },
      {
        latest: 2,
        named: [103, 200, 202],
        problems: ['WARNING NODE_IN_MAINTENANCE pve3', 'INFO ALIAS_BEHIND pve3'],
      },
    ],
    [
      'releases the previous version once it has the new one',
      updated,
      { latest: 2, named: [200, 202, 203], retired: [1], problems: [] },
    ],
    [
      'differs from one that waits for the replacement of a damaged original',
      {
        ...image,
        templates: [
          original(1, { vmid: 50, integrity: 'DISK_MISSING' }),
          original(1, holds),
          replica(1, 2, holds),
        ],
        blockers: [{ original: original(1, { vmid: 50 }), node: 'pve3' }],
      },
      { problems: expect.arrayContaining(['INFO ALIAS_MISSING pve3']) },
    ],
    [
      'differs from one whose copy is pending',
      partly,
      { latest: 1, named: [100, 102, 103], problems: ['INFO REPLICA_MISSING pve3'] },
    ],
    [
      'differs from one that waits for a locked original',
      { ...partly, blockers: blocked(2, 'pve3', 'SOURCE_LOCKED') },
      { latest: 1, named: [100, 102, 103] },
    ],
  ])('%s', check);
});

describe("a promotion of a user's template", () => {
  const old = [original(1), ...[1, 2, 3].map((node) => replica(1, node, holds))];
  const promoted = {
    aliases: { stable: 'os' },
    channels: { stable: 2 },
    templates: [...old, ...everywhere(2)],
  };
  const changeHolder = (change: Partial<SnapshotTemplate>) => ({
    ...promoted,
    templates: promoted.templates.map((row) => (row.vmid === 101 ? { ...row, ...change } : row)),
  });
  const behind = { named: [101, 202, 203], retired: [], problems: ['INFO ALIAS_BEHIND pve1'] };
  const withdrawn = { named: [202, 203] };
  const nas = { storageNames: 'nas', onSharedStorage: true };
  const shared: World = {
    ...promoted,
    aliases: { stable: 'os-<node>' },
    policy: { sharedStorage: 'skip' },
    templates: [
      original(1, nas),
      ...[1, 2, 3].map((node) => replica(1, node, { assignedName: `os-pve${node}` })),
      original(2, nas),
    ],
  };
  const allBehind = {
    named: [101, 102, 103],
    retired: [],
    problems: ['ERROR REPLICA_MISSING pve2,pve3', 'INFO ALIAS_BEHIND pve1,pve2,pve3'],
  };

  test.each<Row>([
    ["leaves the alias on the original's node while no run is active", promoted, behind],
    [
      'and during the copy',
      { ...promoted, isReplicating: true, step: { sourceVmid: 200, targetNode: 'pve1', phase: 'CLONING' } },
      behind,
    ],
    ['and while the holder is merely out of date', changeHolder({ integrity: 'OUTDATED' }), behind],
    [
      'moves the alias once the copy exists',
      { ...promoted, templates: [...promoted.templates, replica(2, 1)] },
      { named: [202, 203, 201], retired: [1], problems: [] },
    ],
    ['leaves the alias of each node with shared storage', shared, allBehind],
    [
      'and until a scheduled run',
      { ...shared, policy: { sharedStorage: 'skip', schedule: '0 3 * * *' } },
      allBehind,
    ],
    [
      'is asked for if the alias has outlived its channel, as after a family was renamed',
      { ...promoted, channels: {} },
      { named: [101, 102, 103], problems: ['WARNING ALIAS_BEHIND pve1,pve2,pve3'] },
    ],
    ['takes the alias from a revoked holder', { ...promoted, revoked: [1] }, withdrawn],
    ['from a modified holder', changeHolder({ integrity: 'MODIFIED' }), withdrawn],
    ['and from a damaged holder', changeHolder({ integrity: 'DISK_MISSING' }), withdrawn],
  ])('%s', check);
});

describe('a conflicting guest', () => {
  const handMade = (change: Partial<SnapshotTemplate> = {}) =>
    original(9, { name: 'os', versionId: null, ...change });
  const copies = [2, 3].map((node) => replica(9, node, { name: 'os' }));
  const policy = { namePattern: '<name>' };
  const unused = (change: Partial<SnapshotTemplate> = {}) => ({
    ...image,
    policy,
    templates: [...everywhere(1), handMade(change), ...copies],
  });
  const conflictingGuests = [{ vmid: 950, node: 'pve3', name: 'os' }];
  const taken = (node: string) => [`ERROR ALIAS_TAKEN ${node}`];

  test.each<Row>([
    [
      'that had the name first keeps it, without its copies',
      unused(),
      { named: [900], problems: taken('pve1') },
    ],
    [
      'of the other guest type does not stop the first use',
      unused({ kind: 'LXC' }),
      { named: [100, 102, 103, 900], problems: taken('pve1') },
    ],
    [
      'that is no template does not stop the first use',
      { ...image, templates: everywhere(1), conflictingGuests },
      { named: [100, 102, 103], problems: taken('pve3') },
    ],
    [
      'does not stop an update',
      { ...updated, conflictingGuests },
      { named: [200, 202, 203], problems: taken('pve3') },
    ],
    [
      'does not stop a rollback from a revoked version',
      {
        ...image,
        channels: { latest: 2 },
        revoked: [2],
        templates: [...everywhere(1), ...everywhere(2, holds)],
        conflictingGuests,
      },
      { named: [100, 102, 103], problems: taken('pve3') },
    ],
    [
      'that appears later is not copied under the alias',
      { ...updated, policy, templates: [...updated.templates, handMade(), ...copies] },
      { named: [200, 202, 203, 900], problems: taken('pve1') },
    ],
    [
      'does not take over an alias that has no holder for a while',
      { ...unused(), usedAliases: ['os'] },
      { named: [100, 102, 103, 900], problems: taken('pve1') },
    ],
  ])('%s', check);

  test('is named in its problem', () => {
    expect(listConflictingGuestProblems(evaluate({ ...image, conflictingGuests }).cluster)).toMatchObject([
      { vmid: 950 },
    ]);
  });
});

describe('an incident has one message', () => {
  test.each<[string, World, string[]]>([
    [
      'a blocked copy holds back the alias',
      { ...partly, channels: { latest: 2 }, blockers: blocked(2, 'pve3', 'BRIDGE_MISSING') },
      ['BRIDGE_MISSING'],
    ],
    [
      'a copy waits for a source whose node is down',
      {
        templates: [original(2), replica(2, 2)],
        blockers: blocked(2, 'pve3', 'SOURCE_UNAVAILABLE'),
        nodes: { pve1: 'OFFLINE' },
      },
      ['NODE_OFFLINE'],
    ],
    [
      'a source cannot be read, and another node is down',
      {
        templates: [original(2), replica(2, 2)],
        blockers: blocked(2, 'pve3', 'SOURCE_UNAVAILABLE'),
        nodes: { pve2: 'OFFLINE' },
      },
      ['NODE_OFFLINE', 'SOURCE_UNAVAILABLE'],
    ],
  ])('%s', (_title, world, expected) => {
    const { cluster } = evaluate(settleNames(world));
    const outage = {
      kind: 'UNAVAILABLE',
      code: 'NODE_OFFLINE',
      subject: 'cluster',
      title: '',
      summary: '',
    } as const;
    const problems = [
      ...Object.keys(world.nodes ?? {}).map((node) => createProblem({ clusterId, node }, outage)),
      ...listCopyProblems(cluster),
      ...listAliasProblems(cluster),
    ];
    expect(problems).toHaveLength(2);
    expect(problems.flatMap((item) => (isConsequence(item, problems) ? [] : item.code))).toEqual(expected);
  });
});
