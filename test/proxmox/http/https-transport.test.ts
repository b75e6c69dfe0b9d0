import { expect, it } from 'vitest';
import { systemClock } from '../../../src/lib/clock.ts';
import { createHttpsTransport } from '../../../src/proxmox/http/https-transport.ts';

it('tells of each node that was asked, with the port that is meant where none is named', async () => {
  // Nobody listens on these addresses.
  const alternatives = [{ host: '127.0.0.98', port: 1 }];
  const { transport, close } = createHttpsTransport({
    connection: { clusterId: 'lab', host: '127.0.0.99', alternatives, tls: { mode: 'system' } },
    clock: systemClock,
    connectMs: 5_000,
    maxSockets: 1,
  });
  const asked = transport({ method: 'GET', path: '/api2/json/version', headers: {} });
  await expect(asked).rejects.toMatchObject({
    phase: 'connect',
    message: expect.stringMatching(/^127\.0\.0\.99:8006: .*; 127\.0\.0\.98:1: /),
  });
  close();
});
