import { PassThrough } from 'node:stream';
import { assertObjectType, graphql, GraphQLSchema } from 'graphql';
import { beforeEach, expect, test, vi } from 'vitest';
import { detectCommandName } from '../../src/cli/context.ts';
import { writeJson } from '../../src/cli/output/writer.ts';
import { createSchema } from '../../src/graphql/schema/index.ts';
import { replyError } from '../../src/server/response/reply.ts';
import { installation } from '../../src/telemetry/command-hints.ts';
import { createEventMessage } from '../../src/webhooks/message.ts';

beforeEach(() => {
  const spy = vi.spyOn(installation, 'isCheckout', 'get').mockReturnValue(false);
  return () => spy.mockRestore();
});

test('an installed CLI that a launcher starts calls itself template-hub', () => {
  expect(detectCommandName('/usr/lib/template-hub/bin/template-hub.js')).toBe('template-hub');
});

test('GraphQL advice names the installed command', async () => {
  const query = assertObjectType(createSchema().getType('Problem'));
  const { data } = await graphql({
    schema: new GraphQLSchema({ query, assumeValid: true }),
    source: '{ message commands }',
    rootValue: { message: 'See: hub doctor', remedy: { commands: ['hub scan'] } },
    contextValue: {},
  });
  expect(data).toEqual({ message: 'See: template-hub doctor', commands: ['template-hub scan'] });
});

test('JSON output names the installed command in advice, but not in other text', () => {
  const output = new PassThrough();
  writeJson(output, [{ commands: ['hub scan'], lastError: 'See: hub doctor', description: 'hub scan' }]);
  expect(JSON.parse(String(output.read()))).toEqual([
    { commands: ['template-hub scan'], lastError: 'See: template-hub doctor', description: 'hub scan' },
  ]);
});

test('HTTP errors name the installed command', () => {
  expect(replyError(401, 'Run hub token create').body).toContain('template-hub token create');
});

test.each(['JSON', 'NTFY'] as const)('%s webhooks name the installed command', (format) => {
  const problem = {
    key: 'k',
    kind: 'k',
    title: 'Down',
    severity: 'ERROR',
    nodes: [],
    commands: ['hub scan'],
  };
  const { body } = createEventMessage(
    { id: 1, webhookId: 1, format },
    {
      id: 1,
      at: new Date(0),
      kind: 'PROBLEM_OPENED',
      clusterId: 'lab',
      runId: null,
      outcome: null,
      code: null,
      family: null,
      version: null,
      channel: null,
      message: 'See: hub doctor',
      problem: JSON.stringify(problem),
    },
  );
  expect(body).toContain('template-hub doctor');
  expect(body).toContain('template-hub scan');
});
