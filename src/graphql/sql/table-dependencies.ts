import {
  getNamedType,
  isAbstractType,
  isObjectType,
  TypeInfo,
  visit,
  visitWithTypeInfo,
  type DocumentNode,
  type GraphQLField,
  type GraphQLNamedType,
  type GraphQLSchema,
} from 'graphql';
import { z } from 'zod';
import type PrismaTypes from '../../../prisma/generated/pothos/types.ts';
import { isProgressModel, nonProgressKey, includesProgressColumn } from '../../store/revision.ts';

const fieldExtensions = z.object({ reads: z.array(z.string()).optional() });

/**
 * Finds the tables (by Prisma's names) that an answer to a document is read from: those of the types of its fields, and
 * those that fields name by `alsoReads`. Of runs and steps whose progress it does not show only other changes count.
 */
export function findModels(schema: GraphQLSchema, document: DocumentNode): string[] {
  const models = new Set<string>();
  const info = new TypeInfo(schema);
  const visitor = {
    Field: () => {
      const [type, parent, field] = [info.getType(), info.getParentType(), info.getFieldDef()];
      for (const model of type ? findTypeModels(getNamedType(type), schema) : [])
        models.add(isProgressModel(model) ? nonProgressKey(model) : model);
      if (parent && field && readsProgress(field))
        for (const model of findTypeModels(parent, schema)) models.add(model);
      const { reads = [] } = fieldExtensions.parse(field?.extensions ?? {});
      for (const model of reads) models.add(model);
    },
  };
  visit(document, visitWithTypeInfo(info, visitor));
  return [...models];
}

function readsProgress(field: GraphQLField<unknown, unknown>): boolean {
  const read = field.extensions.fieldRead;
  if (read?.kind === 'column') return includesProgressColumn([read.column]);
  return read?.kind === 'computed' && includesProgressColumn(read.columns);
}

function findTypeModels(type: GraphQLNamedType, schema: GraphQLSchema): string[] {
  if (isAbstractType(type))
    return schema.getPossibleTypes(type).flatMap((one) => findTypeModels(one, schema));
  if (!isObjectType(type)) return [];
  const { model } = type.extensions;
  if (model !== undefined) return [model];
  // Cursors and counts of a connection are read from the table of its rows, whether rows are asked for or not.
  const nodes = type.name.endsWith('Connection') ? type.getFields()['nodes'] : undefined;
  return nodes ? findTypeModels(getNamedType(nodes.type), schema) : [];
}

/** A table, by Prisma's name; with `/still` behind it where its progress is not read. */
export type Model = keyof PrismaTypes | `${'ReplicationRun' | 'ReplicationStep'}/still`;

declare module 'graphql' {
  interface GraphQLObjectTypeExtensions {
    /** The Prisma model behind the type, for the SQL planner and for invalidating the response cache. */
    model?: keyof PrismaTypes;
  }
}

/**
 * Names the tables that a field reads besides those of the rows that it answers, for its `extensions`: an answer with the
 * field grows old by writes to them, too. A test holds it against what is really read.
 */
export function alsoReads(...models: readonly Model[]): { readonly reads: readonly Model[] } {
  return { reads: models };
}
