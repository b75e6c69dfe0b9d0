import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { z } from 'zod';
import { ServedLab } from './https-client.ts';
import { createCluster } from './support.ts';

const clonePath = '/api2/json/nodes/pve1/qemu/9000/clone';
const full = { newid: '101', full: '1', name: 'copy' };

let lab: ServedLab;

beforeEach(async () => {
  const nodes = [
    { name: 'pve1', ip: '10.0.0.1' },
    { name: 'pve2', ip: '10.0.0.2' },
    { name: 'pve3', ip: '10.0.0.3' },
  ];
  lab = await ServedLab.start(createCluster({ nodes }));
});

afterEach(() => lab.simulator.close());

async function cloneOverHttps(body: Record<string, string> = full): Promise<string> {
  const response = await lab.send('POST', clonePath, { body });
  return z.object({ data: z.string() }).parse(JSON.parse(response.body)).data;
}

async function getStatus(row: string): Promise<unknown> {
  const { body } = await lab.send('GET', '/api2/json/cluster/resources');
  const rows = z.object({ data: z.array(z.looseObject({ id: z.string() })) }).parse(JSON.parse(body)).data;
  return rows.find(({ id }) => id === row)?.['status'];
}

describe('node faults', () => {
  test('requests to a powered-off node fail', async () => {
    await lab.control({ do: 'set-guest', vmid: 100, node: 'pve2' });
    await lab.fault({ kind: 'node-off', node: 'pve2' });
    const response = await lab.send('GET', '/api2/json/nodes/pve2/qemu');
    expect([response.status, response.reason, response.body]).toEqual([595, 'No route to host', '']);
    expect([await getStatus('node/pve2'), await getStatus('qemu/100')]).toEqual(['offline', 'stopped']);
    await lab.clock.advance(320_000);
    expect(await getStatus('qemu/100')).toBe('unknown');
    await lab.control({ do: 'fault-off', kind: 'node-off' });
    await lab.clock.advance(10_000);
    expect([await getStatus('node/pve2'), await getStatus('qemu/100')]).toEqual(['online', 'stopped']);
  });

  test('a power loss during a clone leaves the guest locked', async () => {
    await lab.control({ do: 'set-guest', vmid: 100, running: true });
    const upid = await cloneOverHttps({ ...full, bwlimit: '1024' });
    await lab.fault({ kind: 'node-off', node: 'pve1' });
    expect((await lab.send('GET', `/api2/json/nodes/pve1/tasks/${upid}/status`)).status).toBe(595);
    await lab.control({ do: 'fault-off' });
    expect((await lab.finish(upid)).exit).toBe('unexpected status');
    expect(lab.guest(101)?.lock).toBe('clone');
    expect(lab.guest(100)?.running).toBe(false);
  });

  test('a node that its peers cannot reach still serves direct requests', async () => {
    await lab.fault({
      kind: 'node-unreachable',
      node: 'pve2',
      reason: 'Connection timed out',
      afterMs: 30_000,
    });
    const before = lab.clock.now();
    const response = await lab.send('GET', '/api2/json/nodes/pve2/qemu');
    expect([response.status, response.reason]).toEqual([595, 'Connection timed out']);
    expect(lab.clock.now() - before).toBe(30_000);
  });

  test('a clone request to a hung daemon returns HTTP 596, but the clone still completes', async () => {
    await lab.fault({ kind: 'daemon-hung', node: 'pve1', times: 1 });
    const response = await lab.send('POST', clonePath, { body: full });
    expect([response.status, response.reason]).toEqual([596, 'Connection timed out']);
    await lab.control({ do: 'wait-all-tasks' });
    expect(lab.guest(101)).toMatchObject({ name: 'copy', lock: undefined });
  });

  test('a cluster without quorum serves reads but rejects writes', async () => {
    await lab.fault({ kind: 'no-quorum' });
    expect((await lab.send('GET', '/api2/json/nodes/pve1/qemu')).status).toBe(200);
    expect((await lab.send('POST', clonePath, { body: full })).reason).toBe('cluster not ready - no quorum?');
    const write = await lab.send('PUT', '/api2/json/nodes/pve1/qemu/100/config', { body: { cores: '2' } });
    expect(write.reason).toMatch(/^unable to open file '\/etc\/pve\/nodes\/pve1\/.*Permission denied$/);
    const start = await lab.send('POST', '/api2/json/nodes/pve1/qemu/100/status/start');
    expect(start.reason).toBe('cluster not ready - no quorum?');
  });
});

describe('the simulator', () => {
  test('fails a clone if the target storage is full', async () => {
    await lab.fault({ kind: 'storage-full', storage: 'local' });
    const { exit } = await lab.finish(await cloneOverHttps());
    expect(exit).toMatch(/^clone failed: .*No space left on device$/);
    expect(lab.guest(101)).toBeUndefined();
  });

  test('logs a failed image copy and frees the target volume', async () => {
    await lab.fault({ kind: 'copy-fails' });
    const { exit, log } = await lab.finish(await cloneOverHttps());
    expect(exit).toContain("zeroinit:/var/lib/vz/images/101/vm-101-disk-0.qcow2' failed: exit code 1");
    expect(log).toContain('qemu-img: error while writing at byte 0: No space left on device');
    expect(lab.volumes().join()).not.toContain('vm-101');
  });

  test('reports different lock timeout errors for local and shared storage', async () => {
    await lab.fault({ kind: 'storage-locked', storage: 'local' });
    await lab.fault({ kind: 'storage-locked', storage: 'tank' });
    const local = await lab.finish(await cloneOverHttps());
    expect(local.exit).toBe(
      "clone failed: can't lock file '/var/lock/pve-manager/pve-storage-local' - got timeout",
    );
    const shared = await lab.finish(await cloneOverHttps({ ...full, storage: 'tank' }));
    expect(shared.exit).toBe("clone failed: cfs-lock 'storage-tank' error: got lock request timeout");
  });

  test('fails some concurrent clones with a storage lock timeout if volume creation is slow', async () => {
    await lab.fault({ kind: 'slow-volumes', ms: 2000 });
    const clones = Array.from({ length: 7 }, (_, index) =>
      lab.call('POST', '/nodes/pve1/qemu/9000/clone', { body: { newid: String(200 + index) } }),
    );
    const upids = (await Promise.all(clones)).map((reply) => z.string().parse(reply.data));
    const exits = await Promise.all(upids.map(async (upid) => (await lab.finish(upid)).exit));
    expect(exits.filter((exit) => exit === 'OK')).toHaveLength(5);
    expect(exits.at(-1)).toContain('got timeout');
  });

  test('fails the listing of a directory whose disk vanishes, but not a listing without disks', async () => {
    await lab.fault({ kind: 'listing-fails', storage: 'local', times: 1 });
    const list = (content: string) =>
      lab.send('GET', `/api2/json/nodes/pve1/storage/local/content?content=${content}`);
    const failure = "Could not open '/var/lib/vz/images/9000/base-9000-disk-0.qcow2'";
    expect(await list('iso')).toMatchObject({ status: 200 });
    expect(await list('images')).toMatchObject({
      status: 500,
      reason: `qemu-img: ${failure}: ${failure}: No such file or directory`,
    });
    expect(await list('images')).toMatchObject({ status: 200 });
  });

  test('reports an offline storage as inactive', async () => {
    await lab.fault({ kind: 'storage-offline', storage: 'tank' });
    const { body } = await lab.send('GET', '/api2/json/nodes/pve1/storage?storage=tank');
    expect(JSON.parse(body)).toMatchObject({ data: [{ active: 0, enabled: 1, total: 0 }] });
    const content = await lab.send('GET', '/api2/json/nodes/pve1/storage/tank/content');
    expect(content.reason).toBe("storage 'tank' is not online");
  });
});

describe('the simulator', () => {
  test('leaves the guest locked if the clone process is killed', async () => {
    await lab.fault({ kind: 'worker-killed', type: 'qmclone', afterMs: 1500 });
    const { exit, log } = await lab.finish(await cloneOverHttps());
    expect(exit).toBe('unexpected status');
    expect(log.at(-1)).toMatch(/^transferred/);
    expect(lab.guest(101)).toMatchObject({ lock: 'clone', name: 'VM 101' });
    expect(lab.volumes()).toContain('pve1 local:101/vm-101-disk-0.qcow2');
    const response = await lab.run('DELETE', '/nodes/pve1/qemu/101');
    expect(response.exit).toBe('VM is locked (clone)');
  });

  test('can make a task hang until it is stopped', async () => {
    await lab.fault({ kind: 'task-hangs', type: 'qmclone', afterMs: 1500 });
    const upid = await cloneOverHttps();
    await lab.control({ do: 'pause', ms: 48 * 3_600_000 });
    expect(lab.guest(101)).toMatchObject({ lock: 'clone' });
    await lab.send('DELETE', `/api2/json/nodes/pve1/tasks/${encodeURIComponent(upid)}`);
    expect((await lab.finish(upid)).exit).toMatch(/^clone failed/);
  });

  test('can make a task fail with a configured message', async () => {
    await lab.fault({ kind: 'task-fails', type: 'qmclone', message: 'the sky fell', times: 1 });
    expect((await lab.finish(await cloneOverHttps())).exit).toBe('the sky fell');
    expect(lab.guest(101)).toBeUndefined();
    await lab.fault({ kind: 'task-fails', type: 'qmclone', message: 'too late', when: 'end' });
    expect((await lab.finish(await cloneOverHttps())).exit).toBe('too late');
    expect(lab.guest(101)).toBeDefined();
  });

  test('cleans up after a clone that fails part of the way through', async () => {
    await lab.fault({
      kind: 'task-fails',
      type: 'qmclone',
      message: 'halfway',
      when: 'midway',
      afterMs: 1500,
    });
    const { exit, log } = await lab.finish(await cloneOverHttps());
    expect(exit).toBe('halfway');
    expect(log).toContainEqual(expect.stringMatching(/^transferred/));
    expect(lab.guest(101)).toBeUndefined();
  });

  test('leaves the guest on the source node if a migration fails early', async () => {
    const migrate = () => lab.run('POST', '/nodes/pve1/qemu/100/migrate', { body: { target: 'pve2' } });
    await lab.fault({ kind: 'migration-breaks', when: 'early', times: 1 });
    expect((await migrate()).exit).toBe('migration aborted');
    expect(lab.guest(100)).toMatchObject({ node: 'pve1', lock: undefined });
    await lab.fault({ kind: 'migration-breaks', when: 'late', times: 1 });
    expect((await migrate()).exit).toBe('migration problems');
    expect(lab.guest(100)).toMatchObject({ node: 'pve2', lock: 'migrate' });
  });

  test('refuses to clone a template that is locked by a backup', async () => {
    await lab.fault({ kind: 'guest-locked', vmid: 9000 });
    const response = await lab.send('POST', clonePath, { body: full });
    expect([response.status, response.reason]).toEqual([500, 'VM is locked (backup)']);
    await lab.control({ do: 'fault-off', kind: 'guest-locked' });
    expect((await lab.finish(await cloneOverHttps())).exit).toBe('OK');
  });

  test('fails a clone if another client takes the VMID first', async () => {
    await lab.fault({ kind: 'vmid-taken', where: 'same-node', times: 1 });
    const here = await lab.send('POST', clonePath, { body: full });
    expect(here.reason).toBe('unable to create VM 101: config file already exists');
    await lab.fault({ kind: 'vmid-taken', where: 'other-node', times: 1 });
    const { exit } = await lab.finish(await cloneOverHttps({ ...full, newid: '102' }));
    expect(exit).toBe(
      "close (rename) atomic file '/etc/pve/nodes/pve1/qemu-server/102.conf' failed: File exists",
    );
  });
});

describe('fault injection', () => {
  test('the broken-json fault returns truncated JSON with status 200', async () => {
    await lab.fault({ kind: 'broken-json', path: '/version$', times: 1 });
    const { status, body } = await lab.send('GET', '/api2/json/version');
    expect(status).toBe(200);
    expect(() => JSON.parse(body)).toThrow(SyntaxError);
  });

  test('the cut-connection fault resets the connection before or after the request is executed', async () => {
    await lab.fault({ kind: 'cut-connection', when: 'before', method: 'POST', times: 1 });
    expect((await lab.send('POST', clonePath, { body: full })).failure).toBe('ECONNRESET');
    await lab.control({ do: 'wait-all-tasks' });
    expect(lab.guest(101)).toBeUndefined();
    await lab.fault({ kind: 'cut-connection', when: 'after', method: 'POST', times: 1 });
    expect((await lab.send('POST', clonePath, { body: full })).failure).toBe('ECONNRESET');
    await lab.control({ do: 'wait-all-tasks' });
    expect(lab.guest(101)).toBeDefined();
  });

  test('a latency fault delays the response by the configured time', async () => {
    await lab.fault({ kind: 'slow-answers', ms: 45_000, path: '/version' });
    const before = lab.clock.now();
    expect((await lab.send('GET', '/api2/json/version')).status).toBe(200);
    expect(lab.clock.now() - before).toBe(45_000);
  });

  test('a rejection fault responds with the configured status and reason', async () => {
    await lab.fault({
      kind: 'refuse',
      status: 500,
      reason: 'got no worker upid - start worker failed',
      method: 'POST',
      times: 1,
    });
    const response = await lab.send('POST', clonePath, { body: full });
    expect([response.status, response.reason]).toEqual([500, 'got no worker upid - start worker failed']);
    expect((await lab.finish(await cloneOverHttps())).exit).toBe('OK');
  });

  test('the resources-step-back fault shows the earlier statistics again for two seconds', async () => {
    const isRenamed = async () =>
      (await lab.send('GET', '/api2/json/cluster/resources?type=vm')).body.includes('renamed');
    await lab.fault({ kind: 'resources-step-back' });
    await lab.control({ do: 'set-guest', vmid: 100, config: { name: 'renamed' } });
    await lab.control({ do: 'broadcast' });
    expect([await isRenamed(), await isRenamed()]).toEqual([true, false]);
    await lab.clock.advance(2000);
    expect([await isRenamed(), await isRenamed()]).toEqual([true, true]);
  });

  test('the stale-resources fault stops the cluster resource list from updating', async () => {
    await lab.fault({ kind: 'stale-resources' });
    await lab.control({ do: 'set-guest', vmid: 100, config: { name: 'renamed' } });
    await lab.clock.advance(60_000);
    const { body } = await lab.send('GET', '/api2/json/cluster/resources?type=vm');
    expect(body).toContain('"name":"plain"');
    expect(body).not.toContain('renamed');
  });
});
