import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { print } from '@0no-co/graphql.web';
import {
  buildSchema,
  getNamedType,
  isObjectType,
  parse,
  validate,
  visit,
  type GraphQLOutputType,
} from 'graphql';
import { expect, test } from 'vitest';
import { outcomeRules } from '../../../src/dashboard/live/outcome-rules.ts';
import { mutation } from '../../../src/domain/mutation.ts';

const root = join(import.meta.dirname, '../../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));
const isWarning = (name: string) => /^warnings?$/.test(name);

/** Counts the fields with warnings in a payload. Those of stored objects are not about the action. */
function countWarnings(output: GraphQLOutputType, parents: readonly string[] = []): number {
  const type = getNamedType(output);
  if (!isObjectType(type) || 'id' in type.getFields() || parents.includes(type.name)) return 0;
  return Object.values(type.getFields()).reduce(
    (sum, field) => sum + (isWarning(field.name) ? 1 : countWarnings(field.type, [...parents, type.name])),
    0,
  );
}

function countSelectedWarnings(name: string): number {
  const rule = outcomeRules[name];
  if (!rule) return 0;
  const document = parse(`${mutation(name, '...Outcome')} ${print(rule.fragment)}`);
  expect(validate(schema, document)).toEqual([]);
  let count = 0;
  visit(document, { Field: (field) => void (count += Number(isWarning(field.name.value))) });
  return count;
}

test('every warning of every mutation is read', () => {
  const mutations = Object.values(schema.getMutationType()?.getFields() ?? {});
  expect(mutations.map(({ name }) => [name, countSelectedWarnings(name)])).toEqual(
    mutations.map(({ name, type }) => [name, countWarnings(type)]),
  );
});

test('pages leave errors, warnings and toasts to the shared components', () => {
  const ownHandling = /userErrors|RequestError|toasts\.tsx|notices\.tsx|[wW]arnings\.map\(/;
  const files = globSync('src/dashboard/pages/**/*.{ts,tsx}', { cwd: root });
  const sources = files.map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));
  const withActions = sources.filter(({ text }) => /\bmutate\b|Sheet\b/.test(text));
  expect(withActions.length).toBeGreaterThan(20);
  expect(withActions.filter(({ text }) => ownHandling.test(text)).map(({ file }) => file)).toEqual([]);
});

test('a removal that skips a replica has a warning', () => {
  const keep = [{ name: 'noble', node: 'pve2', reason: 'It is protected.' }];
  const payload = { userErrors: [], run: { databaseId: 7 }, removalWarnings: [], keep };
  expect(outcomeRules['removeReplicas']?.read(payload, {})).toEqual({
    runNumbers: [7],
    warnings: [expect.stringContaining('protected')],
  });
});
