import type { Page } from 'playwright-core';
import { expect } from 'vitest';

/** Clicks a GraphiQL tab once and executes its operation. The page's clock must be installed. */
export async function executeTab(page: Page, name: string): Promise<void> {
  // A person holds the button long enough for a tab to move away from the pointer.
  await page.locator('.graphiql-tab-button', { hasText: name }).click({ delay: 100 });
  const readDocument = () => page.locator('.graphiql-query-editor').innerText();
  await expect.poll(readDocument).toMatch(new RegExp(`(query|mutation|subscription)\\s${name}\\b`));
  // GraphiQL debounces parsing the document.
  await page.clock.runFor(2000);
  await page.locator('.graphiql-execute-button').click();
}
