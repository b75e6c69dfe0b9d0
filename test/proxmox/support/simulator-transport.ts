import { TransportError, type Transport } from '../../../src/proxmox/http/transport.ts';
import { ConnectionDropped } from '../../../src/simulator/errors.ts';

export interface RequestHandler {
  handle(request: {
    cluster?: string;
    node?: string;
    method: string;
    path: string;
    headers?: Readonly<Record<string, string>>;
    body?: string | Uint8Array;
  }): Promise<{ status: number; reason: string; body: string }>;
}

/**
 * Creates an in-process transport to a simulator, so that a manual clock controls all timing. `node` defaults
 * to the first online node.
 */
export function createSimulatorTransport(
  simulator: RequestHandler,
  { cluster, node }: { cluster?: string; node?: string } = {},
): Transport {
  return async ({ method, path, headers, upload, body: form, signal }) => {
    const body = upload ?? form;
    signal?.throwIfAborted();
    try {
      const response = await simulator.handle({ cluster, node, method, path, headers, body });
      return { status: response.status, reason: response.reason, body: response.body };
    } catch (error) {
      if (!(error instanceof ConnectionDropped)) throw error;
      const phase = error.code === 'ECONNREFUSED' ? 'connect' : 'exchange';
      throw new TransportError({ phase, code: error.code, message: error.message });
    }
  };
}
