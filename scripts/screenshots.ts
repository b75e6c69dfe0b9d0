/**
 * `npm run -s pictures`: takes the README's dashboard screenshots from the demo. Requires Chromium on the
 * PATH or in CHROMIUM.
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
const command = [join(root, 'src', 'cli', 'main.ts'), 'demo', '--port', port, '--data-dir', folder];
const demo = spawn(process.execPath, command, { stdio: 'ignore' });
const browser = await openBrowser();
try {
  await waitForServer();
  for (const colorScheme of ['light', 'dark'] as const) {
    const context = await browser.newContext({
      colorScheme,
      viewport: { width: 1280, height: 760 },
      deviceScaleFactor: 1.5,
    });
    const page = await context.newPage();
    await page.goto(`${url}/templates`);
    // Wait until the page shows both finished and running copies.
    await page.locator('.cell.state-PRESENT').nth(1).waitFor({ timeout: 60_000 });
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
    const isLive = await fetch(`${url}/livez`).then(
      ({ ok }) => ok,
      () => false,
    );
    if (isLive) return;
    await sleep(200);
  }
  throw new Error('The demo did not start within 20 seconds');
}
