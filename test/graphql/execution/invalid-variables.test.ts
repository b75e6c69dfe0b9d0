/** Sends invalid values of every input type as a viewer, and counts the errors that the server builds for them. */
import * as fc from 'fast-check';
import {
  getNamedType,
  getNullableType,
  GraphQLError,
  isInputObjectType,
  isLeafType,
  isListType,
  type GraphQLInputType,
} from 'graphql';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { propertyRuns } from '../../support/property-runs.ts';

const schema = createSchema();
/** The first invalid value, the second one that ends the search, and the errors that wrap them. */
const maxErrorsBuilt = 12;

/** A place in the variable `$value` of an operation at which a value of some type is expected. */
interface Place {
  readonly query: string;
  /** Returns a variable that has `value` at the place, and `count` times in the innermost list on the way. */
  readonly wrap: (value: unknown, count: number) => unknown;
  readonly isInList: boolean;
}

/** Finds a place for each input type, within a list if there is one. */
function findPlaces(): Map<string, Place> {
  const places = new Map<string, Place>();
  function enter(type: GraphQLInputType, outer: Place): void {
    const named = getNamedType(type);
    const place: Place = isListType(getNullableType(type))
      ? { ...outer, isInList: true, wrap: (value, count) => outer.wrap(Array(count).fill(value), 1) }
      : outer;
    const known = places.get(named.name);
    if (known && (known.isInList || !place.isInList)) return;
    places.set(named.name, place);
    for (const field of isInputObjectType(named) ? Object.values(named.getFields()) : [])
      enter(field.type, { ...place, wrap: (value, count) => place.wrap({ [field.name]: value }, count) });
  }
  const roots = {
    query: schema.getQueryType(),
    mutation: schema.getMutationType(),
    subscription: schema.getSubscriptionType(),
  };
  for (const [operation, root] of Object.entries(roots))
    for (const field of Object.values(root?.getFields() ?? {}))
      for (const argument of field.args) {
        const others = field.args.filter((other) => other !== argument);
        const variables = [
          `$value: ${String(argument.type)}`,
          ...others.map(({ name, type }) => `$${name}: ${String(type)}`),
        ];
        const values = [`${argument.name}: $value`, ...others.map(({ name }) => `${name}: $${name}`)];
        const selection = isLeafType(getNamedType(field.type)) ? '' : '{ __typename }';
        const query = `${operation} (${variables.join()}) { ${field.name}(${values.join()}) ${selection} }`;
        enter(argument.type, { query, wrap: (value) => value, isInList: false });
      }
  return places;
}

const places = findPlaces();
const inputObjects = Object.values(schema.getTypeMap()).filter(isInputObjectType);
/** All input objects, and the scalars and enums that an input can have. Every value is a valid `JSON`. */
const typeNames = [...new Set([...inputObjects.map(({ name }) => name), ...places.keys()])].filter(
  (name) => name !== 'JSON',
);

/** No scalar, enum or input object accepts an object with unknown fields. Each of them is an error of its own. */
function createInvalidValue(fields: number, filler: unknown): object {
  return Object.fromEntries(Array.from({ length: fields }, (_, index) => [`x${index}`, filler]));
}

let hub: StartedHub;
beforeAll(async () => {
  const settings = { perMinute: { requests: 0, mutations: 0 } };
  hub = await startHub({ empty: true, settings, identifyLocalUser: async () => 'UNKNOWABLE' });
});
afterAll(() => hub.close());

/** Sends a request, and counts the GraphQL errors that are constructed meanwhile. */
async function send(query: string, value: unknown): Promise<{ errorsBuilt: number; response: string }> {
  let errorsBuilt = 0;
  const parent: unknown = Object.getPrototypeOf(GraphQLError);
  const construct = (target: ErrorConstructor, values: unknown[], subclass: Function): object => {
    errorsBuilt += 1;
    return Reflect.construct(target, values, subclass);
  };
  Object.setPrototypeOf(GraphQLError, new Proxy(Error, { construct }));
  try {
    const accept = query.startsWith('subscription') ? 'text/event-stream' : 'application/json';
    const response = await fetch(`${hub.url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', accept },
      body: JSON.stringify({ query, variables: { value } }),
    });
    return { response: await response.text(), errorsBuilt };
  } finally {
    Object.setPrototypeOf(GraphQLError, Object(parent));
  }
}

it.each(typeNames)('the work for invalid values of %s does not grow with their number', async (name) => {
  const place = places.get(name);
  if (!place) throw new TypeError(`No operation takes a value of ${name}`);
  const sizes = fc.record({
    total: fc.integer({ min: 100, max: 4000 }),
    count: fc.oneof(fc.integer({ min: 1, max: 1000 }), fc.integer({ min: 1001, max: 2000 })),
    filler: fc.constantFrom<unknown>(null, 1, '', true, [], {}),
  });
  await fc.assert(
    fc.asyncProperty(sizes, async ({ total, count, filler }) => {
      const fields = place.isInList ? Math.ceil(total / count) : Math.ceil(total / 3);
      const value = place.wrap(createInvalidValue(fields, filler), count);
      // A larger request is refused before its variables are read.
      fc.pre(JSON.stringify(value).length < 95_000);
      const { errorsBuilt, response } = await send(place.query, value);
      expect(response).toContain('BAD_USER_INPUT');
      expect(response.length).toBeLessThan(3000);
      expect(errorsBuilt).toBeGreaterThan(0);
      expect(errorsBuilt).toBeLessThanOrEqual(maxErrorsBuilt);
    }),
    { numRuns: propertyRuns(8), endOnFailure: true },
  );
});
