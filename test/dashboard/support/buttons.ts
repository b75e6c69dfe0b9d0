/**
 * Presses buttons by where they are. A dialog often repeats the name of the button that opens it, and appears a frame
 * after the click, so a position such as `last()` can select the wrong one.
 */
import type { Locator, Page } from 'playwright-core';

type Name = string | RegExp;

/** Presses a button outside the dialogs. If an empty list repeats a button of the header, presses the header's. */
export async function press(page: Page, name: Name): Promise<void> {
  const buttons = page.getByRole('button', { name, exact: true });
  await buttons.and(page.locator('button:not(dialog button)')).first().click();
}

export function findDialogButton(page: Page, name: Name): Locator {
  return page.getByRole('dialog').getByRole('button', { name, exact: true });
}

/** Presses a button of the dialog, once the dialog is open and the button is enabled. */
export async function pressInDialog(page: Page, name: Name): Promise<void> {
  await findDialogButton(page, name).click();
}

/** Presses a button of the dialog, and waits until the dialog has closed. */
export async function confirmDialog(page: Page, name: Name): Promise<void> {
  await pressInDialog(page, name);
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** Opens a menu, and presses one of its items. */
export async function chooseFromMenu(page: Page, menu: Name, item: Name): Promise<void> {
  await press(page, menu);
  await page.locator(':popover-open').getByRole('button', { name: item, exact: true }).click();
}
