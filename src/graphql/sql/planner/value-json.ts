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

/** Serializes a value as JSON. @throws {ResolverFallback} If a required value is missing. */
export type WriteValue = (value: unknown) => string;

export interface ValueScope {
  readonly selectionContext: SelectionContext;
  /** Returns a serializer for database rows nested in the value. Required only if such rows exist. */
  readonly embed?: (type: GraphQLObjectType, selected: SelectedField) => WriteValue | undefined;
}

/**
 * Creates a JSON serializer for a scalar, a list or an object type marked with `plainType`. The serializer
 * produces the same output as normal GraphQL execution. Returns undefined if a selected field is unsupported.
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
    ? writeObject(type, selected, scope, (field) => writeField(type, field, scope))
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

/** Returns a function that reads the field's value from the parent object. */
function findResolver({ name, resolve }: GraphQLField<unknown, unknown>): (object: unknown) => unknown {
  if (!resolve || resolve === defaultFieldResolver) return (object) => asRecord(object)[name];
  // Resolvers of plain types use neither the context nor the resolve info.
  return (object): unknown => Reflect.apply(resolve, undefined, [object, {}]);
}

/**
 * Combines the field serializers returned by `write` into an object serializer. Returns undefined if any
 * field is unsupported.
 */
export function writeObject<Source>(
  type: GraphQLObjectType,
  selected: SelectedField,
  { selectionContext }: ValueScope,
  write: (field: SelectedField) => ((source: Source) => string) | undefined,
): ((source: Source) => string) | undefined {
  const writers: ((source: Source) => string)[] = [];
  for (const field of collectSubfields(type, selected, selectionContext)) {
    const value = field.name === '__typename' ? () => `"${type.name}"` : write(field);
    if (!value) return undefined;
    writers.push((source) => `"${field.key}":${value(source)}`);
  }
  return (source) => `{${writers.map((writer) => writer(source)).join(',')}}`;
}
