import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, labToEdge, openScenario } from './support/scenario.ts';

const trust = { vmidRanges: [{ first: 9000, last: 9099 }] };
const removing = familyOf('debian', { keep: { versions: 1 }, removeOriginals: true });

test('untrusted templates are not added to a family', async () => {
  const field = await openScenario('one', { families: [removing] });
  field.configure({ trust });
  await field.run();
  await field.add(500, 'debian-99.0.0');
  await field.add(501, 'debian-1.0.0', { node: 'pve2' });
  await field.run();
  await field.advance(31 * 86_400_000);
  await field.run();

  expect(new Set(field.guests().map(({ vmid }) => vmid))).toEqual(new Set([100, 500, 501, 9000]));
  expect(await field.resolve('debian', 'pve1')).toBe(9000);
  expect(await field.resolve('debian', 'pve2')).toBe(100);
  expect(await field.hubJson('template', 'show', '500')).toMatchObject([{ integrity: 'UNTRUSTED' }]);
});

test('a new trust rule excludes the replicas of untrusted originals from lookups', async () => {
  const field = await openScenario('one', { families: [familyOf('debian')] });
  await field.run();
  await field.add(500, 'debian-99.0.0');
  await field.run();
  field.configure({ trust });
  await field.run();
  expect(await field.resolve('debian', 'pve2')).toBe(100);

  await field.delete(500);
  await field.run();
  expect(await field.hubJson('template', 'show', '101')).toMatchObject([{ integrity: 'UNTRUSTED' }]);
});

test('replicas are not replaced if an untrusted template impersonates their deleted original', async () => {
  const field = await openScenario('pool', { families: [familyOf('debian')] });
  field.configure({ trust: { pools: ['Templates'] } });
  await field.run();
  await field.hub('family', 'promote', 'debian', '1.0.0', 'stable');
  await field.delete(9000);
  await field.add(9000, 'debian-1.0.0', { node: 'pve2' });
  await field.run();

  expect(await field.resolve('debian@stable', 'pve2')).toBe(100);
});

test('a link sends only trusted originals, and the target trusts the copies', async () => {
  const field = await openScenario('link', { families: [familyOf('debian')], links: [labToEdge] });
  field.configure({ trust });
  await field.add(500, 'debian-99.0.0');
  await field.run();
  await field.run();

  expect(field.guests('edge')).toHaveLength(2);
  expect(await field.resolve('debian@1.0.0', 'edge2')).not.toBeNull();
});

test(
  "changes to a source cluster's trust rule also apply to copies in linked clusters",
  { timeout: 60_000 },
  async () => {
    const field = await openScenario('link', { families: [familyOf('debian')], links: [labToEdge] });
    await field.run();
    field.configure({ trust: { pools: ['templates'] } });
    await field.run();
    await field.hub('scan');
    expect(await field.resolve('debian@1.0.0', 'edge1')).toBeNull();

    field.configure({ trust });
    await field.run();
    await field.run();
    expect(await field.resolve('debian@1.0.0', 'edge2')).toBe(101);
  },
);

test('the removeOriginals option requires a trust rule', async () => {
  const field = await openScenario('one', { families: [removing] });
  const checked = await field.hub('config', 'check');
  expect(checked.code).not.toBe(0);
  expect(checked.stderr).toContain('families[0].removeOriginals');

  writeFileSync(join(field.folder, 'family.json'), JSON.stringify(removing));
  field.configure({}, { families: [] });
  expect((await field.hub('family', 'save', 'family.json')).stderr).toContain('"trust"');
  field.configure({ trust }, { families: [] });
  expect(await field.hub('family', 'save', 'family.json')).toMatchObject({ code: 0 });
});

test.each([
  [undefined, 'warn'],
  [{ pools: ['typo'] }, 'warn'],
  [trust, 'ok'],
])('`hub doctor` reports the trust rule %j with the severity "%s"', async (rule, level) => {
  const field = await openScenario('one');
  field.configure({ trust: rule });
  expect(JSON.stringify(await field.hubJson('doctor'))).toContain(`"level":"${level}","subject":"trust"`);
});
