import type { GraphQLOutputType } from 'graphql';
import type { SqlTarget } from '../../../store/sql/row-ref.ts';
import type { Sql } from '../../../store/sql/sql.ts';
import type { Placeholders } from './json-parts.ts';
import type { SelectedField, SelectionContext } from './selections.ts';

/** What a field of Query is asked. */
export interface RootRequest<Form = unknown, Values = unknown> {
  /** What the form of the statement depends on; as JSON it tells one form from another. */
  readonly form: Form;
  /** Strings, numbers, times and the like in it are given to the statement; all else is part of its form, too. */
  readonly values: Values;
}

/** A field of Query as it is planned. */
export interface RootField<Form = unknown, Values = unknown> {
  readonly type: GraphQLOutputType;
  readonly selected: SelectedField;
  /** With parameters in place of the values. */
  readonly request: RootRequest<Form, Values>;
  readonly scope: PlanScope;
}

/** A row that a statement gave, by the names of its columns. */
export type ResultRow = Readonly<Record<string, unknown>>;

/** How a field of Query is answered. */
export interface RootPlan {
  readonly statement: Sql;
  /** Whether what was found is kept, see `PlannedField`. */
  readonly cacheModels?: readonly string[] | undefined;
  /** Makes the answer, as JSON, of what the statement gave; what stands between marks is finished later. */
  write(found: readonly ResultRow[], values: unknown): string;
}

/** Stands between what is written of one row in several places; JSON has no such character. */
export const partSeparator = '\u0004';

/** What everything in one plan goes by. */
export interface PlanScope {
  readonly selectionContext: SelectionContext;
  readonly placeholders: Placeholders;
  readonly target: SqlTarget;
}
