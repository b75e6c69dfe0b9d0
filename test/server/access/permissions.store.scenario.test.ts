import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { startIssuer, type TestIssuer } from '../../support/issuer.ts';
import { createOidcConfig } from '../auth/oidc-config.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { apiToken, createCallers, type TestCaller } from './callers.ts';
import { mutations, queries, routes, subscriptions, teacherQueries } from './documents.ts';
import { addAccessFixtures, type AccessFixtures } from './fixtures.ts';
import { fieldOf, listRows, readPermissionTable, type PermissionRow } from './permission-table.ts';
import { stubErrorCode, createStubServices } from './stub-services.ts';

const table = readPermissionTable();
let issuer: TestIssuer;
let hub: StartedHub;
let callers: TestCaller[];
let fixtures: { cluster1: AccessFixtures; cluster2: AccessFixtures };
beforeAll(async () => {
  issuer = await startIssuer();
  // These tests would exceed the default rate limits.
  const perMinute = { requests: 0, mutations: 0 };
  const settings = { apiToken, perMinute, oidc: createOidcConfig(issuer) };
  hub = await startHub({ settings, services: createStubServices() });
  fixtures = {
    cluster1: await addAccessFixtures(hub.store, 'cluster1'),
    cluster2: await addAccessFixtures(hub.store, 'cluster2'),
  };
  for (const { clusterId, classId, runId: id, templateId } of Object.values(fixtures)) {
    // Teachers see only the runs of classes, and the families that have an original outside any class.
    const { prisma } = hub.store;
    await prisma.replicationRun.update({ where: { id }, data: { classId } });
    const { versionId } = await prisma.template.findUniqueOrThrow({ where: { id: templateId } });
    await prisma.template.create({ data: { name: 'source', vmid: 4713, clusterId, versionId } });
    const previous = { state: 'PREVIOUS', isReplica: true, sourceGeneration: 'g' } as const;
    await prisma.template.create({ data: { ...previous, name: 'source', vmid: 4714, clusterId } });
  }
  const url = 'https://example.org/cluster1';
  await hub.store.prisma.webhook.create({ data: { url, secret: 'of the receiver', clusterId: 'cluster1' } });
  const event = { at: new Date(), actor: 'an admin user', action: 'replicate' };
  await hub.store.prisma.auditEvent.create({ data: event });
  callers = await createCallers(hub.store, issuer);
});
afterAll(async () => {
  await hub.close();
  await issuer.close();
});

async function send(caller: TestCaller, route: string, init: RequestInit = {}) {
  const [path, method = 'GET'] = route.split(' ').toReversed();
  const headers = {
    ...(caller.token !== undefined && { authorization: `Bearer ${caller.token}` }),
    ...(init.body !== undefined && { 'content-type': 'application/json' }),
    ...(method !== 'GET' && { origin: hub.url }),
  };
  const response = await fetch(`${hub.url}${path}`, { method, ...init, redirect: 'manual', headers });
  return { status: response.status, text: await response.text() };
}

const responseSchema = z.object({
  data: z.record(z.string(), z.unknown()).nullish(),
  errors: z.array(z.object({ extensions: z.object({ code: z.string() }) })).optional(),
});

/** Sends an operation and returns its data as JSON with the code of the first error. */
async function sendOperation(caller: TestCaller, query: string, variables: object = {}) {
  const { status, text } = await send(caller, '/graphql', {
    method: 'POST',
    body: JSON.stringify({ query, variables }),
  });
  if (status === 401) return { data: '', code: 'UNAUTHENTICATED' };
  const { data, errors } = responseSchema.parse(JSON.parse(text));
  return { data: JSON.stringify(data), code: errors?.[0]?.extensions.code };
}

/** Returns the access that the permission table specifies for a caller. */
function expectedAccess(caller: TestCaller, row: PermissionRow): 'unknown' | 'no' | 'all' | 'scoped' {
  if (row.ADMIN === 'anyone') return 'all';
  if (!caller.role) return 'unknown';
  if (row[caller.role] === 'no') return 'no';
  return caller.clusters ? row.limited : 'all';
}

/** Makes a teacher the owner of every class and run. teachers.store.scenario.test.ts covers those of other owners. */
async function assignToTeacher({ role, ownerId }: TestCaller): Promise<void> {
  if (role === 'TEACHER') await hub.store.prisma.class.updateMany({ data: { ownerId } });
}

