import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const families = [familyOf('debian')];

test('a version is not ready until it has been transferred to the linked cluster', async () => {
  const scenario = await openScenario('link', {
    families: [familyOf('debian', { keep: { versions: 1 } })],
    links: [labToEdge],
  });
  await scenario.run();
  await scenario.run();
  const before = await scenario.resolve('debian', 'edge2');
  expect(before).not.toBeNull();
  scenario.configure({}, { links: [{ ...labToEdge, paused: true }] });
  await scenario.add(9001, 'debian-1.1.0');
  await scenario.run();
  expect(await scenario.resolve('debian', 'edge2')).toBe(before);
  expect(await scenario.hubJson('family', 'show', 'debian')).toMatchObject({
    versions: [{ state: 'REPLICATING', blockers: [{ clusterId: 'edge', node: null }] }, { state: 'READY' }],
  });
});

test.each([
  ['was removed', []],
  ['excludes the original', [{ ...labToEdge, templates: { exclude: { vmids: [9000] } } }]],
])('a link that %s does not prevent a version from becoming ready', async (_title, links) => {
  const scenario = await openScenario('link', { families, links: [{ ...labToEdge, paused: true }] });
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve1')).toBeNull();
  scenario.configure({}, { links });
  await scenario.hub('scan');
  expect(await scenario.resolve('debian', 'pve1')).toBe(9000);
});

test('a lookup on shared storage returns the node to clone the template from', async () => {
  const scenario = await openScenario('ceph', { families, policy: { sharedStorage: 'skip' } });
  await scenario.run();
  expect(await scenario.hubJson('template', 'resolve', 'debian', '--node', 'pve2')).toMatchObject({
    vmid: 9000,
    node: 'pve1',
  });
});

test('a node in maintenance mode does not prevent a version from becoming ready', async () => {
  const scenario = await openScenario('three-nodes', { families });
  await scenario.run();
  await scenario.apply({ do: 'set-node', node: 'pve2', maintenance: true });
  await scenario.add(9001, 'debian-1.1.0');
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve1')).toBe(9001);
  expect(await scenario.hub('family', 'promote', 'debian', '1.1.0', 'stable')).toMatchObject({ code: 0 });
  expect((await scenario.hub('template', 'resolve', 'debian', '--node', 'pve2')).stderr).toContain(
    'maintenance',
  );
});

test('a node that cannot receive a version does not hold it back, and its lookup says why it fails', async () => {
  const scenario = await openScenario('san', { families });
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve1')).toBe(9000);
  const { stderr } = await scenario.hub('template', 'resolve', 'debian', '--node', 'pve2');
  expect(stderr).toMatch(/pve2.*fullCloneOnly/s);
});

test('lookups, promotions and `template-hub family show` explain why a version is not ready', async () => {
  const scenario = await openScenario('san', { families, policy: { mode: 'SELECTED' } });
  await scenario.run();
  const explanation = /pve2.*templates\.include/s;
  expect((await scenario.hub('template', 'resolve', 'debian', '--node', 'pve1')).stderr).toMatch(explanation);
  expect((await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable')).stderr).toMatch(explanation);
  expect((await scenario.hub('family', 'show', 'debian')).stdout).toMatch(explanation);
});

test('the versions of a family are sorted according to the configured date format', async () => {
  const version = { pattern: 'ubuntu--(?<version>.+)', order: 'DD-MM-YYYY' };
  const scenario = await openScenario('day-first-versions', { families: [familyOf('ubuntu', { version })] });
  await scenario.run();
  expect(await scenario.hubJson('family', 'show', 'ubuntu')).toMatchObject({
    warnings: [],
    channels: [{ name: 'latest', version: '07-12-2026' }],
  });
});

test('a family that refers to an unknown cluster is rejected', async () => {
  const family = familyOf('debian', { originals: { names: ['debian-*'], clusters: ['lba'] } });
  const scenario = await openScenario('one-template');
  writeFileSync(join(scenario.folder, 'family.json'), JSON.stringify(family));
  const saved = await scenario.hub('family', 'save', 'family.json');
  scenario.configure({}, { families: [family] });
  const checked = await scenario.hub('config', 'check');
  for (const { code, stderr } of [saved, checked]) {
    expect(code).not.toBe(0);
    expect(stderr).toMatch(/originals\.clusters.*lab/s);
  }
  expect(saved.stderr).toContain('lba');
  // A value in the clusters file could be a misplaced secret.
  expect(checked.stderr).not.toContain('lba');
});
