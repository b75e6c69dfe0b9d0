/** Tests that work which is only late, or briefly interrupted, raises no warning and takes no name away. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { needsAction } from '../../src/domain/problem.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { buildTemplate, original } from '../campaigns/fault/sweep/world.ts';
import { otherIdentity } from '../support/environment/request-watch.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from './support/followed-cluster.ts';

function rebuild(cluster: FollowedCluster): Promise<void> {
  const guest = buildTemplate(original, { image: 'rebuilt' });
  return cluster.change(
    { do: 'remove-guest', vmid: original.vmid, task: true },
    { do: 'add-guest', guest: { ...guest, config: { ...guest.config, ...otherIdentity } } },
  );
}

/** Scans and updates the names, as a command does, and returns the codes of the warnings that follow. */
async function scanByCommand({ installation }: FollowedCluster): Promise<string[]> {
  let codes: string[] = [];
  await installation.runCommand(async ({ clusters, context: { store, clock } }) => {
    await clusters.replicator?.scan();
    await clusters.reconcileFamilies();
    codes = (await listProblems(store, clock)).filter(needsAction).map(({ code }) => code);
  });
  return codes;
}

async function expectQuietReplacement(cluster: FollowedCluster): Promise<void> {
  const faults = new Set<string>();
  for (let elapsed = 0; elapsed < 2 * minute; elapsed += 2 * second) {
    await cluster.wait(2 * second);
    for (const code of await cluster.readWarnings()) faults.add(code);
    for (const node of nodes) if (!cluster.listNodes().includes(node)) faults.add(`no name on ${node}`);
  }
  expect([...faults]).toEqual([]);
  const images = cluster.listTemplates(original.name).map(({ image }) => image);
  expect(images).toEqual(nodes.map(() => 'rebuilt/scsi0'));
}

test.each([
  ['before it has noticed the rebuild', 0],
  ['in the quiet minute', 40 * second],
])('a rebuild stays planned if a command scans while the server is stalled %s', async (_, afterMs) => {
  const cluster = await openFollowedCluster({ hasHeartbeat: true });
  await rebuild(cluster);
  await cluster.wait(afterMs);
  cluster.installation.stall(90 * second);
  await cluster.wait(40 * second);
  expect.soft(await scanByCommand(cluster)).toEqual([]);
  await expectQuietReplacement(cluster);
});

test('a rebuild stays planned if the server is stalled past its start', async () => {
  const cluster = await openFollowedCluster({ hasHeartbeat: true });
  await rebuild(cluster);
  await cluster.wait(40 * second);
  cluster.installation.stall(90 * second);
  await expectQuietReplacement(cluster);
});

test('a command warns about the outdated replicas once the server has been silent for minutes', async () => {
  const cluster = await openFollowedCluster({ hasHeartbeat: true });
  await rebuild(cluster);
  cluster.installation.stall(10 * minute);
  await cluster.wait(6 * minute);
  expect(await scanByCommand(cluster)).toEqual(['REPLICA_OUTDATED']);
});

function cutRenames(cluster: FollowedCluster, options: { when: 'before' | 'after'; times?: number }) {
  const [, ...replicas] = cluster.listTemplates(original.name);
  const path = `/(${replicas.map(({ vmid }) => vmid).join('|')})/config`;
  return cluster.change({
    do: 'fault-on',
    fault: { kind: 'cut-connection', method: 'PUT', path, ...options },
  });
}

test.each([
  ['once before a rename is no warning', { when: 'before', times: 1 }, ['pve1'], []],
  ['once after a rename is no warning', { when: 'after', times: 1 }, ['pve1'], []],
  ['at every rename is a warning', { when: 'before' }, nodes, ['TAGS_NOT_APPLIED']],
] as const)('a connection that drops %s', async (_, fault, holders, warnings) => {
  // Without automatic runs, the outdated replicas are renamed and stay.
  const cluster = await openFollowedCluster({ environment: { REPLICATION_INTERVAL: '0' } });
  await cutRenames(cluster, fault);
  await rebuild(cluster);
  const seen = new Set<string>();
  for (let elapsed = 0; elapsed < 40 * second; elapsed += 2 * second) {
    await cluster.wait(2 * second);
    for (const code of await cluster.readWarnings()) seen.add(code);
  }
  expect([cluster.listNodes(), seen]).toEqual([holders, new Set(['REPLICA_OUTDATED', ...warnings])]);
});

test.each([
  ['is no warning while it is under way', {}, 'INFO'],
  ['is no warning while the run at startup makes it', { SCAN_INTERVAL: '0' }, 'INFO'],
  ['is a warning if nothing starts it', { SCAN_INTERVAL: '0', REPLICATE_AT_START: 'false' }, 'WARNING'],
])('the first scan %s', async (_, environment, severity) => {
  const cluster = await openFollowedCluster({ environment });
  await cluster.change({ do: 'fault-on', fault: { kind: 'slow-answers', ms: 20 * second } });
  await cluster.installation.replaceDatabase('empty');
  await cluster.wait(5 * second);
  const problems = await cluster.query('{ result: problems { code severity } }', z.unknown());
  expect(problems).toEqual([{ code: 'NEVER_SCANNED', severity }]);
  expect(await cluster.query('{ result: headline { state } }', z.unknown())).toEqual({ state: severity });
});
