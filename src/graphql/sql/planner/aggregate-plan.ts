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
 * Plans a field that is arranged from facts of many rows: the statement gives the facts, and writes of each row what is
 * selected of it where the answer leads to it. The arrangement is the resolver's own.
 */
export function planAggregate(
  read: AggregateRead,
  { type, selected, request, scope }: RootField,
): RootPlan | undefined {
  const rows = new EmbeddedRows(scope);
  const write = createValueWriter(type, selected, {
    selectionContext: scope.selectionContext,
    embed: (shown, field) => rows.show(shown, field),
  });
  if (!write) return undefined;
  const select = read.select(request.values, scope.target, {
    selects: (field) => isSelected(field, selected.nodes, scope.selectionContext.fragments),
    write: (row) => rows.write(row),
  });
  if (rows.needsResolver) return undefined;
  const parse = memoizeByIdentity((found: readonly ResultRow[]) => {
    const [{ facts, written }] = aggregateResultSchema.parse(found);
    const arranged = parseAggregateRows(read, facts, scope.target);
    rows.remember(arranged, written ?? '');
    return arranged;
  });
  return {
    statement: collectRows(select),
    cacheModels: read.cacheModels && [...read.cacheModels, ...rows.findModels()],
    write: (found, values) => {
      const arranged = parse(found);
      if (read.needsResolver?.(arranged, values)) throw new ResolverFallback();
      return write(read.aggregate(arranged, values));
    },
  };
}

/** What was kept is given again as the same object: it is worked out once. */
function memoizeByIdentity<Key extends object, Value extends object>(
  work: (key: Key) => Value,
): (key: Key) => Value {
  const known = new WeakMap<Key, Value>();
  return (key) => {
    let value = known.get(key);
    if (!value) known.set(key, (value = work(key)));
    return value;
  };
}

/** A field that leads to a row of a type. */
interface EmbeddedField {
  readonly type: GraphQLObjectType;
  readonly field: SelectedField;
}

/** Rows that an arrangement shows: what is selected of them, and what was written of those that were found. */
class EmbeddedRows {
  readonly #scope: PlanScope;
  readonly #selections: EmbeddedField[] = [];
  readonly #texts = new WeakMap<object, readonly string[]>();
  needsResolver = false;

  constructor(scope: PlanScope) {
    this.#scope = scope;
  }

  show(type: GraphQLObjectType, field: SelectedField): WriteValue {
    const place = this.#selections.push({ type, field }) - 1;
    return (row) => {
      const text = typeof row === 'object' && row !== null ? this.#texts.get(row)?.[place] : undefined;
      if (text === undefined) throw new ResolverFallback();
      return text;
    };
  }

  /** Writes of a row all that is selected of it. */
  write(row: RowRef) {
    const parts = this.#selections.map(({ type, field }) =>
      writeRow(
        { type, fields: collectSubfields(type, field, this.#scope.selectionContext), row },
        this.#scope,
      ),
    );
    this.needsResolver = parts.includes(undefined);
    return joinParts(parts.flatMap((part, place) => [place === 0 ? '' : partSeparator, ...(part ?? [])]));
  }

  /** The tables (by Prisma's names) that what is selected of them is read from. */
  findModels(): readonly string[] {
    if (this.#selections.length === 0) return [];
    const { schema, fragments } = this.#scope.selectionContext;
    const definitions = [...this.#selections.flatMap(toFragments), ...fragments.values()];
    return findModels(schema, { kind: Kind.DOCUMENT, definitions });
  }

  remember(rows: readonly unknown[], written: string): void {
    if (this.#selections.length === 0) return;
    const texts = written.split(rowSeparator);
    for (const [place, row] of rows.entries()) {
      if (typeof row === 'object' && row !== null)
        this.#texts.set(row, (texts[place] ?? '').split(partSeparator));
    }
  }
}

/** What a field selects of its row, as a document says it. */
function toFragments({ type, field }: EmbeddedField): FragmentDefinitionNode[] {
  const name = { kind: Kind.NAME, value: type.name } as const;
  const typeCondition = { kind: Kind.NAMED_TYPE, name } as const;
  return field.nodes.flatMap(({ selectionSet }) =>
    selectionSet ? [{ kind: Kind.FRAGMENT_DEFINITION, name, typeCondition, selectionSet }] : [],
  );
}
