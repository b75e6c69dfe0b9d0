import { connect } from 'node:net';
import { text as readText } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createTokenService } from '../../../src/access/token-service.ts';
import { graphql } from '../../../src/cli/api/graphql.ts';
import { connectRemoteApi } from '../../../src/cli/api/remote.ts';
import { maxRosterLength } from '../../../src/domain/roster-file/contents.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

const preview = 'query ($text: String!) { rosterPreview(roster: $text) { students { name } issues } }';
const long = 'x'.repeat(200_000);

async function start(): Promise<StartedHub> {
  const hub = await startHub({ empty: true });
  onTestFinished(() => hub.close());
  return hub;
}

async function post({ url }: StartedHub, body: string, headers: Record<string, string> = {}) {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body,
  });
  return { status: response.status, text: await response.text() };
}

describe('the limit on lists', () => {
  const hours = (count: number) => Array.from({ length: count }, () => ({ from: '01:00', to: '01:01' }));
  const setPolicy =
    'mutation ($input: SetReplicationPolicyInput!) { setReplicationPolicy(input: $input) { userErrors { code } } }';

  it('names a list of more than 1,000 values, wherever it is', async () => {
    const hub = await start();
    const send = (count: number) =>
      hub.query(setPolicy, { input: { clusterId: 'lab', policy: { quietHours: hours(count) } } });
    expect((await send(1001)).errors).toMatchObject([
      { extensions: { code: 'BAD_USER_INPUT' }, message: expect.stringMatching(/policy\.quietHours.*1,000/) },
    ]);
    expect((await send(1000)).data).toEqual({ setReplicationPolicy: { userErrors: [{ code: 'OFFLINE' }] } });
  });

  it('lets a client confirm the removal of thousands of replicas', async () => {
    const remove =
      'mutation ($input: RemoveReplicasInput!) { removeReplicas(input: $input) { userErrors { code } } }';
    const previewedVmids = Array.from({ length: 10_000 }, (_, index) => 90_000 + index);
    const { data } = await (await start()).query(remove, { input: { clusterId: 'lab', previewedVmids } });
    expect(data).toEqual({ removeReplicas: { userErrors: [{ code: 'OFFLINE' }] } });
  });

  it('lets a client approve thousands of removals, but takes no other list of that name', async () => {
    const hub = await start();
    const vmids = Array.from({ length: 10_000 }, (_, index) => 90_000 + index);
    const send = (field: string, type: string) =>
      hub.query(`mutation ($input: ${type}!) { result: ${field}(input: $input) { userErrors { code } } }`, {
        input: { clusterId: 'lab', vmids },
      });
    expect(await send('approveRemovals', 'ApproveRemovalsInput')).toMatchObject({
      data: { result: { userErrors: [{ code: 'OFFLINE' }] } },
    });
    expect(await send('replicate', 'ReplicateInput')).toMatchObject({
      errors: [{ extensions: { code: 'BAD_USER_INPUT' } }],
    });
  });

  it('applies to subscriptions', async () => {
    const query = 'subscription ($after: Int) { templateChanged(after: $after) { kind } }';
    const body = JSON.stringify({ query, variables: { after: Array(1001).fill(1) } });
    const { text } = await post(await start(), body, { accept: 'text/event-stream' });
    expect(text).toContain('more than 1,000 values');
  });

  it('counts the values of a variable each time that it is used', async () => {
    const where = { OR: Array.from({ length: 20 }, () => ({ vmid: { in: Array(1000).fill(1) } })) };
    const query = `query ($w: TemplateWhere!) { templates(where: { OR: [${'$w '.repeat(400)}] }) { totalCount } }`;
    const { errors } = await (await start()).query(query, { w: where });
    expect(errors).toMatchObject([{ message: expect.stringContaining('100,000 values') }]);
  });
});

