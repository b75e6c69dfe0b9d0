/**
 * Measures the work of an operation while it runs. The cost estimate cannot bound that work, because it does not know
 * how long a list is, and lists form cycles.
 *
 * Prisma would expand nested lists before any resolver could count them. A list of rows is therefore never part of
 * another row's selection: it comes from a loader, which reads no more rows than the budget has left.
 */
import { GraphQLError } from 'graphql';
import type { Tables } from '../../store/tables.ts';

/** Units of work, roughly in proportion to CPU time and memory. */
const work = { column: 1, field: 2, listItem: 10, relation: 30, character: 0.1 } as const;

/** Maximum work of an operation. It takes about a second, and allows a response of up to 10 MB. */
export const maxWork = 1_000_000;

/** The work that one operation, or one event of a subscription, may still do. */
export class Budget {
  readonly #limit: number;
  #spent = 0;
  #error: GraphQLError | undefined;

  /** @param limit - Units of work, or `Infinity`. */
  constructor(limit: number) {
    this.#limit = limit;
  }

  get remaining(): number {
    return Math.max(0, this.#limit - this.#spent);
  }

  /** The error that replaces the operation's result, once the budget is exceeded. */
  get error(): GraphQLError | undefined {
    return this.#error;
  }

  /** @throws {GraphQLError} `OPERATION_TOO_COMPLEX` if the budget is exceeded, and on every later call. */
  spend(units: number): void {
    this.#spent += units;
    if (this.#spent <= this.#limit) return;
    // graphql-js wraps an error without a path again for every pending field.
    throw (this.#error ??= new GraphQLError(
      'The operation is too complex: it reads too much data. Request smaller pages, fewer fields or fewer nested lists. A mutation may have taken effect.',
      { path: [], extensions: { code: 'OPERATION_TOO_COMPLEX' } },
    ));
  }

  reset(): void {
    this.#spent = 0;
    this.#error = undefined;
  }
}

/** Returns the work of calling a resolver. `key` is the field's name or alias. */
export function measureField(key: string, isObjectType: boolean): number {
  return (isObjectType ? work.relation : work.field) + key.length * work.character;
}

/** Returns the work of completing a resolver's value, without the fields of the objects in it. */
export function measureValue(value: unknown, isObjectType: boolean): number {
  if (isObjectType) return Array.isArray(value) ? value.length * work.listItem : 0;
  if (typeof value === 'string') return value.length * work.character;
  const isCompound = typeof value === 'object' && value !== null && !(value instanceof Date);
  if (!isCompound) return 0;
  return Object.values(value).reduce<number>((sum, item) => sum + work.field + measureValue(item, false), 0);
}

/** Returns the work of loading one row with a Prisma selection, including its related rows. */
export function measureRow(tables: Tables, model: string, query: unknown): number {
  const table = tables.get(model);
  const { select, include }: { select?: object; include?: object } = Object(query);
  let units = select ? 0 : (table?.columns.size ?? 0) * work.column;
  for (const [name, nested] of Object.entries({ ...select, ...include })) {
    const relation = table?.relations.get(name);
    units += relation ? measureRow(tables, relation.model, nested) : work.column;
  }
  return units;
}
