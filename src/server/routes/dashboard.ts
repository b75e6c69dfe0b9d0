import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import helmet from '@fastify/helmet';
import serveFiles from '@fastify/static';
import type { FastifyInstance } from 'fastify';
import { locatePackageFile } from '../../lib/package-files.ts';
import { notFoundReply } from '../error-handlers.ts';
import { assetsPath, dashboardPages } from '../paths.ts';
import { toPublicPath } from '../public-url.ts';
import { wantsPage } from '../response/error-page.ts';
import { sendReply, type Reply } from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

/** The Content Security Policy that restricts the dashboard to same-origin assets and requests. */
const contentSecurityPolicy = {
  defaultSrc: ["'none'"],
  scriptSrc: ["'self'"],
  styleSrc: ["'self'"],
  fontSrc: ["'self'"],
  imgSrc: ["'self'"],
  connectSrc: ["'self'"],
  workerSrc: ["'self'"],
  baseUri: ["'self'"],
  formAction: ["'none'"],
  frameAncestors: ["'none'"],
  requireTrustedTypesFor: ["'script'"],
  trustedTypes: ['default'],
};

/** Returns the dashboard's build directory, or undefined if it has not been built. */
export function findDashboard(): string | undefined {
  const folder = locatePackageFile('dist', 'dashboard');
  return existsSync(join(folder, 'index.html')) ? folder : undefined;
}

/**
 * Serves the dashboard, which also has the page for unknown addresses. Browsers revalidate `index.html` on every load
 * and cache assets as immutable.
 */
export async function dashboardRoute(app: FastifyInstance, { folder }: { folder: string }): Promise<void> {
  await app.register(helmet, {
    contentSecurityPolicy: { useDefaults: false, directives: contentSecurityPolicy },
    frameguard: { action: 'deny' },
    strictTransportSecurity: false,
  });
  await app.register(serveFiles, {
    root: join(folder, 'assets'),
    prefix: assetsPath,
    preCompressed: true,
    immutable: true,
    maxAge: '1y',
  });
  for (const path of ['/', ...dashboardPages.flatMap((name) => [`/${name}`, `/${name}/*`])]) {
    addReadOnlyRoute(app, path, (request) => renderIndex(folder, toPublicPath(request, '/')));
  }
  app.setNotFoundHandler(async (request, reply) => {
    if (!wantsPage(request)) return sendReply(reply, notFoundReply);
    return sendReply(reply, { ...(await renderIndex(folder, toPublicPath(request, '/'))), status: 404 });
  });
}

/** Returns `index.html` with the `<base>` element from which the dashboard derives all of its URLs. */
async function renderIndex(folder: string, basePath: string): Promise<Reply> {
  const html = await readFile(join(folder, 'index.html'), 'utf8');
  const body = html.replace(/<base href="[^"]*"/, `<base href="${basePath}"`);
  const headers = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-cache' };
  return { status: 200, headers, body };
}
