import { createServer, type Server } from 'node:net';

/**
 * Reserves a loopback port until this process exits, for a program that cannot listen on port 0 or that restarts.
 *
 * The port is below the ephemeral range, so the kernel never assigns it to another socket. A listener on the next port
 * acts as a lock against other test processes.
 */
export async function reservePort(): Promise<number> {
  for (let port = 20_000; port < 30_000; port += 2) {
    const lock = await tryListen(port + 1);
    const probe = lock && (await tryListen(port));
    if (probe) {
      await probe[Symbol.asyncDispose]();
      return port;
    }
    lock?.close();
  }
  throw new Error('Cannot reserve a port between 20000 and 29999. Stop leftover test processes.');
}

function tryListen(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer().unref();
    server.once('error', () => resolve(undefined)).listen(port, '127.0.0.1', () => resolve(server));
  });
}
