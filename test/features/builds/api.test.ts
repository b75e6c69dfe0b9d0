import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { toDefinitionInput } from '../../../src/cli/commands/families/definitions.ts';
import {
  createFamilyService,
  familySchema,
  formatFamily,
  parseStoredFamily,
} from '../../../src/features/families/index.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { selectDefinition } from '../../graphql/select-definition.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({
    createServices: (store) => ({ families: createFamilyService({ store, clock: systemClock }) }),
  });
});
afterAll(() => hub.close());

const source = { image: 'debian-13', cluster: 'cluster1' };

const saveDocument =
  'mutation ($input: SaveFamilyInput!) { saveFamily(input: $input) { userErrors { code field } } }';

async function read(name: string) {
  const { data } = await hub.query(`{ family(name: "${name}") { definition ${selectDefinition()} } }`);
  return z.object({ family: z.object({ definition: z.looseObject({}) }) }).parse(data).family.definition;
}

async function save(definition: object) {
  const { data } = await hub.query(saveDocument, { input: { definition } });
  return z.object({ saveFamily: z.object({ userErrors: z.array(z.unknown()) }) }).parse(data).saveFamily
    .userErrors;
}

test('a cloud-config is hidden from the API and the audit log, and survives an edit of the definition', async () => {
  const cloudConfig = { runcmd: ['register --token hunter2', null], apt: null };
  expect(await save({ name: 'debian', source: { ...source, cloudConfig } })).toEqual([]);
  const definition = await read('debian');

  expect(await save({ ...definition, keep: { versions: 2 } })).toEqual([]);

  const { prisma } = hub.store;
  const stored = parseStoredFamily(
    (await prisma.family.findFirstOrThrow({ where: { name: 'debian' } })).spec,
  );
  expect(stored).toMatchObject({ source: { cloudConfig }, keep: { versions: 2 }, removeOriginals: true });
  const events = await prisma.auditEvent.findMany({ where: { action: 'saveFamily' } });
  expect(events).not.toEqual([]);
  expect(JSON.stringify([definition, events])).not.toContain('hunter2');
});

const key = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}`;

test.each([
  { source, aliases: {}, removeOriginals: false },
  { source: { ...source, options: { agent: true, sshkeys: [key, key] }, cloudConfig: 'apt: null' } },
  { source: { ...source, options: { agent: 'true', sshkeys: `${key}\n${key}`, memory: 'current=512' } } },
  { source: { ...source, options: { agent: 0, sshkeys: [key], kvm: 'no', bios: 'ovmf' } } },
  { source: { ...source, options: { agent: '1' }, vmidRange: { first: 100, last: 200 } } },
  { originals: { tags: ['a'] }, version: { from: 'CREATED' }, channels: 'tags', aliases: { b: 'b', a: 'a' } },
])('saving what was read, or the same file, changes nothing (case %#)', async (settings) => {
  const where = { name: 'same' };
  const file = { ...where, ...settings };
  const spec = formatFamily(familySchema.parse(file));
  const { family } = hub.store.prisma;
  expect(await save({ ...where, source })).toEqual([]);
  await family.update({ where, data: { spec } });
  for (const definition of [await read('same'), toDefinitionInput(file)]) {
    expect(await save(definition)).toEqual([]);
    expect(await family.findFirst({ where })).toMatchObject({ spec });
  }
});

test('the CLI passes on the placeholder of a cloud-config, and locates an invalid setting', () => {
  const file = { name: 'a', source: { ...source, cloudConfig: { redacted: true } } };
  expect(toDefinitionInput(file)).toMatchObject(file);
  expect(() => toDefinitionInput({ ...file, keep: { days: 'x' } })).toThrow(
    expect.objectContaining({ code: 'INVALID_INPUT', field: ['definition', 'keep', 'days'] }),
  );
});

const secret = { cloudConfig: { password: 'hunter2' } };

test.each([
  secret,
  { source: secret },
  { source: [secret] },
  { source: JSON.stringify(secret) },
  { channels: secret },
  ...['typo', 'node', 'diskGiB', 'bootTest'].map((field) => ({ source: { ...source, [field]: secret } })),
  { source: { ...source, options: { sshkeys: 'PRIVATE KEY hunter2' } } },
  { source: { ...source, mirror: 'https://mirror.test/?key=hunter2' } },
])('neither the error nor the audit log repeats the secret in %j', async (settings) => {
  const result = await hub.query(saveDocument, { input: { definition: { name: 'a', ...settings } } });
  expect(JSON.stringify(result)).toMatch(/BAD_USER_INPUT|INVALID_INPUT/);
  expect(JSON.stringify([result, await hub.store.prisma.auditEvent.findMany()])).not.toContain('hunter2');
});

test.each([
  { rules: { source: { ...source, cluster: 'typo' } }, field: ['source', 'cluster'] },
  { rules: { source, originals: { names: ['x-*'] } }, field: ['originals'] },
  {
    rules: { source: { ...source, cloudConfig: { redacted: true } } },
    field: ['source', 'cloudConfig', 'redacted'],
  },
  { rules: { source, aliases: ['a', 'b'].map((name) => ({ channel: 'latest', name })) }, field: ['aliases'] },
  { rules: {}, field: ['originals'] },
])('saveFamily rejects an invalid $field', async ({ rules, field }) => {
  expect(await save({ name: 'other', ...rules })).toEqual([
    { code: 'INVALID_INPUT', field: ['input', 'definition', ...field] },
  ]);
});

test('a version shows its provenance, and its family reports an old image as stale', async () => {
  const { prisma } = hub.store;
  const image = {
    url: 'https://mirror.test/a.qcow2',
    digest: 'sha256:00',
    verification: 'CHECKSUM',
  } as const;
  const publishedAt = new Date('2020-01-01T00:00:00.000Z');
  const result = { version: '20200102.1', recipeHash: 'recipe', bootTest: 'PASSED' } as const;
  const build = {
    token: 'old',
    family: 'old',
    clusterId: 'cluster1',
    origin: 'debian-13',
    buildId: 'disk',
    state: 'SUCCEEDED',
  } as const;
  await prisma.imageBuild.create({
    data: { ...image, ...result, ...build, publishedAt, startedAt: publishedAt },
  });
  await prisma.template.create({
    data: { clusterId: 'cluster1', vmid: 7001, name: 'any', node: 'pve1', buildId: 'disk' },
  });
  await prisma.node.deleteMany();
  await prisma.node.create({ data: { clusterId: 'cluster1', name: 'pve1', state: 'ONLINE' } });
  await save({ name: 'old', source });

  const { data } = await hub.query(`{ family(name: "old") {
    source { image publishedAt isStale }
    versions { provenance { version recipeHash bootTest image { url digest verification } } }
  } }`);

  expect(data).toEqual({
    family: {
      source: { image: 'debian-13', publishedAt: publishedAt.toISOString(), isStale: true },
      versions: [{ provenance: { ...result, recipeHash: expect.stringMatching(/^[\da-f]{32}$/), image } }],
    },
  });
});
