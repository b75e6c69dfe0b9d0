import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  introspectionFromSchema,
  isEnumType,
  isInputObjectType,
  isInterfaceType,
  isIntrospectionType,
  isObjectType,
  printSchema,
} from 'graphql';
import { expect, test } from 'vitest';
import { createSchema } from '../../src/graphql/schema/index.ts';

const schema = createSchema();

test('schema.graphql is up to date (regenerate it with "npm run schema")', () => {
  const file = join(import.meta.dirname, '..', '..', 'schema.graphql');
  expect(readFileSync(file, 'utf8')).toBe(`${printSchema(schema)}\n`);
});

test('every type, field, argument and enum value has a description', () => {
  const undocumented: string[] = [];
  const check = (name: string, { description }: { description?: string | null }) => {
    if (!description) undocumented.push(name);
  };
  for (const type of Object.values(schema.getTypeMap())) {
    if (isIntrospectionType(type)) continue;
    check(type.name, type);
    if (isEnumType(type)) for (const value of type.getValues()) check(`${type.name}.${value.name}`, value);
    if (isInputObjectType(type))
      for (const field of Object.values(type.getFields())) check(`${type.name}.${field.name}`, field);
    if (!isObjectType(type) && !isInterfaceType(type)) continue;
    for (const field of Object.values(type.getFields())) {
      check(`${type.name}.${field.name}`, field);
      for (const argument of field.args) check(`${type.name}.${field.name}(${argument.name})`, argument);
    }
  }
  expect(undocumented).toEqual([]);
});

test('every mutation takes one input and returns a payload with user errors', () => {
  for (const mutation of Object.values(schema.getMutationType()?.getFields() ?? {})) {
    expect(mutation.args.map(({ name, type }) => `${name}: ${String(type)}`)).toEqual([
      expect.stringMatching(/^input: \w+Input!$/),
    ]);
    expect(String(mutation.type)).toMatch(/Payload!$/);
    const payload = schema.getType(String(mutation.type).slice(0, -1));
    expect(isObjectType(payload) && String(payload.getFields()['userErrors']?.type)).toBe('[UserError!]!');
  }
});

test('the schema contains the required queries, mutations and types', () => {
  expect(Object.keys(schema.getQueryType()?.getFields() ?? {})).toEqual(
    expect.arrayContaining([
      'template',
      'templates',
      'templatesByName',
      'nodeDistribution',
      'stats',
      'nearestTemplate',
      'clusters',
      'replicationRun',
      'replicationRuns',
      'node',
    ]),
  );
  expect(Object.keys(schema.getMutationType()?.getFields() ?? {})).toEqual(
    expect.arrayContaining(['replicate', 'registerClassTemplate']),
  );
  for (const name of ['Template', 'NodeDistribution', 'Stats']) expect(schema.getType(name)).toBeDefined();
});

test('the core comes first', () => {
  const [queries, mutations] = [schema.getQueryType(), schema.getMutationType()].map((type) =>
    Object.keys(type?.getFields() ?? {}),
  );
  expect(queries?.slice(0, 4)).toEqual(['templates', 'template', 'nodeDistribution', 'stats']);
  expect(mutations?.slice(0, 2)).toEqual(['replicate', 'registerClassTemplate']);
});

test('directives have only the locations of the published specification', () => {
  const { __schema: introspected } = introspectionFromSchema(schema);
  expect(
    Object.fromEntries(introspected.directives.map(({ name, locations }) => [name, locations.toSorted()])),
  ).toEqual({
    deprecated: ['ARGUMENT_DEFINITION', 'ENUM_VALUE', 'FIELD_DEFINITION', 'INPUT_FIELD_DEFINITION'],
    include: ['FIELD', 'FRAGMENT_SPREAD', 'INLINE_FRAGMENT'],
    oneOf: ['INPUT_OBJECT'],
    skip: ['FIELD', 'FRAGMENT_SPREAD', 'INLINE_FRAGMENT'],
    specifiedBy: ['SCALAR'],
  });
});
