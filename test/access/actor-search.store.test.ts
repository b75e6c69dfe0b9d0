import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { startHub, type StartedHub } from '../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ empty: true });
  const data = ['alice', 'malice', 'Änn.Smith (ann)', 'API_TOKEN'].map((actor) => ({
    actor,
    action: actor === 'alice' ? 'createToken' : 'replicate',
    tokenId: actor === 'malice' ? 3 : null,
    at: new Date(),
  }));
  await hub.store.prisma.auditEvent.createMany({ data });
});
afterAll(() => hub.close());

test.each([
  ['actor: "Alice"', ['alice']],
  ['actor: "ali"', []],
  ['actor: "änn.smith"', ['Änn.Smith (ann)']],
  ['actor: "ann"', ['Änn.Smith (ann)']],
  ['actorContains: "ALI"', ['malice', 'alice']],
  ['actorContains: "äNN"', ['Änn.Smith (ann)']],
  ['actorContains: "_"', ['API_TOKEN']],
  ['actorContains: "token 3"', ['malice']],
  ['actionContains: "TOKEN"', ['alice']],
  ['actionContains: "%"', []],
])('auditEvents(%s) finds %j', async (filter, actors) => {
  const { data } = await hub.query(`{ auditEvents(${filter}) { nodes { actor } } }`);
  expect(data).toEqual({ auditEvents: { nodes: actors.map((actor) => ({ actor })) } });
});

test('a long search is cut before it is normalized', async () => {
  const normalize = vi.spyOn(String.prototype, 'normalize');
  onTestFinished(() => normalize.mockRestore());
  const text = `a${'\u0301\u0316'.repeat(2000)}`;
  const { data } = await hub.query(`{ auditEvents(actorContains: "${text}") { nodes { actor } } }`);
  expect(data).toEqual({ auditEvents: { nodes: [] } });
  expect(Math.max(...normalize.mock.contexts.map((other) => String(other).length))).toBe(1000);
});
