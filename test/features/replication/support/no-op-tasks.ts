import type {
  Transport,
  TransportRequest,
  TransportResponse,
} from '../../../../src/proxmox/http/transport.ts';

/** A Proxmox call whose task reports success but has no effect. */
export interface NoOpCall {
  method: 'POST' | 'DELETE';
  /** Matches the path without the query string. */
  path: RegExp;
  /** The task type, or null if the call returns no UPID. */
  type: string | null;
}

/** Creates a transport wrapper that counts matching calls and responds with no-op tasks. */
export function createNoOpTasks({ method, path, type }: NoOpCall): {
  injectFaults: (transport: Transport) => Transport;
  count: () => number;
} {
  let calls = 0;
  const ok = (data: unknown): TransportResponse => ({
    status: 200,
    reason: 'OK',
    body: JSON.stringify({ data }),
  });
  const respond = (request: TransportRequest): TransportResponse | undefined => {
    const pathname = decodeURIComponent(request.path.replace(/\?.*/, ''));
    if (pathname.includes(':0000AAAA:')) {
      return pathname.endsWith('/log')
        ? ok([{ n: 1, t: 'TASK OK' }])
        : ok({ status: 'stopped', exitstatus: 'OK' });
    }
    if (request.method !== method || !path.test(pathname)) return undefined;
    calls += 1;
    const [, node, vmid] = /\/nodes\/([^/]+)\/\w+\/(\d+)/.exec(pathname) ?? [];
    return ok(type === null ? null : `UPID:${node}:0000AAAA:0000AAAA:6B09E777:${type}:${vmid}:hub@pve:`);
  };
  return {
    injectFaults: (transport) => async (request) => respond(request) ?? transport(request),
    count: () => calls,
  };
}
