import type { DatabaseLocation } from '../database-url.ts';
import { getTableScope, findClusterColumn, type AccessScope } from './access-scope.ts';
import { isOneOf, raw, sql, type Sql, type SqlValue } from './sql.ts';
import type { Column, Relation, Table, Tables } from './tables.ts';

/** The dialect and tables for which SQL is generated. */
export interface SqlTarget {
  readonly provider: DatabaseLocation['provider'];
  readonly tables: Tables;
  /** The caller's access scope. Without a scope, all rows are accessible. */
  readonly scope?: AccessScope;
}

/** An aliased table reference in a SQL statement. */
export class RowRef {
  readonly target: SqlTarget;
  readonly table: Table;
  readonly alias: string;

  constructor(target: SqlTarget, model: string, alias: string) {
    const table = target.tables.get(model);
    if (!table) throw new TypeError(`Unknown model ${model}`);
    this.target = target;
    this.table = table;
    this.alias = alias;
  }

  /** Creates a reference to another table in the statement, with an alias derived from this table's alias. */
  sibling(model: string): RowRef {
    return new RowRef(this.target, model, `${this.alias}${model.charAt(0).toLowerCase()}`);
  }

  /** Returns the related table and the join condition for a Prisma relation. */
  follow(relation: string): { other: RowRef; condition: Sql } {
    const { model, from, to } = this.describeRelation(relation);
    const other = this.sibling(model);
    return { other, condition: sql`${other.column(to)} = ${this.column(from)}` };
  }

  /** Returns a relation's metadata. Throws a `TypeError` if the relation does not exist. */
  describeRelation(name: string): Relation {
    const relation = this.table.relations.get(name);
    if (relation) return relation;
    throw new TypeError(`Prisma model ${this.table.model} has no relation named ${name}`);
  }

  /** Returns the qualified column for a Prisma field name. */
  column(name: string): Sql {
    return raw(`${this.alias}.${this.describe(name).name}`);
  }

  /**
   * Returns a column expression for use in results and client-supplied filters. The expression is NULL if the
   * value describes a cluster that the caller cannot access.
   */
  visibleColumn(name: string): Sql {
    const clusters = this.target.scope?.clusters;
    const clusterColumn = findClusterColumn(this.table.model, name);
    if (!clusters || clusterColumn === undefined) return this.column(name);
    const cluster = this.column(clusterColumn);
    return sql`(CASE WHEN ${cluster} IS NULL OR ${isOneOf(cluster, clusters)} THEN ${this.column(name)} END)`;
  }

  /** Returns a column's metadata. Throws a `TypeError` if the column does not exist. */
  describe(name: string): Column {
    const column = this.table.columns.get(name);
    if (column) return column;
    throw new TypeError(`Prisma model ${this.table.model} has no column named ${name}`);
  }

  /** The table expression for a FROM clause, limited to the rows that the caller may access. */
  get from(): Sql {
    const { name } = this.table;
    const scope = this.target.scope ? getTableScope(this.table, this.target.scope) : 'all';
    if (scope === 'all') return raw(`${name} ${this.alias}`);
    if (scope === 'none') return raw(`(SELECT * FROM ${name} WHERE FALSE) ${this.alias}`);
    const column = raw(this.describe(scope.column).name);
    return sql`(SELECT * FROM ${raw(name)} WHERE ${isOneOf(column, scope.values)}) ${raw(this.alias)}`;
  }

  /** Builds an EXISTS condition, which is never NULL. */
  exists(condition: Sql): Sql {
    return sql`EXISTS (SELECT 1 FROM ${this.from} WHERE ${condition})`;
  }
}

/**
 * Builds SQL for the 1-based position of a substring, or 0 if absent. Ignores ASCII case and has no
 * wildcards.
 */
export function substringPosition(row: RowRef, column: string, text: SqlValue): Sql {
  const lowercase = sql`lower(${row.column(column)})`;
  return row.target.provider === 'sqlite'
    ? sql`instr(${lowercase}, lower(${text}))`
    : sql`strpos(${lowercase}, lower(${text} COLLATE "C"))`;
}
