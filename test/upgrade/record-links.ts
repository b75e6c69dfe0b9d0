/** Recorded `test/data/releases/links-0.12.0`. To repeat that, copy this folder into a checkout of 0.12.0, and run it there. */
import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openNamesakeSite } from '../features/placements/support/namesake-site.ts';
import { dumpDatabase } from './support/dump.ts';
import {
  earlyTargets,
  lateTargets,
  release,
  rename,
  sources,
  type RecordedTemplate,
} from './support/links.ts';

const site = await openNamesakeSite({ moreLabNodes: [], moreEdgeNodes: ['edge2'] });
const { hub, simulator, clock } = site;
const target = join(import.meta.dirname, '..', 'data', 'releases', release);

async function make(templates: readonly RecordedTemplate[]): Promise<void> {
  for (const { cluster, vmid, name, image, type } of templates) {
    const ctime = Math.floor(clock.now() / 1000);
    const uuid = `${String(vmid).padStart(8, '0')}-0000-4000-9000-${String(ctime).padStart(12, '0')}`;
    const config: Record<string, string> =
      type === 'lxc' ? { unprivileged: '1' } : { smbios1: `uuid=${uuid}`, meta: `ctime=${ctime}` };
    const disks = [{ key: type === 'lxc' ? 'rootfs' : 'scsi0', storage: 'data', size: '64M', image }];
    const node = cluster === 'lab' ? 'pve1' : 'edge1';
    const guest = { vmid, name, type, node, template: true, config, disks };
    await simulator.control({ do: 'add-guest', cluster, guest });
  }
}

async function remove(templates: readonly RecordedTemplate[]): Promise<void> {
  for (const { cluster, vmid } of templates)
    await simulator.control({ do: 'remove-guest', cluster, vmid, task: true });
}

async function passDay(): Promise<void> {
  await hub.wait(400_000);
  await site.settle(24);
}

async function dump(): Promise<string> {
  const file = join(target, 'hub.db');
  await hub.backUp();
  writeFileSync(file, (await hub.readFiles()).database);
  const sql = dumpDatabase(`file:${file}`);
  rmSync(file);
  return sql;
}

async function isOutdated(name: string): Promise<boolean> {
  let count = 0;
  await hub.runCommand(async ({ context: { store } }) => {
    count = await store.prisma.template.count({ where: { name, state: 'OUTDATED' } });
  });
  return count > 0;
}

await make(Object.values(earlyTargets));
await passDay();
await make(Object.values(sources));
await passDay();
await make(Object.values(lateTargets));
await passDay();

await simulator.control(rename(sources.retired, 'ubuntu-old'));
await simulator.control(rename(sources.promoted, 'ubuntu'));
await simulator.control(rename(sources.stable, 'testing'));
await simulator.control(rename(sources.testing, 'stable'));
await remove([sources.tools, sources.web, sources.deleted]);
await remove([earlyTargets.db, earlyTargets.cache, earlyTargets.mail]);
await make([
  { ...sources.tools, image: 'tools-2' },
  { ...sources.web, image: 'web-2' },
]);
await passDay();
await simulator.control(rename(sources.cache, 'cache'));
await passDay();
await site.settle(9 * 24);

// 0.12.0 deletes the last replica of `db` a minute after it has found it outdated.
await simulator.control(rename(sources.db, 'db'));
while (!(await isOutdated('db-replica'))) await hub.wait(10_000);
await hub.stop();
assert(site.listGuests().some(({ image }) => image === earlyTargets.db.image));

mkdirSync(target, { recursive: true });
const state = { now: clock.now(), world: simulator.snapshot() };
writeFileSync(join(target, 'sqlite.sql'), await dump());
writeFileSync(join(target, 'sqlite.json'), `${JSON.stringify(state)}\n`);

await hub.start();
assert.equal(await hub.mutate('pauseLink', { fromClusterId: 'lab', toClusterId: 'edge' }), undefined);
await hub.stop();
const [row] = /INTO link_states .*\n/.exec(await dump()) ?? [];
assert(row);
writeFileSync(join(target, 'pause.sql'), `REPLACE ${row}`);
await hub.close();
