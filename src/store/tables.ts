import { z } from 'zod';
import { getDatamodel } from '../../prisma/generated/pothos/types.ts';
import { tableNames } from '../../prisma/generated/table-names.ts';
import { nonProgressKey, parseVersionKey } from './revision.ts';

export interface Column {
  /** The Prisma type name, such as `Int`, `String` or the name of an enum. */
  readonly type: string;
  readonly nullable: boolean;
}

export interface Relation {
  /** The related Prisma model. */
  readonly model: string;
  readonly isList: boolean;
  /** Whether the foreign key is in this model rather than in the related one. */
  readonly hasForeignKey: boolean;
}

/** Table metadata, with columns and relations keyed by Prisma field name. */
export interface Table {
  readonly model: string;
  /** The SQL table name. */
  readonly name: string;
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
  relationFromFields: z.array(z.string()).default([]),
});
type Field = z.output<typeof fieldSchema>;

/** The schema of the Pothos data model, which lists each model's fields without their SQL names. */
const modelsSchema = z.record(z.string(), z.object({ fields: z.array(fieldSchema) }));

/** Builds the table map from the generated data model. */
export function readTables(): Tables {
  const described = modelsSchema.parse(getDatamodel().datamodel.models);
  return new Map(
    tableNames.map(({ model, name }) => [
      model,
      { model, name, ...readFields(described[model]?.fields ?? []) },
    ]),
  );
}

/** Returns the metadata of a column. @throws {TypeError} if the model has no such column. */
export function getColumn(tables: Tables, model: string, name: string): Column {
  const column = tables.get(model)?.columns.get(name);
  if (column) return column;
  throw new TypeError(`Prisma model ${model} has no column named ${name}`);
}

/**
 * Maps model names to SQL table names.
 *
 * @throws {TypeError} for an unknown model, whose changes would otherwise go undetected.
 */
export function resolveTableNames(tables: Tables, models: readonly string[]): string[] {
  return models.map((name) => {
    const { model, ignoresProgress } = parseVersionKey(name);
    const table = tables.get(model);
    if (!table) throw new TypeError(`Unknown model ${model}`);
    return ignoresProgress ? nonProgressKey(table.name) : table.name;
  });
}

function readFields(fields: readonly Field[]) {
  const columns = new Map<string, Column>();
  const relations = new Map<string, Relation>();
  for (const { name, type, kind, isList, isRequired, relationFromFields } of fields) {
    if (kind === 'object')
      relations.set(name, { model: type, isList, hasForeignKey: relationFromFields.length > 0 });
    else columns.set(name, { type, nullable: !isRequired });
  }
  return { columns, relations };
}
