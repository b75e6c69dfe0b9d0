/** Runs every GraphQL operation and curl command of a page, from top to bottom, against a new demo. */
import { exec, spawn } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import Database from 'better-sqlite3';
import { parse, print, separateOperations } from 'graphql';
import { expect, inject, onTestFinished, test } from 'vitest';
import { openBrowser } from '../browser/open-browser.ts';
import { createTempFolder, findSample, legacyClusters, runHubInProcess } from '../cli/support.ts';
import { startDemo } from '../support/demo.ts';
import { readBlocks, type CodeBlock } from '../support/markdown.ts';

const documentedUrl = 'http://127.0.0.1:8080';

function listRequests({ language, code }: CodeBlock): string[] {
  if (language === 'graphql') return Object.values(separateOperations(parse(code))).map(print);
  return code.replaceAll('\\\n', ' ').match(/\bcurl .*/g) ?? [];
}

/** Runs a curl command in a shell. Returns the response body, or the first event of a stream. */
async function runCurl(documented: string, demo: { url: string }): Promise<unknown> {
  const redirected = documented.replace(documentedUrl, demo.url);
  expect(redirected).not.toBe(documented);
  const command = `exec ${redirected} -sS --fail`;
  if (!command.includes('text/event-stream')) return JSON.parse((await promisify(exec)(command)).stdout);
  const curl = spawn(command, { shell: true, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    for await (const line of createInterface(curl.stdout))
      if (line.startsWith('data:')) return JSON.parse(line.slice('data:'.length));
    throw new Error(`The stream ended without an event: ${documented}`);
  } finally {
    curl.kill();
  }
}

/** Runs the request to the simulator that the demo suggests after the words `intro`. */
async function runSuggestion(demo: { output(): string }, intro: string): Promise<void> {
  const [, suggestion = ''] = demo.output().split(intro);
  const [command] = listRequests({ language: 'sh', code: suggestion });
  expect(command).toContain('/api2/json/');
  await promisify(exec)(`exec ${command} -sS --fail`);
}

/** Lists the paths of a response that hold errors, problems or nothing. The rows of a list may have empty fields. */
function listFlaws(value: unknown, path = 'response'): string[] {
  if (Array.isArray(value)) return value.length > 0 === /(?:errors|problems)$/i.test(path) ? [path] : [];
  if (typeof value !== 'object') return value === 0 || value === '' ? [path] : [];
  const fields = Object.entries(value ?? {});
  return fields.length === 0 ? [path] : fields.flatMap(([key, field]) => listFlaws(field, `${path}.${key}`));
}

/** Parses JSON without what differs between two demos: row IDs, the digits of times, and the order of parallel copies. */
function parseStable(json: string): unknown {
  return JSON.parse(json, (key, value: unknown) => {
    if (key === 'id') return typeof value;
    if (key === 'last_verified_at') return String(value).replaceAll(/[\d.]+/g, '0');
    if (!Array.isArray(value)) return value;
    return value.toSorted((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
  });
}

test.each([
  { file: 'README.md', requests: 9, mutates: true },
  { file: 'test/docs/stable-core.md', requests: 7, mutates: true },
  { file: 'docs/reference/graphql.md', requests: 12, mutates: true },
  { file: 'docs/reference/rest.md', requests: 8, mutates: false },
])('the examples of $file work in the demo', async ({ file, requests, mutates }) => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const responses: string[] = [];

  for (const block of readBlocks(file)) {
    // A JSON block shows the response to the request before it.
    if (block.language === 'json')
      expect.soft(parseStable(responses.at(-1) ?? '')).toEqual(parseStable(block.code));
    for (const request of listRequests(block)) {
      const response = await (block.language === 'graphql' ? demo.query(request) : runCurl(request, demo));
      responses.push(JSON.stringify(response));
      expect.soft(listFlaws(response), `${request}\n${responses.at(-1)}`).toEqual([]);
      await demo.settle();
    }
  }

  expect(responses).toHaveLength(requests);
  const effects = await demo.query(`{
    copied: templates(where: { sourceVmid: { eq: 211 } }) { nodes { node } }
    registered: template(vmid: 112) { isClassTemplate }
  }`);
  expect(effects).toEqual({
    data: { copied: { nodes: mutates ? [{ node: 'pve5' }] : [] }, registered: { isClassTemplate: mutates } },
  });
  expect(await demo.listProblems()).toEqual([]);
});

test('the demo prints a conversion, and replicates the new template by itself', async () => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());

  await runSuggestion(demo, 'Convert the VM');

  const nodes = [
    { node: 'pve1', name: 'web-server' },
    { node: 'pve2', name: 'web-server-replica' },
    { node: 'pve3', name: 'web-server-replica' },
  ];
  await expect
    .poll(() => demo.query('{ nodeDistribution(vmid: 130) { nodes { node name } } }'), { interval: 500 })
    .toEqual({ data: { nodeDistribution: { nodes } } });
  await demo.settle();
  expect(await demo.listProblems()).toEqual([]);
});

