import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { openCliSession } from '../../session.ts';
import { runHubInProcess } from '../../support.ts';

const session = openCliSession();
const user = 'hub@pve';
const secret = '00000000-0000-4000-8000-000000000001';
const world = {
  clusters: [
    {
      id: 'lab',
      name: null,
      nodes: [{ name: 'pve1' }],
      storages: [{ id: 'data', type: 'dir' }],
      users: [{ id: user }],
      tokens: [{ user, id: 'hub', secret, privsep: false }],
      acl: [{ path: '/', id: user, role: 'Administrator' }],
      guests: [
        { vmid: 9001, node: 'pve1', name: 'debian-12.1', template: true },
        { vmid: 9002, node: 'pve1', name: 'debian-12.10', template: true },
        { vmid: 9003, node: 'pve1', name: 'alpine-3', template: true },
      ],
    },
  ],
};

beforeAll(async () => {
  writeFileSync(join(session.folder, 'world.json'), JSON.stringify(world));
  const simulator = session.start(['simulator', '--world', 'world.json', '--json']);
  const [line] = await simulator.waitFor(/^\{"addresses":.*$/);
  const schema = z.object({ addresses: z.array(z.object({ url: z.string(), fingerprint: z.string() })) });
  const [address] = schema.parse(JSON.parse(line)).addresses;
  const { hostname, port } = new URL(address?.url ?? '');
  const cluster = { id: 'lab', host: hostname, port, token: `${user}!hub=${secret}` };
  const version = { pattern: 'debian-(?<version>.+)' };
  const families = [{ name: 'debian', originals: { names: ['debian-*'] }, version }];
  const clusters = [
    { ...cluster, trust: { vmidRanges: [{ first: 9000, last: 9999 }] }, fingerprint: address?.fingerprint },
  ];
  writeFileSync(join(session.folder, 'clusters.json'), JSON.stringify({ clusters, families }));
});
afterAll(() => session.close());

const hub = (...args: string[]) => runHubInProcess(args, session);

test('`template-hub template resolve` returns the version that the requested channel points to', async () => {
  expect((await hub('scan')).code).toBe(0);
  const resolve = (name: string) => hub('template', 'resolve', name, '--node', 'pve1');
  expect(await resolve('debian')).toMatchObject({ code: 0, stdout: '9002\n' });
  expect(await resolve('alpine-3')).toMatchObject({ code: 0, stdout: '9003\n' });
  expect(await resolve('debian@stable')).toMatchObject({ code: 1, stdout: '' });
  const moved = await hub('family', 'promote', 'debian', '12.1', 'stable', '--reason', 'tested');
  expect(moved).toMatchObject({ code: 0, stdout: 'debian@stable now points to 12.1.\n' });
  expect(await resolve('debian@stable')).toMatchObject({ code: 0, stdout: '9001\n' });
  expect((await hub('family', 'show', 'debian')).stdout).toMatch(/12\.10 .*latest[^]*12\.1 .*stable/);
  expect(await hub('family', 'remove', 'debian')).toMatchObject({ code: 1, stdout: '' });
});

test('`template-hub family` previews, saves and removes a template family', async () => {
  const originals = { names: ['alpine-*'] };
  const family = { name: 'alpine', originals, version: { from: 'CREATED' }, removeOriginals: true };
  writeFileSync(join(session.folder, 'alpine.json'), JSON.stringify(family));
  expect((await hub('family', 'save', 'alpine.json', '--dry-run')).stdout).toMatch(
    /9003[^]*Originals [^]* will be removed[^]*Nothing was saved/,
  );
  expect((await hub('family', 'list')).stdout).not.toContain('alpine');
  expect((await hub('family', 'save', 'alpine.json')).code).toBe(0);
  expect((await hub('family', 'list')).stdout).toContain('alpine');
  expect((await hub('family', 'remove', 'alpine')).code).toBe(2);
  expect((await hub('family', 'remove', 'alpine', '--yes')).code).toBe(0);
});

test('`template-hub family list` shows a teacher the channels', async () => {
  const created = await hub('token', 'create', 'ada', '--role', 'teacher', '--json');
  const { token } = z.object({ token: z.string() }).parse(JSON.parse(created.stdout));
  const { url } = await session.serve();
  const options = { ...session, environment: { API_TOKEN: token } };
  const { stdout } = await runHubInProcess(['family', 'list', '--server', url], options);
  expect(stdout).toMatch(/debian +latest 12\.10, stable 12\.1/);
});
