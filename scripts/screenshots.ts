/**
 * `npm run -s pictures`: replicates a simulated cluster and takes the documentation's dashboard screenshots. Requires
 * Chromium on the PATH or in CHROMIUM.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { WorldInput } from '../src/simulator/world/schema.ts';
import { openBrowser } from '../test/browser/open-browser.ts';

const templates = [
  { name: 'debian-13', node: 'pve1', size: '16G', ostype: 'l26' },
  { name: 'rocky-10', node: 'pve4', size: '24G', ostype: 'l26' },
  { name: 'ubuntu-24.04', node: 'pve1', size: '20G', ostype: 'l26' },
  { name: 'windows-11', node: 'pve1', size: '40G', ostype: 'win11' },
];
const cluster: WorldInput['clusters'][number] = {
  id: 'lab',
  name: 'lab',
  version: '9.3.1',
  nodes: Array.from({ length: 6 }, (_, index) => ({ name: `pve${index + 1}` })),
  storages: [{ id: 'local-lvm', type: 'lvmthin', content: ['images'], total: '500G', bandwidth: '400M' }],
  users: [{ id: 'root@pam', password: 'pictures' }],
  guests: templates.map(({ name, node, size, ostype }, index) => ({
    vmid: 9000 + index,
    name,
    node,
    template: true,
    config: { ostype },
    disks: [{ key: 'scsi0', storage: 'local-lvm', size, data: size }],
  })),
};

const root = join(import.meta.dirname, '..');
const folder = mkdtempSync(join(tmpdir(), 'template-hub-pictures-'));
const children: ChildProcess[] = [];
const browser = await openBrowser();
try {
  writeFileSync(join(folder, 'world.json'), JSON.stringify({ clusters: [cluster] }));
  await start('simulator --world world.json --speed 12 --write-clusters clusters.json', /mirror +(\S+)/);
  const url = await start('serve --port 0', /(http:\/\/127\.0\.0\.1:\d+)/);

  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, deviceScaleFactor: 1.5 });
  page.setDefaultTimeout(300_000);
  await page.goto(url);
  await page.locator('.cell.state-PRESENT').nth(7).waitFor();
  await page
    .getByRole('button', { name: /Migrating from pve\d, [5-7]\d %/ })
    .first()
    .waitFor();
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(root, 'docs', `dashboard-${colorScheme}.png`) });
  }
  await page.goto(`${url}/runs/1`);
  await page.locator('.page-header').getByText('Succeeded').waitFor();
  const timeline = page.getByRole('region', { name: 'Timeline' });
  // The largest template has the longest bars.
  await timeline.getByTitle('windows-11').first().click();
  await timeline.locator('.edge').first().waitFor();
  await timeline.screenshot({ path: join(root, 'docs', 'run-tree.png') });
} finally {
  await browser.close();
  for (const child of children.toReversed()) if (child.kill('SIGTERM')) await once(child, 'exit');
  rmSync(folder, { recursive: true, force: true });
}

/** Starts a command and returns the first group of the first output line that matches `pattern`. */
async function start(command: string, pattern: RegExp): Promise<string> {
  const child = spawn(process.execPath, [join(root, 'src', 'cli', 'main.ts'), ...command.split(' ')], {
    cwd: folder,
    env: { PATH: process.env['PATH'] },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.push(child);
  for await (const line of createInterface(child.stdout)) {
    const match = pattern.exec(line)?.[1];
    if (match !== undefined) return match;
  }
  throw new Error(`"template-hub ${command}" ended before it printed its address`);
}