test.each([
  { when: 'at once', waits: false },
  { when: 'after the server has noticed the deletion', waits: true },
])("the demo's undo gives every node the good build, if Recover is pressed $when", async ({ waits }) => {
  const demo = await startDemo();
  onTestFinished(() => demo.close());
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(inject('waitLimitMs'));
  const [, link = ''] = /press Recover at (\S+)/.exec(demo.output()) ?? [];
  const listImages = () =>
    demo.simulator
      .snapshot()
      .clusters.flatMap(({ guests, volumes }) =>
        guests
          .filter(({ config }) => /^noble(-replica)?$/.test(config['name'] ?? ''))
          .map(({ node, vmid }) => `${node} ${volumes.find((volume) => volume.vmid === vmid)?.image}`),
      )
      .toSorted();
  expect(listImages()).toEqual(['pve1 noble-2', 'pve2 noble-2', 'pve3 noble-2']);

  await page.goto(link);
  const images = page.getByRole('table', { name: 'Previous images' });
  await images.waitFor();
  await runSuggestion(demo, 'Undo the bad build');
  if (waits) await images.getByText('Deleted build').waitFor();
  await images.getByRole('button', { name: 'Recover' }).first().click();
  await page.getByRole('dialog').getByRole('button', { name: 'Recover' }).click();

  await page.locator('.timeline li', { hasText: 'recovered on pve1' }).waitFor();
  await expect.poll(listImages).toEqual(['pve1 noble-1', 'pve2 noble-1', 'pve3 noble-1']);
  await demo.settle();
  expect(await demo.listProblems()).toEqual([]);
});

/** Copies the sample portal's files to a folder, with loopback addresses. Returns the path of the database. */
function copyPortal(folder: string): string {
  const [original, loopback] = ['10.220.', '127.0.'];
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify(legacyClusters).replaceAll(original, loopback));
  const file = join(folder, 'lab_portal.db');
  copyFileSync(findSample('lab_portal'), file);
  const database = new Database(file);
  database.prepare('UPDATE templates SET cluster_ip = replace(cluster_ip, ?, ?)').run(original, loopback);
  database.close();
  return file;
}

test("the README's import uses the portal's clusters.json, and leaves its database unchanged", async () => {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const portal = copyPortal(temp.folder);
  const before = readFileSync(portal);
  const code = readBlocks('README.md', 'Import')[0]?.code ?? '';
  const [, args = ''] = /^template-hub (import \S+)/m.exec(code) ?? [];

  const imported = await runHubInProcess(args.replace('/path/to/', '').split(' '), temp);

  expect(imported).toMatchObject({ code: 0, stderr: '' });
  const listed = await runHubInProcess(['template', 'list', '--cluster', 'cluster2', '--json'], temp);
  expect(JSON.parse(listed.stdout)).toHaveLength(8);
  expect(readFileSync(portal).equals(before)).toBe(true);
});

test.each([
  [[]],
  [{ nodes: {} }],
  [{ total_templates: 0 }],
  [{ data: { nodeDistribution: null } }],
  [{ errors: [{ message: 'Invalid' }] }],
  [{ data: { replicate: { userErrors: [{ code: 'GUEST_NOT_FOUND' }] } } }],
])('the check rejects the response %j', (response) => {
  expect(listFlaws(response)).toHaveLength(1);
});
