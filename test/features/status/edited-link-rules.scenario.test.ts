import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { z } from 'zod';
import { loadConfig } from '../../../src/config/loader.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { executeSql, querySql, readSyntheticDump } from '../../store/support/release-databases.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

/** Opens two clusters with a 0.3.0 database that holds only the stored link `name`, as the link from lab to edge. */
async function openRelease(name: string) {
  const scenario = await openScenario('link', { links: [labToEdge] });
  const url = `file:${join(scenario.folder, 'data', 'template-hub.db')}`;
  scenario.loseDatabase();
  await executeSql(
    url,
    readSyntheticDump('sqlite').replaceAll(/^INSERT INTO (?!_prisma|link_states).*/gm, ''),
  );
  await executeSql(url, `UPDATE link_states SET to_id = 'edge' WHERE to_id = '${name}'`);
  const [stored] = await querySql(url, "SELECT rules FROM link_states WHERE to_id = 'edge'");
  const readStatus = async () => (await scenario.hub('status', '--json')).stdout;
  return { ...scenario, readStatus, rules: JSON.parse(String(stored?.['rules'])) as unknown };
}

test('edited rules pause their link and are reported until it is resumed, as YAML that restores them', async () => {
  const { hub, hubJson, folder, rules, readStatus, simulator } = await openRelease('edited');
  const migration = await hub('migrate');
  expect(migration.code).toBe(0);
  expect(migration.stderr).toContain('bandwidthLimit: 51200');
  expect(simulator.state().clusters[1]?.counts.arrivals).toBe(0);
  expect(await readStatus()).toContain('LINK_RULES_EDITED');

  const listed = (await hub('link', 'list')).stdout;
  const yaml = /^ {4}templates:.*(\n {4}.*)*/m.exec(listed)?.[0] ?? 'no rules';
  expect(migration.stdout).toContain(yaml);
  const file = z.looseObject({}).parse(JSON.parse(readFileSync(join(folder, 'clusters.json'), 'utf8')));
  writeFileSync(join(folder, 'pasted.yaml'), `${stringify(file)}${yaml}\n`);
  const { links } = loadConfig({ folder, environment: { CLUSTERS_FILE: 'pasted.yaml' } });
  expect(links?.map((link) => linkRulesSchema.parse(link.rules))).toEqual([rules]);

  const resume = /template-hub (link resume .*)/.exec(listed)?.[1] ?? 'no command';
  expect(await hub(...resume.split(' '))).toMatchObject({ code: 0 });
  expect(await hubJson('link', 'list')).toMatchObject([{ paused: false, editedRules: null }]);
  expect(await readStatus()).not.toContain('LINK_RULES_EDITED');
});

test('a link that was only paused stays paused and reports nothing', async () => {
  const { hub, hubJson, readStatus } = await openRelease('paused');
  expect((await hub('migrate', '--scan-only')).stderr).not.toContain('rules');
  expect(await hubJson('link', 'list')).toMatchObject([{ paused: true, editedRules: null }]);
  expect(await readStatus()).not.toContain('LINK_RULES_EDITED');
});
