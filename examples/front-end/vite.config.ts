/** Serves the example and passes its `/graphql` requests to Template Hub, so that the page needs no CORS. */
import type { IncomingMessage } from 'node:http';
import { defineConfig } from 'vite';
import { createLocalUserLookup, systemSockets } from '../../src/server/auth/local-user.ts';

const identifyLocalUser = createLocalUserLookup(systemSockets);

/** Without tokens, Template Hub takes every request through this proxy for one from the user who runs Vite. */
function isFromOwnPage({ headers: { origin, host }, socket }: IncomingMessage): boolean {
  const isLocal = ['127.0.0.1', '::1', '::ffff:127.0.0.1'].includes(socket.remoteAddress ?? '');
  return isLocal && (origin === undefined || origin === `http://${host}`);
}

export default defineConfig(() => ({
  server: {
    host: '127.0.0.1',
    // By default, Vite lets pages on other local ports read its responses, and serves the whole repository.
    cors: false,
    fs: { allow: ['.', '../../node_modules'] },
    proxy: {
      '/graphql': {
        target: process.env['TEMPLATE_HUB_URL'] ?? 'http://127.0.0.1:8080',
        bypass: async (request) => {
          // Vite responds to false with 404.
          if (!isFromOwnPage(request)) return false;
          // Template Hub requires a token of a request that names a proxy.
          if ((await identifyLocalUser(request.socket)) === 'UNTRUSTED') request.headers.via = '1.1 vite';
          return undefined;
        },
      },
    },
  },
}));