describe('the size of a request', () => {
  const line = (index: number) => `Student ${index},${'ü'.repeat(480)}\n`;
  const lines = Array.from({ length: 1000 }, (_, index) => line(index));
  const roster = `Name,Remarks\n${lines.join('')}`.padEnd(maxRosterLength, '\n'.padStart(100));

  it('allows the largest roster, also if the client escapes every character', async () => {
    const escaped = roster.replaceAll(
      /[^]/g,
      (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
    const body = `{"query":${JSON.stringify(preview)},"variables":{"text":"${escaped}"}}`;
    const { rosterPreview } = JSON.parse((await post(await start(), body)).text).data;
    expect(rosterPreview.issues).toEqual([]);
    expect(rosterPreview.students).toHaveLength(1000);
  });

  it('allows that roster in the document, and in an input object', async () => {
    const hub = await start();
    const inline = await hub.query(`{ rosterPreview(roster: ${JSON.stringify(roster)}) { issues } }`);
    expect(inline).toEqual({ data: { rosterPreview: { issues: [] } } });
    const add = 'mutation ($input: AddStudentsInput!) { addStudents(input: $input) { userErrors { code } } }';
    const { data } = await hub.query(add, { input: { classId: 1, roster } });
    expect(data).toEqual({ addStudents: { userErrors: [{ code: 'OFFLINE' }] } });
  });

  it.each([
    [
      'another text',
      'query ($n: String) { templates(where: { name: { eq: $n } }) { totalCount } }',
      { n: long },
    ],
    ['another literal', `{ templates(where: { name: { eq: "${long}" } }) { totalCount } }`, {}],
    [
      'a roster that is also used as another text',
      'query ($n: String!) { rosterPreview(roster: $n) { issues } templates(where: { name: { eq: $n } }) { totalCount } }',
      { n: long },
    ],
    ['a second long text', preview, { text: long, other: long }],
    ['many small values', preview, { text: 'Ada', other: Array(100_000).fill(0) }],
  ])('does not allow %s to exceed 100 kB', async (_name, query, variables) => {
    const { status, text } = await post(await start(), JSON.stringify({ query, variables }));
    expect([status, text]).toEqual([413, expect.stringContaining('100 kB')]);
  });

  it('is 100 kB for a viewer, who cannot create classes', async () => {
    const hub = await start();
    const tokens = createTokenService({ store: hub.store, clock: systemClock });
    const { text } = await tokens.create({
      name: 'v',
      role: 'VIEWER',
      expiresAt: new Date(Date.now() + 3_600_000),
    });
    const body = JSON.stringify({ query: preview, variables: { text: long } });
    expect(await post(hub, body, { authorization: `Bearer ${text}` })).toMatchObject({ status: 413 });
  });

  it.each(['TRUSTED', 'UNKNOWABLE'] as const)(
    'is refused without cutting off the upload of a %s user',
    async (user) => {
      const hub = await startHub({ empty: true, identifyLocalUser: async () => user });
      onTestFinished(() => hub.close());
      const socket = connect(Number(new URL(hub.url).port), '127.0.0.1');
      for (const size of [2_000_000, 10_000_000])
        socket.write(
          `POST /graphql HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: ${size}\r\n\r\n${' '.repeat(size)}`,
        );
      socket.write('GET /livez HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n');
      expect((await readText(socket)).match(/(?<=HTTP\/1\.1 )\d+/g)).toEqual(['413', '413', '200']);
    },
  );

  it('is explained by the CLI, although the upload is not finished when the limit is reached', async () => {
    const api = connectRemoteApi({ url: (await start()).url, signal: new AbortController().signal });
    const document = graphql('query ($text: String!) { rosterPreview(roster: $text) { issues } }');
    await expect(api.request(document, { text: 'x'.repeat(10_000_000) })).rejects.toMatchObject({
      code: 'REQUEST_TOO_LARGE',
      message: expect.stringContaining('500,000 characters'),
    });
  });
});
