/** Recorded `test/data/releases/previous-images-0.10.0`. To repeat that, copy this file into a checkout of 0.10.0, and run it there. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openNamesakeSite } from '../features/placements/support/namesake-site.ts';
import { dumpDatabase } from './support/dump.ts';

const site = await openNamesakeSite();
for (const night of [1, 2, 3, 4]) {
  if (night > 1) await site.delete(500);
  await site.make(500, `night-${night}`, { name: 'nightly' });
  await site.settle(24);
}
await site.hub.stop();

const target = join(import.meta.dirname, '..', 'data', 'releases', 'previous-images-0.10.0');
const file = join(target, 'hub.db');
const state = { now: site.clock.now(), world: site.simulator.snapshot() };
mkdirSync(target, { recursive: true });
await site.hub.backUp();
writeFileSync(file, (await site.hub.readFiles()).database);
writeFileSync(join(target, 'sqlite.sql'), dumpDatabase(`file:${file}`));
writeFileSync(join(target, 'sqlite.json'), `${JSON.stringify(state)}\n`);
rmSync(file);
await site.hub.close();
