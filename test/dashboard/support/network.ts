/** Makes the requests of a page fail. */
import type { Page, Route } from 'playwright-core';
import { onTestFinished } from 'vitest';

/** Handles the requests to `url` until the test ends. The handler then still finishes those that it has begun. */
export async function intercept(
  page: Page,
  url: string | RegExp,
  handle: (route: Route) => Promise<void>,
): Promise<void> {
  await page.route(url, handle);
  onTestFinished(() => page.unrouteAll({ behavior: 'wait' }));
}

/**
 * Fails the requests to `url` before they reach the server.
 *
 * @returns A function that lets later requests through.
 */
export async function cutRequests(page: Page, url: string): Promise<() => void> {
  let isCut = true;
  await intercept(page, url, (route) => (isCut ? route.abort() : route.fallback()));
  return () => {
    isCut = false;
  };
}

/** Lets the next request of a mutation reach the server, and drops the response. Previews are not affected. */
export async function loseNextResponse(page: Page, mutation: string): Promise<void> {
  let isLost = false;
  await intercept(page, '**/graphql', async (route) => {
    const body = route.request().postData() ?? '';
    if (isLost || !body.includes(`${mutation}(`) || body.includes('"dryRun":true')) return route.fallback();
    isLost = true;
    await route.fetch();
    return route.abort();
  });
}
