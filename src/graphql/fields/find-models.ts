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
import { isMoving, nameStill, showProgress } from '../../store/progress-columns.ts';
import { findFieldRead } from './field-read.ts';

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
      for (const model of type ? modelsOf(getNamedType(type), schema) : [])
        models.add(isMoving(model) ? nameStill(model) : model);
      if (parent && field && readsProgress(field))
        for (const model of modelsOf(parent, schema)) models.add(model);
      const { reads = [] } = fieldExtensions.parse(field?.extensions ?? {});
      for (const model of reads) models.add(model);
    },
  };
  visit(document, visitWithTypeInfo(info, visitor));
  return [...models];
}

function readsProgress(field: GraphQLField<unknown, unknown>): boolean {
  const read = findFieldRead(field);
  if (read?.kind === 'column') return showProgress([read.column]);
  return read?.kind === 'computed' && showProgress(read.columns);
}

function modelsOf(type: GraphQLNamedType, schema: GraphQLSchema): string[] {
  if (isAbstractType(type)) return schema.getPossibleTypes(type).flatMap((one) => modelsOf(one, schema));
  if (!isObjectType(type)) return [];
  const { model } = type.extensions;
  if (model !== undefined) return [model];
  // Cursors and counts of a connection are read from the table of its rows, whether rows are asked for or not.
  const nodes = type.name.endsWith('Connection') ? type.getFields()['nodes'] : undefined;
  return nodes ? modelsOf(getNamedType(nodes.type), schema) : [];
}
