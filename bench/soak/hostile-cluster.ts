import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import { sendData, startRawServer, type Responder } from '../../test/proxmox/support/raw-server.ts';

const mebibyte = 1024 ** 2;
const bomb = gzipSync(Buffer.alloc(500 * mebibyte, 32), { level: 9 });
const garbage = randomBytes(mebibyte);

/** Malicious responses, used in rotation. */
const attacks: readonly ((response: ServerResponse) => void)[] = [
  sendForEver,
  (response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(bomb),
  // Never respond.
  () => undefined,
  (response) => response.end(garbage),
  (response) => response.socket?.destroy(),
  (response) =>
    sendData(
      response,
      Array.from({ length: 50_000 }, (_, id) => ({ type: 'qemu', id })),
    ),
  (response) => response.end(`{"data":${'['.repeat(mebibyte)}`),
  (response) => response.writeHead(500, 'nonsense').end('word '.repeat(mebibyte)),
];

/** Starts a server that poses as Proxmox and sends malicious responses. */
export async function startHostileCluster() {
  let iteration = 0;
  const respond: Responder = ({ path }, response) => {
    // Sometimes return a valid version, so that the client proceeds to the other endpoints.
    if (path.endsWith('/version') && iteration % 2 === 1) {
      sendData(response, { version: '9.2.11', release: '9.2', repoid: 'ab12' });
    } else attacks[iteration % attacks.length]?.(response);
    iteration += 1;
  };
  const server = await startRawServer(respond);
  return {
    /** Returns the number of requests handled. */
    countAttacks: () => iteration,
    /** Entry for the clusters file. */
    entry: {
      id: 'hostile',
      host: `127.0.0.1:${server.port}`,
      token: 'hub@pve!soak=00000000-0000-0000-0000-000000000000',
      fingerprint: server.sha256,
    },
    close: () => server.close(),
  };
}

/** Streams data until the client disconnects. */
function sendForEver(response: ServerResponse): void {
  const piece = Buffer.alloc(mebibyte, 32);
  const more = (): void => {
    while (!response.destroyed && response.write(piece));
    response.once('drain', more);
  };
  more();
}
