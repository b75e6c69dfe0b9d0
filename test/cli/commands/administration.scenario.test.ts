import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

test('a list setting accepts a single value but requires brackets around multiple values', async () => {
  const scenario = await openScenario('three-nodes');
  const set = ['replicate', 'policy', 'set', 'lab'];
  expect(await scenario.hubJson(...set, 'templates.exclude.names=*-old')).toMatchObject({
    policy: { templates: { exclude: { names: ['*-old'] } } },
  });
  expect(await scenario.hub(...set, 'nodes.exclude=pve1,pve2')).toMatchObject({ code: 2 });
});

test('the audit log shows the target of each action and hides dry runs by default', async () => {
  const scenario = await openScenario('three-nodes');
  await scenario.hub('replicate', 'plan');
  await scenario.hub('replicate', 'pause');
  expect(await scenario.hubJson('audit')).toMatchObject([
    { action: 'pauseReplication', target: 'cluster lab' },
  ]);
  expect(await scenario.hubJson('audit', '--include-dry-runs')).toMatchObject([
    { dryRun: false },
    { dryRun: true },
  ]);
});

test('a promotion needs confirmation only if it creates a channel', async () => {
  const scenario = await openScenario('three-nodes', { families: [familyOf('debian')] });
  await scenario.run();
  const promote = ['family', 'promote', 'debian', '1.0.0', 'stabel'];
  expect(await scenario.hub(...promote)).toMatchObject({ code: 2 });
  expect(await scenario.resolve('debian@stabel', 'pve3')).toBeNull();
  expect(await scenario.hub(...promote, '--yes')).toMatchObject({ code: 0 });
  expect(await scenario.hub(...promote)).toMatchObject({ code: 0 });
});

test('a family can be saved from YAML', async () => {
  const scenario = await openScenario('three-nodes');
  writeFileSync(join(scenario.folder, 'debian.yaml'), stringify(familyOf('debian')));
  await scenario.hub('family', 'save', 'debian.yaml');
  expect(await scenario.hubJson('family', 'list')).toMatchObject([{ name: 'debian' }]);
});

test('the CLI sorts templates by VMID and template changes by time', async () => {
  const scenario = await openScenario('three-nodes');
  await scenario.hub('scan');
  await scenario.add(500, 'alpine-3');
  await scenario.hub('scan');
  expect((await scenario.hub('template', 'list')).stdout).toMatch(/ 500 .*\n9000 /);
  expect((await scenario.hub('template', 'history')).stdout).toMatch(/ 500 .*discovered.*\n.* 9000 /);
  expect(await scenario.hubJson('template', 'history', '9000')).toMatchObject([{ kind: 'DISCOVERED' }]);
});

test('`template-hub doctor` explains that the SQLite database will be created later if it does not exist yet', async () => {
  const scenario = await openScenario('three-nodes');
  scenario.loseDatabase();
  expect((await scenario.hub('doctor')).stdout).toContain('created on first use');
});
