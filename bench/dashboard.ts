/**
 * `npm run -s bench -- dashboard`: measures the dashboard with 3 clusters of 16 nodes and 60 templates each,
 * during 48 concurrent copies. The simulator runs at ten times real speed, so 30 minutes of changes take
 * three minutes. A run is open for a sixth of that time, and the home page with its matrix for the rest.
 * Requires Chromium on the PATH or in CHROMIUM.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { z } from 'zod';
import { openBrowser } from '../test/browser/open-browser.ts';
import { buildLocalCluster } from './busy/world.ts';
import { watchPage } from './dashboard/watch-page.ts';
import { startProgram, waitFor, type Program } from './support/processes.ts';

const minutesOfChanges = 30;
const speed = 10;
const concurrency = 16;
const port = 18_124;
const url = `http://127.0.0.1:${port}`;

const figuresSchema = z.object({
  firstTable: z.number(),
  updates: z.array(z.number()).min(1),
  longTasks: z.array(z.object({ path: z.string(), startTime: z.number(), duration: z.number() })),
});

const folder = mkdtempSync(join(tmpdir(), 'template-hub-dashboard-'));
const programs: Program[] = [];
try {
  await startHub();
  await waitFor(copiesAreMoving);
  const { firstTable, updates, longTasks, heap } = await measurePage();
  const update = updates.toSorted((a, b) => a - b)[Math.floor(updates.length * 0.95)] ?? NaN;
  const long = longTasks.filter(({ duration }) => duration > 100);
  for (const { path, startTime, duration } of long)
    print(`${path}: a task of ${duration} ms started after ${Math.round(startTime)} ms`);
  print(`${updates.length} updates; update_ms is the 95th percentile, long_tasks counts tasks over 100 ms`);
  print(
    `DASHBOARD first_table_ms=${Math.round(firstTable)} update_ms=${Math.round(update)} long_tasks=${long.length} heap_mb=${Math.round(heap / 1e6)}`,
  );
} finally {
  for (const program of programs.toReversed()) await program.stop();
  rmSync(folder, { recursive: true });
}

async function startHub(): Promise<void> {
  const clusters = ['north', 'south', 'west'].map((id) =>
    buildLocalCluster(id, { nodes: 16, templates: 60 }),
  );
  writeFileSync(join(folder, 'world.json'), JSON.stringify({ clusters }));
  const file = join(folder, 'clusters.json');
  const simulator = ['simulator', '--world', 'world.json', '--speed', String(speed)];
  programs.push(startProgram(folder, [...simulator, '--write-clusters', 'clusters.json']));
  await waitFor(async () => existsSync(file) || undefined);
  const limits = {
    perCluster: concurrency,
    perSource: concurrency,
    perStorage: concurrency,
    perTarget: 1,
  };
  const entries = z.array(z.looseObject({})).parse(JSON.parse(readFileSync(file, 'utf8')));
  writeFileSync(file, JSON.stringify(entries.map((entry) => ({ ...entry, replication: { limits } }))));
  const variables = {
    PORT: String(port),
    DATABASE_URL: `file:${join(folder, 'hub.db')}`,
    CLUSTERS_FILE: file,
  };
  programs.push(startProgram(folder, ['serve'], { ...variables, LOG_LEVEL: 'warn' }));
}

async function copiesAreMoving(): Promise<true | undefined> {
  const query = '{ placementCounts { status count } }';
  const response = await fetch(`${url}/graphql?${new URLSearchParams({ query })}`);
  const counted = z.array(z.object({ status: z.string(), count: z.int() }));
  const { data } = z.object({ data: z.object({ placementCounts: counted }) }).parse(await response.json());
  const moving = data.placementCounts.filter(({ status }) => status === 'IN_PROGRESS');
  return moving.reduce((sum, { count }) => sum + count, 0) >= 3 * concurrency || undefined;
}

async function measurePage() {
  const browser = await openBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
    await page.addInitScript(watchPage);
    await page.goto(`${url}/`);
    await page.locator('.matrix tbody tr').first().waitFor();
    const durationMs = (minutesOfChanges * 60_000) / speed;
    await setTimeout((durationMs * 5) / 6);
    // A reload would discard the measurements.
    await page.evaluate(() => {
      history.pushState(null, '', '/runs/1');
      dispatchEvent(new PopStateEvent('popstate'));
    });
    await setTimeout(durationMs / 6);
    const figures = figuresSchema.parse(await page.evaluate(() => Reflect.get(window, 'figures')));
    const tools = await page.context().newCDPSession(page);
    await tools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await tools.send('Runtime.getHeapUsage');
    return { ...figures, heap: usedSize };
  } finally {
    await browser.close();
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
