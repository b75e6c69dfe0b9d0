import { afterEach, expect, it } from 'vitest';
import { createAuditLog } from '../../../src/access/audit-log.ts';
import { systemCaller, type Role } from '../../../src/access/caller.ts';
import { createTokenService } from '../../../src/access/token-service.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import type { Store } from '../../../src/store/store.ts';
import { FakeEngine } from '../../graphql/fake-engine.ts';
import { startHub, type StartedHub } from '../start-hub.ts';
import { apiToken } from './callers.ts';

const hubs: StartedHub[] = [];
afterEach(async () => {
  for (const hub of hubs.splice(0)) await hub.close();
});

async function start(): Promise<StartedHub> {
  const engine = new FakeEngine();
  const createServices = (store: Store) => {
    engine.store = store;
    return { ...engine.services, tokens: createTokenService({ store, clock: systemClock }) };
  };
  const hub = await startHub({ settings: { apiToken }, createServices });
  hubs.push(hub);
  return hub;
}

const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

async function createToken({ store }: StartedHub, role: Role) {
  const tokens = createTokenService({ store, clock: systemClock });
  const { row, text } = await tokens.create({
    name: `a ${role}`,
    role,
    expiresAt: new Date(Date.now() + 60_000),
  });
  return { id: row.id, headers: bearer(text) };
}

const readRows = ({ store }: StartedHub) => store.prisma.auditEvent.findMany({ orderBy: { id: 'asc' } });

it('the audit entry of a mutation records the actor, client address, action, outcome and run ID', async () => {
  const hub = await start();
  const { id, headers } = await createToken(hub, 'OPERATOR');
  const replicate =
    'mutation ($input: ReplicateInput!) { replicate(input: $input) { runs { databaseId } userErrors { code } } }';
  await hub.query(replicate, { input: { clusterId: 'cluster1', vmids: [111] } }, headers);
  await hub.query(replicate, { input: { clusterId: 'nowhere' } }, headers);
  const request = {
    actor: 'a OPERATOR',
    tokenId: id,
    role: 'OPERATOR',
    clientAddress: '127.0.0.1',
    action: 'replicate',
  };
  const [done, failed, ...others] = await readRows(hub);
  const { id: runId } = await hub.store.prisma.replicationRun.findFirstOrThrow();
  expect(done).toMatchObject({ ...request, outcome: 'DONE', code: null, runId });
  expect(JSON.parse(done?.input ?? '')).toMatchObject({ clusterId: 'cluster1', vmids: [111] });
  expect(failed).toMatchObject({ ...request, outcome: 'FAILED', code: 'CLUSTER_NOT_FOUND', runId: null });
  expect(others).toEqual([]);
});

it('a renamed mutation keeps its action in the audit log', async () => {
  const hub = await start();
  const document = `mutation {
    deleteFamily(input: { name: "debian" }) { __typename }
    resetStudents(input: { classId: 1, all: true }) { __typename }
  }`;
  await hub.query(document, {}, bearer(apiToken));
  expect(await readRows(hub)).toMatchObject([{ action: 'removeFamily' }, { action: 'resetStudent' }]);
});

it('the audit log records token creation and revocation but omits the token secret', async () => {
  const hub = await start();
  const input = { name: 'ci', role: 'VIEWER', expiresAt: '2999-01-01T00:00:00Z' };
  const create = 'mutation ($input: CreateTokenInput!) { createToken(input: $input) { token } }';
  await hub.query(create, { input }, bearer(apiToken));
  await hub.query('mutation { revokeToken(input: { id: 1 }) { userErrors { code } } }', {}, bearer(apiToken));
  const rows = await readRows(hub);
  expect(rows.map(({ actor, action, outcome }) => [actor, action, outcome])).toEqual([
    ['API_TOKEN', 'createToken', 'DONE'],
    ['API_TOKEN', 'revokeToken', 'DONE'],
  ]);
  expect(JSON.stringify(rows)).not.toMatch(/thub_/);
});

