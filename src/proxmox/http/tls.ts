import { X509Certificate } from 'node:crypto';
import { Agent } from 'node:https';
import { isIP, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect, type ConnectionOptions, type PeerCertificate, type TLSSocket } from 'node:tls';
import { defaultProxmoxPort } from '../../domain/defaults.ts';
import { formatEndpoint, type Endpoint, type NodeEndpoint, type TlsTrust } from '../../lib/endpoint.ts';
import { parseFingerprint } from '../../lib/fingerprint.ts';
import { describeError } from '../../lib/hub-error.ts';
import { openProxyTunnel } from '../../lib/proxy.ts';
import { TransportError } from './transport.ts';

export interface TrustedAgentOptions {
  host: string;
  port: number;
  tls: TlsTrust;
  connectMs: number;
  /** Called for each new connection with the certificate's expiry, in epoch milliseconds. */
  onCertificate?: (end: number | undefined) => void;
}

type ConnectionCallback = (error: Error | null, socket: Duplex) => void;

/** How long to keep an idle connection open. Proxmox silently drops idle connections after 5 s. */
const idleMs = 4_000;

/**
 * A keep-alive agent that verifies the server certificate before any request can use the socket, so
 * credentials never reach an untrusted server.
 *
 * It must not have `maxSockets`: the client's limiter bounds the requests instead. A request in Node's own queue emits
 * `error` for every connection that fails meanwhile (`removeSocket` in `_http_agent.js`). `got` handles only the first
 * error, so the second would end the process.
 */
export class TrustedAgent extends Agent {
  readonly #trust: TrustedAgentOptions;

  constructor(trust: TrustedAgentOptions) {
    // Disable TLS session resumption so that every connection presents a certificate.
    super({ keepAlive: true, timeout: idleMs, maxCachedSessions: 0 });
    this.#trust = trust;
  }

  override createConnection(_options: object, callback?: ConnectionCallback): null {
    void this.#connect(callback);
    return null;
  }

  async #connect(callback: ConnectionCallback = () => undefined): Promise<void> {
    try {
      callback(null, await this.#open());
    } catch (error) {
      // Node.js ignores the socket on error, but the callback type requires one.
      callback(error instanceof Error ? error : new Error(describeError(error)), new Socket());
    }
  }

  async #open(): Promise<TLSSocket> {
    const { host, port, tls, connectMs, onCertificate } = this.#trust;
    // A pinned certificate is checked after the handshake instead.
    const rejectUnauthorized = tls.mode !== 'fingerprint' && tls.mode !== 'insecure';
    const trust = { rejectUnauthorized, ...(tls.mode === 'ca' && { ca: tls.ca }) };
    const socket = await startHandshake({ host, port }, trust, { timeoutMs: connectMs });
    await waitForHandshake(socket, connectMs);
    if (tls.mode === 'fingerprint') checkOrDestroy(socket, tls.sha256);
    onCertificate?.(Date.parse(socket.getPeerCertificate().valid_to) || undefined);
    return socket;
  }
}

