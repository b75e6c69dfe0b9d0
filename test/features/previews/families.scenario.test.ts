/** Tests the preview of a family, from the command line to the guests in Proxmox. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';
import { day, passEightDays, runHub, watchTemplates } from './support/comparison.ts';

/** Family `web` has the versions 1 to 3 on the VMIDs 9001 to 9003, and `stable` points to version 2. */
async function openFamily() {
  const lab = await openScenario('one-template');
  lab.configure({ trust: { vmidRanges: [{ first: 9000, last: 9999 }] } });
  const file = join(lab.folder, 'family.json');
  const save = (rules: object, ...flags: string[]) => {
    writeFileSync(file, JSON.stringify(familyOf('web', rules)));
    return runHub(lab, 'family', 'save', file, ...flags);
  };
  await lab.delete(9000);
  for (const version of [1, 2, 3]) await lab.add(9000 + version, `web-${version}.0.0`);
  // Without a UUID, a promoted template leaves its version when the rules no longer match it.
  await lab.set(9002, { smbios1: null });
  await lab.run();
  await save({});
  await runHub(lab, 'family', 'promote', 'web', '2.0.0', 'stable');
  return { lab, save };
}

test('the preview names lost and moved channels, new tags and aliases', async () => {
  const { lab, save } = await openFamily();

  const narrow = { originals: { names: ['web-1*'] } };
  const narrowed = await save(narrow, '--dry-run');
  expect(narrowed).toContain('web@stable has no template in lab');
  expect(narrowed).toContain('web@latest moves to version 1.0.0');
  expect(await save({}, '--dry-run')).toContain('No template would be deleted');

  const rules = { channels: 'tags', aliases: { stable: 'web' } };
  const named = await save(rules, '--dry-run');
  const listHappened = watchTemplates(lab);
  await save(rules);
  await passEightDays(lab);
  const listed = [...named.matchAll(/\((\d+)\) on \w+ (?:is renamed to (\S+)\.|gets)/g)].map(
    ([, vmid, name]) => (name ? `RENAME ${vmid} ${name}` : `TAGS ${vmid}`),
  );
  expect(listed).toHaveLength(5);
  expect(listed.sort()).toEqual(listHappened());

  await save(narrow);
  expect([await lab.resolve('web@stable', 'pve1'), await lab.resolve('web@latest', 'pve1')]).toEqual([
    null,
    9001,
  ]);
});

test('the preview names the deletions that follow a waiting period, with their days', async () => {
  const { lab, save } = await openFamily();
  const inDays = (days: number) => new Date(lab.clock.now() + days * day).toISOString().slice(0, 10);
  const replica = lab.guests().find(({ name }) => name === 'web-1.0.0-replica')?.vmid;
  const rules = { keep: { versions: 1, days: 20 }, removeOriginals: true, graceDays: 5 };

  const lines = (await save(rules, '--dry-run')).split('\n').filter((line) => line.includes('is deleted'));
  expect(lines).toEqual([
    expect.stringContaining(`On ${inDays(20)}: web-1.0.0-replica (${replica}) on pve2 is deleted.`),
    expect.stringContaining(`On ${inDays(25)}: web-1.0.0 (9001) on pve1 is deleted.`),
  ]);
  expect(await save({ keep: { versions: 1 } }, '--dry-run')).toContain(
    `(${replica}) on pve2 is deleted after an approval`,
  );

  const listHappened = watchTemplates(lab);
  await save(rules);
  await lab.advance(21 * day);
  await passEightDays(lab);
  expect(listHappened()).toEqual([`DELETION ${replica}`, 'DELETION 9001']);
});
