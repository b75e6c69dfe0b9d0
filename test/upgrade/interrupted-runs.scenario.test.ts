/**
 * `interrupted-0.1.0` is a dump from the moment when that release waited for a Proxmox task in six runs, each on its own
 * cluster. Its world is the simulator's snapshot 30 seconds later, when those tasks had finished.
 */
import { expect, onTestFinished, test } from 'vitest';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { readReleaseFile } from '../store/support/release-databases.ts';
import { loadRelease } from './support/load-release.ts';
import { openSite } from './support/site.ts';

const release = 'interrupted-0.1.0';
const token = 'root@pam!hub=00000000-0000-0000-0000-000000000000';

test('an upgraded server finishes the runs of the oldest release, and copies nothing twice', async () => {
  const { folder, url } = await loadRelease(release);
  const world = worldSchema.parse(JSON.parse(readReleaseFile(release, 'sqlite.json')));
  const clustersFile = {
    clusters: world.clusters.map(({ id, nodes }) => ({ id, host: nodes[0]?.ip, token })),
    links: [{ from: 'source', to: 'target', token, fingerprint: 'ED'.repeat(32) }],
  };
  const now = Date.parse('2026-12-25T03:20:00Z');
  const site = await openSite({ folder, databaseUrl: url, world, clustersFile, now });
  onTestFinished(() => site.drive(site.hub.stop()));
  const { replicationRun: runs, replicationStep: steps } = site.prisma;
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

  await site.drive(site.hub.start());
  await site.settle();

  expect(site.errors).toEqual([]);
  expect(await steps.findMany({ where: { phase: { not: 'DONE' } } })).toEqual([]);
  const ids = interrupted.map(({ runId }) => runId);
  expect(await runs.count({ where: { id: { in: ids }, outcome: 'SUCCEEDED' } })).toBe(6);
  // The counters start at zero when the simulator loads the snapshot.
  const clusters = site.simulator.state().clusters.map(({ id, guests, counts }) => ({
    id,
    templates: guests.flatMap(({ template, node }) => (template ? node : [])).toSorted(),
    vms: guests.filter(({ template }) => !template).length,
    locked: guests.filter(({ lock }) => lock).length,
    ...counts,
  }));
  const idle = { vms: 0, locked: 0, clones: 0, migrations: 0, arrivals: 0, deletions: 0 };
  const replicated = { ...idle, templates: ['pve1', 'pve2'] };
  expect(clusters).toMatchObject([
    { id: 'cloning', ...replicated, migrations: 1 },
    { id: 'unacknowledged', ...replicated, migrations: 1 },
    { id: 'migrating', ...replicated },
    { id: 'converting', ...replicated, conversions: 0 },
    // The teacher VM and two student VMs had not been cloned yet.
    { id: 'class', ...idle, templates: ['pve1', 'pve1'], vms: 3, clones: 3 },
    { id: 'source', ...idle, templates: ['pve1'] },
    { id: 'target', ...idle, templates: ['pve1'] },
  ]);
});
