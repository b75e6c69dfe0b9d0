import { expect, test } from 'vitest';
import { z } from 'zod';
import type { FieldOptions } from './support/open-field.ts';
import { familyOf, labToEdge, openScenario } from './support/scenario.ts';

const day = 24 * 60 * 60 * 1000;
const keepOne = (overrides: object = {}) => [familyOf('debian', { keep: { versions: 1 }, ...overrides })];
const trust = { vmidRanges: [{ first: 9000, last: 9999 }] };
const pendingSchema = z.array(z.object({ reasonCode: z.string().nullable() }));

async function open(world: string, options: FieldOptions) {
  const field = await openScenario(world, { families: keepOne(), ...options });
  const runTwice = async () => {
    await field.run();
    await field.run();
  };
  return {
    ...field,
    runTwice,
    /** Builds and replicates version 1.1.0. */
    release: async () => {
      await field.add(9001, 'debian-1.1.0');
      await runTwice();
    },
    /** Counts the templates of version 1.0.0. */
    countOld: (cluster?: string) =>
      field.guests(cluster).filter(({ name }) => name?.startsWith('debian-1.0.0')).length,
    reasons: async () =>
      pendingSchema.parse(await field.hubJson('removal', 'list')).map(({ reasonCode }) => reasonCode),
  };
}

test('routine retention cleanup removes replicas and cross-cluster copies without approval', async () => {
  const field = await open('link', { links: [labToEdge] });
  await field.runTwice();
  expect(field.countOld('edge')).toBe(2);
  await field.release();
  await field.runTwice();
  expect([field.countOld(), field.countOld('edge')]).toEqual([1, 0]);
  expect(await field.reasons()).toEqual([]);
});

test('an old version is kept in a cluster until the next version is available there', async () => {
  const field = await open('link', { links: [labToEdge] });
  await field.runTwice();
  field.configure({}, { links: [{ ...labToEdge, paused: true }] });
  await field.release();
  expect(field.countOld('edge')).toBe(2);
  field.configure({}, { links: [] });
  await field.runTwice();
  expect(field.countOld('edge')).toBe(2);
  expect(await field.reasons()).toContain('SUCCESSOR_NOT_READY');
});

test('a cross-cluster copy of a retired version is kept if no other copy of that build exists', async () => {
  const field = await open('link', { links: [labToEdge] });
  await field.runTwice();
  await field.delete(9000);
  await field.release();
  await field.runTwice();
  expect(field.countOld('edge')).toBe(1);
  expect(await field.reasons()).toEqual(['LAST_COPY']);
});

test('renaming a family does not remove its stable version', async () => {
  const field = await open('one', {});
  await field.run();
  await field.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  field.configure({}, { families: keepOne({ name: 'debain' }) });
  await field.run();
  await field.release();
  expect(field.countOld()).toBe(2);
  expect(await field.reasons()).toEqual(['RULES_CHANGED']);
  field.configure({});
  await field.run();
  expect(await field.reasons()).toEqual([]);
  expect(await field.resolve('debian@stable', 'pve2')).toBe(100);
});

test.each(['none', 'tags'])(
  'the stable version is not removed after the database is lost if the `channels` option is "%s"',
  async (channels) => {
    const field = await open('one', { families: keepOne({ channels }) });
    await field.run();
    await field.hub('family', 'promote', 'debian', '1.0.0', 'stable');
    await field.run();
    field.loseDatabase();
    await field.run();
    await field.release();
    expect(field.countOld()).toBe(2);
  },
);

test('orphan removal keeps the replicas of a promoted build', async () => {
  const field = await open('one', { policy: { orphans: 'remove' } });
  await field.run();
  await field.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await field.delete(9000);
  await field.runTwice();
  expect(field.countOld()).toBe(1);
  expect(await field.reasons()).toEqual(['STILL_WANTED']);
});

test('pending removals require approval after the database is restored', async () => {
  const field = await open('one', { families: keepOne({ removeOriginals: true }) });
  field.configure({ trust });
  await field.run();
  await field.release();
  expect(await field.reasons()).toEqual(['IN_GRACE_PERIOD']);
  await field.hub('backup', 'backup.db');
  await field.advance(31 * day);
  await field.hub('restore', 'backup.db');
  await field.run();
  expect(await field.reasons()).toEqual(['DATABASE_RECOVERED']);
  expect(await field.hub('removal', 'approve', '--yes')).toMatchObject({ code: 0 });
  await field.run();
  expect(await field.reasons()).toEqual(['IN_GRACE_PERIOD']);
  await field.advance(31 * day);
  expect((await field.run()).stdout).toMatch(/^removed .*\(9000\).*retired/m);
  expect(field.countOld()).toBe(0);
});

test('a lost database neither removes the stable version nor revives a revoked cross-cluster copy', async () => {
  const rules = { channels: 'tags', removeOriginals: true, graceDays: 1 };
  const field = await open('link', { families: [familyOf('debian', rules)], links: [labToEdge] });
  field.configure({ trust });
  await field.release();
  await field.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await field.hub('family', 'revoke', 'debian', '1.1.0', '--reason', 'Broken');
  const stable = await field.resolve('debian@stable', 'edge2');
  expect(stable).not.toBeNull();

  field.loseDatabase();
  field.configure({ trust }, { families: keepOne(rules) });
  await field.run();
  await field.advance(2 * day);
  await field.run();
  expect([field.countOld(), field.countOld('edge')]).toEqual([1, 2]);
  expect(await field.resolve('debian@stable', 'edge2')).toBe(stable);
  expect(await field.resolve('debian@latest', 'edge2')).toBe(stable);
  expect(await field.resolve('debian@1.1.0', 'edge1')).toBeNull();
});

test("an administrator's revocation removes the version's cross-cluster copy", async () => {
  const field = await open('link', {
    families: [familyOf('debian', { keep: { versions: 2 } })],
    links: [labToEdge],
  });
  await field.release();
  expect(field.countOld('edge')).toBe(2);
  await field.hub('family', 'revoke', 'debian', '1.0.0', '--reason', 'Broken');
  await field.runTwice();
  expect([field.countOld(), field.countOld('edge')]).toEqual([1, 0]);
});

test('templates that displace all versions at once remove no replicas without approval', async () => {
  const field = await open('one', { families: [familyOf('debian', { keep: { versions: 3 } })] });
  for (const minor of [1, 2]) await field.add(9000 + minor, `debian-1.${minor}.0`);
  await field.run();
  for (const minor of [0, 1, 2]) await field.add(500 + minor, `debian-99.${minor}.0`);
  await field.runTwice();
  expect(await field.reasons()).toEqual(['MANY_BUILDS', 'MANY_BUILDS', 'MANY_BUILDS']);
  expect(field.guests()).toHaveLength(12);
});

test("a warning is reported if a family's most recent build is retired while an older build is kept", async () => {
  const field = await open('one', {});
  await field.run();
  await field.add(9001, 'debian-1.0.0-2');
  await field.run();
  expect(await field.hubJson('family', 'show', 'debian')).toMatchObject({
    warnings: [expect.stringContaining('debian-1.0.0-2 is the most recent build')],
  });
});
