import { describe, expect, it } from 'vitest';
import {
  createLocalUserLookup,
  type ServerSocket,
  type SocketSource,
} from '../../../src/server/auth/local-user.ts';

// The rows are spelled as on a little-endian machine. Port 8080 is 1F90, and port 40000 is 9C40.
const ipv4 = '0100007F';
const mapped = '0000000000000000FFFF00000100007F';
const ipv6 = '00000000000000000000000001000000';
const [ownUid, otherUid] = [1000, 1001];

function row({ local = `${ipv4}:9C40`, remote = `${ipv4}:1F90`, state = '01', uid = ownUid, inode = 77 }) {
  return `   3: ${local} ${remote} ${state} 00000000:00000000 00:00000000 00000000  ${uid}        0 ${inode} 1 0 20 4 30 10 -1`;
}

const heading =
  '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode';
const serverEnd = row({ local: `${ipv4}:1F90`, remote: `${ipv4}:9C40`, inode: 78 });

function connect(address = '127.0.0.1'): ServerSocket {
  return {
    localAddress: address,
    localPort: 8080,
    remoteAddress: address,
    remotePort: 40_000,
    destroyed: false,
  };
}

function createSystem(rows: readonly string[], overrides: Partial<SocketSource> = {}) {
  const counts = { reads: 0 };
  const identify = createLocalUserLookup({
    readTable: async () => {
      counts.reads += 1;
      return [heading, serverEnd, ...rows, ''].join('\n');
    },
    getOwnUid: () => ownUid,
    isOpenInOwnProcess: async () => false,
    ...overrides,
  });
  return { identify, counts };
}

describe('the owner of a connection', () => {
  it.each([
    ['IPv4', '127.0.0.1', ipv4],
    ['IPv6', '::1', ipv6],
    ['an IPv6 client of an IPv4 server', '127.0.0.1', mapped],
    ['an IPv4 client of an IPv6 server', '::ffff:127.0.0.1', ipv4],
  ])('is trusted only as the own user or root, over %s', async (_name, address, listed) => {
    const users = [ownUid, 0, otherUid].map((uid) =>
      createSystem([row({ local: `${listed}:9C40`, remote: `${listed}:1F90`, uid })]).identify(
        connect(address),
      ),
    );
    expect(await Promise.all(users)).toEqual(['TRUSTED', 'TRUSTED', 'UNTRUSTED']);
  });

  it.each([
    ["only the server's end", []],
    ['a socket in FIN_WAIT2', [row({ state: '05', uid: 0, inode: 0 })]],
    ['a socket in TIME_WAIT', [row({ state: '06', uid: 0, inode: 0 })]],
    ['a half-closed socket', [row({ state: '05' })]],
    ['a socket that no process has', [row({ uid: 0, inode: 0 })]],
    ['another client address', [row({ local: '0200007F:9C40' })]],
    ['another client port', [row({ local: `${ipv4}:9C41` })]],
    ['another server address', [row({ remote: '0200007F:1F90' })]],
    ['another server port', [row({ remote: `${ipv4}:1F91` })]],
    ['the same ports on ::1', [row({ local: `${ipv6}:9C40`, remote: `${ipv6}:1F90` })]],
    ['two sockets with the same addresses', [row({}), row({ uid: otherUid, inode: 79 })]],
  ])('is not proven by %s', async (_name, rows) => {
    expect(await createSystem(rows).identify(connect())).toBe('UNTRUSTED');
  });

  it('is not proven once the connection has ended', async () => {
    const { identify } = createSystem([row({})]);
    expect(await identify({ ...connect(), destroyed: true })).toBe('UNTRUSTED');
    expect(await identify({ destroyed: false })).toBe('UNTRUSTED');
  });

  it('is not proven by the ID that a user namespace gives to all users from outside', async () => {
    const { identify } = createSystem(
      [row({ uid: 65_534 }), row({ local: `${ipv4}:9C41`, uid: 65_534, inode: 80 })],
      {
        getOwnUid: () => 65_534,
        isOpenInOwnProcess: async (inode) => inode === '80',
      },
    );
    expect(await identify(connect())).toBe('UNTRUSTED');
    expect(await identify({ ...connect(), remotePort: 40_001 })).toBe('TRUSTED');
  });

  it('is found although one read of the table skips its row', async () => {
    const tables = [heading, row({})];
    const { identify } = createSystem([], { readTable: async () => tables.shift() ?? '' });
    expect(await identify(connect())).toBe('TRUSTED');
  });

  it('is looked up once, in one read for all connections that arrive together', async () => {
    const { identify, counts } = createSystem([row({})]);
    const sockets = Array.from({ length: 50 }, () => connect());
    await Promise.all(sockets.map(identify));
    await Promise.all(sockets.map(identify));
    expect(counts.reads).toBe(1);
    await identify(connect());
    expect(counts.reads).toBe(2);
  });

  it('cannot be known on a system without a table', async () => {
    expect(await createLocalUserLookup(undefined)(connect())).toBe('UNKNOWABLE');
  });
});
