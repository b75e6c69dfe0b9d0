import { z } from 'zod';
import type { Cluster } from '../engine/cluster.ts';
import { parseProperties } from '../engine/property-string.ts';
import { ConnectionDropped, serverError, parameterError } from '../errors.ts';
import type { SimulatorResponse } from '../http/message.ts';
import { type NodeEndpoint, findFingerprint, type Network, defaultPort } from './network.ts';

/** How another cluster is reached: `host=…,apitoken=PVEAPIToken=…,fingerprint=…,port=…`. */
export interface RemoteEndpoint {
  readonly host: string;
  readonly port: number;
  /** Sent as the header `Authorization`, as it is. */
  readonly apitoken: string;
  readonly fingerprint: string | undefined;
}

/** Milliseconds after which nobody has answered at an address. */
const connectTimeout = 3_000;
/** Milliseconds for a handshake. */
const handshakeTime = 20;

const responseSchema = z.object({
  data: z.unknown(),
  errors: z.record(z.string(), z.string()).default({}),
});

/** Reads the parameter `target-endpoint`. */
export function parseRemoteEndpoint(text: string): RemoteEndpoint {
  const properties = parseProperties(text, 'host');
  const missing = ['host', 'apitoken'].filter((key) => !properties.has(key));
  if (missing.length > 0) {
    const lines = missing.map((key) => `${key}: property is missing and it is not optional\n`);
    throw parameterError({
      'target-endpoint': `invalid format - format error\n${lines.toSorted().join('')}\n`,
    });
  }
  return {
    host: properties.get('host') ?? '',
    port: Number(properties.get('port') ?? defaultPort),
    apitoken: properties.get('apitoken') ?? '',
    fingerprint: properties.get('fingerprint')?.toUpperCase(),
  };
}

/** A node that asks another cluster: refusals are worded as the client of Proxmox VE passes them on. */
export class RemoteClient {
  readonly endpoint: RemoteEndpoint;
  readonly network: Network;
  readonly #from: Cluster;

  constructor(network: Network, from: Cluster, endpoint: RemoteEndpoint) {
    this.network = network;
    this.endpoint = endpoint;
    this.#from = from;
  }

  /** Connects, and refuses a certificate that is not the expected one: nobody's authority vouches for it. */
  async connect(): Promise<NodeEndpoint> {
    const { host, port, fingerprint } = this.endpoint;
    const door = this.network.find(host, port);
    if (!door || this.network.isCut(this.#from, door.cluster)) {
      await this.#from.clock.sleep(connectTimeout);
      throw this.#connectionError('No route to host');
    }
    await this.#from.clock.sleep(handshakeTime);
    const presented = findFingerprint(door);
    if (presented !== fingerprint) throw serverError(`fingerprint '${presented}' not verified, abort!`);
    return door;
  }

  /** The `data` of an answer. */
  async call(
    method: 'GET' | 'POST',
    path: string,
    body?: Readonly<Record<string, string>>,
  ): Promise<unknown> {
    const door = await this.connect();
    const text = body && new URLSearchParams(body).toString();
    const response = await this.#send(door, { method, path: `/api2/json${path}`, body: text });
    const isJson = response.headers.some(
      ([name, value]) => name === 'Content-Type' && value.includes('json'),
    );
    const { data, errors } = responseSchema.parse(isJson ? JSON.parse(response.body) : { data: null });
    if (response.status === 200) return data;
    const details = Object.entries(errors).map(([key, text]) => `\n${key}: ${text.trimEnd()}`);
    throw serverError(`${response.status} ${response.reason}${details.join('')}`);
  }

  async #send(
    { cluster, node }: NodeEndpoint,
    request: { readonly method: string; readonly path: string; readonly body: string | undefined },
  ): Promise<SimulatorResponse> {
    const headers = {
      authorization: this.endpoint.apitoken,
      ...(request.body === undefined ? {} : { 'content-type': 'application/x-www-form-urlencoded' }),
    };
    try {
      return await this.network.request({ ...request, cluster: cluster.id, node, headers });
    } catch (error) {
      if (error instanceof ConnectionDropped) throw this.#connectionError('Connection refused');
      throw error;
    }
  }

  #connectionError(reason: string): Error {
    const { host, port } = this.endpoint;
    return serverError(`500 Can't connect to ${host}:${port} (${reason})`);
  }
}
