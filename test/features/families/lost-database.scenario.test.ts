import { expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

const problemsSchema = z.array(
  z.object({ code: z.string(), severity: z.string(), commands: z.array(z.string()) }),
);

/** Opens a cluster with versions 1.0.0 (9000) and 1.1.0 (9001), and an alias for one channel. */
async function open(channel: string, rules: object = {}) {
  const families = [familyOf('debian', { channels: 'tags', aliases: { [channel]: 'os' }, ...rules })];
  const scenario = await openScenario('one-template', { families });
  await scenario.add(9001, 'debian-1.1.0');
  await scenario.run();
  const succeed = async (...args: string[]) => expect(await scenario.hub(...args)).toMatchObject({ code: 0 });
  return {
    ...scenario,
    succeed,
    promote: async (version: string) => {
      await succeed('family', 'promote', 'debian', version, 'stable');
      await scenario.run();
    },
    listNames: () => scenario.guests().map(({ vmid, config }) => [vmid, config['name'], config['tags']]),
    listHolders: () => scenario.guests().flatMap(({ vmid, config }) => (config['name'] === 'os' ? vmid : [])),
    listRemedies: async () =>
      problemsSchema
        .parse(JSON.parse((await scenario.hub('status', '--json')).stdout))
        .flatMap(({ code, commands }) => (code === 'PROMOTIONS_UNCONFIRMED' ? [commands] : [])),
  };
}

test('after a database loss, aliases and tags stay until the listed promotions are confirmed', async () => {
  const scenario = await open('stable');
  await scenario.promote('1.0.0');
  const before = scenario.listNames();
  scenario.loseDatabase();
  await scenario.run();
  expect(scenario.listNames()).toEqual(before);
  expect(await scenario.resolve('debian@stable', 'pve1')).toBeNull();
  const remedies = await scenario.listRemedies();
  expect(remedies).toHaveLength(1);

  for (const command of remedies.flat()) await scenario.succeed(...command.split(' ').slice(1));
  expect(await scenario.listRemedies()).toEqual([]);
  expect(await scenario.resolve('debian@stable', 'pve1')).toBe(9000);
  expect(scenario.listNames()).toEqual(before);
});

test('a restored database moves an alias back only if its version is promoted again', async () => {
  const scenario = await open('stable');
  await scenario.promote('1.0.0');
  const older = scenario.listHolders();
  await scenario.succeed('backup', 'backup.db');
  await scenario.promote('1.1.0');
  const before = scenario.listNames();
  await scenario.succeed('restore', 'backup.db');
  await scenario.run();
  expect(scenario.listNames()).toEqual(before);
  expect(await scenario.listRemedies()).toEqual([
    ['template-hub family promote debian 1.1.0 stable --force'],
  ]);

  await scenario.promote('1.0.0');
  expect(await scenario.listRemedies()).toEqual([]);
  expect(scenario.listHolders()).toEqual(older);
});

test('latest resumes at the version that holds its alias, although an older one is ready first', async () => {
  const scenario = await open('latest', { latestAfterMinutes: 10 });
  const settle = async () => {
    await scenario.advance(600_000);
    await scenario.run();
    await scenario.run();
  };
  await settle();
  await scenario.succeed('backup', 'backup.db');
  await scenario.add(9002, 'debian-1.2.0');
  await scenario.run();
  await settle();
  const before = scenario.listNames();
  await scenario.succeed('restore', 'backup.db');
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve1')).toBe(9002);
  expect(scenario.listNames()).toEqual(before);
  expect(await scenario.listRemedies()).toEqual([]);
});

test('a replaced holder of an unconfirmed alias adds no warning, and is removed after the promotion', async () => {
  const scenario = await open('stable');
  await scenario.promote('1.0.0');
  const holders = scenario.listHolders();
  await scenario.admin('POST', '/nodes/pve1/qemu/9000/firewall/rules', { type: 'in', action: 'ACCEPT' });
  scenario.loseDatabase();
  await scenario.run();
  await scenario.run();
  const problems = problemsSchema.parse(JSON.parse((await scenario.hub('status', '--json')).stdout));
  const kept = problems.filter(({ code }) => code === 'STILL_WANTED');
  expect(kept.map(({ severity }) => severity)).toEqual(holders.map(() => 'INFO'));

  await scenario.succeed('family', 'promote', 'debian', '1.0.0', 'stable', '--force');
  await scenario.run();
  await scenario.run();
  expect(scenario.listHolders()).toHaveLength(holders.length);
  expect(scenario.listHolders().filter((vmid) => holders.includes(vmid))).toEqual([]);
});
