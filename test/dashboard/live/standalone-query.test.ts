import { readFileSync } from 'node:fs';
import { parse as parseDocument } from '@0no-co/graphql.web';
import { buildSchema, getOperationAST, getVariableValues, parse, validate } from 'graphql';
import { expect, test } from 'vitest';
import { printStandaloneQuery } from '../../../src/dashboard/live/standalone-query.ts';
import { whereText } from '../../../src/dashboard/live/template-search.ts';

const schema = buildSchema(readFileSync('schema.graphql', 'utf8'));

const document = parseDocument(`
  query ($where: TemplateWhere, $first: Int = 100, $kinds: [ChangeKind!], $since: DateTime, $id: ID! = 1) {
    templates(where: $where, first: $first) { totalCount }
    templateChanges(kinds: $kinds, since: $since) { totalCount }
    class(id: $id) { name }
  }
`);

test.each([
  {},
  { where: whereText('VERIFIED') },
  { where: whereText('9000'), first: 30 },
  { where: whereText('$& $first "\\ \n ü') },
  { kinds: ['MOVED', 'RENAMED'], since: '2027-01-01T00:00:00.000Z', id: '7' },
])('a printed query is valid and has the values %j', (variables) => {
  const printed = parse(printStandaloneQuery(document, variables));
  expect(validate(schema, printed)).toEqual([]);
  const values = getVariableValues(schema, getOperationAST(printed)?.variableDefinitions ?? [], {});
  expect(values.variableValues?.coerced).toEqual({ first: 100, id: '1', ...variables });
});
