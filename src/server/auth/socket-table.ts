/**
 * Finds the client's end of a loopback connection in Linux's tables of TCP sockets.
 *
 * @see https://docs.kernel.org/networking/proc_net_tcp.html
 */
import { endianness } from 'node:os';
import ipaddr from 'ipaddr.js';

/** A connection as the server sees it. Node has no addresses for one that is closed. */
export interface Connection {
  readonly localAddress?: string;
  readonly localPort?: number;
  readonly remoteAddress?: string;
  readonly remotePort?: number;
}

export interface SocketEntry {
  /** The user who created the socket. */
  readonly uid: number;
  readonly inode: string;
}

const established = '01';

/**
 * Returns the client's socket if it is established, and matches both addresses and both ports. Nothing else proves an
 * owner: the table shows a closed socket as root's.
 *
 * @param table - The text of `/proc/net/tcp`, followed by that of `/proc/net/tcp6`.
 */
export function findClientSocket(table: string, connection: Connection): SocketEntry | undefined {
  const client = formatEndpoints(connection.remoteAddress, connection.remotePort);
  const server = formatEndpoints(connection.localAddress, connection.localPort);
  const entries = table
    .split('\n')
    .filter((line) => client.some((endpoint) => line.includes(endpoint)))
    .flatMap((line) => {
      const [, local = '', remote = '', state, , , , uid, , inode = '0'] = line.trim().split(/\s+/);
      const isMatch = client.includes(local) && server.includes(remote);
      return isMatch && state === established && inode !== '0' ? [{ uid: Number(uid), inode }] : [];
    });
  // Sockets that are bound to different interfaces can have the same addresses.
  return new Set(entries.map(({ inode }) => inode)).size === 1 ? entries[0] : undefined;
}

/** Returns each spelling of an endpoint. An IPv6 socket can reach an IPv4 address, and lists it as IPv4-mapped. */
function formatEndpoints(address: string | undefined, port: number | undefined): string[] {
  if (address === undefined || port === undefined) return [];
  const parsed = ipaddr.process(address);
  const forms = parsed instanceof ipaddr.IPv4 ? [parsed, parsed.toIPv4MappedAddress()] : [parsed];
  return forms.map((form) => {
    const bytes = Buffer.from(form.toByteArray());
    // The kernel prints each 32-bit word in the machine's byte order.
    if (endianness() === 'LE') bytes.swap32();
    return `${bytes.toString('hex')}:${port.toString(16).padStart(4, '0')}`.toUpperCase();
  });
}
