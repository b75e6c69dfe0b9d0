import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createTokenService } from '../../../../src/access/token-service.ts';
import { familyChannels } from '../../../../src/features/families/channel-source.ts';
import { createHubServer, type HubServer } from '../../../../src/server/server.ts';
import { createLogger } from '../../../../src/telemetry/logger.ts';
import {
  openClassEnvironment,
  type ClassEnvironment,
} from '../../../features/classes/support/class-environment.ts';
import { clusterId, original, unmanagedVmid } from '../../../features/classes/support/class-world.ts';

let environment: ClassEnvironment;
let server: HubServer;
const pumping = new AbortController();
let pump: Promise<void>;

beforeAll(async () => {
  environment = await openClassEnvironment({ storage: 'nas', nodes: 2, bytes: 2 ** 20 });
  const { jobs, replicator, classes, store, clock } = environment;
  const logger = createLogger({ level: 'fatal', format: 'json' });
  const settings = { host: '127.0.0.1', port: 0 };
  server = createHubServer({
    settings,
    store,
    services: { channels: familyChannels, jobs, replicator, classes },
    logger,
    clock,
  });
  await server.listen();
  pump = driveClock();
});

afterAll(async () => {
  await server.close();
  pumping.abort();
  await pump;
  await environment.close();
});

/** Advances the server's manual clock in the background so that HTTP requests can complete. */
async function driveClock(): Promise<void> {
  while (!pumping.signal.aborted) {
    await environment.clock.advance(50);
    await delay(1);
  }
}

const responseSchema = z.object({
  data: z.record(z.string(), z.unknown()),
  errors: z.undefined().optional(),
});

