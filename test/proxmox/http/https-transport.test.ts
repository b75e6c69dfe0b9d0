import { expect, it } from 'vitest';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHttpsTransport } from '../../../src/proxmox/http/https-transport.ts';

it('a connection error lists the host and port of every endpoint that was tried', async () => {
  // These ports refuse connections.
  const alternatives = [{ host: '127.0.0.1', port: 1 }];
  const { transport, close } = createHttpsTransport({
    connection: { clusterId: 'lab', host: '127.0.0.1', port: 2, alternatives, tls: { mode: 'system' } },
    clock: systemClock,
    connectMs: 5_000,
  });
  const pending = transport({ method: 'GET', path: '/api2/json/version', headers: {} });
  await expect(pending).rejects.toMatchObject({
    phase: 'connect',
    message: expect.stringMatching(/^127\.0\.0\.1:2: .*; 127\.0\.0\.1:1: /),
  });
  close();
});
