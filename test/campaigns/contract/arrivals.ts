import type { Exchange, Series } from './recording.ts';
import { readEndpoint } from './remote-endpoint.ts';
import { announcedUpid, requestedUpid } from './scope.ts';

/** A guest that came to the installation at an address while a series was recorded. */
export interface Arrival {
  readonly host: string;
  readonly vmid: number;
}

/** Guests that a series sends to another installation, unless they were asked about there before. */
export function listArrivals({ exchanges }: Series): Arrival[] {
  return exchanges.flatMap((exchange) => {
    const { request, response, index } = exchange;
    const endpoint = readEndpoint(request);
    const upid = announcedUpid(response.body);
    if (endpoint === undefined || upid === undefined || !endedWell(exchanges, upid)) return [];
    const source = /\/(?:qemu|lxc)\/(\d+)\//.exec(request.path)?.[1];
    const vmid = new URLSearchParams(request.body ?? '').get('target-vmid') ?? source;
    const wasThere = exchanges
      .slice(0, index)
      .some(({ request: { path }, pve }) => pve !== exchange.pve && path.includes(`/${vmid}/`));
    return wasThere ? [] : [{ host: endpoint.host, vmid: Number(vmid) }];
  });
}

function endedWell(exchanges: readonly Exchange[], upid: string): boolean {
  return exchanges.some(
    ({ request, response }) =>
      requestedUpid(request.path) === upid && JSON.stringify(response.body).includes('"exitstatus":"OK"'),
  );
}