it('the audit log merges identical denied requests into one entry', async () => {
  const hub = await start();
  const viewer = await createToken(hub, 'VIEWER');
  for (let time = 0; time < 5; time += 1) await fetch(`${hub.url}/api/templates?x=secret`);
  await hub.query('{ webhooks { url } }', {}, viewer.headers);
  await hub.query(
    'mutation { scanCluster(input: { clusterId: "cluster1" }) { userErrors { code } } }',
    {},
    viewer.headers,
  );
  await hub.store.prisma.apiToken.update({ where: { id: viewer.id }, data: { clusters: '["cluster1"]' } });
  await fetch(`${hub.url}/metrics`, { headers: viewer.headers });
  const rows = async () =>
    (await readRows(hub)).map(({ actor, clientAddress, action, outcome, code, count }) => [
      actor,
      clientAddress,
      action,
      outcome,
      code,
      count,
    ]);
  const from = '127.0.0.1';
  await expect.poll(rows).toEqual(
    expect.arrayContaining([
      ['unknown', from, 'GET /api/templates', 'DENIED', 'UNAUTHENTICATED', 5],
      ['a VIEWER', from, 'webhooks', 'DENIED', 'FORBIDDEN', 1],
      ['a VIEWER', from, 'scanCluster', 'DENIED', 'FORBIDDEN', 1],
      ['a VIEWER', from, 'GET /metrics', 'DENIED', 'FORBIDDEN', 1],
    ]),
  );
  expect(await rows()).toHaveLength(4);
});

it('the audit log records at most 100 denials individually per minute', async () => {
  const hub = await start();
  for (let path = 0; path < 150; path += 1) await fetch(`${hub.url}/${path}`);
  const counts = async () => (await readRows(hub)).map(({ count }) => count);
  await expect.poll(async () => (await counts()).at(-1)).toBe(50);
  expect(await counts()).toHaveLength(101);
});

it('the server writes each audit event to both the database and the server log', async () => {
  const hub = await start();
  const lines: object[] = [];
  const logger = { info: (fields: object) => void lines.push(fields), warn: () => undefined };
  const audit = createAuditLog({ store: hub.store, clock: systemClock, logger });
  const request = {
    caller: systemCaller,
    clientAddress: null,
    action: 'scanCluster',
    input: { clusterId: 'lab' },
  };
  await audit.record(
    request,
    async () => 5,
    () => ({ outcome: 'DONE' }),
  );
  expect((await readRows(hub)).map(({ action, outcome }) => [action, outcome])).toEqual([
    ['scanCluster', 'DONE'],
  ]);
  expect(lines).toEqual([
    expect.objectContaining({ actor: 'command line', action: 'scanCluster', outcome: 'DONE' }),
  ]);
});

it('the server does not run a mutation if writing the audit event fails', async () => {
  const hub = await start();
  await hub.store.prisma.$executeRawUnsafe('DROP TABLE audit_events');
  const scan = 'mutation { replicate(input: { clusterId: "cluster1" }) { runs { id } } }';
  const { errors } = await hub.query(scan, {}, bearer(apiToken));
  expect(errors?.[0]?.extensions).toMatchObject({ code: 'INTERNAL_SERVER_ERROR' });
  expect(await hub.store.prisma.replicationRun.count()).toBe(0);
});

it('two callers who send the same idempotency key get separate runs', async () => {
  const hub = await start();
  const [first, second] = [await createToken(hub, 'OPERATOR'), await createToken(hub, 'OPERATOR')];
  const replicate =
    'mutation { replicate(input: { clusterId: "cluster1", idempotencyKey: "nightly" }) { runs { databaseId } } }';
  const response = await hub.query(replicate, {}, first.headers);
  await hub.query(replicate, {}, second.headers);
  await hub.query(replicate, {}, bearer(apiToken));
  expect(await hub.query(replicate, {}, first.headers)).toEqual(response);
  expect(await hub.store.prisma.replicationRun.count()).toBe(3);
  expect((await readRows(hub))[0]?.input).toContain('nightly');
});
