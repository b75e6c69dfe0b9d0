/** Generates the most expensive requests that the limits accept: the deepest queries and the longest texts. */
import {
  getNamedType,
  getNullableType,
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isObjectType,
  type GraphQLArgument,
  type GraphQLField,
  type GraphQLInputField,
  type GraphQLInputType,
  type GraphQLNamedType,
  type GraphQLSchema,
} from 'graphql';
import { limits } from '../../../../src/graphql/execution/limits.ts';
import type { InputValue } from './input-value.ts';

type Field = GraphQLField<unknown, unknown>;
type Input = GraphQLArgument | GraphQLInputField;

interface Operation {
  readonly query: string;
  readonly variables?: Record<string, InputValue>;
}

/** Variants of one request, from the largest to the smallest. The first that is accepted is the extreme one. */
export interface Extreme {
  readonly kind: string;
  readonly variants: () => readonly Operation[];
}

/** The IDs of the objects that `addLargeClass` creates. */
export interface Targets {
  readonly classId: number;
  readonly runId: number;
}

function listObjectFields(type: GraphQLNamedType): Field[] {
  const fields = isObjectType(type) ? Object.values(type.getFields()) : [];
  return fields.filter((field) => isObjectType(getNamedType(field.type)));
}

/** Returns whether a path leads from a type back to it. This is much cheaper than trying every path. */
function isOnCycle(start: GraphQLNamedType): boolean {
  const listNext = (type: GraphQLNamedType) =>
    listObjectFields(type).map((field) => getNamedType(field.type));
  const reached = new Set<GraphQLNamedType>(listNext(start));
  // Iterating over a set also visits the entries that are added meanwhile.
  for (const type of reached) for (const next of listNext(type)) reached.add(next);
  return reached.has(start);
}

/** Lists the paths that lead from a type back to it without visiting another type twice. */
function findCycles(start: GraphQLNamedType, path: readonly Field[] = []): Field[][] {
  const visited = path.map(({ type }) => getNamedType(type));
  return listObjectFields(visited.at(-1) ?? start).flatMap((field) => {
    const next = getNamedType(field.type);
    if (next === start) return [[...path, field]];
    return visited.includes(next) ? [] : findCycles(start, [...path, field]);
  });
}

/**
 * Follows every cycle in the schema as deep as the depth limit allows, starting at each of its types that has an entry.
 * @throws {Error} If a cycle has no entry.
 */
export function listDeepestQueries(schema: GraphQLSchema, { classId, runId }: Targets): Extreme[] {
  const entries: Partial<Record<string, string>> = {
    Class: `class(id: ${classId})`,
    Cluster: 'clusters',
    Family: 'family(name: "os")',
    ReplicationRun: `replicationRun(id: ${runId})`,
    Template: 'templatesByName(name: "base")',
  };
  return Object.values(schema.getTypeMap())
    .filter((type) => !type.name.startsWith('__') && isOnCycle(type))
    .flatMap((start) =>
      findCycles(start).flatMap((cycle) => {
        const names = cycle.map(({ name }) => name);
        const kind = `cycle ${start.name}.${names.join('.')}`;
        if (!cycle.some(({ type }) => entries[getNamedType(type).name]))
          throw new Error(`Add an entry for the ${kind}`);
        const entry = entries[start.name];
        if (!entry) return [];
        const path = [entry, ...Array.from({ length: limits.depth }, () => names).flat()];
        const variants = () =>
          Array.from({ length: limits.depth - 1 }, (_, shorter) => ({
            query: `{ ${path.slice(0, limits.depth - 1 - shorter).reduceRight((inner, name) => `${name} { ${inner} }`, '__typename')} }`,
          }));
        return [{ kind, variants }];
      }),
    );
}

/** The first length almost fills a request body, and the second leaves room for other inputs. The others are limits of inputs. */
const lengths = [96_000, 64_000, 10_000, 2000, 500, 200, 100, 63];

/** Texts on which careless patterns and parsers take quadratic time. Each has at most `length` bytes as JSON. */
const fillers: Record<string, (length: number) => string> = {
  letters: (length) => `${'a'.repeat(length - 1)}!`,
  spaces: (length) => `a${' '.repeat(length - 2)}!`,
  hyphens: (length) => `a${'-'.repeat(length - 2)}a`,
  addresses: (length) => `${'a@'.repeat(length / 2 - 1)} `,
  separators: (length) => `"${';'.repeat(length - 4)}"`,
  lines: (length) => `a,b\n${'a\n'.repeat(length / 3 - 2)}`,
  cells: (length) => `a,b,c\n${',\n'.repeat(length / 3 - 3)}`,
  names: (length) =>
    Array.from({ length: length / 48 }, (_, index) => `${'Ä'.repeat(20)}${index}`).join('\n'),
};

