/** Tells which local user has opened a loopback connection, as PostgreSQL's ident authentication does. */
import { readdir, readFile, readlink } from 'node:fs/promises';
import { findClientSocket, type Connection } from './socket-table.ts';

/**
 * - `TRUSTED`: the server's own user, or root.
 * - `UNTRUSTED`: another user, or a connection whose owner is not proven.
 * - `UNKNOWABLE`: the operating system has no table of sockets.
 */
export type LocalUser = 'TRUSTED' | 'UNTRUSTED' | 'UNKNOWABLE';

/** An open or closed socket of the server. The same object stands for the same connection. */
export interface ServerSocket extends Connection {
  readonly destroyed: boolean;
}

/** Identifies the user at the other end of a socket. Never rejects. */
export type IdentifyLocalUser = (socket: ServerSocket) => Promise<LocalUser>;

/** What Linux tells about sockets. No method rejects. */
export interface SocketSource {
  /** Returns the tables of TCP sockets, without those that cannot be read. */
  readTable(): Promise<string>;
  getOwnUid(): number | undefined;
  /** Returns whether a process that the server may inspect has a socket open. */
  isOpenInOwnProcess(inode: string): Promise<boolean>;
}

const rootUid = 0;
/** In a user namespace, every user from outside has this ID. */
const overflowUid = 65_534;

/**
 * Creates a function that looks up each connection once.
 *
 * @param source - Undefined on a system without a table of sockets.
 */
export function createLocalUserLookup(source: SocketSource | undefined): IdentifyLocalUser {
  if (!source) return async () => 'UNKNOWABLE';
  const readTable = shareReads(() => source.readTable());
  const isTrusted = async (socket: ServerSocket): Promise<boolean> => {
    // Linux returns the table in pieces, and can skip a row if other sockets close in between.
    const entry = findClientSocket(await readTable(), socket) ?? findClientSocket(await readTable(), socket);
    // After a reset, the same addresses may already belong to someone else's connection.
    if (!entry || socket.destroyed) return false;
    if (entry.uid === rootUid) return true;
    if (entry.uid !== source.getOwnUid()) return false;
    return entry.uid !== overflowUid || source.isOpenInOwnProcess(entry.inode);
  };
  const users = new WeakMap<ServerSocket, Promise<LocalUser>>();
  return (socket) =>
    users.getOrInsertComputed(socket, async () => ((await isTrusted(socket)) ? 'TRUSTED' : 'UNTRUSTED'));
}

/** Lets callers share the next read. A read that has already started may not list their connections. */
function shareReads(read: () => Promise<string>): () => Promise<string> {
  let latest = Promise.resolve('');
  let isWaiting = false;
  return () => {
    if (isWaiting) return latest;
    isWaiting = true;
    latest = latest.then(() => {
      isWaiting = false;
      return read();
    });
    return latest;
  };
}

/** On Linux, whatever cannot be read proves nothing, so a missing `/proc` lets nobody in. */
const procfs: SocketSource = {
  readTable: async () => {
    // Unlike `/proc/net`, this path also exists under systemd's `ProcSubset=pid`.
    const read = (name: string) => readFile(`/proc/self/net/${name}`, 'latin1').catch(() => '');
    return (await Promise.all([read('tcp'), read('tcp6')])).join('\n');
  },
  getOwnUid: () => process.geteuid?.(),
  isOpenInOwnProcess: async (inode) => {
    const list = (folder: string): Promise<string[]> => readdir(folder).catch(() => []);
    for (const pid of (await list('/proc')).filter((name) => /^\d+$/.test(name))) {
      const folder = `/proc/${pid}/fd`;
      const targets = (await list(folder)).map((fd) => readlink(`${folder}/${fd}`).catch(() => ''));
      if ((await Promise.all(targets)).includes(`socket:[${inode}]`)) return true;
    }
    return false;
  },
};

/** The sockets of this machine, or undefined if its operating system does not list their owners. */
export const systemSockets: SocketSource | undefined = process.platform === 'linux' ? procfs : undefined;
