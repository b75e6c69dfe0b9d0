import {
  GraphQLEnumType,
  GraphQLInputObjectType,
  GraphQLList,
  GraphQLNonNull,
  getNamedType,
  isAbstractType,
  isCompositeType,
  isObjectType,
  isRequiredArgument,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLInputType,
  type GraphQLNamedType,
  type GraphQLSchema,
} from 'graphql';
import type { Choice } from './choice.ts';
import { generateInputValue, type InputValue } from './input-value.ts';

export interface GeneratedOperation {
  readonly query: string;
  readonly variables: Record<string, InputValue>;
}

export interface OperationOptions {
  readonly schema: GraphQLSchema;
  readonly kind: 'query' | 'mutation' | 'subscription';
  /** Maximum selection depth. */
  readonly depth: number;
  /** Probability that a field gets an alias. */
  readonly aliases?: number;
  /** Probability of an invalid value at each level of an argument. */
  readonly invalidRate?: number;
}

interface WriterContext extends OperationOptions {
  readonly choice: Choice;
  readonly variables: Map<string, { readonly type: string; readonly value: InputValue }>;
}

/** Generates an operation that is valid for the schema, except possibly for its argument values. */
export function writeOperation(options: OperationOptions, choice: Choice): GeneratedOperation {
  const context: WriterContext = { ...options, choice, variables: new Map() };
  const roots = {
    query: options.schema.getQueryType(),
    mutation: options.schema.getMutationType(),
    subscription: options.schema.getSubscriptionType(),
  }[options.kind];
  if (!roots) throw new TypeError(`the schema has no ${options.kind}`);
  const count = options.kind === 'query' ? choice.between(1, 3) : 1;
  const fields = Array.from({ length: count }, () => choice.pick(Object.values(roots.getFields())));
  const selection = fields
    .map((field, index) => writeField(field, options.depth, context, `f${index}`))
    .join(' ');
  const declared = [...context.variables].map(([name, { type }]) => `$${name}: ${type}`);
  const header = `${options.kind}${declared.length > 0 ? ` Fuzz(${declared.join(', ')})` : ''}`;
  const values = [...context.variables].map(([name, { value }]) => [name, value]);
  return { query: `${header} { ${selection} }`, variables: Object.fromEntries(values) };
}

function writeField(
  field: GraphQLField<unknown, unknown>,
  depth: number,
  context: WriterContext,
  alias?: string,
): string {
  const { choice, aliases = 0 } = context;
  const type = getNamedType(field.type);
  const provided = field.args.filter((argument) => isRequiredArgument(argument) || choice.chance(0.25));
  const written = provided.map((argument) => writeArgument(argument, context));
  const own = alias ?? (choice.chance(aliases) ? `a${choice.below(1e6)}` : undefined);
  const name = own === undefined ? field.name : `${own}: ${field.name}`;
  const call = written.length > 0 ? `${name}(${written.join(', ')})` : name;
  return isCompositeType(type) ? `${call} { ${writeSelection(type, depth - 1, context)} }` : call;
}

function writeSelection(type: GraphQLNamedType, depth: number, context: WriterContext): string {
  const { choice, schema } = context;
  if (isAbstractType(type)) {
    const inner = choice.pick(schema.getPossibleTypes(type));
    return `__typename ... on ${inner.name} { ${writeSelection(inner, depth - 1, context)} }`;
  }
  if (!isObjectType(type)) return '__typename';
  const fields = Object.values(type.getFields());
  const matching = fields.filter((field) => depth > 0 || !isCompositeType(getNamedType(field.type)));
  const chosen = choice.some(matching, Math.min(0.5, 4 / matching.length));
  return ['__typename', ...chosen.map((field) => writeField(field, depth, context))].join(' ');
}

function writeArgument({ name, type }: GraphQLArgument, context: WriterContext): string {
  const { choice, variables, invalidRate } = context;
  const value = generateInputValue(type, choice, invalidRate);
  if (choice.chance(0.6)) return `${name}: ${printInput(value, type)}`;
  const variable = `v${variables.size}`;
  variables.set(variable, { type: String(type), value });
  return `${name}: $${variable}`;
}

/** Prints a value as a GraphQL literal, with enum values unquoted. */
function printInput(value: InputValue, type: GraphQLInputType | undefined): string {
  if (type instanceof GraphQLNonNull) return printInput(value, type.ofType);
  if (Array.isArray(value)) {
    const inner = type instanceof GraphQLList ? type.ofType : undefined;
    return `[${value.map((item) => printInput(item, inner)).join(', ')}]`;
  }
  if (value !== null && typeof value === 'object') {
    const fields = type instanceof GraphQLInputObjectType ? type.getFields() : {};
    const entries = Object.entries(value).map(
      ([name, item]) =>
        `${name}: ${printInput(item, Object.hasOwn(fields, name) ? fields[name]?.type : undefined)}`,
    );
    return `{${entries.join(', ')}}`;
  }
  if (type instanceof GraphQLEnumType && typeof value === 'string') return value;
  return JSON.stringify(value);
}
