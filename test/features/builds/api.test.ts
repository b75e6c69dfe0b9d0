import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { createFamilyService, parseStoredFamily } from '../../../src/features/families/index.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({
    createServices: (store) => ({ families: createFamilyService({ store, clock: systemClock }) }),
  });
});
afterAll(() => hub.close());

const source = { image: 'debian-13', cluster: 'cluster1' };

async function save(rules: object) {
  const document =
    'mutation ($rules: String!) { saveFamily(input: { rules: $rules }) { userErrors { code field } } }';
  const { data } = await hub.query(document, { rules: JSON.stringify(rules) });
  return z.object({ saveFamily: z.object({ userErrors: z.array(z.unknown()) }) }).parse(data).saveFamily
    .userErrors;
}

test('a cloud-config is hidden from the API and the audit log, and survives an edit of the returned rules', async () => {
  const cloudConfig = { runcmd: ['register --token hunter2'] };
  expect(await save({ name: 'debian', source: { ...source, cloudConfig } })).toEqual([]);
  const { data } = await hub.query('{ family(name: "debian") { rules } }');
  const { rules } = z.object({ family: z.object({ rules: z.string() }) }).parse(data).family;

  expect(await save({ ...JSON.parse(rules), keep: { versions: 2 } })).toEqual([]);

  const { prisma } = hub.store;
  const stored = parseStoredFamily(
    (await prisma.family.findFirstOrThrow({ where: { name: 'debian' } })).spec,
  );
  expect(stored).toMatchObject({ source: { cloudConfig }, keep: { versions: 2 }, removeOriginals: true });
  const events = await prisma.auditEvent.findMany({ where: { action: 'saveFamily' } });
  expect(events).not.toEqual([]);
  expect(rules + JSON.stringify(events)).not.toContain('hunter2');
});

test.each([
  { rules: { source: { ...source, cluster: 'typo' } }, field: ['source', 'cluster'] },
  { rules: { source, originals: { names: ['x-*'] } }, field: ['originals'] },
  {
    rules: { source: { ...source, cloudConfig: { redacted: true } } },
    field: ['source', 'cloudConfig', 'redacted'],
  },
  { rules: {}, field: ['originals'] },
])('saveFamily rejects an invalid $field', async ({ rules, field }) => {
  expect(await save({ name: 'other', ...rules })).toEqual([
    { code: 'INVALID_INPUT', field: ['input', 'family', ...field] },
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
