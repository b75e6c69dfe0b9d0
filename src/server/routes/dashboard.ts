import { existsSync } from 'node:fs';
import { join } from 'node:path';
import helmet from '@fastify/helmet';
import serveFiles from '@fastify/static';
import type { FastifyInstance } from 'fastify';
import { assetsPath, dashboardPages } from '../paths.ts';
import { addReadOnlyRoute } from './methods.ts';

/** What a browser may do for the dashboard: use this server's files, ask this server, and nothing else. */
const contentSecurityPolicy = {
  defaultSrc: ["'none'"],
  scriptSrc: ["'self'"],
  styleSrc: ["'self'"],
  imgSrc: ["'self'"],
  connectSrc: ["'self'"],
  workerSrc: ["'self'"],
  baseUri: ["'none'"],
  formAction: ["'none'"],
  frameAncestors: ["'none'"],
  requireTrustedTypesFor: ["'script'"],
  trustedTypes: ['default'],
};

/** Where the built dashboard is: beside the built server, or in a checkout. */
const buildFolders = ['dashboard', join('dist', 'dashboard')];

/** The folder of the built dashboard; undefined where nobody has built it. */
export function findDashboard(): string | undefined {
  const root = join(import.meta.dirname, '..', '..', '..');
  return buildFolders
    .map((name) => join(root, name))
    .find((folder) => existsSync(join(folder, 'index.html')));
}

/** / and the dashboard's pages: one file for all, asked for anew each time, and what it loads, kept by browsers for good. */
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
    addReadOnlyRoute(app, path, (_request, reply) =>
      reply.header('cache-control', 'no-cache').sendFile('index.html', folder, { cacheControl: false }),
    );
  }
}
