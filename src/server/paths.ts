/** Asks nothing of the store. */
export const livePath = '/livez';

/** Readiness probe; checks the database. */
export const readyPath = '/readyz';

/** Routes that need no token: orchestrators are told the state and nothing else, and people sign in. */
const publicPaths: ReadonlySet<string> = new Set([
  livePath,
  readyPath,
  '/auth/login',
  '/auth/callback',
  '/auth/logout',
]);

/** Whether a request is answered whoever sends it. */
export function isPublicPath(url: string): boolean {
  return isDashboardUrl(url) || publicPaths.has(url.startsWith('/auth/') ? url.replace(/\?.*$/s, '') : url);
}

/** Where the dashboard's files are. */
export const assetsPath = '/assets/';

/** The first parts of its pages' paths: each is sent the same file, which shows what belongs there. */
export const dashboardPages = [
  'templates',
  'runs',
  'clusters',
  'families',
  'classes',
  'changes',
  'settings',
] as const;

const dashboardPagePattern = new RegExp(`^/(?:(?:${dashboardPages.join('|')})(?:/[^?]*)?)?(?:\\?.*)?$`, 's');

/** Whether a URL is a page or file of the dashboard. They hold no data: what they show, they ask for like any client. */
function isDashboardUrl(url: string): boolean {
  return url.startsWith(assetsPath) || dashboardPagePattern.test(url);
}

/** What a route is for: few words, so that figures can be added up by them. */
export type RouteClass = 'graphql' | 'rest' | 'probe' | 'metrics' | 'page' | 'none';

/** The class of a route by its pattern; `none` where there is no such route. Pure. */
export function classifyRoute(route: string | undefined): RouteClass {
  if (route === undefined) return 'none';
  if (route === '/graphql') return 'graphql';
  if (route === '/metrics') return 'metrics';
  if (route.startsWith('/api/')) return 'rest';
  return /^\/(?:livez|readyz|health)(?:\/|$)/.test(route) ? 'probe' : 'page';
}

/** The path of a request, not decoded, and what it asks for behind the question mark. */
export function splitUrl(url: string): { readonly path: string; readonly query: URLSearchParams } {
  const at = url.indexOf('?');
  if (at < 0) return { path: url, query: new URLSearchParams() };
  return { path: url.slice(0, at), query: new URLSearchParams(url.slice(at + 1)) };
}
