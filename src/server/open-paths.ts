import { isDashboardUrl } from './dashboard-paths.ts';

/** Asks nothing of the store. */
export const livePath = '/livez';

/** Readiness probe; checks the database. */
export const readyPath = '/readyz';

/** Routes that need no token: orchestrators are told the state and nothing else, and people sign in. */
const openPaths: ReadonlySet<string> = new Set([
  livePath,
  readyPath,
  '/auth/login',
  '/auth/callback',
  '/auth/logout',
]);

/** Whether a request is answered whoever sends it. */
export function isOpenPath(url: string): boolean {
  return isDashboardUrl(url) || openPaths.has(url.startsWith('/auth/') ? url.replace(/\?.*$/s, '') : url);
}
