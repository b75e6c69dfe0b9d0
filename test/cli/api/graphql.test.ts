import { readFileSync } from 'node:fs';
import { buildSchema, getNamedType, isLeafType, isObjectType } from 'graphql';
import { expect, it } from 'vitest';
import { parseResponse } from '../../../src/cli/api/graphql.ts';

it('parseResponse converts a field to bigint only if its schema type is BigInt', () => {
  const types = Object.values(buildSchema(readFileSync('schema.graphql', 'utf8')).getTypeMap());
  for (const field of types.filter(isObjectType).flatMap((type) => Object.values(type.getFields()))) {
    const type = getNamedType(field.type);
    if (!isLeafType(type)) continue;
    expect(parseResponse(`{"${field.name}":1}`)).toEqual({ [field.name]: type.name === 'BigInt' ? 1n : 1 });
  }
});

it('BigInt conversion preserves null and integers above 2^53', () => {
  expect(parseResponse('[{"bytes":null},{"bytes":"9007199254740993"}]')).toEqual([
    { bytes: null },
    { bytes: 9007199254740993n },
  ]);
});
