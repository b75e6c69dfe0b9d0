/**
 * Takes the README's pictures of the dashboard, from a demo that is copying: `npm run -s pictures`. Wants Chromium
 * (CHROMIUM, or on the PATH).
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openBrowser } from '../test/browser/open-browser.ts';

const root = join(import.meta.dirname, '..');
const port = '18081';
const url = `http://127.0.0.1:${port}`;
const folder = mkdtempSync(join(tmpdir(), 'template-hub-pictures-'));
const command = [join(root, 'src', 'cli', 'main.ts'), 'demo', '--port', port, '--folder', folder];
const demo = spawn(process.execPath, command, { stdio: 'ignore' });
const browser = await openBrowser();
try {
  await waitForServer();
  for (const colorScheme of ['light', 'dark'] as const) {
    const context = await browser.newContext({
      colorScheme,
      viewport: { width: 1180, height: 470 },
      deviceScaleFactor: 1.5,
    });
    const page = await context.newPage();
    await page.goto(`${url}/templates`);
    // Copies under way beside some that are there show what the page is for.
    await page.locator('.place.look-PRESENT').nth(1).waitFor({ timeout: 60_000 });
    await sleep(1000);
    await page.screenshot({ path: join(root, 'docs', `dashboard-${colorScheme}.png`) });
    await context.close();
  }
} finally {
  await browser.close();
  demo.kill('SIGTERM');
  await new Promise((resolve) => demo.once('exit', resolve));
  rmSync(folder, { recursive: true, force: true });
}

async function waitForServer(): Promise<void> {
  for (let tries = 0; tries < 100; tries += 1) {
    const isThere = await fetch(`${url}/livez`).then(
      ({ ok }) => ok,
      () => false,
    );
    if (isThere) return;
    await sleep(200);
  }
  throw new Error('the demo does not answer');
}
