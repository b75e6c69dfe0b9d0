import { PassThrough } from 'node:stream';
import { expect, inject, onTestFinished, test } from 'vitest';
import { runDemo } from '../../src/cli/commands/demo/runner.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { openBrowser } from '../browser/open-browser.ts';
import { createTempFolder, createTestContext } from '../cli/support.ts';

test("the demo's first screen says that it is a demo, and shows a copy in progress without scrolling", async () => {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(inject('waitLimitMs'));

  const temp = createTempFolder();
  const address = Promise.withResolvers<string>();
  const stdout = new PassThrough({ encoding: 'utf8' }).on('data', (text: string) => {
    const [url] = /http:\/\/127\.0\.0\.1:\d+/.exec(text) ?? [];
    if (url) address.resolve(url);
  });
  const shutdown = new AbortController();
  const context = createTestContext({ folder: temp.folder, clock: systemClock });
  const ended = runDemo({ port: 0 }, { ...context, stdout, stderr: stdout, signal: shutdown.signal });
  ended.catch(address.reject);
  onTestFinished(async () => {
    shutdown.abort();
    await ended;
    temp.remove();
  });

  await page.goto(await address.promise);
  await page.locator('.headline').waitFor();
  const cell = page.locator('.cell.state-IN_PROGRESS', { hasText: 'from pve' }).first();
  expect(await cell.evaluate((element) => element.getBoundingClientRect().bottom + scrollY)).toBeLessThan(
    720,
  );
  expect(await page.locator('.top .demo').count()).toBe(1);
  expect(await page.locator('.auth-banner').count()).toBe(0);
});
