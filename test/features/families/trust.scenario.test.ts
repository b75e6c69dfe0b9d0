import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const trust = { vmidRanges: [{ first: 9000, last: 9099 }] };
const removing = familyOf('debian', { keep: { versions: 1 }, removeOriginals: true });

test('untrusted templates are not added to a family', async () => {
  const scenario = await openScenario('one-template', { families: [removing] });
  scenario.configure({ trust });
  await scenario.run();
  await scenario.add(500, 'debian-99.0.0');
  await scenario.add(501, 'debian-1.0.0', { node: 'pve2' });
  await scenario.run();
  await scenario.advance(31 * 86_400_000);
  await scenario.run();

  expect(new Set(scenario.guests().map(({ vmid }) => vmid))).toEqual(new Set([100, 500, 501, 9000]));
  expect(await scenario.resolve('debian', 'pve1')).toBe(9000);
  expect(await scenario.resolve('debian', 'pve2')).toBe(100);
  expect(await scenario.hubJson('template', 'show', '500')).toMatchObject([{ integrity: 'UNTRUSTED' }]);
});

test('replicas are not replaced if an untrusted template impersonates their deleted original', async () => {
  const scenario = await openScenario('pool', { families: [familyOf('debian')] });
  scenario.configure({ trust: { pools: ['Templates'] } });
  await scenario.run();
  await scenario.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await scenario.delete(9000);
  await scenario.add(9000, 'debian-1.0.0', { node: 'pve2' });
  await scenario.run();

  expect(await scenario.resolve('debian@stable', 'pve2')).toBe(100);
});

test('a link sends only trusted originals, and the target trusts the copies', async () => {
  const scenario = await openScenario('link', { families: [familyOf('debian')], links: [labToEdge] });
  scenario.configure({ trust });
  await scenario.add(500, 'debian-99.0.0');
  await scenario.run();
  await scenario.run();

  expect(scenario.guests('edge')).toHaveLength(2);
  expect(await scenario.resolve('debian@1.0.0', 'edge2')).not.toBeNull();
});

test("changes to a source cluster's trust rule also apply to copies in linked clusters", async () => {
  const scenario = await openScenario('link', { families: [familyOf('debian')], links: [labToEdge] });
  await scenario.run();
  scenario.configure({ trust: { pools: ['templates'] } });
  await scenario.run();
  await scenario.hub('scan');
  expect(await scenario.resolve('debian@1.0.0', 'edge1')).toBeNull();

  scenario.configure({ trust });
  await scenario.run();
  await scenario.run();
  expect(await scenario.resolve('debian@1.0.0', 'edge2')).toBe(101);
});

test('the removeOriginals option requires a trust rule', async () => {
  const scenario = await openScenario('one-template', { families: [removing] });
  const checked = await scenario.hub('config', 'check');
  expect(checked.code).not.toBe(0);
  expect(checked.stderr).toContain('families[0].removeOriginals');

  writeFileSync(join(scenario.folder, 'family.json'), JSON.stringify(removing));
  scenario.configure({}, { families: [] });
  expect((await scenario.hub('family', 'save', 'family.json')).stderr).toContain('"trust"');
  scenario.configure({ trust }, { families: [] });
  expect(await scenario.hub('family', 'save', 'family.json')).toMatchObject({ code: 0 });
});

test.each([
  [undefined, 'ok'],
  [{ pools: ['typo'] }, 'warn'],
  [trust, 'ok'],
])('`template-hub doctor` reports the trust rule %j with the severity "%s"', async (rule, level) => {
  const scenario = await openScenario('one-template');
  scenario.configure({ trust: rule });
  expect(JSON.stringify(await scenario.hubJson('doctor'))).toContain(`"level":"${level}","subject":"trust"`);
});
