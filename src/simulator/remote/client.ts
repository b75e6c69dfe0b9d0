import { z } from 'zod';
import type { Cluster } from '../engine/cluster.ts';
import { parseProperties } from '../engine/property-string.ts';
import { ConnectionDropped, serverError, parameterError } from '../errors.ts';
import type { SimulatorResponse } from '../http/message.ts';
import { type NodeEndpoint, findFingerprint, type Network, defaultPort } from './network.ts';

/** A parsed `target-endpoint`: `host=…,apitoken=PVEAPIToken=…,fingerprint=…,port=…`. */
export interface RemoteEndpoint {
  readonly host: string;
  readonly port: number;
  /** The API token, formatted as a complete Authorization header value. */
  readonly apitoken: string;
  readonly fingerprint: string | undefined;
}

/** Milliseconds before a connection attempt fails if no host has the address. */
const noRouteTime = 3_000;
/** Milliseconds before an attempt fails if packets are dropped. By then, pveproxy has responded with HTTP 596. */
const connectTimeout = 60_000;
/** Milliseconds needed for a TLS handshake. */
const handshakeTime = 20;

const responseSchema = z.object({
  data: z.unknown(),
  errors: z.record(z.string(), z.string()).default({}),
});

/** Parses the `target-endpoint` parameter. */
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

/** The client that a node uses to call another cluster. Errors match those of the Proxmox API client. */
export class RemoteClient {
  readonly endpoint: RemoteEndpoint;
  readonly network: Network;
  readonly #from: Cluster;

  constructor(network: Network, from: Cluster, endpoint: RemoteEndpoint) {
    this.network = network;
    this.endpoint = endpoint;
    this.#from = from;
  }

  /** Connects to the remote node and verifies its certificate against the expected fingerprint. */
  async connect(): Promise<NodeEndpoint> {
    const { host, port, fingerprint } = this.endpoint;
    const remote = this.network.find(host, port);
    const cut = remote && this.network.findCut(this.#from, remote.cluster);
    if (!remote || cut) {
      await this.#from.clock.sleep(cut?.drops ? connectTimeout : noRouteTime);
      throw this.#connectionError(cut?.drops ? 'Connection timed out' : 'No route to host');
    }
    await this.#from.clock.sleep(handshakeTime);
    const presented = findFingerprint(remote);
    if (presented !== fingerprint) throw serverError(`fingerprint '${presented}' not verified, abort!`);
    return remote;
  }

  /** Sends a request and returns the `data` field of the response. */
  async call(
    method: 'GET' | 'POST',
    path: string,
    body?: Readonly<Record<string, string>>,
  ): Promise<unknown> {
    const remote = await this.connect();
    const text = body && new URLSearchParams(body).toString();
    const response = await this.#send(remote, { method, path: `/api2/json${path}`, body: text });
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
