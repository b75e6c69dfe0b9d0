import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { z } from 'zod';
import { loadConfig } from '../../../src/config/loader.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { executeSql, readReleaseFile } from '../../store/support/release-databases.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listMessageDefects } from '../../workflows/support/advice.ts';

/** Rules that were set through the API of 0.3.0, as 0.10.0 has migrated them. */
const rules = {
  templates: {
    include: { names: ['*-13'], tags: [], pools: [], vmids: [9000] },
    exclude: { names: [], tags: ['no'], pools: [], vmids: [] },
  },
  storage: { '*': 'ceph' },
  bridge: { vmbr0: 'vmbr1', '*': '010' },
  bandwidthLimit: 51200,
  concurrency: 4,
  schedule: '*/30 2 * * *',
  quietHours: [{ from: '08:00', to: '17:00', days: [1, 5] }],
  timezone: 'Europe/Berlin',
  outdated: 'keep',
};

/** Opens two clusters with a 0.10.0 database that holds only a paused link from lab to edge. */
async function openRelease(editedRules?: object) {
  const scenario = await openScenario('link', { links: [labToEdge] });
  const url = `file:${join(scenario.folder, 'data', 'template-hub.db')}`;
  scenario.loseDatabase();
  const dump = readReleaseFile('0.10.0-from-0.3.0', 'sqlite.sql');
  await executeSql(url, dump.replaceAll(/^INSERT INTO (?!_prisma|write_counts|changed_rows)[^]*?\);$/gm, ''));
  const stored = editedRules ? `'${JSON.stringify(editedRules)}'` : 'NULL';
  await executeSql(
    url,
    `INSERT INTO link_states (from_id, to_id, edited_rules, paused_at)
     VALUES ('lab', 'edge', ${stored}, '2026-12-26T10:00:00.123+00:00')`,
  );
  const readStatus = async () => (await scenario.hub('status', '--json')).stdout;
  return { ...scenario, readStatus };
}

test('edited rules pause their link and are reported until it is resumed, as YAML that restores them', async () => {
  const { hub, hubJson, folder, readStatus, simulator } = await openRelease(rules);
  const migration = await hub('migrate');
  expect(migration.code).toBe(0);
  expect(migration.stderr).toContain('bandwidthLimit: 51200');
  const [problem] = adviceSchema.array().parse(JSON.parse(await readStatus()));
  assert(problem);
  expect(migration.stderr).toContain(problem.commands[0]);
  expect(listMessageDefects(problem, migration.stderr)).toEqual([]);
  expect(simulator.state().clusters[1]?.counts.arrivals).toBe(0);
  expect(await readStatus()).toContain('LINK_RULES_EDITED');

  const listed = (await hub('link', 'list')).stdout;
  const yaml = /^ {4}templates:.*(\n {4}.*)*/m.exec(listed)?.[0] ?? 'no rules';
  expect(migration.stdout).toContain(yaml);
  const file = z.looseObject({}).parse(JSON.parse(readFileSync(join(folder, 'clusters.json'), 'utf8')));
  writeFileSync(join(folder, 'pasted.yaml'), `${stringify(file)}${yaml}\n`);
  const { links } = loadConfig({ folder, environment: { CLUSTERS_FILE: 'pasted.yaml' } });
  expect(links?.map((link) => linkRulesSchema.parse(link.rules))).toEqual([{ ...rules, paused: false }]);

  const resume = /template-hub (link resume .*)/.exec(listed)?.[1] ?? 'no command';
  expect(await hub(...resume.split(' '))).toMatchObject({ code: 0 });
  expect(await hubJson('link', 'list')).toMatchObject([{ paused: false, editedRules: null }]);
  expect(await readStatus()).not.toContain('LINK_RULES_EDITED');
});

test('a link that was only paused stays paused and reports nothing', async () => {
  const { hub, hubJson, readStatus } = await openRelease();
  expect((await hub('migrate', '--scan-only')).stderr).not.toContain('rules');
  expect(await hubJson('link', 'list')).toMatchObject([{ paused: true, editedRules: null }]);
  expect(await readStatus()).not.toContain('LINK_RULES_EDITED');
});
