import type { GraphQLOutputType } from 'graphql';
import type { SqlTarget } from '../../../store/sql/row-ref.ts';
import type { Sql } from '../../../store/sql/sql.ts';
import type { Placeholders } from './json-parts.ts';
import type { SelectedField, SelectionContext } from './selections.ts';

/** The parsed arguments of a root field. */
export interface RootRequest<Form = unknown, Values = unknown> {
  /** Options that determine the SQL text, such as the sort order. Included in the plan cache key. */
  readonly form: Form;
  /**
   * The argument values. Strings, numbers and dates become bind parameters; everything else is part of the
   * plan cache key.
   */
  readonly values: Values;
}

export interface RootField<Form = unknown, Values = unknown> {
  readonly type: GraphQLOutputType;
  readonly selected: SelectedField;
  /** The parsed arguments, with literal values replaced by SQL parameter placeholders. */
  readonly request: RootRequest<Form, Values>;
  readonly scope: PlanScope;
}

export type ResultRow = Readonly<Record<string, unknown>>;

/** The SQL statement and result serializer of a root field. */
export interface RootPlan {
  readonly statement: Sql;
  /** The Prisma models whose changes invalidate the cached result. If omitted, nothing is cached. */
  readonly cacheModels?: readonly string[] | undefined;
  /** Converts result rows into JSON, which may still contain placeholders. */
  write(found: readonly ResultRow[], values: unknown): string;
}

/** Separator between the JSON strings of one row. The character cannot occur unescaped in JSON. */
export const partSeparator = '\u0004';

/** State shared by all fields while a plan is compiled. */
export interface PlanScope {
  readonly selectionContext: SelectionContext;
  readonly placeholders: Placeholders;
  readonly target: SqlTarget;
}