test.each(listRows('Query'))('the query $action enforces its documented permissions', async (row) => {
  // Presets are the same for every installation, so they mention no cluster.
  const content = fieldOf(row) === 'imagePresets' ? /debian-13/ : /cluster[12]|an admin/;
  for (const caller of callers) {
    const expected = expectedAccess(caller, row);
    const write =
      (caller.role === 'TEACHER' ? teacherQueries[fieldOf(row)] : undefined) ?? queries[fieldOf(row)];
    await assignToTeacher(caller);
    for (const fixture of [fixtures.cluster1, fixtures.cluster2]) {
      const { data, code } = await sendOperation(caller, write?.(fixture) ?? '');
      if (expected === 'unknown') expect(code, caller.name).toBe('UNAUTHENTICATED');
      else if (expected === 'no')
        expect([code, data], caller.name).toEqual([
          'FORBIDDEN',
          expect.stringMatching(/^(null|\{"\w+":null\})$/),
        ]);
      else if (expected === 'all') expect(data, caller.name).toMatch(content);
      else expect(data, caller.name).not.toMatch(/cluster1|10\.220\.15/);
      if (expected === 'scoped' && fixture === fixtures.cluster2) expect(data).toMatch(/cluster2/);
    }
  }
});

const payload = z.object({ payload: z.object({ userErrors: z.array(z.object({ code: z.string() })) }) });

test.each(listRows('Mutation'))('the mutation $action enforces its documented permissions', async (row) => {
  const field = fieldOf(row);
  const type = `${field.charAt(0).toUpperCase()}${field.slice(1)}Input`;
  const document = `mutation ($input: ${type}!) { payload: ${field}(input: $input) { userErrors { code } } }`;
  for (const caller of callers) {
    const expected = expectedAccess(caller, row);
    if (caller.ownerId && caller.role !== 'ADMIN')
      await hub.store.prisma.class.updateMany({ data: { ownerId: caller.ownerId } });
    for (const fixture of [fixtures.cluster1, fixtures.cluster2]) {
      const { data, code } = await sendOperation(caller, document, { input: mutations[field]?.(fixture) });
      if (expected === 'unknown') expect(code, caller.name).toBe('UNAUTHENTICATED');
      else if (expected === 'no') expect([code, data], caller.name).toEqual(['FORBIDDEN', 'null']);
      else {
        const [error] = payload.parse(JSON.parse(data)).payload.userErrors;
        const isInScope = expected === 'all' || fixture === fixtures.cluster2;
        if (isInScope) expect(error?.code, caller.name).toBe(stubErrorCode);
        else expect(error?.code, caller.name).toMatch(/^(CLUSTER|CLASS|PROBLEM|RUN)_NOT_FOUND$/);
      }
    }
  }
});

describe('an operator or teacher', () => {
  const runMutations = ['cancelReplicationRun', 'retryReplicationRun'];
  const classMutations = Object.keys(mutations).filter(
    (field) => /Class|Student/.test(field) && field !== 'createClass',
  );

  /** Sends a mutation as each caller with a role, and returns the distinct error codes. */
  async function mutate(
    field: string,
    owner: (caller: TestCaller) => string | null,
    extra = {},
    callerRole = 'OPERATOR',
  ) {
    const { classId, clusterId } = fixtures.cluster2;
    const { id: runId } = await hub.store.prisma.replicationRun.create({
      data: { clusterId, classId, trigger: 'MUTATION', status: 'FINISHED', kind: 'CLASS_DELETE' },
    });
    const type = `${field.charAt(0).toUpperCase()}${field.slice(1)}Input`;
    const document = `mutation ($input: ${type}!) { payload: ${field}(input: $input) { userErrors { code } } }`;
    const input = { ...mutations[field]?.({ ...fixtures.cluster2, runId }), ...extra };
    const codes = new Set<string | undefined>();
    for (const caller of callers.filter(({ role }) => role === callerRole)) {
      await hub.store.prisma.class.updateMany({ data: { ownerId: owner(caller) } });
      const { code, data } = await sendOperation(caller, document, { input });
      codes.add(code ?? payload.parse(JSON.parse(data)).payload.userErrors[0]?.code);
    }
    return [...codes];
  }

  test.each([...classMutations, ...runMutations])(
    'cannot call %s on a class owned by another user',
    async (field) => {
      expect(await mutate(field, () => 'oidc:colleague')).toEqual(['FORBIDDEN']);
      const isAllowed = table.find(({ action }) => action === `Mutation.${field}`)?.TEACHER === 'yes';
      expect(await mutate(field, () => 'oidc:colleague', {}, 'TEACHER')).toEqual([
        isAllowed ? expect.stringMatching(/^(CLASS|RUN)_NOT_FOUND$/) : 'FORBIDDEN',
      ]);
    },
  );

  test.each(runMutations)('can call %s on their own class', async (field) => {
    expect(await mutate(field, ({ ownerId }) => ownerId ?? null)).toEqual([stubErrorCode]);
  });

  test('cannot delete a class that has no owner', async () => {
    expect(await mutate('deleteClass', () => null)).toEqual(['FORBIDDEN']);
  });

  test('cannot change the owner of a class', async () => {
    for (const role of ['OPERATOR', 'TEACHER'])
      expect(
        await mutate('updateClass', ({ ownerId }) => ownerId ?? null, { ownerId: 'token:1' }, role),
      ).toEqual(['FORBIDDEN']);
  });
});

