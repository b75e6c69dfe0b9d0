import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import { sendData, startRawServer, type Responder } from '../../test/proxmox/support/raw-server.ts';

const mebibyte = 1024 ** 2;
const bomb = gzipSync(Buffer.alloc(500 * mebibyte, 32), { level: 9 });
const garbage = randomBytes(mebibyte);

/** What it does instead of answering, one after the other. */
const tricks: readonly ((response: ServerResponse) => void)[] = [
  sendForEver,
  (response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(bomb),
  // Nothing is ever said.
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

/** A server that shows itself as a Proxmox and does harm to whoever asks it, each time in another way. */
export async function startHostileCluster() {
  let turn = 0;
  const answer: Responder = ({ path }, response) => {
    // Now and then its version is told, so that somebody goes on to its lists.
    if (path.endsWith('/version') && turn % 2 === 1) {
      sendData(response, { version: '9.2.11', release: '9.2', repoid: 'ab12' });
    } else tricks[turn % tricks.length]?.(response);
    turn += 1;
  };
  const server = await startRawServer(answer);
  return {
    /** How often somebody was harmed. */
    countTricks: () => turn,
    /** Its entry in a clusters file. */
    entry: {
      id: 'hostile',
      host: `127.0.0.1:${server.port}`,
      token: 'hub@pve!soak=00000000-0000-0000-0000-000000000000',
      fingerprint: server.sha256,
    },
    close: () => server.close(),
  };
}

/** Sends for as long as somebody reads. */
function sendForEver(response: ServerResponse): void {
  const piece = Buffer.alloc(mebibyte, 32);
  const more = (): void => {
    while (!response.destroyed && response.write(piece));
    response.once('drain', more);
  };
  more();
}
