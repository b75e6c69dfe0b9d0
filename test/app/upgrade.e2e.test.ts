import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { createSilentLogger, createTemplateHub, loadConfig } from '../../src/index.ts';
import { startSimulator } from '../../src/simulator/simulator.ts';
import { readWorld } from '../../src/simulator/world/schema.ts';
import { createTestConfig } from '../support/config.ts';
import { startIdleClock } from '../support/idle-clock.ts';
/**
 * Upgrades a database that version 0.1.0 (commit a03b730) wrote while six runs were in progress, each on its own cluster.
 *
 * `database.sql` is an unedited dump, taken while that version held its leases and waited for a Proxmox task in every
 * run. `world.json` is the simulator's snapshot 30 seconds later, when those tasks had finished.
 */
import { withLowVmids } from '../support/low-vmids.ts';

const fixtures = join(import.meta.dirname, '..', 'data', 'upgrade-0.1.0');
const upgradeTime = Date.parse('2026-12-25T03:20:00Z');
const token = 'root@pam!hub=00000000-0000-0000-0000-000000000000';

test('an upgraded server finishes the runs that version 0.1.0 started', async () => {
  const { hub, simulator } = await openUpgradedHub();
  const { replicationRun: runs, replicationStep: steps, template: templates } = hub.store.prisma;
  const interrupted = await steps.findMany({
    where: { phase: { not: 'PLANNED' } },
    orderBy: { clusterId: 'asc' },
  });
  expect(interrupted).toMatchObject([
    { clusterId: 'class', kind: 'CLASS_BASE', phase: 'CLONING' },
    { clusterId: 'cloning', kind: 'REPLICA', phase: 'CLONING', upid: expect.any(String) },
    { clusterId: 'converting', kind: 'REPLICA', phase: 'CONVERTING' },
    { clusterId: 'migrating', kind: 'REPLICA', phase: 'MIGRATING' },
    { clusterId: 'source', kind: 'TRANSFER', phase: 'MIGRATING' },
    // Proxmox accepted this clone request, but the response never arrived.
    { clusterId: 'unacknowledged', kind: 'REPLICA', phase: 'CLONING', upid: null },
  ]);

  await hub.start();
  await expect.poll(() => runs.count({ where: { status: { not: 'FINISHED' } } })).toBe(0);

  expect(await steps.findMany({ where: { phase: { not: 'DONE' } } })).toEqual([]);
  expect(
    await runs.count({ where: { id: { in: interrupted.map(({ runId }) => runId) }, outcome: 'SUCCEEDED' } }),
  ).toBe(6);
  // The counters start at zero when the simulator loads the snapshot.
  const clusters = simulator.state().clusters.map(({ id, guests, counts }) => ({
    id,
    templates: guests
      .filter(({ template }) => template)
      .map(({ node, vmid }) => `${node}/${vmid}`)
      .toSorted(),
    machines: guests.filter(({ template }) => !template).length,
    locked: guests.filter(({ lock }) => lock).length,
    ...counts,
  }));
  const idle = { machines: 0, locked: 0, clones: 0, migrations: 0, arrivals: 0, deletions: 0 };
  const replicated = { ...idle, templates: ['pve1/9000', 'pve2/100'] };
  expect(clusters).toMatchObject([
    { id: 'cloning', ...replicated, migrations: 1 },
    { id: 'unacknowledged', ...replicated, migrations: 1 },
    { id: 'migrating', ...replicated },
    { id: 'converting', ...replicated, conversions: 0 },
    // The teacher VM and two student VMs had not been cloned yet.
    { id: 'class', ...idle, templates: ['pve1/10000', 'pve1/9000'], machines: 3, clones: 3 },
    { id: 'source', ...idle, templates: ['pve1/9000'] },
    { id: 'target', ...idle, templates: ['pve1/100'] },
  ]);
  expect(await templates.count()).toBe(clusters.flatMap((cluster) => cluster.templates).length);
});

/** Restores both fixtures and opens the application, which migrates the database. */
async function openUpgradedHub() {
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-upgrade-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, 'hub.db');
  new Database(file).exec(readFileSync(join(fixtures, 'database.sql'), 'utf8')).close();

  const { clock, stop } = startIdleClock(upgradeTime);
  onTestFinished(stop);
  const world = await readWorld(join(fixtures, 'world.json'));
  const { simulator, addresses } = await startSimulator({ world: withLowVmids(world), clock });
  onTestFinished(() => simulator.close());

  const clustersFile = {
    clusters: addresses.map(({ cluster: id, host, port, fingerprint }) => ({
      id,
      host,
      port,
      fingerprint,
      token,
    })),
    links: [{ from: 'source', to: 'target', token }],
  };
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify(clustersFile));
  const { clusters, links } = loadConfig({ folder, environment: { CLUSTERS_FILE: 'clusters.json' } });
  const config = createTestConfig({ databaseUrl: `file:${file}`, clusters, links });
  const hub = await createTemplateHub({ config, clock, logger: createSilentLogger() });
  onTestFinished(() => hub.stop());
  return { hub, simulator };
}
