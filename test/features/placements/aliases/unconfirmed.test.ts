import { expect, test } from 'vitest';
import { listCommands } from '../../../../src/domain/remedy-commands.ts';
import { listDisputedChannels } from '../../../../src/features/placements/aliases/unconfirmed.ts';
import type { SnapshotFamily } from '../../../../src/features/placements/snapshot.ts';
import { describeUnconfirmedPromotions } from '../../../../src/features/status/promotions.ts';

type Template = Parameters<typeof listDisputedChannels>[0]['templates'][number];

function original(version: number, changes: Partial<Template> = {}): Template {
  const role = { isReplica: false, isClassTemplate: false, sourceClusterId: null };
  const flags = { ...role, classId: null, integrity: 'VERIFIED' } as const;
  const names = { node: 'pve1', assignedName: null, tags: '' };
  return { id: version, versionId: version, buildId: `build-${version}`, ...flags, ...names, ...changes };
}

const holder = (version: number, changes: Partial<Template> = {}) =>
  original(version, { isReplica: true, versionId: null, assignedName: 'os-pve1', ...changes });
const tagged = (tags: string, changes: Partial<Template> = {}) =>
  holder(2, { assignedName: null, tags, ...changes });
const points = (versionId: number, name = 'stable') => ({ channels: [{ name, versionId, previous: null }] });

function dispute(
  marked: Template[],
  changes: Partial<SnapshotFamily> = {},
  native?: Partial<SnapshotFamily>,
) {
  const family = {
    id: 1,
    name: 'debian',
    dormant: false,
    aliases: { stable: 'os-<node>' },
    hasChannelTags: true,
    versions: [1, 2, 3, 4].map((id) => ({ id, name: `${id}.0`, isRetired: false, isRevoked: id === 4 })),
    channels: [],
    ...changes,
  };
  // Version 3 was built after the recovery, version 5 is in another family, and build 6 has lost its original.
  const templates = [...[1, 2, 3, 4, 5].map((version) => original(version)), ...marked];
  const recoveredBuilds = new Set([1, 2, 4, 5, 6].map((version) => `build-${version}`));
  return listDisputedChannels(
    { id: 'lab', templates, recoveredBuilds },
    {
      families: native ? [family, { ...family, ...native }] : [family],
      revoked: new Set(['build-4']),
      formerlyPromoted: new Set(['old build-3']),
    },
  );
}

const promote = (version: string) => `template-hub family promote debian ${version} stable --force`;
const promoteQa = (name: string) => `template-hub family promote debian 2.0 ${name} --force --yes`;

test.each<[string, Template[], Partial<SnapshotFamily>, string[]]>([
  ['an alias of a lost channel', [holder(2)], {}, [promote('2.0')]],
  ['a tag of a lost channel', [tagged('channel-qa;linux')], {}, [promoteQa('qa')]],
  [
    'a tag of the family before it was renamed',
    [tagged('channel-old;channel-own', { buildId: 'build-3' })],
    {},
    ['template-hub family promote debian 3.0 old --force --yes'],
  ],
  ['two lost channels', [holder(1), tagged('channel-qa')], {}, [promoteQa('qa'), promote('1.0')]],
  ['an alias on another version than in the backup', [holder(2)], points(1), [promote('2.0')]],
  ['a tag on another version than in the backup', [tagged('channel-qa')], points(1, 'QA'), [promoteQa('QA')]],
  ['an alias on two versions', [holder(1), holder(1), holder(2)], {}, [promote('1.0')]],
  ['an alias without an original', [holder(6)], {}, ['template-hub family show debian']],
  ['an alias without an original after a restore', [holder(6)], points(1), [promote('1.0')]],
  [
    'a tag without an original',
    [tagged('channel-qa', { buildId: 'build-6' })],
    {},
    ['template-hub family show debian'],
  ],
  [
    'a tag without an original beside one that a later build has inherited',
    [tagged('channel-qa', { buildId: 'build-6' }), tagged('channel-qa', { buildId: 'build-3' })],
    {},
    ['template-hub family promote debian 3.0 qa --force --yes'],
  ],
  [
    'a tag without an original beside one that agrees with the backup',
    [tagged('channel-qa', { buildId: 'build-6' }), tagged('channel-qa')],
    points(2, 'qa'),
    [],
  ],
  [
    'a tag on an original outside all families',
    [original(6, { versionId: null, tags: 'channel-qa' })],
    {},
    [],
  ],
  ['an alias that agrees with the backup', [holder(2)], points(2), []],
  ['a channel that was promoted since', [holder(2)], { ...points(1), confirmedChannels: ['stable'] }, []],
  ['a channel that was removed since', [tagged('channel-qa')], { confirmedChannels: ['QA'] }, []],
  ['a tag in a family without channel tags', [tagged('channel-qa')], { hasChannelTags: false }, []],
  ['the tag of latest', [tagged('channel-latest')], {}, []],
  ['a tag that is no valid channel name', [tagged('channel---yes')], {}, []],
  ['a tag on a class template', [tagged('channel-qa', { isClassTemplate: true })], {}, []],
  ['a tag on an unverified copy', [tagged('channel-qa', { integrity: 'UNVERIFIED' })], {}, []],
  ['a build from after the recovery', [holder(3)], {}, []],
  ['a revoked holder', [holder(4)], {}, []],
  ['a holder in another family', [holder(5)], {}, []],
])('the remedy for %s', (_name, marked, changes, commands) => {
  const problems = describeUnconfirmedPromotions(dispute(marked, changes));
  expect(problems.map((problem) => [problem.code, listCommands(problem)])).toEqual(
    commands.length === 0 ? [] : [['PROMOTIONS_UNCONFIRMED', commands]],
  );
});

test('the clusters share one error, which suggests one version for a channel', () => {
  const problems = describeUnconfirmedPromotions([
    ...dispute([holder(2)]),
    ...dispute([holder(1), holder(1)]),
  ]);
  expect(problems).toMatchObject([
    {
      severity: 'ERROR',
      clusterId: null,
      remedies: [{ steps: [{ args: promote('1.0').split(' ').slice(1) }] }],
    },
  ]);
});

test("an alias without an original counts for the cluster's own family, and otherwise for a linked one", () => {
  const linked = { homeClusters: ['other'] };
  const native = { id: 2, name: 'native', homeClusters: ['lab'], versions: [] };
  expect(dispute([holder(6)], linked, native)).toMatchObject([{ family: { name: 'native' } }]);
  expect(dispute([holder(6)], linked)).toMatchObject([{ family: { name: 'debian' } }]);
});
