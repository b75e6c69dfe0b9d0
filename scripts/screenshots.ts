/**
 * `npm run -s pictures`: replicates a simulated cluster and takes the README's dashboard screenshots. Requires
 * Chromium on the PATH or in CHROMIUM.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { openBrowser } from '../test/browser/open-browser.ts';

const root = join(import.meta.dirname, '..');
const folder = mkdtempSync(join(tmpdir(), 'template-hub-pictures-'));
const clustersFile = join(folder, 'clusters.json');
const token = randomUUID();
const children: ChildProcess[] = [];
const browser = await openBrowser();
try {
  const mirror = await start(
    'simulator --world demo --speed 50 --write-clusters clusters.json',
    /mirror +(\S+)/,
  );
  // The picture has room for one cluster.
  const clusters = z
    .array(z.unknown())
    .parse(JSON.parse(readFileSync(clustersFile, 'utf8')))
    .slice(0, 1);
  const families = [{ name: 'debian-13', source: { image: 'debian-13', cluster: 'alpha', mirror } }];
  writeFileSync(clustersFile, JSON.stringify({ clusters, families }));
  const url = await start('serve --port 0', /(http:\/\/127\.0\.0\.1:\d+)/);

  const page = await browser.newPage({
    viewport: { width: 1400, height: 620 },
    deviceScaleFactor: 1.5,
    extraHTTPHeaders: { authorization: `Bearer ${token}` },
  });
  page.setDefaultTimeout(180_000);
  await page.goto(`${url}/templates`);
  await page.getByText('3 of 3').nth(3).waitFor();
  await page.getByRole('grid').getByText('latest').waitFor();
  await page.getByRole('link', { name: 'debian-13', exact: true }).waitFor();
  await page.getByText(/\d+ runs?\b/).waitFor({ state: 'hidden' });
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.reload();
    await page.getByText('3 of 3').nth(3).waitFor();
    await page.getByText('Online', { exact: true }).waitFor();
    await page.getByText('Live', { exact: true }).waitFor();
    await page.screenshot({ path: join(root, 'docs', `dashboard-${colorScheme}.png`) });
  }
} finally {
  await browser.close();
  for (const child of children.toReversed()) if (child.kill('SIGTERM')) await once(child, 'exit');
  rmSync(folder, { recursive: true, force: true });
}

/** Starts a command and returns the first group of the first output line that matches `pattern`. */
async function start(command: string, pattern: RegExp): Promise<string> {
  const child = spawn(process.execPath, [join(root, 'src', 'cli', 'main.ts'), ...command.split(' ')], {
    cwd: folder,
    env: { PATH: process.env['PATH'], API_TOKEN: token },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.push(child);
  for await (const line of createInterface(child.stdout)) {
    const match = pattern.exec(line)?.[1];
    if (match !== undefined) return match;
  }
  throw new Error(`"template-hub ${command}" ended before it printed its address`);
}
