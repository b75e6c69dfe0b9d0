import {
  GraphQLInt,
  GraphQLObjectType,
  GraphQLScalarType,
  GraphQLSchema,
  type GraphQLFieldConfig,
} from 'graphql';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { systemCaller } from '../../../src/access/caller.ts';
import { familyChannels } from '../../../src/features/families/channel-source.ts';
import { createContext, type GraphqlContext } from '../../../src/graphql/context.ts';
import { timeLimits, useTimeLimits } from '../../../src/graphql/execution/time-limits.ts';
import { createGraphqlYoga, executeDocument } from '../../../src/graphql/execution/yoga.ts';
import { createServerState } from '../../../src/graphql/server-state.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { ManualClock } from '../../support/manual-clock.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
});
afterAll(() => hub.close());

/**
 * Creates a Yoga instance whose only field never resolves, and records the abort signals that the field receives.
 */
function createStuckYoga() {
  const clock = new ManualClock();
  const signals: (AbortSignal | undefined)[] = [];
  const stuck: GraphQLFieldConfig<unknown, GraphqlContext> = {
    type: GraphQLInt,
    args: { input: { type: new GraphQLScalarType({ name: 'Input' }) } },
    resolve: (_parent, _args, _context, { getAbortSignal }) => {
      signals.push(getAbortSignal());
      return new Promise(() => undefined);
    },
  };
  const schema = new GraphQLSchema({
    query: new GraphQLObjectType({ name: 'Query', fields: { stuck, templateClones: stuck } }),
    mutation: new GraphQLObjectType({ name: 'Mutation', fields: { stuck } }),
  });
  const yoga = createGraphqlYoga({ schema, introspection: true, plugins: [useTimeLimits(clock)] });
  const context = createContext({
    store: hub.store,
    services: { channels: familyChannels },
    clock,
    server: createServerState({ store: hub.store, clock }),
    caller: systemCaller,
    clientAddress: null,
    unlimited: true,
    trigger: 'MUTATION',
    requestId: 'test',
  });
  const execute = (source: string, signal?: AbortSignal) =>
    executeDocument(yoga, {
      source,
      variables: { input: { dryRun: true } },
      context: { ...context, signal },
    });
  return { clock, execute, signals };
}

test.each([
  ['query { stuck }', timeLimits.query, 'REQUEST_TIMEOUT'],
  ['query { templateClones }', timeLimits.mutation, 'REQUEST_TIMEOUT'],
  ['mutation { stuck }', timeLimits.mutation, 'OUTCOME_UNKNOWN'],
  ['mutation ($input: Input) { stuck(input: $input) }', timeLimits.mutation, 'REQUEST_TIMEOUT'],
])('the server aborts a %s that exceeds its time limit', async (document, limit, code) => {
  const { clock, execute, signals } = createStuckYoga();
  const response = execute(document);
  await clock.advance(limit - 1);
  expect(signals[0]?.aborted).toBe(false);
  await clock.advance(1000);
  expect(await response).toMatchObject({
    errors: [{ extensions: { code }, message: expect.stringContaining(`${limit / 1000} s`) }],
  });
  expect(signals[0]?.aborted).toBe(true);
  expect(clock.sleeping).toBe(0);
});

test.each([
  ['disconnects', (client: AbortController) => setImmediate(() => client.abort())],
  ['has already disconnected', (client: AbortController) => client.abort()],
])('the server aborts an operation if the client %s', async (_when, disconnect) => {
  const { clock, execute, signals } = createStuckYoga();
  const client = new AbortController();
  disconnect(client);
  const response = execute('{ stuck }', client.signal);
  expect(await response).toMatchObject({ errors: [{ extensions: { code: 'CLIENT_GONE' } }] });
  for (const signal of signals) expect(signal?.aborted).toBe(true);
  await clock.advance(1000);
  expect(clock.sleeping).toBe(0);
});
