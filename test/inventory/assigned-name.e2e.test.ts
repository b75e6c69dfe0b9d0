/** After the quick start and a second build, every interface shows the names that the templates have in Proxmox. */
import { beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { runQuickStart } from '../cli/quick-start.ts';
import { runHubInProcess } from '../cli/support.ts';

let lab: Awaited<ReturnType<typeof runQuickStart>>;
let url: string;

beforeAll(async () => {
  lab = await runQuickStart();
  expect(await runHubInProcess(['family', 'build', 'debian-13', '--force'], lab.session)).toMatchObject({
    code: 0,
  });
  ({ url } = await lab.session.serve());
  return lab.close;
});

const listGuests = () => lab.simulator.state().clusters[0]?.guests ?? [];
const listHolders = () => listGuests().filter(({ name }) => name === 'debian-13');

const keyPairs = [
  ['vmid', 'name'],
  ['proxmox_vmid', 'name'],
  ['template_vmid', 'template_name'],
  ['templateVmid', 'templateName'],
  ['sourceVmid', 'sourceName'],
] as const;

/** Collects `<VMID> <name>` from every object in a response. */
function listShown(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const own = keyPairs.map((keys) => keys.map((key): unknown => Reflect.get(value, key)));
  return [
    ...own.flatMap((pair) => (pair.every(Boolean) ? pair.join(' ') : [])),
    ...Object.values(value).flatMap(listShown),
  ];
}

function expectRealNames(response: unknown): void {
  const shown = listShown(response);
  expect(shown).toContainEqual(expect.stringMatching(/ debian-13$/));
  expect(listShown(listGuests())).toEqual(expect.arrayContaining(shown));
}

const withVmid = (text: string) =>
  text.replace('VMID', String(Math.min(...listHolders().map(({ vmid }) => vmid))));
const get = async (path: string): Promise<unknown> => (await fetch(url + withVmid(path))).json();

async function query(document: string): Promise<unknown> {
  const headers = { 'content-type': 'application/json' };
  const body = JSON.stringify({ query: withVmid(document) });
  const response = await fetch(`${url}/graphql`, { method: 'POST', headers, body });
  return z.strictObject({ data: z.unknown() }).parse(await response.json()).data;
}

test.each([
  '/api/templates',
  '/api/templates/by-name/debian-13',
  '/api/templates/nodes?vmid=VMID',
  '/api/families/debian-13/channels/latest?node=pve2',
])('GET %s', async (path) => {
  expectRealNames(await get(path));
});

test.each([
  '{ templates { nodes { vmid name replicas { vmid name } } } }',
  '{ templateChanges { nodes { vmid name } } }',
  '{ replicationRuns(first: 20) { nodes { steps { vmid name } } } }',
  '{ family(name: "debian-13") { versions { originals { vmid name } } } }',
])('%s', async (document) => {
  expectRealNames(await query(document));
});

test.each([
  'template list',
  'template show VMID',
  'template nodes VMID',
  'replicate plan',
  'replicate remove --all --dry-run',
])('template-hub %s', async (command) => {
  const { stdout } = await runHubInProcess([...withVmid(command).split(' '), '--json'], lab.session);
  expectRealNames(JSON.parse(stdout));
});

test('lookups match both names, and lists are sorted by the name in Proxmox', async () => {
  const list = async (args: string) =>
    listShown(await query(`{ templates(${args}) { nodes { vmid name } } }`));
  const holders = listHolders()
    .map(({ vmid }) => `${vmid} debian-13`)
    .sort();
  const { versionedName } = z
    .object({ template: z.object({ versionedName: z.string().regex(/^debian-13-\d{8}/) }) })
    .parse(await query('{ template(vmid: VMID) { versionedName } }')).template;
  for (const name of ['debian-13', versionedName]) {
    expect(listShown(await get(`/api/templates/by-name/${name}`)).sort()).toEqual(holders);
    expect(await list(`where: { name: { eq: "${name}" } }`)).toContain(holders[0]);
    expect(await list(`where: { name: { ne: "${name}" } }`)).not.toContain(holders[0]);
  }
  expect((await list('first: 3, orderBy: { field: NAME, direction: ASC }')).sort()).toEqual(holders);
});

test('a removal names the alias that it deletes', async () => {
  const { stdout } = await runHubInProcess(
    ['replicate', 'remove', '--all', '--dry-run', '--json'],
    lab.session,
  );
  expect(JSON.parse(stdout)).toMatchObject({
    warnings: [expect.stringContaining('debian-13 on pve2, pve3')],
  });
});
