/** CLI support for IPv6 addresses, node lists and user names that contain an @. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openCliSession } from '../../session.ts';
import { runHubInProcess } from '../../support.ts';

const session = openCliSession();
let port = 0;
let fingerprint = '';
let otherFingerprint = '';

const user = 'jane.doe@example.com@entra';
const secret = '00000000-0000-4000-8000-000000000001';
const world = {
  clusters: [
    {
      id: 'lab',
      name: null,
      host: '::1',
      nodes: [{ name: 'pve1' }, { name: 'pve2', host: '127.0.0.21' }],
      storages: [{ id: 'data', type: 'dir' }],
      users: [{ id: user }],
      tokens: [{ user, id: 'hub', secret, privsep: false }],
      acl: [{ path: '/', id: user, role: 'Administrator' }],
      guests: [{ vmid: 9000, node: 'pve1', name: 'debian', template: true }],
    },
  ],
};

beforeAll(async () => {
  writeFileSync(join(session.folder, 'world.json'), JSON.stringify(world));
  const simulator = session.start(['simulator', '--world', 'world.json', '--json']);
  const [line] = await simulator.waitFor(/^\{"addresses":.*$/);
  const schema = z.object({ addresses: z.array(z.object({ url: z.string(), fingerprint: z.string() })) });
  const [address, other] = schema.parse(JSON.parse(line)).addresses;
  port = Number(new URL(address?.url ?? '').port);
  fingerprint = address?.fingerprint ?? '';
  otherFingerprint = other?.fingerprint ?? '';
});

afterAll(() => session.close());

function hub(...args: string[]) {
  return runHubInProcess(args, session);
}

function configure(entry: Record<string, unknown>): void {
  const token = `${user}!hub=${secret}`;
  writeFileSync(
    join(session.folder, 'clusters.json'),
    JSON.stringify([{ id: 'lab', token, fingerprint, ...entry }]),
  );
}

describe('the CLI', () => {
  it.each([
    ['[::1]:port', () => ({ host: `[::1]:${port}` })],
    ['::1 and a port', () => ({ host: '::1', port })],
    ['[::1] and a port', () => ({ host: '[::1]', port })],
    ['a list whose first node is offline', () => ({ host: ['127.0.0.9:9', `[::1]:${port}`] })],
  ])('scans a cluster when the user name contains an @ and the host is given as %s', async (_name, entry) => {
    configure(entry());
    const { code, stdout, stderr } = await runHubInProcess(['scan', '--json'], session);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(JSON.parse(stdout)).toMatchObject([{ cluster: { templateCount: 1, lastErrorCode: null } }]);
  });

  it('prints an IPv6 endpoint as [::1]:port', async () => {
    configure({ host: `[::1]:${port}` });
    expect(await hub('scan')).toMatchObject({ code: 0 });
    expect((await hub('cluster', 'list')).stdout).toContain(`[::1]:${port}`);
    expect((await hub('config', 'print')).stdout).toContain(`[::1]:${port}`);
  });

  it('probes an IPv6 endpoint and pins its certificate', async () => {
    configure({ host: `[::1]:${port}`, fingerprint: undefined });
    expect((await hub('cluster', 'probe', `[::1]:${port}`)).stdout).toContain(`fingerprint  ${fingerprint}`);
    expect((await hub('cluster', 'pin', 'lab')).stdout).toContain(fingerprint);
  });

  it('pins the certificate of every listed node', async () => {
    configure({ host: [`[::1]:${port}`, `127.0.0.21:${port}`], fingerprint: undefined });
    const { code, stdout } = await hub('cluster', 'pin', 'lab', '--json');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ fingerprint: [fingerprint, otherFingerprint] });
    expect((await hub('scan')).code).toBe(0);
  });
});

describe('the connection error message', () => {
  it('suggests `template-hub cluster pin` if the certificate is untrusted', async () => {
    configure({ host: `[::1]:${port}`, fingerprint: undefined });
    expect((await hub('scan')).stderr).toContain('template-hub cluster pin lab');
  });

  it('suggests --replace if the certificate does not match the pinned fingerprint', async () => {
    configure({ host: `[::1]:${port}`, fingerprint: 'ab'.repeat(32) });
    const { stderr } = await hub('scan');
    expect(stderr).toContain('template-hub cluster pin lab --replace');
    expect(stderr).toContain(`unpinned SHA-256 fingerprint ${fingerprint}`);
    expect(stderr).not.toContain(Array(32).fill('AB').join(':'));
  });

  it('suggests `template-hub cluster probe` if the host is unreachable', async () => {
    configure({ host: '127.0.0.9:9' });
    expect((await hub('scan')).stderr).toContain('template-hub cluster probe lab');
  });

  it('suggests replacing the token and reloading if the token is rejected', async () => {
    configure({ host: `[::1]:${port}`, token: `${user}!hub=wrong` });
    expect((await hub('scan')).stderr).toMatch(/clusters file[^]*template-hub init[^]*SIGHUP/);
  });
});
