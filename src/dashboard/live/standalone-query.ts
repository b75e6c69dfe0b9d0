/** Prints a query that runs without variables. It is loaded on demand, because it brings graphql-js with it. */
import { print as printDocument, type DocumentNode } from '@0no-co/graphql.web';
import { assertInputType, buildSchema, parse, print, typeFromAST, valueToLiteral, visit } from 'graphql';
import { inputTypes } from '../generated/input-types.ts';

const schema = buildSchema(inputTypes, { assumeValid: true });

/** Makes the values of the variables their defaults. */
export function printStandaloneQuery(document: DocumentNode, variables: object): string {
  const filled = visit(parse(printDocument(document)), {
    VariableDefinition: {
      leave: (definition) => {
        const value: unknown = Reflect.get(variables, definition.variable.name.value);
        if (value === null || value === undefined) return definition;
        const type = assertInputType(typeFromAST(schema, definition.type));
        return { ...definition, defaultValue: valueToLiteral(value, type) };
      },
    },
  });
  return print(filled);
}
