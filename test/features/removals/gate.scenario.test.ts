import { expect, test } from 'vitest';
import { z } from 'zod';
import type { CliEnvironmentOptions } from '../../support/environment/cli-environment.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const day = 24 * 60 * 60 * 1000;
const keepOne = (overrides: object = {}) => [familyOf('debian', { keep: { versions: 1 }, ...overrides })];
const trust = { vmidRanges: [{ first: 9000, last: 9999 }] };
const pendingSchema = z.array(z.object({ reasonCode: z.string().nullable() }));

async function open(world: string, options: CliEnvironmentOptions) {
  const scenario = await openScenario(world, { families: keepOne(), ...options });
  const runTwice = async () => {
    await scenario.run();
    await scenario.run();
  };
  return {
    ...scenario,
    runTwice,
    /** Builds and replicates version 1.1.0. */
    release: async () => {
      await scenario.add(9001, 'debian-1.1.0');
      await runTwice();
    },
    /** Counts the templates of version 1.0.0. */
    countOld: (cluster?: string) =>
      scenario.guests(cluster).filter(({ name }) => name?.includes('debian-1.0.0')).length,
    reasons: async () =>
      pendingSchema.parse(await scenario.hubJson('removal', 'list')).map(({ reasonCode }) => reasonCode),
  };
}

test('an old version is removed without approval, but only once the next version is available in its cluster', async () => {
  const scenario = await open('link', { links: [labToEdge] });
  await scenario.runTwice();
  scenario.configure({}, { links: [{ ...labToEdge, paused: true }] });
  await scenario.release();
  expect(scenario.countOld('edge')).toBe(2);
  scenario.configure({}, { links: [] });
  await scenario.runTwice();
  expect(scenario.countOld('edge')).toBe(2);
  expect(await scenario.reasons()).toContain('SUCCESSOR_NOT_READY');

  scenario.configure({});
  await scenario.runTwice();
  await scenario.runTwice();
  expect([scenario.countOld(), scenario.countOld('edge')]).toEqual([1, 0]);
  expect(await scenario.reasons()).toEqual([]);
});

test.each([
  ['goes', {}, []],
  ['stays for the grace period', { removeOriginals: true }, ['IN_GRACE_PERIOD']],
])('the link copy of a retired version whose original was deleted %s', async (_name, rules, reasons) => {
  const scenario = await open('link', { links: [labToEdge], families: keepOne(rules) });
  scenario.configure({ trust });
  await scenario.runTwice();
  await scenario.delete(9000);
  await scenario.release();
  await scenario.runTwice();
  expect(scenario.countOld('edge') > 0).toBe(reasons.length > 0);
  expect([...new Set(await scenario.reasons())]).toEqual(reasons);
});

test('renaming a family does not remove its stable version', async () => {
  const scenario = await open('one-template', {});
  await scenario.run();
  await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  scenario.configure({}, { families: keepOne({ name: 'debain' }) });
  await scenario.run();
  await scenario.release();
  expect(scenario.countOld()).toBe(2);
  expect(await scenario.reasons()).toEqual(['RULES_CHANGED']);
  scenario.configure({});
  await scenario.run();
  expect(await scenario.reasons()).toEqual([]);
  expect(await scenario.resolve('debian@stable', 'pve2')).toBe(100);
});

test('the stable version is not removed after the database is lost, even without channel tags', async () => {
  const scenario = await open('one-template', { families: keepOne({ channels: 'none' }) });
  await scenario.run();
  await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await scenario.run();
  scenario.loseDatabase();
  await scenario.run();
  await scenario.release();
  expect(scenario.countOld()).toBe(2);
});

test('orphan removal keeps the replicas of a promoted build', async () => {
  const scenario = await open('one-template', { policy: { orphans: 'remove' } });
  await scenario.run();
  await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await scenario.delete(9000);
  await scenario.runTwice();
  expect(scenario.countOld()).toBe(1);
  expect(await scenario.reasons()).toEqual(['STILL_WANTED']);
});

test('pending removals require approval after the database is restored', async () => {
  const scenario = await open('one-template', { families: keepOne({ removeOriginals: true }) });
  scenario.configure({ trust });
  await scenario.run();
  await scenario.release();
  expect(await scenario.reasons()).toEqual(['IN_GRACE_PERIOD']);
  await scenario.hub('backup', 'backup.db');
  await scenario.advance(31 * day);
  await scenario.hub('restore', 'backup.db');
  await scenario.run();
  expect(await scenario.reasons()).toEqual(['DATABASE_RECOVERED']);
  expect(await scenario.hub('removal', 'approve', '--yes')).toMatchObject({ code: 0 });
  await scenario.run();
  expect(await scenario.reasons()).toEqual(['IN_GRACE_PERIOD']);
  await scenario.advance(31 * day);
  expect((await scenario.run()).stdout).toMatch(/^removed .*\(9000\).*retired/m);
  expect(scenario.countOld()).toBe(0);
});

test('after a restore, replaced replicas need approval even if no family claims them', async () => {
  const scenario = await open('one-template', { families: [] });
  await scenario.run();
  await scenario.hub('backup', 'backup.db');
  await scenario.hub('restore', 'backup.db');
  await scenario.run();
  await scenario.delete(9000);
  await scenario.add(9000, 'debian-1.0.0');
  await scenario.runTwice();
  expect(await scenario.reasons()).toEqual(['DATABASE_RECOVERED']);
});

test('a lost database neither removes the stable version nor revives a revoked cross-cluster copy', async () => {
  const rules = { channels: 'tags', removeOriginals: true, graceDays: 1 };
  const scenario = await open('link', { families: [familyOf('debian', rules)], links: [labToEdge] });
  scenario.configure({ trust });
  await scenario.release();
  await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await scenario.hub('family', 'revoke', 'debian', '1.1.0', '--reason', 'Broken');
  const stable = await scenario.resolve('debian@stable', 'edge2');
  expect(stable).not.toBeNull();

  scenario.loseDatabase();
  scenario.configure({ trust }, { families: keepOne(rules) });
  await scenario.run();
  await scenario.advance(2 * day);
  await scenario.run();
  expect([scenario.countOld(), scenario.countOld('edge')]).toEqual([1, 2]);
  expect(await scenario.resolve('debian@stable', 'edge2')).toBeNull();
  expect(await scenario.resolve('debian@latest', 'edge2')).toBe(stable);
  expect(await scenario.resolve('debian@1.1.0', 'edge1')).toBeNull();
});

test("a warning is reported if a family's most recent build is retired while an older build is kept", async () => {
  const scenario = await open('one-template', {});
  await scenario.run();
  await scenario.add(9001, 'debian-1.0.0-2');
  await scenario.run();
  expect(await scenario.hubJson('family', 'show', 'debian')).toMatchObject({
    warnings: [expect.stringContaining('debian-1.0.0-2 (9001 in lab) is the most recent')],
  });
});
