/** Reads what each release stored through the API before any scan replaces it, which parses its JSON columns. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { parse } from '@0no-co/graphql.web';
import { buildSchema, getNamedType, isLeafType, isObjectType, isRequiredArgument } from 'graphql';
import type { GraphQLNamedType } from 'graphql';
import { expect, onTestFinished, test } from 'vitest';
import { trackProblems } from '../../src/features/status/tracker.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { createEventMessage } from '../../src/webhooks/message.ts';
import { querySql, readReleaseFile, releases } from '../store/support/release-databases.ts';
import { loadRelease } from './support/load-release.ts';
import { openSite } from './support/site.ts';

const schema = buildSchema(readFileSync(join(import.meta.dirname, '../../schema.graphql'), 'utf8'));

/** Any world will do, because the server is not started. */
const world = worldSchema.parse(JSON.parse(readReleaseFile('interrupted-0.1.0', 'sqlite.json')));

/** Lists a selection for each path of up to `depth` relations, with all scalars at its end. Omits fields that need arguments. */
function listSelections(type: GraphQLNamedType | null | undefined, depth: number): string[] {
  const fields = Object.values(isObjectType(type) ? type.getFields() : {}).filter(
    ({ name, args }) => name !== 'edges' && name !== 'pageInfo' && !args.some(isRequiredArgument),
  );
  const leaves = fields.filter((field) => isLeafType(getNamedType(field.type)));
  const remaining = type?.name.endsWith('Connection') ? depth : depth - 1;
  const relations = remaining < 0 ? [] : fields.filter((field) => !leaves.includes(field));
  return [
    `{ __typename ${leaves.map(({ name }) => name).join(' ')} }`,
    ...relations.flatMap((field) =>
      listSelections(getNamedType(field.type), remaining).map((inner) => `{ ${field.name} ${inner} }`),
    ),
  ];
}

/** Two fields need one of their optional arguments, and one needs a running server. */
const unanswerable = /^{ (template|resolveTemplate|server { settings) {/;

const queries = listSelections(schema.getQueryType(), 2).filter((query) => !unanswerable.test(query));

test.each(releases)('everything that %s stored can be read', async (release) => {
  const { folder, url } = await loadRelease(release);
  const stored = await querySql(url, 'SELECT id, host FROM clusters ORDER BY id');
  const clusters = stored.map((cluster) => ({ ...cluster, token: 'hub@pve!hub=unused' }));
  const site = await openSite({ folder, databaseUrl: url, world, clustersFile: { clusters }, now: 0 });
  onTestFinished(() => site.drive(site.hub.stop()));

  const failures: string[] = [];
  const results: unknown[] = [];
  for (const query of queries)
    await site.drive(site.api.request(parse(query), {})).then(
      (result) => results.push(result),
      (error: unknown) => failures.push(`${String(error)} in ${query}`),
    );
  expect(failures).toEqual([]);
  const found = inspect(results, { depth: null, maxArrayLength: null });
  for (const type of ['Cluster', 'Template', 'Class', 'Family', 'ReplicationStep'])
    expect(found).toContain(`'${type}'`);

  await site.drive(trackProblems(site.hub.store, site.clock));
  for (const event of await site.prisma.hubEvent.findMany())
    expect(createEventMessage({ id: 1, webhookId: 1 }, event).body).toContain(event.kind);
  expect(site.errors).toEqual([]);
});
