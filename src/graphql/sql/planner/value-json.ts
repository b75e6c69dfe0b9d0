import {
  defaultFieldResolver,
  isLeafType,
  isListType,
  isNonNullType,
  isObjectType,
  type GraphQLField,
  type GraphQLObjectType,
  type GraphQLOutputType,
} from 'graphql';
import { asList, asRecord } from '../../../store/sql/json-codec.ts';
import { isPlainType } from '../descriptors.ts';
import { ResolverFallback } from './json-parts.ts';
import { collectSubfields, type SelectedField, type SelectionContext } from './selections.ts';

/** Writes a value as JSON. @throws {LeaveAlone} where the resolvers would tell of an error. */
export type WriteValue = (value: unknown) => string;

/** What is known of a selection besides the selection itself. */
export interface ValueScope {
  readonly selectionContext: SelectionContext;
  /** Finds how rows of the store are written that values lead to; absent where none do. */
  readonly embed?: (type: GraphQLObjectType, selected: SelectedField) => WriteValue | undefined;
}

/**
 * Makes what writes values of a type, with what is selected of them, as the resolvers of plain types would have it.
 * undefined when more is selected than plain types: the whole is left alone.
 */
export function createValueWriter(
  type: GraphQLOutputType,
  selected: SelectedField,
  scope: ValueScope,
): WriteValue | undefined {
  if (!isNonNullType(type)) return orNull(writePresent(type, selected, scope));
  const write = writePresent(type.ofType, selected, scope);
  return (
    write &&
    ((value) => {
      if (value === null || value === undefined) throw new ResolverFallback();
      return write(value);
    })
  );
}

function orNull(write: WriteValue | undefined): WriteValue | undefined {
  return write && ((value) => (value === null || value === undefined ? 'null' : write(value)));
}

/** Values that are neither null nor undefined. */
function writePresent(
  type: GraphQLOutputType,
  selected: SelectedField,
  scope: ValueScope,
): WriteValue | undefined {
  if (isListType(type)) {
    const write = createValueWriter(type.ofType, selected, scope);
    return write && ((value) => `[${asList(value).map(write).join(',')}]`);
  }
  if (isLeafType(type)) return (value) => JSON.stringify(type.coerceOutputValue(value));
  if (!isObjectType(type)) return undefined;
  return isPlainType(type)
    ? writeObject(type, selected, {
        selectionContext: scope.selectionContext,
        write: (field) => writeField(type, field, scope),
      })
    : scope.embed?.(type, selected);
}

function writeField(
  type: GraphQLObjectType,
  selected: SelectedField,
  scope: ValueScope,
): WriteValue | undefined {
  const field = type.getFields()[selected.name];
  if (!field || field.args.length > 0) return undefined;
  const write = createValueWriter(field.type, selected, scope);
  const resolve = findResolver(field);
  return write && ((object) => write(resolve(object)));
}

/** Returns the function that reads a field of a plain type from its parent object. */
function findResolver({ name, resolve }: GraphQLField<unknown, unknown>): (object: unknown) => unknown {
  if (!resolve || resolve === defaultFieldResolver) return (object) => asRecord(object)[name];
  // Resolvers of plain types use neither the context nor the resolve info.
  return (object): unknown => Reflect.apply(resolve, undefined, [object, {}]);
}

/**
 * Makes what writes an object of a type as JSON, field by field, each by what `write` makes for it. undefined when one is
 * not planned, and so the whole.
 */
export function writeObject<Shown>(
  type: GraphQLObjectType,
  selected: SelectedField,
  {
    selectionContext,
    write,
  }: {
    selectionContext: SelectionContext;
    write: (field: SelectedField) => ((shown: Shown) => string) | undefined;
  },
): ((shown: Shown) => string) | undefined {
  const writers: ((shown: Shown) => string)[] = [];
  for (const field of collectSubfields(type, selected, selectionContext)) {
    const value = field.name === '__typename' ? () => `"${type.name}"` : write(field);
    if (!value) return undefined;
    writers.push((shown) => `"${field.key}":${value(shown)}`);
  }
  return (shown) => `{${writers.map((one) => one(shown)).join(',')}}`;
}
