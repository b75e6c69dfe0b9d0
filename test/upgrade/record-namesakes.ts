/**
 * Recorded `test/data/releases/namesakes-0.8.0`. To repeat that, copy this file and `namesake-site.ts` into a checkout
 * of 0.8.0, and run it there.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openNamesakeSite } from '../features/placements/support/namesake-site.ts';
import { dumpDatabase } from './support/dump.ts';

const site = await openNamesakeSite();
await site.make(500, 'first', { name: 'manual' });
await site.make(511, 'ours', { name: 'later' });
await site.make(521, 'ours', { name: 'together' });
await site.make(520, 'tenant', { name: 'together', node: 'pve2' });
await site.setPool('tenant', [520]);
await site.settle(3);
await site.make(501, 'second', { name: 'manual', node: 'pve2' });
await site.make(510, 'tenant', { name: 'later', node: 'pve2' });
await site.setPool('tenant', [510, 520]);
await site.settle(24);
await site.hub.mutate('createClass', { name: 'linux', clusterId: 'lab', sourceVmid: 500, students: 1 });
await site.hub.stop();

const target = join(import.meta.dirname, '..', 'data', 'releases', 'namesakes-0.8.0');
const file = join(target, 'hub.db');
const state = { now: site.clock.now(), world: site.simulator.snapshot() };
mkdirSync(target, { recursive: true });
await site.hub.backUp();
writeFileSync(file, (await site.hub.readFiles()).database);
writeFileSync(join(target, 'sqlite.sql'), dumpDatabase(`file:${file}`));
writeFileSync(join(target, 'sqlite.json'), `${JSON.stringify(state)}\n`);
rmSync(file);
await site.hub.close();
