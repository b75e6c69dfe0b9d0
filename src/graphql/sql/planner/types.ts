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
   * Strings, numbers and dates become bind parameters. The remaining structure is part of the plan cache key.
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
  /** Prisma models whose writes invalidate the cached result. Absent if the result is not cached. */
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
