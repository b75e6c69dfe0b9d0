/**
 * Measures every feature through each interface, on a small and a large inventory: `npm run -s bench -- breadth
 * [--seed 1] [--only <pattern>] [--rounds 1] [--package <folder>]`. `--only` is a regular expression for the names of
 * rows, such as `^cli` or `class|family`. With several rounds, each figure is their median. `--package` names an
 * installed package to use for the command and the library, instead of packing this checkout. The dashboard's rows
 * need Chromium on the PATH or in CHROMIUM. docs/development/benchmarks.md explains the results.
 */
import { mkdtempDisposableSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Browser } from 'playwright-core';
import { z } from 'zod';
import { packTarball, writeApplication } from '../scripts/package/application.ts';
import { describeError } from '../src/lib/hub-error.ts';
import { openBrowser } from '../test/browser/open-browser.ts';
import { listMeasurements, type Measurement, type Tools } from './breadth/measurements.ts';
import { measureNode } from './breadth/meters/process.ts';
import { populate } from './breadth/populate.ts';
import { formatResult, formatTable, type Row } from './breadth/report.ts';
import { drawShape, type Shape } from './breadth/shape.ts';
import { openSite, type Site } from './breadth/site.ts';
import { print } from './scale/rounds.ts';
import { medianCost, type Cost } from './support/cost.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
    rounds: { type: 'string', default: '1' },
    package: { type: 'string' },
  },
});
const { seed, rounds } = z
  .object({ seed: z.coerce.number().int(), rounds: z.coerce.number().int().positive() })
  .parse(values);
const [smallShape, largeShape] = [drawShape('small', seed), drawShape('large', seed)];
const pattern = new RegExp(values.only);
const selected = listMeasurements(largeShape.subjects).filter((row) =>
  pattern.test(`${row.interface} ${row.name}`),
);
if (selected.length === 0) throw new Error(`No row matches ${values.only}`);

await using resources = new AsyncDisposableStack();
const { path: folder } = resources.use(mkdtempDisposableSync(join(tmpdir(), 'template-hub-breadth-')));
// Packing rebuilds the files that the servers load, so it comes first.
const application = selected.some((row) => ['cli', 'library'].includes(row.interface)) ? install() : '';
let browser: Promise<Browser> | undefined;
const tools: Tools = {
  application,
  getBrowser: () => (browser ??= openBrowser().then((opened) => resources.use(opened))),
};

print(`Preparing both inventories. The large one has ${largeShape.nodes.length} nodes`);
const [small, large] = [await open(smallShape), await open(largeShape)];
await Promise.all([populate(small), populate(large)]);

print(`Measuring ${selected.length} rows`);
const nodeMs = await measureNode(folder);
const rows: Row[] = [];
for (const measurement of selected) {
  const { interface: kind, name } = measurement;
  try {
    rows.push({
      interface: kind,
      name,
      small: await measure(small, measurement),
      large: await measure(large, measurement),
    });
  } catch (error) {
    print(`${kind} ${name} failed: ${describeError(error)}`);
    process.exitCode = 1;
  }
}
process.stdout.write(`${formatTable(rows, nodeMs).join('\n')}\n`);
if (rows.length === selected.length) process.stdout.write(`${formatResult(rows, nodeMs)}\n`);

/** Returns the folder of the installed package. */
function install(): string {
  if (values.package !== undefined) return resolve(values.package);
  const target = join(folder, 'application');
  writeApplication(packTarball(folder), target);
  return target;
}

async function open(shape: Shape): Promise<Site> {
  return resources.use(await openSite(shape, mkdtempSync(join(folder, 'site-'))));
}

async function measure(site: Site, measurement: Measurement): Promise<Cost> {
  const costs: Cost[] = [];
  while (costs.length < rounds) {
    await site.waitUntilIdle();
    costs.push(await measurement.measure(site, tools));
  }
  return medianCost(costs);
}
