import type { GraphQLOutputType } from 'graphql';
import type { SqlTarget } from '../../../store/sql/row-ref.ts';
import type { Sql } from '../../../store/sql/sql.ts';
import type { Placeholders } from './json-parts.ts';
import type { SelectedField, SelectionContext } from './selections.ts';

/** The parsed arguments of a root field. */
export interface RootRequest<Form = unknown, Values = unknown> {
  /** Options that determine the SQL text. Their JSON is part of the plan cache key. */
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
  /** The request with its bind values replaced by parameters. */
  readonly request: RootRequest<Form, Values>;
  readonly scope: PlanScope;
}

export type ResultRow = Readonly<Record<string, unknown>>;

/** The SQL statement and result serializer of a root field. */
export interface RootPlan {
  readonly statement: Sql;
  /** A write to any of these Prisma models invalidates the cached result. Omit to disable caching. */
  readonly cacheModels?: readonly string[] | undefined;
  /** Converts result rows into JSON, which may still contain placeholders. */
  write(found: readonly ResultRow[], values: unknown): string;
}

/** Separates multiple selections of one row. This control character cannot occur unescaped in JSON. */
export const partSeparator = '\u0004';

/** State shared by all fields while a plan is compiled. */
export interface PlanScope {
  readonly selectionContext: SelectionContext;
  readonly placeholders: Placeholders;
  readonly target: SqlTarget;
}
