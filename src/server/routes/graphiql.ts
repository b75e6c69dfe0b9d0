import { hash } from 'node:crypto';
import helmet from '@fastify/helmet';
import type { FastifyInstance } from 'fastify';
import { getOperationAST, parse } from 'graphql';
import { LRUCache } from 'lru-cache';
import type { Caller } from '../../access/caller.ts';
import type { Store } from '../../store/store.ts';
import {
  createGraphiqlTabs,
  findGraphiqlExample,
  type GraphiqlExample,
} from '../graphql/graphiql-examples.ts';
import { toPublicPath } from '../public-url.ts';
import { revalidate, type Reply } from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

/** Serves /graphiql as a self-contained page that cannot be embedded in an iframe. */
export async function graphiqlRoute(
  app: FastifyInstance,
  { storeFor, demoExample }: { storeFor: (caller: Caller) => Store; demoExample?: GraphiqlExample },
): Promise<void> {
  await app.register(helmet, {
    contentSecurityPolicy: false,
    frameguard: { action: 'deny' },
    strictTransportSecurity: false,
  });
  const pages = new LRUCache<string, Promise<Page>>({ max: maxCachedPages });
  addReadOnlyRoute(app, '/graphiql', async (request): Promise<Reply> => {
    const example = demoExample ?? (await findGraphiqlExample(storeFor(request.caller)));
    const key = JSON.stringify(example);
    let page = pages.get(key);
    if (!page) pages.set(key, (page = renderPage(example, toPublicPath(request, '/graphql'))));
    const { body, policy } = await page;
    const headers = {
      ...revalidate,
      'content-type': 'text/html; charset=utf-8',
      'content-security-policy': policy,
    };
    return { status: 200, headers, body };
  });
}

/** Maximum number of cached GraphiQL pages (9 MB each). Pages vary because examples depend on the caller. */
const maxCachedPages = 3;

interface Page {
  readonly body: Buffer;
  /** Value of the Content-Security-Policy header. */
  readonly policy: string;
}

/**
 * GraphiQL leaves a stale transform on its tabs, which makes them jump away from the first click. Many tabs would
 * also squeeze its title onto two lines.
 */
const headerStyle = `<style>
  .graphiql-tab { transform: none !important }
  .graphiql-logo { flex: none; white-space: nowrap }
  .graphiql-logo svg { display: none }
</style>`;

/**
 * GraphiQL saves its tabs in localStorage and the open tab in the URL. A real server that later runs at the
 * demo's address would restore the demo's mutations from there, and they are not dry runs.
 */
const demoScript = `<script>
  Object.defineProperty(window, 'localStorage', { value: sessionStorage });
  history.replaceState = () => {};
</script>`;

/**
 * GraphiQL gives the URL's query a tab of its own only if it has saved tabs, and otherwise shows it in place of the
 * first example. This script therefore saves the examples first.
 */
function renderTabScript(queries: readonly string[]): string {
  const tabs = queries.map((query, index) => {
    const name = getOperationAST(parse(query))?.name?.value ?? '';
    const empty = { variables: null, headers: null, response: null };
    return { id: `example-${index}`, title: name, operationName: name, query, ...empty };
  });
  const state = JSON.stringify({ activeTabIndex: 0, tabs }).replaceAll('<', '\\u003c');
  return `<script>
  if (new URLSearchParams(location.search).get('query') && !localStorage.getItem('graphiql:tabState'))
    localStorage.setItem('graphiql:tabState', JSON.stringify(${state}));
</script>`;
}

async function renderPage(example: GraphiqlExample, endpoint: string): Promise<Page> {
  // The module is 9 MB, so it is loaded on demand.
  const { renderGraphiQL } = await import('@graphql-yoga/render-graphiql');
  const queries = createGraphiqlTabs(example);
  const head = [headerStyle, example.demoInputs ? demoScript : '', renderTabScript(queries)].join('');
  const html = renderGraphiQL({
    title: 'Template Hub',
    endpoint,
    subscriptionsProtocol: 'GRAPHQL_SSE',
    defaultTabs: queries.map((query) => ({ query })),
    shouldPersistHeaders: false,
  }).replace('</head>', () => `${head}</head>`);
  return { body: Buffer.from(html), policy: buildContentSecurityPolicy(html) };
}

/**
 * Builds a policy that allows only the page's own scripts, embedded assets and same-origin requests. The
 * editor also needs inline styles and workers.
 */
function buildContentSecurityPolicy(html: string): string {
  const scripts = Array.from(html.matchAll(/<script>([^]*?)<\/script>/g), ([, script = '']) => script);
  const allowed = scripts.map((script) => `'sha256-${hash('sha256', script, 'base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${allowed.join(' ')}`,
    "style-src 'unsafe-inline'",
    "connect-src 'self'",
    'img-src data:',
    'font-src data:',
    'worker-src data: blob:',
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}
