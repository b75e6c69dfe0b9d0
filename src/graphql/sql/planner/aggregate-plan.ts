import { Kind, type FragmentDefinitionNode, type GraphQLObjectType } from 'graphql';
import type { RowRef } from '../../../store/sql/row-ref.ts';
import { aggregateResultSchema, collectRows, parseAggregateRows, rowSeparator } from '../aggregates.ts';
import type { AggregateRead } from '../descriptors.ts';
import { findModels } from '../table-dependencies.ts';
import { joinParts, ResolverFallback } from './json-parts.ts';
import { writeRow } from './row-json.ts';
import { collectSubfields, isSelected, type SelectedField } from './selections.ts';
import { partSeparator, type PlanScope, type ResultRow, type RootField, type RootPlan } from './types.ts';
import { createValueWriter, type WriteValue } from './value-json.ts';

/**
 * Compiles an aggregate field into one SQL statement. For each row, the statement returns the values to
 * aggregate and the JSON of the selected fields. The aggregation itself runs in JavaScript, using the same
 * function as the resolver.
 */
export function planAggregate(
  read: AggregateRead,
  { type, selected, request, scope }: RootField,
): RootPlan | undefined {
  const rows = new EmbeddedRows(scope);
  const write = createValueWriter(type, selected, {
    selectionContext: scope.selectionContext,
    embed: (rowType, field) => rows.register(rowType, field),
  });
  if (!write) return undefined;
  const select = read.select(request.values, scope.target, {
    selects: (field) => isSelected(field, selected.nodes, scope.selectionContext.fragments),
    write: (row) => rows.write(row),
  });
  if (rows.needsResolver) return undefined;
  const parse = memoizeByIdentity((found: readonly ResultRow[]) => {
    const [{ facts, written }] = aggregateResultSchema.parse(found);
    const parsedRows = parseAggregateRows(read, facts, scope.target);
    rows.remember(parsedRows, written ?? '');
    return parsedRows;
  });
  return {
    statement: collectRows(select),
    cacheModels: read.cacheModels && [...read.cacheModels, ...rows.findModels()],
    write: (found, values) => {
      const parsedRows = parse(found);
      if (read.needsResolver?.(parsedRows, values)) throw new ResolverFallback();
      return write(read.aggregate(parsedRows, values));
    },
  };
}

/**
 * Memoizes a function by the identity of its argument. The result cache returns the same object on each hit,
 * so a cached result is parsed only once.
 */
function memoizeByIdentity<Key extends object, Value extends object>(
  compute: (key: Key) => Value,
): (key: Key) => Value {
  const cache = new WeakMap<Key, Value>();
  return (key) => {
    let value = cache.get(key);
    if (!value) cache.set(key, (value = compute(key)));
    return value;
  };
}

/** A field whose value is a database row nested in an aggregate result. */
interface EmbeddedField {
  readonly type: GraphQLObjectType;
  readonly field: SelectedField;
}

/**
 * Serializes the database rows that are nested in an aggregate result. Records the selected fields during
 * planning, and stores each row's JSON after the query has run.
 */
class EmbeddedRows {
  readonly #scope: PlanScope;
  readonly #selections: EmbeddedField[] = [];
  readonly #texts = new WeakMap<object, readonly string[]>();
  needsResolver = false;

  constructor(scope: PlanScope) {
    this.#scope = scope;
  }

  register(type: GraphQLObjectType, field: SelectedField): WriteValue {
    const index = this.#selections.push({ type, field }) - 1;
    return (row) => {
      const text = typeof row === 'object' && row !== null ? this.#texts.get(row)?.[index] : undefined;
      if (text === undefined) throw new ResolverFallback();
      return text;
    };
  }

  /** Builds SQL that serializes a row once for each GraphQL selection set recorded during planning. */
  write(row: RowRef) {
    const parts = this.#selections.map(({ type, field }) =>
      writeRow(
        { type, fields: collectSubfields(type, field, this.#scope.selectionContext), row },
        this.#scope,
      ),
    );
    this.needsResolver = parts.includes(undefined);
    return joinParts(parts.flatMap((part, index) => [index === 0 ? '' : partSeparator, ...(part ?? [])]));
  }

  /** Returns the Prisma models that must be read to return the selected fields. */
  findModels(): readonly string[] {
    if (this.#selections.length === 0) return [];
    const { schema, fragments } = this.#scope.selectionContext;
    const definitions = [...this.#selections.flatMap(toFragments), ...fragments.values()];
    return findModels(schema, { kind: Kind.DOCUMENT, definitions });
  }

  remember(rows: readonly unknown[], written: string): void {
    if (this.#selections.length === 0) return;
    const texts = written.split(rowSeparator);
    for (const [index, row] of rows.entries()) {
      if (typeof row === 'object' && row !== null)
        this.#texts.set(row, (texts[index] ?? '').split(partSeparator));
    }
  }
}

/** Wraps a field's selection sets in fragments, so that `findModels` can visit them. */
function toFragments({ type, field }: EmbeddedField): FragmentDefinitionNode[] {
  const name = { kind: Kind.NAME, value: type.name } as const;
  const typeCondition = { kind: Kind.NAMED_TYPE, name } as const;
  return field.nodes.flatMap(({ selectionSet }) =>
    selectionSet ? [{ kind: Kind.FRAGMENT_DEFINITION, name, typeCondition, selectionSet }] : [],
  );
}
