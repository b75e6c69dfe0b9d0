/** A loopback mirror in the layout of cloud.debian.org, from which the demo builds a template. */
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { z } from 'zod';
import { createSimulatedImage } from '../../../simulator/images.ts';

export interface DemoMirror {
  /** The value for `source.mirror`. */
  readonly url: string;
  /**
   * Serves the downloads of simulated nodes. Ignores the host and the date, because a resumed build has the
   * URL of an earlier start.
   */
  readonly download: (url: string) => Promise<{ status: number; body: Uint8Array }>;
  close(): Promise<void>;
}

const name = 'debian-13-genericcloud-amd64';

/** Starts a mirror with an image that is dated `now`. Its digest never changes, so a restart builds nothing. */
export async function startDemoMirror(now: Date, listenPort = 0): Promise<DemoMirror> {
  const image = createSimulatedImage({ name });
  const version = `${now.toISOString().slice(0, 10).replaceAll('-', '')}-1`;
  const upload = {
    kind: 'Upload',
    data: { ref: `trixie/${version}/${name}-${version}.qcow2` },
    metadata: { annotations: { 'cloud.debian.org/digest': `sha512:${hash('sha512', image, 'base64')}` } },
  };
  const read = (path = '') => {
    if (path === `/trixie/latest/${name}.json`)
      return { status: 200, body: Buffer.from(JSON.stringify({ items: [upload] })) };
    const isImage = path.startsWith('/trixie/') && path.endsWith('.qcow2');
    return isImage ? { status: 200, body: image } : { status: 404, body: Buffer.alloc(0) };
  };
  const server = createServer((request, response) => {
    const { status, body } = read(request.url);
    response.writeHead(status, { 'content-length': body.length }).end(body);
  });
  await once(server.listen(listenPort, '127.0.0.1'), 'listening');
  const { port } = z.object({ port: z.number() }).parse(server.address());
  return {
    url: `http://127.0.0.1:${port}`,
    download: (url) => Promise.resolve(read(URL.parse(url)?.pathname)),
    close: async () => {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}
