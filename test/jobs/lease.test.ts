import { expect, test } from 'vitest';
import { guardClient, LeaseLostError } from '../../src/jobs/lease.ts';
import { createProxmoxClient } from '../../src/proxmox/client.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { stopTask } from '../../src/proxmox/endpoints/tasks.ts';
import { ManualClock } from '../support/manual-clock.ts';

test('the lease is checked when a write request is sent, not when the request is queued', async () => {
  const sent: string[] = [];
  const free = Promise.withResolvers<void>();
  const body = JSON.stringify({ data: { version: '9.0.1', release: '9.0', repoid: 'ab12' } });
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: 'pve1', token: 'hub@pve!hub=1', tls: { mode: 'system' } },
    clock: new ManualClock(),
    random: () => 0.5,
    maxInFlight: 1,
    transport: async ({ method }) => {
      sent.push(method);
      await free.promise;
      return { status: 200, reason: 'OK', body };
    },
  });
  let isHeld = true;
  const guarded = guardClient(client, {
    assertHeld: () => {
      if (!isHeld) throw new LeaseLostError('replication/lab');
    },
  });
  const reading = getVersion(guarded);
  const stopping = stopTask(guarded, 'UPID:pve1:00001234:00000001:66000000:qmclone:9000:hub@pve:');
  isHeld = false;
  free.resolve();
  await expect(stopping).rejects.toBeInstanceOf(LeaseLostError);
  expect(await reading).toMatchObject({ version: '9.0.1' });
  expect(await getVersion(guarded)).toMatchObject({ version: '9.0.1' });
  expect(sent).toEqual(['GET', 'GET']);
});
