/** Path of the liveness probe, which does not query the database. */
export const livePath = '/livez';

/** Path of the readiness probe, which checks the database. */
export const readyPath = '/readyz';

/** Paths that require no authentication: the health probes and the login and logout routes. */
const publicPaths: ReadonlySet<string> = new Set([
  livePath,
  readyPath,
  '/auth/login',
  '/auth/callback',
  '/auth/logout',
]);

/** Checks whether a URL is served without authentication. */
export function isPublicPath(url: string): boolean {
  return isDashboardUrl(url) || publicPaths.has(url.startsWith('/auth/') ? url.replace(/\?.*$/s, '') : url);
}

/** Read-only routes for scripts and monitors that send no token: the legacy API, the probes and the metrics. */
const loopbackRoutes: ReadonlySet<string | undefined> = new Set([
  '/api/templates',
  '/api/templates/by-name/:name',
  '/api/templates/nodes',
  '/api/templates/stats',
  livePath,
  readyPath,
  '/health',
  '/health/live',
  '/health/ready',
  '/metrics',
]);

/** Checks whether every local user may use a route pattern while authentication is off. */
export function isOpenOnLoopback(route: string | undefined): boolean {
  return loopbackRoutes.has(route);
}

/** Returns whether a path is meant for programs. Its errors stay JSON, because some clients also accept HTML. */
export function isProgramPath(path: string): boolean {
  return /^\/(?:api|graphql|health|livez|readyz|metrics|openapi\.json|auth\/session)(?:\/|$)/.test(path);
}

/** URL prefix of the dashboard's static files. */
export const assetsPath = '/assets/';

/** Top-level client-side routes of the dashboard. The server returns `index.html` for each. */
export const dashboardPages = [
  'templates',
  'runs',
  'clusters',
  'families',
  'links',
  'classes',
  'changes',
  'settings',
] as const;

const dashboardPagePattern = new RegExp(`^/(?:(?:${dashboardPages.join('|')})(?:/[^?]*)?)?(?:\\?.*)?$`, 's');

/**
 * Returns whether a URL is a dashboard page or asset. These static files need no authentication, because the
 * dashboard loads all data through the API.
 */
function isDashboardUrl(url: string): boolean {
  return url.startsWith(assetsPath) || dashboardPagePattern.test(url);
}

/** A low-cardinality route label for metrics and traces. */
export type RouteClass = 'graphql' | 'rest' | 'probe' | 'metrics' | 'page' | 'none';

/** Classifies a route pattern. Returns `none` if no route matched. */
export function classifyRoute(route: string | undefined): RouteClass {
  if (route === undefined) return 'none';
  if (route === '/graphql') return 'graphql';
  if (route === '/metrics') return 'metrics';
  if (route.startsWith('/api/')) return 'rest';
  return /^\/(?:livez|readyz|health)(?:\/|$)/.test(route) ? 'probe' : 'page';
}

/** Splits a request URL into its undecoded path and its query parameters. */
export function splitUrl(url: string): { readonly path: string; readonly query: URLSearchParams } {
  const at = url.indexOf('?');
  if (at < 0) return { path: url, query: new URLSearchParams() };
  return { path: url.slice(0, at), query: new URLSearchParams(url.slice(at + 1)) };
}
