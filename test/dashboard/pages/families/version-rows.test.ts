import { expect, test } from 'vitest';
import { canRollBack, listVersionRows } from '../../../../src/dashboard/pages/families/version-rows.ts';

test('a build has a row of its own until it has produced a version', () => {
  const versions = [
    { name: '4', firstSeenAt: '2026-01-04' },
    { name: '2', firstSeenAt: '2026-01-02' },
  ];
  const builds = [
    { version: '5', state: 'BUILDING', startedAt: '2026-01-05' },
    { version: '4', state: 'SUCCEEDED', startedAt: '2026-01-03' },
    { version: '3', state: 'FAILED', startedAt: '2026-01-03' },
    { version: '1', state: 'FAILED', startedAt: '2026-01-01' },
  ] as const;
  const rows = listVersionRows(versions, builds);
  expect(rows.map(({ version, build }) => version?.name ?? `build ${build?.version}`)).toEqual([
    'build 5',
    '4',
    'build 3',
    '2',
    'build 1',
  ]);
});

test.each([
  ['latest', 'READY', [], true],
  ['latest', 'GONE', [], false],
  ['latest', 'REPLICATING', [], false],
  ['stable', 'READY', ['2'], false],
  ['stable', 'READY', ['2', '1'], true],
  ['stable', 'REVOKED', ['2', '1'], false],
  ['stable', 'READY', ['2', '1', '2'], false],
] as const)(
  '%s at version 2, with a %s version 1 and the history %j, can roll back: %s',
  (name, state, history, expected) => {
    const versions = [
      { name: '2', state: 'READY' as const },
      { name: '1', state },
    ];
    const moves = history.map((toVersion) => ({ channel: name, toVersion }));
    expect(canRollBack({ versions, moves }, { name, version: '2' })).toBe(expected);
  },
);
