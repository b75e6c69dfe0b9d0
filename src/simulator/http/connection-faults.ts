import { RE2JS } from 're2js';
import type { Cluster } from '../engine/cluster.ts';
import { ApiError, ConnectionDropped } from '../errors.ts';
import { wrapApiError } from './envelope.ts';
import type { RawRequest, SimulatorResponse } from './message.ts';

interface Pattern {
  readonly method?: string | undefined;
  readonly path?: string | undefined;
  readonly node?: string | undefined;
}

/** Serves a request, applying any injected connection or HTTP faults that match the request. */
export async function withConnectionFaults(
  cluster: Cluster,
  request: RawRequest,
  contacted: string,
  serve: () => Promise<SimulatorResponse>,
): Promise<SimulatorResponse> {
  const { faults, clock } = cluster;
  const matches = (fault: Pattern): boolean =>
    (fault.method === undefined || fault.method === request.method) &&
    (fault.node === undefined || fault.node === contacted) &&
    (fault.path === undefined || RE2JS.compile(fault.path).test(request.path));
  if (!cluster.isUp(contacted)) throw new ConnectionDropped('ECONNREFUSED');
  if (faults.trigger('cut-connection', (fault) => fault.when === 'before' && matches(fault))) {
    throw new ConnectionDropped('ECONNRESET');
  }
  const refused = faults.trigger('refuse', matches);
  if (refused) {
    const { status, reason, message } = refused;
    const response = wrapApiError(new ApiError(status, message ?? reason), 'json', cluster);
    return { ...response, reason };
  }
  const response = await serve();
  const slow = faults.trigger('slow-answers', matches);
  if (slow) await clock.sleep(slow.ms);
  if (faults.trigger('cut-connection', (fault) => fault.when === 'after' && matches(fault))) {
    throw new ConnectionDropped('ECONNRESET');
  }
  const isBroken = response.status === 200 && faults.trigger('broken-json', matches) !== undefined;
  return isBroken ? breakBody(response) : response;
}

/** Truncates the body and adjusts Content-Length, producing valid HTTP with invalid JSON. */
function breakBody(response: SimulatorResponse): SimulatorResponse {
  const body = response.body.slice(0, Math.max(1, Math.floor(response.body.length / 2)));
  const headers = response.headers.map(([name, value]) =>
    name === 'Content-Length' ? ([name, String(Buffer.byteLength(body))] as const) : ([name, value] as const),
  );
  return { ...response, headers, body };
}
