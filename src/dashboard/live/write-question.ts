import { print } from '@0no-co/graphql.web';
import type { TadaDocumentNode } from 'gql.tada';

/** A document with its variables in it, laid out to be read: somebody can ask it as it is. */
export function writeQuestion<Data, Variables extends object>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
): string {
  return fillIn(print(document), variables);
}

/** Writes values as the defaults of their variables. */
function fillIn(text: string, variables: object): string {
  return Object.entries(variables).reduce((filled, [name, value]) => {
    if (value === null || value === undefined) return filled;
    const declared = new RegExp(`\\$${name}: ?([\\w![\\]]+)`);
    return filled.replace(declared, (all, type: string) => `${all} = ${writeValue(value, type)}`);
  }, text);
}

/** A value as GraphQL has it: names of fields and of enums stand without quotes. */
function writeValue(value: unknown, type: string): string {
  if (Array.isArray(value)) return `[${value.map((one) => writeValue(one, type)).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).map(([name, one]) => `${name}: ${writeValue(one, type)}`);
    return `{${fields.join(', ')}}`;
  }
  const isEnum = typeof value === 'string' && !/String|ID|DateTime|Where/.test(type);
  return isEnum ? value : JSON.stringify(value);
}
