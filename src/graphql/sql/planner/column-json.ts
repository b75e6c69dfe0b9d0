import { isEnumType, isScalarType, type GraphQLNamedType } from 'graphql';
import {
  asList,
  decodeColumn,
  decodeTimestamp,
  encodeColumns,
  isoTimestampFormat,
} from '../../../store/sql/json-codec.ts';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { raw, sql, type Sql } from '../../../store/sql/sql.ts';
import { ResolverFallback, type JsonParts, type Placeholders } from './json-parts.ts';

/** The GraphQL scalars that have the same JSON representation as each Prisma column type. */
const compatibleScalars: Readonly<Record<string, readonly string[]>> = {
  Int: ['Int', 'Float'],
  Float: ['Float'],
  String: ['String', 'ID'],
  Boolean: ['Boolean'],
  BigInt: ['BigInt'],
  DateTime: ['DateTime'],
};

/** Returns whether the column's JSON encoding is valid for the GraphQL type. */
export function isColumnCompatible(row: RowRef, name: string, type: GraphQLNamedType): boolean {
  const column = row.describe(name);
  if (column.isEnum)
    return isEnumType(type) && type.getValues().every((member) => member.name === member.value);
  return isScalarType(type) && (compatibleScalars[column.type]?.includes(type.name) ?? false);
}

/** Builds SQL that serializes a column as it appears in a GraphQL response. */
export function writeColumn(row: RowRef, name: string, placeholders: Placeholders): JsonParts {
  const column = row.visibleColumn(name);
  const { type, isEnum, nullable } = row.describe(name);
  if (isEnum) return nullable ? [orNull(sql`'"' || ${asText(column)} || '"'`)] : ['"', column, '"'];
  switch (type) {
    case 'Int':
      return [nullable ? orNull(asText(column)) : column];
    case 'String':
      return [writeText(row, column, nullable)];
    case 'Boolean':
      return [writeBoolean(column, nullable)];
    case 'BigInt':
      return [writeBigInt(column)];
    case 'DateTime':
      return [writeTime(row, name, placeholders)];
    default:
      return placeholders.add('float', [encodeColumns(row, [name])], finishFloat);
  }
}

/** Serializes an integer column, mapping the sentinel `none` to null. */
export function writeNumberOr(column: Sql, none: number): JsonParts {
  return [orNull(asText(sql`nullif(${column}, ${raw(String(none))})`))];
}

function finishFloat(json: string): string {
  const [value] = asList(JSON.parse(json));
  return JSON.stringify(decodeColumn({ type: 'Float' }, value));
}

function writeBoolean(column: Sql, nullable: boolean): Sql {
  return nullable
    ? sql`CASE WHEN ${column} THEN 'true' WHEN ${column} IS NULL THEN 'null' ELSE 'false' END`
    : sql`CASE WHEN ${column} THEN 'true' ELSE 'false' END`;
}

function asText(column: Sql): Sql {
  return sql`CAST(${column} AS TEXT)`;
}

function orNull(text: Sql): Sql {
  return sql`coalesce(${text}, 'null')`;
}

function writeText(row: RowRef, column: Sql, nullable: boolean): Sql {
  if (row.target.provider === 'sqlite') return sql`json_quote(${column})`;
  return nullable ? orNull(asText(sql`to_json(${column})`)) : sql`to_json(${column})`;
}

/**
 * Serializes a column as the BigInt scalar does: as a number if the value is a safe JavaScript integer, and
 * as a string otherwise.
 */
function writeBigInt(column: Sql): Sql {
  return sql`CASE WHEN ${column} IS NULL THEN 'null'
    WHEN ${column} BETWEEN -9007199254740991 AND 9007199254740991 THEN ${asText(column)} ELSE '"' || ${column} || '"' END`;
}

/**
 * Builds SQL that serializes a timestamp as ISO 8601. On SQLite, only Prisma's format
 * (`2024-01-15T10:30:00.000+00:00`) is converted in SQL. Other formats are converted later in JavaScript.
 */
function writeTime(row: RowRef, name: string, placeholders: Placeholders): Sql {
  const column = row.column(name);
  if (row.target.provider !== 'sqlite')
    return orNull(sql`'"' || to_char(${column}, ${isoTimestampFormat}) || '"'`);
  const other = placeholders.addSql('time', sql`json_quote(${column})`, finishTime);
  return sql`CASE WHEN instr(${column}, '+00:00') = 24 THEN '"' || substr(${column}, 1, 23) || 'Z"'
    WHEN ${column} IS NULL THEN 'null' ELSE ${other} END`;
}

function finishTime(json: string): string {
  const time = decodeTimestamp(JSON.parse(json));
  if (Number.isNaN(time.getTime())) throw new ResolverFallback();
  return JSON.stringify(time);
}
