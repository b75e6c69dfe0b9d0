import {
  BREAK,
  isIntrospectionType,
  OperationTypeNode,
  TypeInfo,
  visit,
  visitWithTypeInfo,
  type DocumentNode,
  type GraphQLSchema,
} from 'graphql';
import { clockFields, storedFields } from './cacheable-fields.ts';

/** How long the response to a document may be reused if nothing that it has read changes. */
export type Lifetime = 'NONE' | 'THIS_SECOND' | 'UNLIMITED';

/** Returns the shortest lifetime of the fields in a valid document, or `NONE` if it has a mutation or subscription. */
export function findLifetime(schema: GraphQLSchema, document: DocumentNode): Lifetime {
  const typeInfo = new TypeInfo(schema);
  let lifetime: Lifetime = 'UNLIMITED';
  const refuse = (): unknown => {
    lifetime = 'NONE';
    return BREAK;
  };
  const visitor = visitWithTypeInfo(typeInfo, {
    OperationDefinition: ({ operation }) => (operation === OperationTypeNode.QUERY ? undefined : refuse()),
    Field: ({ name: { value: field } }) => {
      const type = typeInfo.getParentType();
      if (!type) return refuse();
      if (field.startsWith('__') || isIntrospectionType(type)) return undefined;
      if (isListed(storedFields[type.name], field)) return undefined;
      if (!isListed(clockFields[type.name], field)) return refuse();
      lifetime = 'THIS_SECOND';
      return undefined;
    },
  });
  visit(document, visitor);
  return lifetime;
}

function isListed(fields: string | undefined, field: string): boolean {
  return fields?.split(/\s+/).includes(field) ?? false;
}
