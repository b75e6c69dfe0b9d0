import { readFileSync } from 'node:fs';
import { buildSchema, parse, validate } from 'graphql';
import { expect, it } from 'vitest';
import { listDocuments } from '../../../../bench/breadth/cases/graphql.ts';
import { drawShape } from '../../../../bench/breadth/shape.ts';

const schema = buildSchema(readFileSync(new URL('../../../../schema.graphql', import.meta.url), 'utf8'));

it.each(Object.entries(listDocuments(drawShape('small', 1).subjects)))(
  'the case "%s" fits the schema',
  (_name, document) => {
    expect(validate(schema, parse(document))).toEqual([]);
  },
);
