import { beforeEach, describe, expect, test } from 'vitest';
import type { FaultInput } from '../../src/simulator/faults.ts';
import { type Caller, Sites } from './sites.ts';

type Break = Extract<FaultInput, { kind: 'transfer-breaks' }>;

let sites: Sites;
const send = '/nodes/north1/qemu/700/remote_migrate';
const rest = '/nodes/south1/qemu/700';

beforeEach(async () => {
  sites = await Sites.open();
  await sites.clone(9000, 700);
  // Keep a single large disk so that the fault triggers midway through its transfer.
  await sites.control({ do: 'set-guest', vmid: 700, config: { ide2: null } });
});

/** Returns the guest's lock, `free` if it is unlocked, or `gone` if it does not exist. */
function describeGuest(site: 'north' | 'south'): string {
  const guest = sites.guest(site, 700);
  return guest ? (guest.lock ?? 'free') : 'gone';
}

async function breakAt(at: Break['at'], by: Break['by'], ms = 25_000) {
  await sites.fault({ kind: 'transfer-breaks', at, by, ms, vmid: 700, times: 1 });
  const result = await sites.run('POST', send, { body: sites.parameters() });
  await sites.control({ do: 'wait-all-tasks' });
  const tunnel = sites.tasks('south').find(({ type }) => type === 'qmtunnel');
  return {
    ...result,
    tunnel: tunnel?.exitStatus,
    north: describeGuest('north'),
    south: describeGuest('south'),
  };
}

const ended = 'mtunnel exited unexpectedly';

describe('a remote migration', () => {
  test.each<[Break['at'], Break['by'], object]>([
    [
      'opened',
      'source-stopped',
      { exit: 'migration aborted', north: 'free', south: 'create', tunnel: ended },
    ],
    [
      'sending',
      'source-stopped',
      { exit: 'migration aborted', north: 'free', south: 'create', tunnel: ended },
    ],
    [
      'sending',
      'source-killed',
      { exit: 'unexpected status', north: 'migrate', south: 'create', tunnel: ended },
    ],
    [
      'imported',
      'source-killed',
      { exit: 'unexpected status', north: 'migrate', south: 'create', tunnel: ended },
    ],
    [
      'sending',
      'tunnel-stopped',
      { exit: 'migration aborted', north: 'free', south: 'create', tunnel: 'received interrupt' },
    ],
    [
      'imported',
      'tunnel-killed',
      { exit: 'migration aborted', north: 'free', south: 'create', tunnel: 'unexpected status' },
    ],
    [
      'configured',
      'source-killed',
      { exit: 'unexpected status', north: 'migrate', south: 'migrate', tunnel: ended },
    ],
    ['configured', 'tunnel-killed', { exit: 'migration problems', north: 'migrate', south: 'migrate' }],
    [
      'unlocked',
      'source-killed',
      { exit: 'unexpected status', north: 'migrate', south: 'free', tunnel: ended },
    ],
    [
      'deleting',
      'source-killed',
      { exit: 'unexpected status', north: 'migrate', south: 'free', tunnel: 'OK' },
    ],
    ['deleted', 'source-killed', { exit: 'unexpected status', north: 'gone', south: 'free', tunnel: 'OK' }],
    ['sending', 'network-cut', { exit: 'OK', north: 'gone', south: 'free', tunnel: 'OK' }],
    ['sending', 'storage-full', { exit: 'migration aborted', north: 'free', south: 'gone', tunnel: 'OK' }],
    ['configured', 'source-stopped', { exit: 'migration problems', north: 'migrate', south: 'migrate' }],
    ['deleting', 'source-stopped', { exit: 'OK', north: 'gone', south: 'free', tunnel: 'OK' }],
  ])(
    'leaves the expected guests behind if phase "%s" is interrupted by fault "%s"',
    async (at, by, expected) => {
      expect(await breakAt(at, by)).toMatchObject(expected);
    },
  );

  test('leaves a partial volume on the target if the source task is stopped', async () => {
    await breakAt('sending', 'source-stopped');
    expect(sites.volumes('south', 700)).toHaveLength(1);
    await sites.control({ do: 'remove-guest', cluster: 'south', vmid: 700 });
    await sites.control({
      do: 'remove-volume',
      cluster: 'south',
      storage: 'vault',
      name: sites.volumes('south', 700)[0]?.replace('vault:', '') ?? '',
      node: 'south1',
    });
    await breakAt('sending', 'storage-full');
    expect(sites.volumes('south', 700)).toEqual([]);
  });

  test('aborts if a network outage outlasts the command timeout', async () => {
    const { exit, log, north, south } = await breakAt('imported', 'network-cut', 200_000);
    expect([exit, north, south]).toEqual(['migration aborted', 'free', 'create']);
    expect(log).toContainEqual(expect.stringContaining('reading from tunnel failed: got timeout'));
  });

  test('fails to start while the clusters cannot reach each other', async () => {
    await sites.fault({ kind: 'clusters-apart' }, 'south');
    const { reason } = await sites.call('POST', send, { body: sites.parameters() });
    expect(reason).toBe(`500 Can't connect to 10.50.0.11:8006 (No route to host)`);
  });

  test('times out without a task while a firewall drops the packets', async () => {
    await sites.fault({ kind: 'clusters-apart', drops: true }, 'south');
    const { status, reason } = await sites.call('POST', send, { body: sites.parameters() });
    expect([status, reason]).toEqual([596, 'Connection timed out']);
    const tasks = await sites.call('GET', '/nodes/north1/tasks?source=all&typefilter=qmigrate');
    expect(tasks.data).toEqual([]);
  });
});

describe('a guest left behind by an interrupted remote migration', () => {
  beforeEach(async () => {
    await breakAt('sending', 'source-stopped');
  });

  test.each<[Caller]>([['link'], ['root'], ['login']])(
    'cannot be deleted without `skiplock` (credentials: %s)',
    async (as) => {
      const { exit } = await sites.run('DELETE', rest, { site: 'south', as });
      expect([exit, describeGuest('south')]).toEqual(['VM is locked (create)', 'create']);
    },
  );

  test('can be deleted by root@pam with `skiplock`, but its volume is left behind', async () => {
    const rejected = await sites.call('DELETE', `${rest}?skiplock=1`, { site: 'south' });
    expect(rejected.errors).toEqual({ skiplock: 'Only root may use this option.' });
    const { exit } = await sites.run('DELETE', `${rest}?skiplock=1`, { site: 'south', as: 'login' });
    expect([exit, describeGuest('south'), sites.volumes('south', 700).length]).toEqual(['OK', 'gone', 1]);
  });

  test('blocks another migration to the same VMID', async () => {
    const { exit, log } = await sites.run('POST', send, { body: sites.parameters() });
    expect([exit, log[1]]).toEqual([
      'migration aborted',
      expect.stringContaining(`VM 700 already exists on node 'south1'`),
    ]);
    expect((await sites.run('POST', send, { body: sites.parameters({ 'target-vmid': '701' }) })).exit).toBe(
      'OK',
    );
  });
});
