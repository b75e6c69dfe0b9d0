import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createRetryingClient } from '../../../src/features/classes/context.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';

/** Creates a retrying client whose first `failures` requests fail with `status`. */
function open(failures: number, status = 500) {
  const clock = new ManualClock();
  let attempts = 0;
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: 'pve1', token: 'u@pve!hub=s', tls: { mode: 'system' } },
    clock,
    random: () => 0.5,
    transport: async () => {
      attempts += 1;
      if (attempts > failures) return { status: 200, reason: 'OK', body: '{"data":7}' };
      return {
        status,
        reason: 'malformed JSON string at /usr/share/perl5/PVE/RPCEnvironment.pm line 9.',
        body: '',
      };
    },
  });
  const retrying = createRetryingClient(client);
  const call = (method: 'GET' | 'POST') =>
    retrying.call({ method, path: '/cluster/nextid', schema: z.number() });
  return { send: (method: 'GET' | 'POST' = 'GET') => drive(clock, call(method)), attempts: () => attempts };
}

describe('createRetryingClient', () => {
  it('retries a read after a transient failure', async () => {
    const { send, attempts } = open(3);
    expect(await send()).toBe(7);
    expect(attempts()).toBe(4);
  });

  it('gives up if the failure persists', async () => {
    await expect(open(99).send()).rejects.toMatchObject({ code: 'SERVER_ERROR' });
  });

  it('does not retry writes or permanent errors', async () => {
    const change = open(1);
    await expect(change.send('POST')).rejects.toMatchObject({ code: 'SERVER_ERROR' });
    expect(change.attempts()).toBe(1);
    const forbidden = open(1, 403);
    await expect(forbidden.send()).rejects.toMatchObject({ code: 'FORBIDDEN' });
    expect(forbidden.attempts()).toBe(1);
  });
});