test.each(listRows('Subscription'))(
  'the subscription $action enforces its documented permissions',
  async (row) => {
    for (const caller of callers) {
      const expected = expectedAccess(caller, row);
      await assignToTeacher(caller);
      for (const fixture of [fixtures.cluster1, fixtures.cluster2]) {
        const query = subscriptions[fieldOf(row)]?.(fixture);
        const isVisible = expected === 'all' || (expected === 'scoped' && fixture === fixtures.cluster2);
        const { status, text } = await firstEvents(
          caller,
          query ?? '',
          isVisible ? fixture.clusterId : expected === 'no' ? 'FORBIDDEN' : '',
        );
        if (expected === 'unknown') expect(status, caller.name).toBe(401);
        else if (expected === 'no') expect(text, caller.name).toMatch(/^(?!.*cluster[12]).*FORBIDDEN/s);
        else if (expected === 'all') expect(text, caller.name).toMatch(fixture.clusterId);
        else expect(text, caller.name).not.toMatch(/cluster1/);
        if (expected === 'scoped' && fixture === fixtures.cluster2) expect(text).toMatch(/cluster2/);
      }
    }
  },
);

/** Returns the status of a subscription and its events until 150 ms after the text `awaited` has arrived. */
async function firstEvents(caller: TestCaller, query: string, awaited: string) {
  const end = new AbortController();
  const response = await fetch(`${hub.url}/graphql`, {
    method: 'POST',
    body: JSON.stringify({ query }),
    headers: {
      accept: 'text/event-stream',
      'content-type': 'application/json',
      ...(caller.token !== undefined && { authorization: `Bearer ${caller.token}` }),
    },
    signal: end.signal,
  });
  let text = '';
  if (response.status !== 200) return { status: response.status, text: await response.text() };
  let stop: NodeJS.Timeout | undefined;
  const stopIfComplete = () => {
    if (text.includes(awaited)) stop ??= setTimeout(() => end.abort(), 150);
  };
  try {
    stopIfComplete();
    for await (const piece of response.body ?? []) {
      text += Buffer.from(piece).toString();
      stopIfComplete();
    }
  } catch (error) {
    if (!end.signal.aborted) throw error;
  } finally {
    clearTimeout(stop);
  }
  return { status: response.status, text };
}

test.each(listRows('/'))('the route $action enforces its documented permissions', async (row) => {
  for (const caller of callers) {
    const expected = expectedAccess(caller, row);
    const path = routes[row.action]?.(fixtures.cluster2) ?? '';
    // The GraphiQL page has 9 MB.
    const { status, text } = await send(caller, row.action === '/graphiql' ? `HEAD ${path}` : path);
    if (expected === 'unknown') expect(status, caller.name).toBe(401);
    else if (expected === 'no') expect(status, caller.name).toBe(403);
    // The callback fails because no login was started.
    else if (row.action === '/auth/callback') expect(status, caller.name).toBe(400);
    else expect([200, 302, 303], caller.name).toContain(status);
    if (expected === 'scoped') expect(text, caller.name).not.toMatch(/cluster1|10\.220\.15/);
  }
});
