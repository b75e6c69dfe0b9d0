/** An empty file is usually the result of a failed command. No command may take it for a setting. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createTempFolder, findSample, runHubInProcess } from './support.ts';

const temp = createTempFolder();
const hook = 'https://example.org/hook';
const source = { cluster: 'lab', image: 'debian-13', cloudConfig: { file: 'comments.yaml' } };
const files = {
  'clusters.json': JSON.stringify([{ id: 'lab', host: '127.0.0.1:1', user: 'root@pam', password: 'secret' }]),
  'comments.yaml': '#cloud-config\n# nothing else\n',
  'family.yaml': JSON.stringify({ name: 'debian', source }),
  empty: '',
};

beforeAll(async () => {
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(temp.folder, name), text, { mode: 0o600 });
  await runHubInProcess(['import', findSample('lab_portal')], temp);
});
afterAll(() => temp.remove());

it.each([
  [['replicate', 'policy', 'set', 'lab', '--file', 'comments.yaml'], /is empty/],
  [['family', 'save', 'comments.yaml'], /is empty/],
  [['family', 'save', 'family.yaml'], /cloudConfig/],
  [['webhook', 'create', hook, '--secret-file', 'empty'], /secret: must be at least/],
  [['config', 'check', '--clusters', 'comments.yaml'], /must be a list of clusters/],
  [['import', 'empty'], /no tables/],
  [['restore', 'empty'], /not a Template Hub database/],
])('%j is refused', async (command, reason) => {
  const { code, stderr } = await runHubInProcess(command, temp);
  expect(stderr.replaceAll(/\s+/g, ' ')).toMatch(reason);
  expect(code).not.toBe(0);
});