async function query(
  document: string,
  variables: object = {},
  token?: string,
): Promise<Record<string, unknown>> {
  const response = await fetch(`${server.url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
    body: JSON.stringify({ query: document, variables }),
  });
  return responseSchema.parse(await response.json()).data;
}

const runSchema = z.object({
  run: z.object({ databaseId: z.int() }),
  userErrors: z.array(z.unknown()).max(0),
});

async function finish(payload: unknown): Promise<void> {
  const { run } = runSchema.parse(payload);
  await environment.jobs.finished(run.databaseId);
}

async function create(name: string): Promise<number> {
  const input = { name, clusterId, sourceVmid: original, students: 3, tags: ['lab'] };
  const { createClass } = await query(
    'mutation ($input: CreateClassInput!) { createClass(input: $input) { class { databaseId state tags } userErrors { code } } }',
    { input },
  );
  expect(createClass).toMatchObject({ class: { state: 'DRAFT', tags: ['lab'] }, userErrors: [] });
  return z.object({ class: z.object({ databaseId: z.int() }) }).parse(createClass).class.databaseId;
}

const deploy = `mutation ($input: DeployClassInput!) {
  deployClass(input: $input) {
    plan { create { role number name node full transfer bytes } warnings }
    run { databaseId kind } userErrors { code field message }
  }
}`;

test('a class can be created, deployed, queried, modified and deleted through the GraphQL API', async () => {
  const classId = await create('Linux');
  const dry = await query(deploy, { input: { classId, dryRun: true } });
  expect(dry).toMatchObject({ deployClass: { run: null, plan: { create: { length: 5 } } } });
  const deployed = await query(deploy, { input: { classId } });
  expect(deployed).toMatchObject({ deployClass: { run: { kind: 'CLASS_DEPLOY' } } });
  await finish(deployed['deployClass']);

  const queried = await query(
    `query ($classId: Int!) {
      class(id: ${classId}) {
        state baseTemplates { vmid name isClassTemplate source { vmid } } students { number vmid node state } teacherMachine { name }
      }
      templates(where: { class: { databaseId: { eq: $classId } } }) { nodes { name class { name } } }
      nodeDistribution(vmid: ${original}) { nodes { template { vmid } } }
      stats { totalTemplates originalTemplates replicaTemplates classTemplates }
    }`,
    { classId },
  );
  expect(queried).toMatchObject({
    class: {
      state: 'READY',
      baseTemplates: [{ name: 'Linux-base-pve1', isClassTemplate: true, source: { vmid: original } }],
      students: [1, 2, 3].map((number) => ({ number, state: 'PRESENT', vmid: expect.any(Number) })),
      teacherMachine: { name: 'Linux-teacher' },
    },
    templates: { nodes: [{ name: 'Linux-base-pve1', class: { name: 'Linux' } }] },
    nodeDistribution: { nodes: [{ template: { vmid: original } }] },
    stats: { totalTemplates: 2, originalTemplates: 1, replicaTemplates: 0, classTemplates: 1 },
  });

  const rest = async (search: string): Promise<unknown> =>
    (await fetch(`${server.url}/api/templates?${search}`)).json();
  const ofClass = await rest(`class_id=${classId}`);
  expect(ofClass).toMatchObject([
    {
      is_class_template: true,
      class_id: classId,
      is_replica: true,
      source_vmid: original,
    },
  ]);
  expect(await rest('is_class_template=true')).toEqual(ofClass);

  const attached = await query(
    'mutation ($input: AttachClassMachineInput!) { attachClassMachine(input: $input) { machine { vmid number role } userErrors { code } } }',
    { input: { classId, vmid: unmanagedVmid } },
  );
  expect(attached).toMatchObject({
    attachClassMachine: { machine: { vmid: unmanagedVmid, number: 4, role: 'STUDENT' } },
  });

  const more = await query(
    'mutation ($input: AddStudentsInput!) { addStudents(input: $input) { run { databaseId } userErrors { code } } }',
    { input: { classId, count: 1 } },
  );
  await finish(more['addStudents']);
  const reset = await query(
    'mutation ($input: ResetStudentsInput!) { resetStudents(input: $input) { run { databaseId } userErrors { code } } }',
    { input: { classId, numbers: [1] } },
  );
  await finish(reset['resetStudents']);

  const remove = `mutation ($input: DeleteClassInput!) {
    deleteClass(input: $input) {
      plan { remove { role vmid } keep { vmid reason message } } run { databaseId } userErrors { code }
    }
  }`;
  const planned = await query(remove, { input: { classId, dryRun: true } });
  expect(planned).toMatchObject({
    deleteClass: {
      run: null,
      plan: { remove: { length: 6 }, keep: [{ vmid: unmanagedVmid, reason: 'NOT_MANAGED' }] },
    },
  });
  await finish((await query(remove, { input: { classId } }))['deleteClass']);
  expect(
    environment
      .guests()
      .map(({ vmid }) => vmid)
      .toSorted((a, b) => a - b),
  ).toEqual([unmanagedVmid, original]);
});

test('class mutations return user errors for an unknown class and for an invalid name pattern', async () => {
  const unknown = await query(deploy, { input: { classId: 4711 } });
  expect(unknown).toMatchObject({
    deployClass: {
      plan: null,
      run: null,
      userErrors: [{ code: 'CLASS_NOT_FOUND', field: ['input', 'classId'] }],
    },
  });
  const { createClass } = await query(
    'mutation ($input: CreateClassInput!) { createClass(input: $input) { class { id } userErrors { code field message } } }',
    { input: { name: 'x', clusterId, sourceVmid: original, namePattern: 'no number' } },
  );
  expect(createClass).toMatchObject({
    class: null,
    userErrors: [{ code: 'INVALID_INPUT', field: ['input', 'namePattern'] }],
  });
});

test('a dry run of createClass returns a preview and does not create the class', async () => {
  const preview =
    'mutation ($input: CreateClassInput!) { createClass(input: $input) { class { id } plan { create { role name } } userErrors { code } } }';
  const before = await query('{ classes { nodes { id } } }');
  const input = { name: 'Seen', clusterId, sourceVmid: original, students: 2, dryRun: true };
  const { createClass } = await query(preview, { input });
  expect(createClass).toMatchObject({ class: null, userErrors: [] });
  expect(JSON.stringify(createClass)).toContain('{"role":"STUDENT","name":"Seen-2"}');
  expect(await query('{ classes { nodes { id } } }')).toEqual(before);
});

test('createClass applies the roster options and reports how the roster was read', async () => {
  const roster = 'Last name,First name,Email\nBerg,Anna,anna@example.edu';
  const input = {
    name: 'Read',
    clusterId,
    sourceVmid: original,
    roster,
    rosterOptions: { nameColumns: ['1'] },
  };
  const { createClass } = await query(
    'mutation ($input: CreateClassInput!) { createClass(input: $input) { class { csv } roster { nameColumns warnings } } }',
    { input },
  );
  expect(createClass).toEqual({
    class: { csv: expect.stringContaining('\n1,Berg,,') },
    roster: { nameColumns: [1], warnings: [expect.stringContaining('"Email"')] },
  });
});

test('a class follows a VM that was moved or deleted in Proxmox', async () => {
  const { store, simulator, replicator } = environment;
  const id = await create('Moved');
  await finish((await query(deploy, { input: { classId: id } }))['deployClass']);
  const read = async () =>
    (await query(`{ class(id: ${id}) { state csv students { node currentNode } } }`))['class'];
  await store.prisma.classMachine.updateMany({ where: { classId: id }, data: { node: 'former' } });
  expect(await read()).toMatchObject({
    state: 'READY',
    csv: expect.not.stringContaining('former'),
    students: expect.arrayContaining([{ node: 'former', currentNode: 'pve2' }]),
  });
  const vmid = environment.guests().find(({ name }) => name === 'Moved-teacher')?.vmid ?? 0;
  await simulator.control({ do: 'remove-guest', vmid });
  await replicator.scan(clusterId);
  expect(await read()).toMatchObject({
    state: 'DEGRADED',
    students: expect.arrayContaining([{ node: 'pve2', currentNode: 'pve2' }]),
  });
});

test('gives the reason why the power state of a VM is unknown', async () => {
  const id = await create('Offline');
  const { deployClass } = await query(
    'mutation ($id: Int!) { deployClass(input: { classId: $id }) { run { databaseId } userErrors { code } } }',
    { id },
  );
  await finish(deployClass);
  await environment.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' } });
  onTestFinished(async () => {
    await environment.simulator.control({ do: 'fault-off' });
  });
  const result = await query('query ($id: ID!) { class(id: $id) { students { node power powerReason } } }', {
    id,
  });
  expect(result['class']).toEqual({
    students: expect.arrayContaining([
      { node: 'pve1', power: 'STOPPED', powerReason: null },
      { node: 'pve2', power: 'UNKNOWN', powerReason: expect.stringContaining('pve2') as unknown },
    ]) as unknown,
  });
});

// The first token turns on authentication, so this test must be the last one.
test('an operator owns the class that they create, even after their token is rotated', async () => {
  const tokens = createTokenService(environment);
  const { row, text } = await tokens.create({
    name: 'Ada',
    role: 'OPERATOR',
    expiresAt: new Date('2999-01-01'),
  });
  const input = { name: 'Owned', clusterId, sourceVmid: original, roster: 'Anna' };
  await query(
    'mutation ($input: CreateClassInput!) { createClass(input: $input) { class { id } } }',
    { input },
    text,
  );
  const { classes } = await query(
    '{ classes { nodes { owner canManage } } }',
    {},
    (await tokens.rotate(row.id)).text,
  );
  expect(classes).toEqual({ nodes: expect.arrayContaining([{ owner: 'Ada', canManage: true }]) });
  expect(classes).toEqual({ nodes: expect.not.arrayContaining([{ owner: null, canManage: true }]) });
});
