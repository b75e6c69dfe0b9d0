import type { Prisma } from '../../../prisma/types.ts';
import type { Store } from '../../store/store.ts';
import { toDelegateName } from '../../store/tables.ts';

/** A Prisma `where` argument whose column names are known only at run time. */
export type Condition = object;

/** Prisma drops an empty `OR` or `NOT` inside another condition, so constants are written as lists of IDs. */
const always: Condition = { id: { notIn: [] } };
export const never: Condition = { id: { in: [] } };

/** Combines conditions with AND. Matches every row if the list is empty. */
export function all(conditions: readonly Condition[]): Condition {
  return conditions.length > 1 ? { AND: conditions } : (conditions[0] ?? always);
}

/** Combines conditions with OR. Matches no row if the list is empty. */
export function any(conditions: readonly Condition[]): Condition {
  return conditions.length > 1 ? { OR: conditions } : (conditions[0] ?? never);
}

/** Negates a condition, which must never evaluate to SQL's NULL. */
export function not(condition: Condition): Condition {
  return { NOT: condition };
}

/** The read operations that all Prisma models share. */
interface Delegate<Row> {
  findMany(query: object): Promise<Row[]>;
  count(query: { where: Condition }): Promise<number>;
  groupBy(query: { by: string[] }): Promise<Row[]>;
}

/** Returns the Prisma delegate of a model, such as `prisma.template` for `Template`. */
export function getDelegate<Row>({ prisma }: Store, model: Prisma.ModelName): Delegate<Row> {
  return Reflect.get(prisma, toDelegateName(model));
}
