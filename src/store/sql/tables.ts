import { z } from 'zod';
import { getDatamodel } from '../../../prisma/generated/pothos/types.ts';
import { tableNames } from '../../../prisma/generated/table-names.ts';
import { nonProgressKey, parseVersionKey } from '../revision.ts';

export interface Column {
  /** The SQL column name. */
  readonly name: string;
  /** The Prisma type name, such as `Int`, `String` or the name of an enum. */
  readonly type: string;
  readonly isEnum: boolean;
  readonly nullable: boolean;
}

/** A relation that joins this model's field `from` to the target model's field `to`. */
export interface Relation {
  readonly model: string;
  readonly from: string;
  readonly to: string;
  readonly isList: boolean;
  /** Whether a to-one relation is optional. */
  readonly nullable: boolean;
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
  relationName: z.string().optional(),
  relationFromFields: z.array(z.string()).optional(),
});
type Field = z.output<typeof fieldSchema>;
type Fields = ReadonlyMap<string, readonly Field[]>;

/** The schema of the Pothos data model, which lists each model's fields without their SQL names. */
const modelsSchema = z.record(z.string(), z.object({ fields: z.array(fieldSchema) }));

/** Builds the table map from the generated data model. */
export function readTables(): Tables {
  const described = modelsSchema.parse(getDatamodel().datamodel.models);
  const fields: Fields = new Map(Object.entries(described).map(([model, { fields: list }]) => [model, list]));
  return new Map(
    tableNames.map(({ model, name, columns }) => {
      const names = new Map(Object.entries(columns));
      return [model, { model, name, ...readFields(model, fields, names) }];
    }),
  );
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

function readFields(model: string, fields: Fields, names: ReadonlyMap<string, string>) {
  const columns = new Map<string, Column>();
  const relations = new Map<string, Relation>();
  for (const field of fields.get(model) ?? []) {
    const { name, type, kind, isRequired } = field;
    if (kind === 'object') relations.set(name, readRelation(field, model, fields));
    else
      columns.set(name, {
        name: names.get(name) ?? name,
        type,
        isEnum: kind === 'enum',
        nullable: !isRequired,
      });
  }
  return { columns, relations };
}

/**
 * Resolves a relation's join columns from the side that holds the foreign key. All foreign keys reference
 * `id`.
 */
function readRelation(relation: Field, model: string, fields: Fields): Relation {
  const { type, isList, isRequired, relationName, relationFromFields: [from] = [] } = relation;
  if (from !== undefined) return { model: type, from, to: 'id', isList, nullable: !isRequired };
  const opposite = (fields.get(type) ?? []).find(
    (field) =>
      field.relationName === relationName && field.type === model && field.relationFromFields?.length,
  );
  const [to] = opposite?.relationFromFields ?? [];
  if (to === undefined) throw new TypeError(`Relation ${model}.${relation.name} has no foreign key`);
  return { model: type, from: 'id', to, isList, nullable: !isRequired };
}
