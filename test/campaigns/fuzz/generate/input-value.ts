import {
  GraphQLEnumType,
  GraphQLInputObjectType,
  GraphQLList,
  GraphQLNonNull,
  isRequiredInputField,
  type GraphQLInputType,
} from 'graphql';
import type { Choice } from './choice.ts';
import { generateUnusualString } from './strings.ts';

/** An argument value as JSON. */
export type InputValue = null | boolean | number | string | InputValue[] | { [name: string]: InputValue };

const texts = ['cluster1', 'cluster2', '10.220.15.249', 'pve1', 'pve3', 'ubuntu-22.04-template', ''] as const;
const kinds = ['Template', 'Cluster', 'ReplicationRun', 'Class', 'Node', 'Nonsense'] as const;
const edges = [0, -1, 1, 100, 101, 2_147_483_647, -2_147_483_648, 2_147_483_648, 1e21, 0.5, -0] as const;

/** Property names that have a special meaning in JavaScript. */
const trickyNames = ['toString', 'valueOf', 'toJSON', 'then', 'length', 'constructor', '__proto__'] as const;

/** Generates a value of a type. `invalidRate` is the probability of an invalid value at each level. */
export function generateInputValue(type: GraphQLInputType, choice: Choice, invalidRate = 0.02): InputValue {
  if (choice.chance(invalidRate)) return generateInvalidValue(choice);
  if (type instanceof GraphQLNonNull) return generateInputValue(type.ofType, choice, invalidRate);
  if (choice.chance(0.05)) return null;
  if (type instanceof GraphQLList)
    return Array.from({ length: choice.between(0, 3) }, () =>
      generateInputValue(type.ofType, choice, invalidRate),
    );
  if (type instanceof GraphQLEnumType) return choice.pick(type.getValues()).name;
  if (type instanceof GraphQLInputObjectType) return generateObject(type, choice, invalidRate);
  return generateScalar(type.name, choice);
}

function generateObject(type: GraphQLInputObjectType, choice: Choice, invalidRate: number): InputValue {
  const fields = Object.values(type.getFields());
  const provided = fields.filter((field) => isRequiredInputField(field) || choice.chance(2 / fields.length));
  return Object.fromEntries(
    provided.map(({ name, type }) => [name, generateInputValue(type, choice, invalidRate)]),
  );
}

function generateScalar(name: string, choice: Choice): InputValue {
  switch (name) {
    case 'Int':
      return choice.chance(0.1) ? choice.pick(edges) : choice.between(1, 220);
    case 'Float':
    case 'BigInt':
      return choice.chance(0.3) ? choice.pick(edges) : choice.below(2 ** 40);
    case 'Boolean':
      return choice.chance(0.5);
    case 'DateTime':
      return new Date(choice.below(4e12)).toISOString();
    case 'ID':
      return encode(
        `${choice.pick(kinds)}:${choice.chance(0.2) ? generateUnusualString(choice) : choice.between(0, 40)}`,
      );
    default:
      if (choice.chance(0.1)) return generateCursor(choice);
      return choice.chance(0.2) ? generateUnusualString(choice) : choice.pick(texts);
  }
}

const cursorValues = [
  'cluster1',
  'PRESENT',
  '0000-01-01T00:00:00.000Z',
  '2026-01-01T00:00:00.000Z',
  null,
] as const;

/** Generates a plausible cursor with an ID and an optional sort column. */
function generateCursor(choice: Choice): string {
  const id = choice.between(1, 40);
  if (choice.chance(0.3)) return encode(`[${id}]`);
  const place = choice.chance(0.3) ? generateUnusualString(choice) : choice.pick(cursorValues);
  const column = choice.pick(['name', 'state', 'createdAt', 'lastVerifiedAt', 'diskBytes']);
  return encode(`${column} ${JSON.stringify([place, id])}`);
}

function encode(text: string): string {
  return Buffer.from(text).toString('base64');
}

/** Generates a value of an arbitrary type. */
export function generateInvalidValue(choice: Choice): InputValue {
  const generators: (() => InputValue)[] = [
    () => null,
    () => choice.chance(0.5),
    () => choice.pick(edges),
    () => generateUnusualString(choice),
    () => 'x'.repeat(choice.between(1, 3000)),
    () => [],
    () => Array.from({ length: choice.between(1, 50) }, () => choice.below(300)),
    () => ({ [generateUnusualString(choice)]: generateInvalidValue(choice) }),
    () => ({ [choice.pick(trickyNames)]: generateInvalidValue(choice) }),
    () => ({ AND: [{ OR: [{ NOT: { AND: [] } }] }] }),
  ];
  return choice.pick(generators)();
}
