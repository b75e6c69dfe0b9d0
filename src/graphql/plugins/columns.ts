import SchemaBuilder, { BasePlugin, type PothosOutputFieldConfig, type SchemaTypes } from '@pothos/core';
import { defaultFieldResolver } from 'graphql';
import { exposesColumn } from '../fields/field-read.ts';

declare global {
  namespace PothosSchemaTypes {
    interface Plugins<Types extends SchemaTypes> {
      columns: ColumnsPlugin<Types>;
    }
  }
}

/**
 * Tells the SQL planner that a Prisma field with the default resolver reads the column of the same name. A field with
 * another name declares its column with `exposesColumn`.
 */
class ColumnsPlugin<Types extends SchemaTypes> extends BasePlugin<Types> {
  override onOutputFieldConfig(field: PothosOutputFieldConfig<Types>): PothosOutputFieldConfig<Types> {
    if (field.kind !== 'PrismaObject' || field.resolve !== defaultFieldResolver) return field;
    // The planner does not check scopes, so protected fields are left to their resolvers.
    const type = this.buildCache.getTypeConfig(field.parentType, 'Object');
    if (field.pothosOptions.authScopes || type.pothosOptions.authScopes) return field;
    return { ...field, extensions: { ...exposesColumn(field.name), ...field.extensions } };
  }
}

export const columnsPlugin = 'columns';
SchemaBuilder.registerPlugin(columnsPlugin, ColumnsPlugin);
