import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Injects axe through DevTools, because the Content Security Policy blocks script tags. A reload removes it. */
export async function installAxe(page: Page): Promise<void> {
  await page.evaluate(axe);
}

/** Returns the page's axe violations in light and dark mode. Requires `installAxe`. */
export async function checkColorSchemes(page: Page): Promise<string[]> {
  await page.emulateMedia({ colorScheme: 'light' });
  const light = await runAxe(page, {});
  await page.emulateMedia({ colorScheme: 'dark' });
  // Dark mode changes only colors, so the other rules need no second run.
  const colorRules = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };
  const dark = await runAxe(page, { runOnly: colorRules });
  return [...light.map((finding) => `light: ${finding}`), ...dark.map((finding) => `dark: ${finding}`)];
}

/** Runs axe and returns the rule, element and suggested fix of each violation. */
async function runAxe(page: Page, options: object): Promise<string[]> {
  const provided = JSON.stringify({ resultTypes: ['violations'], ...options });
  const found: unknown =
    await page.evaluate(`axe.run(${provided}).then(({ violations }) => violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => [id, target.join(' '), failureSummary].join(': '))))`);
  return Array.isArray(found) ? found.map(String) : [`Unexpected axe result: ${String(found)}`];
}
