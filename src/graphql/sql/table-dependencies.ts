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
 * Returns the Prisma models that a document reads, based on field types and `alsoReads` declarations. A write
 * to one of these models invalidates the cached response. Progress updates to runs and steps are ignored
 * unless the document selects a progress field.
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
    return schema.getPossibleTypes(type).flatMap((member) => findTypeModels(member, schema));
  if (!isObjectType(type)) return [];
  const { model } = type.extensions;
  if (model !== undefined) return [model];
  // A connection reads its table for cursors and counts even if no rows are selected.
  const nodes = type.name.endsWith('Connection') ? type.getFields()['nodes'] : undefined;
  return nodes ? findTypeModels(getNamedType(nodes.type), schema) : [];
}

/** A Prisma model that a field depends on. With the suffix `/still`, progress updates are ignored. */
export type Model = keyof PrismaTypes | `${'ReplicationRun' | 'ReplicationStep'}/still`;

declare module 'graphql' {
  interface GraphQLObjectTypeExtensions {
    /** The Prisma model that stores this type. Used by the SQL planner and for cache invalidation. */
    model?: keyof PrismaTypes;
  }
}

/**
 * Returns field extensions that declare which tables a field reads besides the table of its return type.
 * Writes to these tables invalidate cached responses. A test compares the declarations with the actual
 * queries.
 */
export function alsoReads(...models: readonly Model[]): { readonly reads: readonly Model[] } {
  return { reads: models };
}
