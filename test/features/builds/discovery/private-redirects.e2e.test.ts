/** A second loopback address, which macOS does not have, stands for a public server. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { createDownloader } from '../../../../src/features/builds/discovery/download.ts';

async function serve(respond: RequestListener, host = '127.0.0.1'): Promise<string> {
  const server = createServer(respond);
  await once(server.listen(0, host), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://${host}:${z.object({ port: z.number() }).parse(server.address()).port}`;
}

const unreachable = { code: 'MIRROR_UNREACHABLE' };
const sendHost: RequestListener = (request, response) => void response.end(request.headers.host);
const redirectTo =
  (location: string): RequestListener =>
  (_request, response) =>
    void response.writeHead(302, { location }).end();

test('a public server cannot redirect to a private address, even by name', async () => {
  const respond = vi.fn<RequestListener>(sendHost);
  const internal = await serve(respond);
  const byName = internal.replace('127.0.0.1', 'localhost');
  const publicHost = '127.0.0.2';
  const servePublic = (listener: RequestListener) => serve(listener, publicHost);
  const guarded = createDownloader({ isPublic: (address) => address === publicHost });
  // Private mirrors work, and leave no connection that a later redirect could reuse.
  await guarded(await serve(redirectTo(byName)));
  await guarded(await servePublic(redirectTo(await servePublic(sendHost))));

  for (const target of [internal, byName, internal.replace('127.0.0.1', '[::ffff:7f00:1]')])
    await expect(guarded(await servePublic(redirectTo(target)))).rejects.toMatchObject(unreachable);
  expect(respond).toHaveBeenCalledOnce();
});
