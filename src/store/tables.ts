import { z } from 'zod';
import { getDatamodel } from '../../prisma/generated/pothos/types.ts';
import { tableNames } from '../../prisma/generated/table-names.ts';

export interface Column {
  /** The Prisma type name, such as `Int`, `String` or the name of an enum. */
  readonly type: string;
  readonly nullable: boolean;
}

export interface Relation {
  /** The related Prisma model. */
  readonly model: string;
  readonly isList: boolean;
  readonly nullable: boolean;
  /** Whether the foreign key is in this model rather than in the related one. */
  readonly hasForeignKey: boolean;
}

/** Table metadata, with columns and relations keyed by Prisma field name. */
export interface Table {
  readonly model: string;
  /** The SQL table name. */
  readonly name: string;
  /** Prisma names of the primary key fields. */
  readonly key: readonly string[];
  readonly columns: ReadonlyMap<string, Column>;
  readonly relations: ReadonlyMap<string, Relation>;
}

/** Tables keyed by Prisma model name. */
export type Tables = ReadonlyMap<string, Table>;

const fieldSchema = z.object({
  name: z.string(),
  type: z.string(),
  kind: z.enum(['scalar', 'enum', 'object']),
  isList: z.boolean(),
  isRequired: z.boolean(),
  isId: z.boolean().optional(),
  relationFromFields: z.array(z.string()).default([]),
});

/** A model of the Pothos data model, which lists its fields without their SQL names. */
const modelSchema = z.object({
  fields: z.array(fieldSchema),
  primaryKey: z.object({ fields: z.array(z.string()) }).nullish(),
});

/** Builds the table map from the generated data model. */
export function readTables(): Tables {
  const { models } = getDatamodel().datamodel;
  return new Map(
    tableNames.map(({ model, name }) => [
      model,
      { model, name, ...readFields(modelSchema.parse(Reflect.get(models, model))) },
    ]),
  );
}

/** Returns the name under which a Prisma client has a model, such as `template` for `Template`. */
export function toDelegateName(model: string): string {
  return model.charAt(0).toLowerCase() + model.slice(1);
}

/** Returns the metadata of a column. @throws {TypeError} if the model has no such column. */
export function getColumn(tables: Tables, model: string, name: string): Column {
  const column = tables.get(model)?.columns.get(name);
  if (column) return column;
  throw new TypeError(`Prisma model ${model} has no column named ${name}`);
}

function readFields({ fields, primaryKey }: z.output<typeof modelSchema>) {
  const columns = new Map<string, Column>();
  const relations = new Map<string, Relation>();
  for (const { name, type, kind, isList, isRequired, relationFromFields } of fields) {
    if (kind === 'object')
      relations.set(name, {
        model: type,
        isList,
        nullable: !isRequired,
        hasForeignKey: relationFromFields.length > 0,
      });
    else columns.set(name, { type, nullable: !isRequired });
  }
  const key = primaryKey?.fields ?? fields.filter(({ isId }) => isId).map(({ name }) => name);
  return { key, columns, relations };
}
