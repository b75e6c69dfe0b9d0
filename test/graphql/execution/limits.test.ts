import { getIntrospectionQuery } from 'graphql';
import { expect, test } from 'vitest';
import { createGraphqlYoga } from '../../../src/graphql/execution/yoga.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';

const { schema, parse, validate } = createGraphqlYoga({
  schema: createSchema(),
  introspection: true,
}).getEnveloped();

function errorCode(source: string): unknown {
  return validate(schema, parse(source))[0]?.extensions['code'];
}

function repeat(length: number, write: (index: number) => string): string {
  return Array.from({ length }, (_, index) => write(index)).join(' ');
}

/** Defines a fragment `f0` that expands to 2^60 fields. */
function fragmentChain(type: string): string {
  const links = repeat(60, (index) => `fragment f${index} on ${type} { ...f${index + 1} ...f${index + 1} }`);
  return `${links} fragment f60 on ${type} { __typename }`;
}

const aliasTree = [
  ['Query', '__schema'],
  ['__Schema', 'types'],
  ['__Type', 'fields'],
  ['__Field', 'type'],
  ['__Type', 'ofType'],
  ['__Type', 'fields'],
  ['__Field', 'type'],
].map(([type, field], index) => {
  const selection = `${field} { ...f${index + 1} }`;
  return `fragment f${index} on ${type} { ${selection} a: ${selection} b: ${selection} }`;
});

const standard = getIntrospectionQuery();
const standardFragments = standard.slice(standard.indexOf('fragment FullType'));
const unwrap = (selection: string) => `${`${selection} ofType { `.repeat(3)} ${selection} } } }`;
const nestedTypes = `fragment Nested on __Type {
  ...FullType
  fields(includeDeprecated: true) { type { ${unwrap('...FullType')} } args { type { ${unwrap('...FullType')} } } }
  inputFields { type { ${unwrap('...FullType')} } }
  interfaces { ...FullType }
  possibleTypes { ...FullType }
} ${standardFragments}`;

test.each([
  ['aliases multiplied by fragments', `{ ...f0 } ${aliasTree.join(' ')} fragment f7 on __Type { name }`],
  ['nested introspection without aliases', `{ __schema { types { ...Nested } } } ${nestedTypes}`],
  [
    'repeated introspection within the alias limit',
    `{ ${repeat(15, (index) => `a${index}: __schema { types { ...FullType } }`)} } ${standardFragments}`,
  ],
  [
    'repeated introspection of a variable type',
    `query ($n: String!) { ${repeat(5, (index) => `a${index}: __type(name: $n) { ...Nested }`)} } ${nestedTypes}`,
  ],
  ['a long alias in introspection', `{ __schema { types { fields { ${'a'.repeat(90_000)}: name } } } }`],
  [
    'a long alias in a paginated query',
    `{ templates(first: 100) { nodes { ${'a'.repeat(90_000)}: name } } }`,
  ],
  ['a fragment chain at the root', `{ ...f0 } ${fragmentChain('Query')}`],
  ['a fragment chain in a mutation', `mutation { ...f0 } ${fragmentChain('Mutation')}`],
  ['a fragment chain in introspection', `{ __schema { types { ...f0 } } } ${fragmentChain('__Type')}`],
  [
    'a fragment chain in a query with `first: 0`',
    `{ templates(first: 0) { nodes { ...f0 } } } ${fragmentChain('Template')}`,
  ],
  ['too many directives', `{ ${'__typename @skip(if: false) '.repeat(51)} }`],
])('an operation is rejected as too complex if it contains %s', (_name, source) => {
  expect(errorCode(source)).toBe('OPERATION_TOO_COMPLEX');
});

test.each([
  ['a fragment cycle', '{ __schema { ...a } } fragment a on __Schema { ...a ...a }'],
  [
    'a fragment cycle hidden by a duplicate fragment name',
    '{ ...a } fragment a on Query { __typename } fragment a on Query { ...a }',
  ],
  ['an unknown fragment', '{ __schema { ...a } }'],
  ['an unused fragment chain', `{ __typename } ${fragmentChain('Query')}`],
])('query validation fails if the document contains %s', (_name, source) => {
  expect(errorCode(source)).toBe('GRAPHQL_VALIDATION_FAILED');
});

const complete = getIntrospectionQuery({
  specifiedByUrl: true,
  directiveIsRepeatable: true,
  schemaDescription: true,
  inputValueDeprecation: true,
  oneOf: true,
});

test.each([
  ['standard introspection', standard],
  ['introspection with all options and __typename', complete.replaceAll('{', '{ __typename ')],
  [
    'full introspection of one type',
    `query ($n: String!) { __type(name: $n) { ...FullType } } ${standardFragments}`,
  ],
  ['nested introspection of one type', '{ __type(name: "Query") { fields { type { fields { name } } } } }'],
  [
    'a query that is ten levels deep, not counting fragments',
    `{ templates { nodes { ${'... on Template { source { '.repeat(7)} vmid ${'} } '.repeat(7)} } } }`,
  ],
])('the query complexity limits allow %s', (_name, source) => {
  expect(errorCode(source)).toBeUndefined();
});
