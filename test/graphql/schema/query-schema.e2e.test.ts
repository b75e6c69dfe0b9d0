import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { z } from 'zod';

/** Runs in its own process, because all schema modules register on one builder as soon as a test imports them. */
const script = `
  import { GraphQLSchema } from 'graphql';
  const listFields = (schema) =>
    Object.values(new GraphQLSchema({ query: schema.getQueryType() }).getTypeMap())
      .flatMap((type) => Object.keys(type.getFields?.() ?? {}).map((field) => type.name + '.' + field))
      .sort();
  const partial = (await import('./src/graphql/schema/query-schema.ts')).createQuerySchema();
  const complete = (await import('./src/graphql/schema/index.ts')).createSchema();
  console.log(JSON.stringify({
    partial: listFields(partial),
    complete: listFields(complete),
    mutations: Object.keys(complete.getMutationType().getFields()),
  }));
`;

const names = z.array(z.string());
const outputSchema = z.object({ partial: names, complete: names, mutations: names });

test('the query schema has every field that a query can select, and the complete one can follow it', () => {
  const output = execFileSync(process.execPath, ['--input-type=module', '--eval', script], {
    cwd: new URL('../../..', import.meta.url),
    encoding: 'utf8',
  });
  const { partial, complete, mutations } = outputSchema.parse(JSON.parse(output));
  expect(partial).toContain('Query.stats');
  expect(partial).toEqual(complete);
  expect(mutations).toEqual(expect.arrayContaining(['replicate', 'recoverTemplate']));
});