function checkOrDestroy(socket: TLSSocket, sha256: string | readonly string[]): void {
  try {
    checkFingerprint(socket.getPeerCertificate(), sha256);
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

export interface ServerCertificate {
  /** SHA-256 fingerprint in hexadecimal with colons, as Proxmox shows it. */
  sha256: string;
  pem: string;
  subject: string;
  issuer: string;
  /** Start of the validity period, in the format `Nov 23 00:00:00 2026 GMT`. */
  validFrom: string;
  validTo: string;
  /** Whether a trusted authority signed the certificate for this host, so that it needs no pin. */
  isVerified: boolean;
}

/** A certificate, and the host and port that presented it, such as `pve1:8006`. */
export type HostCertificate = ServerCertificate & { endpoint: string };

interface CertificateOptions {
  timeoutMs?: number;
  signal?: AbortSignal;
  /** The authority for `isVerified`, in PEM format. Default: those that Node trusts. */
  ca?: string;
}

/** Fetches the certificates of the hosts that respond. The message of each failure starts with its host. */
export async function fetchServerCertificates(
  endpoints: readonly NodeEndpoint[],
  options: CertificateOptions,
): Promise<{ certificates: HostCertificate[]; failures: string[] }> {
  const results = await Promise.all(
    endpoints.map((endpoint) =>
      fetchServerCertificate({ ...endpoint, ...options })
        .then((certificate) => ({ ...certificate, endpoint: formatEndpoint(endpoint) }))
        .catch((error: unknown) => {
          if (!(error instanceof TransportError)) throw error;
          return `${formatEndpoint(endpoint)}: ${error.message}`;
        }),
    ),
  );
  return {
    certificates: results.filter((result) => typeof result !== 'string'),
    failures: results.filter((result) => typeof result === 'string'),
  };
}

/**
 * Fetches a server's certificate, even if it is untrusted, for display or pinning. Performs only the TLS handshake.
 *
 * @throws {TransportError} If the server is unreachable.
 */
export async function fetchServerCertificate({
  host,
  port = defaultProxmoxPort,
  timeoutMs = 10_000,
  signal,
  ca,
}: Endpoint & CertificateOptions): Promise<ServerCertificate> {
  signal?.throwIfAborted();
  const socket = await startHandshake(
    { host, port },
    { rejectUnauthorized: false, ca },
    { timeoutMs, signal },
  );
  const onAbort = () => socket.destroy(new Error('aborted'));
  signal?.addEventListener('abort', onAbort);
  try {
    signal?.throwIfAborted();
    await waitForHandshake(socket, timeoutMs);
    const certificate = new X509Certificate(socket.getPeerCertificate().raw);
    return {
      sha256: certificate.fingerprint256,
      pem: certificate.toString(),
      subject: certificate.subject.replaceAll('\n', ', '),
      issuer: certificate.issuer.replaceAll('\n', ', '),
      validFrom: certificate.validFrom,
      validTo: certificate.validTo,
      isVerified: socket.authorized,
    };
  } finally {
    signal?.removeEventListener('abort', onAbort);
    socket.destroy();
    signal?.throwIfAborted();
  }
}

/** Starts a TLS connection, through the proxy if one applies to the endpoint. */
async function startHandshake(
  endpoint: NodeEndpoint,
  trust: ConnectionOptions,
  limits: { timeoutMs: number; signal?: AbortSignal },
): Promise<TLSSocket> {
  const socket = await openProxyTunnel(endpoint, limits).catch((error: unknown) => {
    limits.signal?.throwIfAborted();
    throw new TransportError({ phase: 'connect', code: 'PROXY_FAILED', message: describeError(error) });
  });
  // In a tunnel, `host` is still the name or address that the certificate must match.
  return connect({ ...endpoint, socket, servername: getServerName(endpoint.host), ...trust });
}

/** Waits for the TLS handshake. Rejects with a `TransportError` in the `connect` phase. */
function waitForHandshake(socket: TLSSocket, timeoutMs: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (code: string, message: string) => {
      socket.destroy();
      reject(new TransportError({ phase: 'connect', code, message }));
    };
    const onTimeout = () =>
      fail('ETIMEDOUT', `the TLS connection was not established within ${timeoutMs / 1000} s`);
    const onError = (error: NodeJS.ErrnoException) => fail(error.code ?? 'ECONNRESET', error.message);
    const onClose = () => fail('ECONNRESET', 'the server closed the connection during the TLS handshake');
    socket.setTimeout(timeoutMs, onTimeout);
    socket.once('error', onError).once('close', onClose);
    socket.once('secureConnect', () => {
      socket.setTimeout(0);
      socket.off('timeout', onTimeout).off('error', onError).off('close', onClose);
      resolve();
    });
  });
}

/**
 * Throws a `TransportError` with code `FINGERPRINT_MISMATCH` unless the certificate matches a pinned
 * fingerprint.
 */
export function checkFingerprint(certificate: PeerCertificate, pinned: string | readonly string[]): void {
  const actual = parseFingerprint(certificate.fingerprint256);
  const expected = [pinned].flat().map((pin) => parseFingerprint(pin) ?? pin);
  if (actual !== undefined && expected.includes(actual)) return;
  throw new TransportError({
    phase: 'connect',
    code: 'FINGERPRINT_MISMATCH',
    message: `the certificate has the unpinned SHA-256 fingerprint ${actual}`,
  });
}

/** Returns the server name for the TLS handshake (SNI), or an empty string if `host` is an IP address. */
export function getServerName(host: string): string {
  return isIP(host) === 0 ? host : '';
}
