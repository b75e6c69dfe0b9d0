import { request } from 'node:https';
import type { SimulatorAddress } from '../../src/simulator/simulator.ts';
import { drive } from '../support/manual-clock.ts';
import { Lab, createCluster, type CallOptions } from './support.ts';

/** An HTTP response or connection failure, as seen by the client. */
export interface WireResult {
  readonly status: number | undefined;
  readonly reason: string | undefined;
  readonly body: string;
  /** The Node.js error code, if no complete response was received. */
  readonly failure: string | undefined;
}

const authorization = 'PVEAPIToken=root@pam!full=full-secret';

/** A test simulator served over HTTPS, with a client that trusts the cluster CA. */
export class ServedLab extends Lab {
  #addresses: readonly SimulatorAddress[] = [];

  static async start(cluster = createCluster()): Promise<ServedLab> {
    const lab = new ServedLab(cluster);
    lab.#addresses = await lab.simulator.listen();
    return lab;
  }

  get address(): SimulatorAddress {
    const [first] = this.#addresses;
    if (!first) throw new Error('The simulator is not listening. Create it with ServedLab.start().');
    return first;
  }

  addressOf(node: string): SimulatorAddress {
    return this.#addresses.find((address) => address.node === node) ?? this.address;
  }

  /** Sends a request over a socket, advancing the clock until it completes. */
  send(method: string, path: string, options: CallOptions = {}): Promise<WireResult> {
    const { url, ca } = options.node ? this.addressOf(options.node) : this.address;
    const body = options.body ? new URLSearchParams(options.body).toString() : undefined;
    const headers = {
      authorization,
      connection: 'close',
      ...(body === undefined
        ? {}
        : { 'content-type': 'application/x-www-form-urlencoded', 'content-length': String(body.length) }),
    };
    return drive(this.clock, exchange({ url: `${url}${path}`, ca, method, headers, body }));
  }
}

interface Exchange {
  readonly url: string;
  readonly ca: string;
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly body: string | undefined;
}

function exchange({ url, ca, method, headers, body }: Exchange): Promise<WireResult> {
  return new Promise((resolve) => {
    const fail = (error: NodeJS.ErrnoException): void =>
      resolve({ status: undefined, reason: undefined, body: '', failure: error.code ?? error.message });
    const outgoing = request(url, { method, headers, ca, servername: 'localhost' }, (incoming) => {
      let text = '';
      incoming.setEncoding('utf8');
      incoming.on('data', (part: string) => (text += part));
      incoming.on('error', fail);
      incoming.on('end', () =>
        resolve({
          status: incoming.statusCode,
          reason: incoming.statusMessage,
          body: text,
          failure: undefined,
        }),
      );
    });
    outgoing.on('error', fail);
    outgoing.end(body);
  });
}