/** Lists the paths of the text inputs. A recursive input type is entered once. */
function findTexts(inputs: readonly Input[], path: readonly Input[] = []): Input[][] {
  return inputs.flatMap((input) => {
    const type = getNamedType(input.type);
    if (!isInputObjectType(type))
      return ['String', 'ID', 'JSON'].includes(type.name) ? [[...path, input]] : [];
    if (path.some((outer) => getNamedType(outer.type) === type)) return [];
    return findTexts(Object.values(type.getFields()), [...path, input]);
  });
}

/** Returns the optional inputs without which a family is rejected before the text at `path` is used. */
function completeFamily(type: string, path: readonly Input[]): Record<string, InputValue> {
  if (type === 'ImageSourceInput') return { image: 'debian-13' };
  if (type === 'FamilyOriginalsInput') return { names: ['*'] };
  const version = { pattern: '(?<version>.+)' };
  if (type === 'VersionRuleInput') return version;
  const isSelected = type === 'FamilyDefinitionInput' && !path.some(({ name }) => name === 'source');
  return isSelected ? { originals: { names: ['*'] }, version } : {};
}

/** Gives plausible values to the required inputs, and `text` to the input at `path`. */
function fill(
  inputs: readonly Input[],
  path: readonly Input[],
  text: InputValue,
  id: number,
): Record<string, InputValue> {
  const valueOf = (input: Input, wrapped: GraphQLInputType): InputValue => {
    const type = getNullableType(wrapped);
    const isOnPath = input === path[0];
    if (isListType(type)) return [valueOf(input, type.ofType)];
    if (isInputObjectType(type))
      return {
        ...completeFamily(type.name, path),
        ...fill(Object.values(type.getFields()), isOnPath ? path.slice(1) : [], text, id),
      };
    if (isOnPath) return text;
    if (isEnumType(type)) return type.getValues()[0]?.name ?? null;
    if (input.name === 'toClusterId') return 'cluster2';
    if (type.name === 'DateTime') return new Date(Date.now() + 86_400_000).toISOString();
    return { String: 'cluster1', Boolean: false }[type.name] ?? id;
  };
  const used = inputs.filter(
    (input) => input === path[0] || isNonNullType(input.type) || input.name === 'id',
  );
  return Object.fromEntries(used.map((input) => [input.name, valueOf(input, input.type)]));
}

/** A place for a text, and a function that builds the value around it. */
type Slot = readonly [path: string, wrap: (text: string) => InputValue];

/** Lists the places for a text in an input: the input itself and, in JSON, a key. */
function listSlots(path: readonly Input[]): Slot[] {
  const name = path.map((input) => input.name).join('.');
  const whole: Slot = [name, (text) => text];
  if (getNamedType(path.at(-1)?.type)?.name !== 'JSON') return [whole];
  return [whole, [`${name} key`, (text) => ({ [text]: 'a' })]];
}

/** Sends each filler to every text input of the queries and mutations. */
export function listLongestTexts(schema: GraphQLSchema, { classId }: Targets): Extreme[] {
  const roots = { query: schema.getQueryType(), mutation: schema.getMutationType() };
  return Object.entries(roots).flatMap(([operation, root]) =>
    Object.values(root?.getFields() ?? {}).flatMap(({ name, args }) => {
      const declared = args.map((argument) => `$${argument.name}: ${String(argument.type)}`).join(' ');
      const passed = args.map((argument) => `${argument.name}: $${argument.name}`).join(' ');
      const selection = operation === 'mutation' ? 'userErrors { code }' : '__typename';
      const query = `${operation} (${declared}) { ${name}(${passed}) { ${selection} } }`;
      return findTexts(args).flatMap((path) =>
        listSlots(path).flatMap(([slot, wrap]) =>
          Object.entries(fillers).map(([filler, repeat]) => ({
            kind: `${filler} in ${name}.${slot}`,
            variants: () =>
              lengths.map((length) => ({
                query,
                variables: fill(args, path, wrap(repeat(length)), classId),
              })),
          })),
        ),
      );
    }),
  );
}
