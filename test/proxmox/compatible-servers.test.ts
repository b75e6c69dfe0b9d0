/** Tolerance for Proxmox-compatible servers and proxies that omit or reformat fields. */
import { describe, expect, test } from 'vitest';
import { listClusterResources } from '../../src/proxmox/endpoints/cluster-resources.ts';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import { getGuestStatus, listGuests } from '../../src/proxmox/endpoints/guests.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { getTaskStatus, listNodeTasks } from '../../src/proxmox/endpoints/tasks.ts';
import type { TransportResponse } from '../../src/proxmox/http/transport.ts';
import { waitForTask } from '../../src/proxmox/tasks/polling.ts';
import { createTestClient } from './support/recorded.ts';

const upid = 'UPID:pve1:0035D677:03AB00C3:66DC5987:qmclone:9000:hub@pve!t:';
const origin = { upid, node: 'pve1', type: 'qmclone', id: '9000', startTime: 0x66dc5987 };
const guest = { kind: 'qemu', node: 'pve1', vmid: 100 } as const;

function ok(data: unknown): TransportResponse {
  return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
}

function respondWith(data: unknown) {
  return createTestClient(async () => ok(data));
}

describe('guest response parsing', () => {
  test('treats an empty lock field as unlocked in every guest endpoint', async () => {
    const row = { vmid: 100, node: 'pve1', type: 'qemu', lock: '', name: '', pool: '', status: 'stopped' };
    const { guests } = await listClusterResources(respondWith([row]).client);
    expect(guests[0]).toMatchObject({ lock: undefined, name: undefined, pool: undefined });
    expect((await listGuests(respondWith([row]).client, guest))[0]?.lock).toBeUndefined();
    expect((await getGuestStatus(respondWith(row).client, guest)).lock).toBeUndefined();
    const config = await getGuestConfig(respondWith({ digest: 'd', lock: '', parent: '' }).client, guest);
    expect(config).toMatchObject({ lock: undefined, parent: undefined });
  });

  test('preserves the value of a non-empty lock field', async () => {
    expect((await getGuestConfig(respondWith({ digest: 'd', lock: 'backup' }).client, guest)).lock).toBe(
      'backup',
    );
  });
});

describe('task response handling', () => {
  test('uses the UPID to fill in missing fields of a task status', async () => {
    const status = await getTaskStatus(respondWith({ status: 'running' }).client, upid);
    expect(status).toEqual({ ...origin, user: 'hub@pve!t', running: true, exitStatus: undefined });
  });

  test('uses the UPID to fill in missing fields of a task list entry', async () => {
    const [row] = await listNodeTasks(respondWith([{ upid, endtime: 5, status: 'OK' }]).client, 'pve1');
    expect(row).toMatchObject({ ...origin, user: 'hub@pve!t', running: false, exitStatus: 'OK' });
  });

  test('prefers the fields in the response to values derived from the UPID', async () => {
    const fields = {
      node: 'pve2',
      type: 'qmmove',
      id: '7',
      user: 'a@pve',
      starttime: '5',
      status: 'stopped',
    };
    const status = await getTaskStatus(respondWith(fields).client, upid);
    expect(status).toMatchObject({ node: 'pve2', type: 'qmmove', id: '7', user: 'a@pve', startTime: 5 });
  });

  test('stops polling a task as soon as a status response is malformed', async () => {
    const { client, clock } = respondWith({ state: 'busy' });
    const before = clock.now();
    await expect(waitForTask(client, { upid })).rejects.toMatchObject({
      code: 'MALFORMED_RESPONSE',
      message: expect.stringContaining('status'),
    });
    expect(clock.now()).toBe(before);
  });
});

describe('a Proxmox authentication ticket', () => {
  const ticket = 'PVE:root@pam:66DC5987::AbC+/d=%3D';
  const credentials = {
    connection: {
      clusterId: 'lab',
      host: 'h',
      user: 'root@pam',
      password: 'secret',
      tls: { mode: 'system' } as const,
    },
  };

  function serve(issued: string) {
    return createTestClient(
      async ({ path }) =>
        ok(path.endsWith('/ticket') ? { ticket: issued } : { version: '8', release: '8', repoid: 'x' }),
      credentials,
    );
  }

  test('is sent without additional encoding', async () => {
    const { client, requests } = serve(ticket);
    await getVersion(client);
    expect(requests[1]?.headers['cookie']).toBe(`PVEAuthCookie=${ticket}`);
  });

  test.each(['a;b', 'a b', 'a\r\nb', ''])(
    'is rejected if it is not a valid cookie value (%j)',
    async (invalid) => {
      await expect(getVersion(serve(invalid).client)).rejects.toMatchObject({ code: 'MALFORMED_RESPONSE' });
    },
  );
});
