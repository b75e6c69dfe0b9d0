/** Measures the first paint of a dashboard page: the CPU time of the server and of the page's main thread. */
import type { Browser } from 'playwright-core';
import type { Cost } from '../../support/cost.ts';
import type { PageCase } from '../cases/dashboard.ts';
import { credentials, type Site } from '../site.ts';

/** Loads a page with an empty browser cache, until its content is shown. */
export async function measurePage(site: Site, browser: Browser, { path, expected }: PageCase): Promise<Cost> {
  await using context = await browser.newContext({
    baseURL: site.server.url,
    viewport: { width: 1400, height: 900 },
  });
  await context.request.post('/auth/session', { headers: credentials, failOnStatusCode: true });
  const page = await context.newPage();
  const tools = await context.newCDPSession(page);
  await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.addInitScript(watchContent, expected);
  site.invalidate();
  const server = await site.server.measure(async () => {
    await page.goto(path, { waitUntil: 'commit' });
    await page.waitForFunction(() => Reflect.get(window, 'isPainted'));
  });
  const { metrics } = await tools.send('Performance.getMetrics');
  const errors = await page.locator('[role=alert].bad').allTextContents();
  if (errors.length > 0) throw new Error(`The page shows an error: ${errors.join(' ')}`);
  const seconds = metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN;
  return { ...server, cpuMs: server.cpuMs + seconds * 1000 };
}

/** Sets `isPainted` after the frame that shows the text. This function runs in the browser, without its outer scope. */
function watchContent(expected: string): void {
  const observer = new MutationObserver(() => {
    if (!document.querySelector('main')?.textContent.includes(expected)) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => Reflect.set(window, 'isPainted', true)));
  });
  observer.observe(document, { childList: true, characterData: true, subtree: true });
}
