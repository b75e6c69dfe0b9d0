/** Records this version's upgrade fixtures in `test/data/releases/<version>/`. See docs/development/testing.md. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { readWorld } from '../../src/simulator/world/schema.ts';
import { createTempFolder } from '../cli/support.ts';
import { startMirror } from '../features/builds/support/mirror.ts';
import { driveUntil } from '../support/environment/drive-until.ts';
import { startPostgres } from '../support/postgres.ts';
import { startReceiver } from '../webhooks/support/receiver.ts';
import { dumpDatabase } from './support/dump.ts';
import { family, openSite, webhookSecret, type Site } from './support/site.ts';

const token = 'hub@pve!hub=00000000-0000-4000-8000-0000000000a1';
const clustersFile = {
  clusters: [
    { id: 'lab', host: '127.0.1.1', token },
    { id: 'edge', host: '127.0.2.1', token },
  ],
  links: [
    {
      from: 'lab',
      to: 'edge',
      token: 'hub@pve!link=00000000-0000-4000-8000-0000000000b1',
      fingerprint: 'ED'.repeat(32),
      templates: { include: { names: ['debian*'] } },
    },
  ],
  families: [
    {
      name: 'alpine',
      originals: { names: ['alpine-*'] },
      version: { pattern: 'alpine-(?<version>.+)', order: 'NUMBER' },
    },
  ],
};

/** Builds three images, promotes the first two to `stable` in turn, and revokes the third. */
async function releaseImages(site: Site, mirror: string): Promise<void> {
  const definition = {
    name: family,
    source: { image: 'debian-13', cluster: 'lab', mirror, diskGiB: 4, options: { ciuser: 'admin' } },
    aliases: { latest: 'debian-latest', stable: 'debian-stable' },
    keep: { versions: 5 },
  };
  const { families } = site.hub.services;
  assert(families);
  for (const number of [1, 2, 3]) {
    await site.publish(number);
    if (number === 1) await site.drive(families.save({ family: definition, dryRun: false }));
    await site.apply('buildFamily', { family });
    await site.apply('replicate', {});
    const version = await site.findVersion(number);
    if (number < 3) await site.apply('promoteVersion', { family, version, channel: 'stable' });
    else await site.apply('revokeVersion', { family, version, reason: 'Vulnerable' });
  }
}

async function administer(site: Site): Promise<void> {
  const clusterId = 'lab';
  await site.send('createToken', {
    name: 'ci',
    role: 'OPERATOR',
    clusterIds: [clusterId],
    expiresAt: new Date(site.clock.now() + 86_400_000).toISOString(),
  });
  await site.send('setReplicationPolicy', { clusterId, policy: { reservePercent: 5 } });
  await site.send('createClass', {
    clusterId,
    name: 'Linux',
    source: `${family}@stable`,
    roster: 'Ada\nBen',
  });
  await site.apply('deployClass', { classId: 1, idempotencyKey: 'deployment' });
  for (const { key } of await site.listProblems()) await site.send('acknowledgeProblem', { key });
}

/** Builds a fourth image, and kills the server while a copy migrates. Proxmox then finishes its tasks. */
async function interruptCopy({ publish, send, simulator, clock, lifetime, drive }: Site): Promise<void> {
  const isMigrating = () =>
    simulator
      .state()
      .clusters.some(({ tasks }) =>
        tasks.some(({ type, status }) => type === 'qmigrate' && status === 'running'),
      );
  await publish(4);
  await send('buildFamily', { family });
  await driveUntil(clock, [lifetime], { promise: clock.sleep(3_600_000), over: isMigrating });
  assert(isMigrating());
  lifetime.kill();
  await drive(simulator.control({ do: 'wait-all-tasks' }));
}

async function record(provider: string, databaseUrl: string, folder: string): Promise<void> {
  const [mirror, receiver] = [await startMirror(), await startReceiver()];
  const world = await readWorld(join(import.meta.dirname, 'support', 'world.yaml'));
  const site = await openSite({ folder, databaseUrl, world, clustersFile, mirror, now: Date.now() });
  await site.send('createWebhook', { url: receiver.url, secret: webhookSecret });
  await site.drive(site.hub.start());
  await site.settle();
  await releaseImages(site, mirror.url);
  await administer(site);
  // The last deliveries stay pending.
  receiver.react = () => 503;
  await interruptCopy(site);
  for (const line of site.errors) process.stderr.write(line);

  const target = join(import.meta.dirname, '..', 'data', 'releases', manifest.version);
  const state = {
    now: site.clock.now(),
    mirrorUrl: mirror.url,
    clustersFile,
    world: site.simulator.snapshot(),
  };
  mkdirSync(target, { recursive: true });
  writeFileSync(join(target, `${provider}.sql`), dumpDatabase(databaseUrl));
  writeFileSync(join(target, `${provider}.json`), `${JSON.stringify(state)}\n`);
  process.stdout.write(`Recorded ${join(target, provider)}.{sql,json}\n`);
}

const temporary = createTempFolder();
const postgres = await startPostgres();
try {
  await record('sqlite', `file:${join(temporary.folder, 'hub.db')}`, temporary.folder);
  await record('postgresql', await postgres.createDatabase('hub'), temporary.folder);
} finally {
  await postgres.stop();
  temporary.remove();
}
// The killed servers never close their sockets.
process.exit();
