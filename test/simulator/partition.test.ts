import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { Lab, createCluster } from './support.ts';

const nodes = ['pve1', 'pve2', 'pve3'].map((name) => ({ name }));
const open = z.array(z.looseObject({ name: z.string().optional(), online: z.number().optional() }));

async function onlineFrom(lab: Lab, node: string): Promise<string[]> {
  const { data } = await lab.call('GET', '/cluster/status', { node });
  return open
    .parse(data)
    .flatMap(({ name, online }) => (online === 1 && name !== undefined ? [name] : []))
    .sort();
}

describe('a partitioned cluster', () => {
  test('accepts writes only on the majority side', async () => {
    const lab = new Lab(createCluster({ nodes }));
    await lab.fault({ kind: 'partition', nodes: ['pve1'] });
    expect(await onlineFrom(lab, 'pve1')).toEqual(['pve1']);
    expect(await onlineFrom(lab, 'pve2')).toEqual(['pve2', 'pve3']);
    const [small, large] = await Promise.all(
      ['pve1', 'pve2'].map((node) => lab.call('GET', '/cluster/status', { node })),
    );
    expect(small?.data).toMatchObject([{ type: 'cluster', quorate: 0 }, {}, {}, {}]);
    expect(large?.data).toMatchObject([{ type: 'cluster', quorate: 1 }, {}, {}, {}]);
    const clone = await lab.call('POST', '/nodes/pve1/qemu/9000/clone', {
      node: 'pve1',
      body: { newid: '200' },
    });
    expect(clone.reason).toBe('cluster not ready - no quorum?');
    const changed = await lab.call('PUT', '/nodes/pve1/qemu/100/config', {
      node: 'pve1',
      body: { name: 'x' },
    });
    expect(changed.reason).toContain('Permission denied');
    expect((await lab.call('POST', '/pools', { node: 'pve2', body: { poolid: 'p' } })).status).toBe(200);
  });

  test('returns HTTP 595 only for requests that cross the partition', async () => {
    const lab = new Lab(createCluster({ nodes }));
    await lab.fault({ kind: 'partition', nodes: ['pve1'], reason: 'Connection timed out', afterMs: 30_000 });
    const before = lab.clock.now();
    const across = await lab.call('GET', '/nodes/pve1/qemu', { node: 'pve3' });
    expect(across).toMatchObject({ status: 595, reason: 'Connection timed out' });
    expect(across.raw.body).toBe('');
    expect(lab.clock.now() - before).toBe(30_000);
    expect((await lab.call('GET', '/nodes/pve2/qemu', { node: 'pve3' })).status).toBe(200);
    expect((await lab.call('GET', '/nodes/pve1/qemu', { node: 'pve1' })).status).toBe(200);
    await lab.control({ do: 'fault-off', kind: 'partition' });
    expect((await lab.call('GET', '/nodes/pve1/qemu', { node: 'pve3' })).status).toBe(200);
  });

  test('reports guests on the other side of the partition as unknown after five minutes', async () => {
    const lab = new Lab(createCluster({ nodes }));
    const getStatus = async (node: string) => {
      const { data } = await lab.call('GET', '/cluster/resources?type=vm', { node });
      return z
        .array(z.object({ vmid: z.number(), status: z.string() }))
        .parse(data)
        .find(({ vmid }) => vmid === 100)?.status;
    };
    await lab.fault({ kind: 'partition', nodes: ['pve1'] });
    expect(await getStatus('pve2')).toBe('stopped');
    await lab.control({ do: 'pause', ms: 320_000 });
    expect(await getStatus('pve2')).toBe('unknown');
    expect(await getStatus('pve1')).toBe('stopped');
    const rows = await lab.call('GET', '/nodes', { node: 'pve2' });
    const states = z.array(z.object({ node: z.string(), status: z.string() })).parse(rows.data);
    expect(Object.fromEntries(states.map(({ node, status }) => [node, status]))).toEqual({
      pve1: 'offline',
      pve2: 'online',
      pve3: 'online',
    });
  });

  test('aborts a migration across the partition', async () => {
    const lab = new Lab(createCluster({ nodes }));
    await lab.fault({ kind: 'partition', nodes: ['pve3'] });
    const moved = await lab.run('POST', '/nodes/pve1/qemu/100/migrate', { body: { target: 'pve3' } });
    expect(moved.exit).toBe('migration aborted');
    expect(moved.log.join('\n')).toContain("Can't connect to destination address using public key");
  });

  test('cannot be simulated if the injected partition fault refers to an unknown node', async () => {
    const lab = new Lab(createCluster({ nodes }));
    await expect(lab.fault({ kind: 'partition', nodes: ['pve9'] })).rejects.toThrow("has no node 'pve9'");
  });
});

describe('a node whose pvedaemon is down', () => {
  test('returns HTTP 595 only for requests that need the daemon', async () => {
    const lab = new Lab();
    await lab.fault({ kind: 'daemon-down', node: 'pve1' });
    const rejection = { status: 595, reason: 'Connection refused' };
    const login = await lab.call('POST', '/access/ticket', {
      headers: {},
      body: { username: 'root@pam', password: 'secret' },
    });
    expect(login).toMatchObject(rejection);
    expect(login.raw.body).toBe('');
    expect(login.raw.headers.map(([name]) => name)).not.toContain('Content-Type');
    expect(await lab.call('GET', '/nodes/pve1/qemu/100/status/current')).toMatchObject(rejection);
    expect(await lab.call('POST', '/nodes/pve1/qemu/9000/clone', { body: { newid: '200' } })).toMatchObject(
      rejection,
    );
    expect(lab.guest(200)).toBeUndefined();
    expect((await lab.call('GET', '/cluster/resources')).status).toBe(200);
    expect((await lab.call('GET', '/nodes/pve1/qemu/100/config')).status).toBe(200);
    // A request proxied through another node needs the same daemon.
    expect(await lab.call('POST', '/nodes/pve1/qemu/100/template', { node: 'pve2' })).toMatchObject(
      rejection,
    );
    expect(
      (
        await lab.call('POST', '/access/ticket', {
          headers: {},
          node: 'pve2',
          body: { username: 'root@pam', password: 'secret' },
        })
      ).status,
    ).toBe(200);
  });

  test('checks permissions before contacting the daemon', async () => {
    const lab = new Lab();
    const headers = await lab.login('low@pve', 'low-secret');
    await lab.fault({ kind: 'daemon-down' });
    expect(
      (await lab.call('POST', '/nodes/pve1/qemu/9000/clone', { headers, body: { newid: '200' } })).status,
    ).toBe(403);
  });
});
