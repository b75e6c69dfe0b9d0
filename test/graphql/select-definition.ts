import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, getNamedType, isInputObjectType } from 'graphql';

const schema = buildSchema(readFileSync(join(import.meta.dirname, '../../schema.graphql'), 'utf8'));

/** Returns a selection of every field that the input of a family definition has. */
export function selectDefinition(type = schema.getType('FamilyDefinitionInput')): string {
  if (!isInputObjectType(type)) return '';
  const fields = Object.values(type.getFields());
  return `{ ${fields.map((field) => `${field.name} ${selectDefinition(getNamedType(field.type))}`).join(' ')} }`;
}
