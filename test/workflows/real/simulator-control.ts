/** Reaches the control interface of `template-hub simulator`, which stands in for a shell on the nodes. */
import { z } from 'zod';
import { systemClock } from '../../../src/lib/clock.ts';
import { HubError } from '../../../src/lib/hub-error.ts';
import { createHttpsTransport } from '../../../src/proxmox/http/https-transport.ts';
import { clusterId } from '../support/lab.ts';
import type { SimulatorControl } from '../support/simulated-labels.ts';
import type { Settings } from './settings.ts';

const stateSchema = z.object({
  clusters: z.array(
    z.object({
      guests: z.array(
        z.object({ vmid: z.int(), node: z.string(), config: z.record(z.string(), z.string()) }),
      ),
      volumes: z.array(
        z.object({ volid: z.string(), node: z.string().optional(), image: z.string().optional() }),
      ),
    }),
  ),
});

export function connectToSimulator({ endpoint, fingerprint }: Settings): SimulatorControl {
  const connection = { clusterId, ...endpoint, tls: { mode: 'fingerprint', sha256: fingerprint } } as const;
  const send = async (path: string, body?: string): Promise<unknown> => {
    const https = createHttpsTransport({ connection, clock: systemClock, connectMs: 10_000 });
    const headers = { 'content-length': String(Buffer.byteLength(body ?? '')) };
    try {
      const response = await https.transport({
        method: body === undefined ? 'GET' : 'POST',
        path,
        headers,
        body,
      });
      if (response.status === 200) return JSON.parse(response.body);
      throw new HubError(
        'NOT_A_SIMULATOR',
        `${path} answered with status ${response.status}: ${response.body}`,
      );
    } finally {
      https.close();
    }
  };
  return {
    control: (step) => send('/simulator/control', JSON.stringify(step)),
    state: async () => stateSchema.parse(await send('/simulator/state')),
  };
}
