import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Matches the start of the operation with this name. */
export const matchOperation = (name: string) => new RegExp(`(query|mutation|subscription)\\s${name}\\b`);

/** Reads what GraphiQL has saved in the browser. */
export const readSaved = (page: Page, key: 'query' | 'tabState') =>
  page.evaluate((name) => localStorage.getItem(`graphiql:${name}`) ?? '', key);

/**
 * Clicks a GraphiQL tab once and executes its operation. Do not install Playwright's clock in the page: it hides
 * the bug that makes tabs jump away from the first click.
 */
export async function executeTab(page: Page, name: string): Promise<void> {
  await page.locator('.graphiql-query-editor .view-line').first().waitFor();
  const readActive = () => page.locator('.graphiql-tab-active').innerText();
  const previous = await readActive();
  await page.locator('.graphiql-tab-button', { hasText: name }).click();
  await expect.poll(readActive).toBe(name);
  // GraphiQL parses and saves a changed document after a delay.
  if (previous !== name) await expect.poll(() => readSaved(page, 'query')).toMatch(matchOperation(name));
  await page.locator('.graphiql-execute-button').click();
}
