/** Commands without `--server` execute runs themselves, in the database of a server that has its own plans. */
import { expect, test } from 'vitest';
// The CLI imports these on demand, and the manual clock would not wait for the files to load.
import '../../src/app/main.ts';
import '../../src/cli/api/local.ts';
import { acquireLease, clusterLeaseName } from '../../src/jobs/lease.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from '../app/support/followed-cluster.ts';
import { buildTemplate, original } from '../campaigns/fault/sweep/world.ts';
import { runHubInProcess } from './support.ts';

const others = { other: 7000, deleted: 7001, base: 7002, 'app-1': 7003, 'app-2': 7004 };

/**
 * Every command that sets `runsJobs`, with its exit code. They share one cluster, so the order matters. A command
 * starts its workers even if its request is then refused.
 */
const commands = [
  ['template discard-edits <replica>', 0],
  ['template recover deleted --yes', 0],
  ['replicate remove <replica> --yes', 0],
  ['replicate run --vmid other', 0],
  ['replicate retry 1', 1],
  ['replicate cancel 1', 1],
  ['migrate --scan-only', 0],
  ['family promote app 2 stable --wait', 0],
  ['family rollback app stable --wait', 0],
  ['family build app', 1],
  ['family add app --image debian-13 --mirror http://127.0.0.1:1', 1],
  ['class deploy lesson', 0],
  ['class add-students lesson 1', 0],
  ['class reset lesson 1 --yes', 0],
  ['class remove-students lesson 2 --yes', 0],
  ['class publish lesson --yes', 0],
  ['class delete lesson --yes', 0],
  [`class register-template course ${others.base} --source other --replicate`, 0],
] as const;

function run({ installation }: FollowedCluster, command: string) {
  return installation.waitFor(runHubInProcess(command.split(' '), installation.cliOptions));
}

async function rebuild(cluster: FollowedCluster): Promise<void> {
  await cluster.change(
    { do: 'remove-guest', vmid: original.vmid, task: true },
    { do: 'add-guest', guest: buildTemplate(original, { image: 'rebuilt' }) },
    { do: 'broadcast' },
  );
  await cluster.wait(30 * second);
}

function listImages(cluster: FollowedCluster) {
  return cluster.listTemplates(original.name).map(({ image }) => image?.replace('/scsi0', ''));
}

test('no command takes the name from the replicas of a rebuild that is waiting', async () => {
  const cluster = await openFollowedCluster({
    families: [{ name: 'app', originals: { names: ['app-*'] }, version: { pattern: 'app-(?<version>.+)' } }],
    replication: { templates: { exclude: { names: ['base'] } } },
  });
  for (const [name, vmid] of Object.entries(others))
    await cluster.change({ do: 'add-guest', guest: buildTemplate({ vmid, name }) });
  await cluster.wait(4 * minute);
  for (const command of [
    'class create lesson --source other --students 1',
    'class create course --source other --students 1',
    'family promote app 1 stable --yes',
  ])
    expect(await run(cluster, command)).toMatchObject({ code: 0, stderr: '' });
  const replica = cluster.listTemplates('other')[1]?.vmid ?? 0;
  await cluster.change(
    { do: 'remove-guest', vmid: others.deleted, task: true },
    { do: 'set-guest', vmid: replica, config: { memory: '999' } },
  );
  await rebuild(cluster);

  for (const [index, [command, code]] of commands.entries()) {
    // Each edit makes the server wait for another minute.
    await cluster.change({ do: 'set-guest', vmid: original.vmid, config: { memory: String(1000 + index) } });
    await cluster.wait(20 * second);
    cluster.requests.length = 0;

    const outcome = await run(cluster, command.replace('<replica>', String(replica)));

    expect.soft(outcome.code, `${command}: ${outcome.stderr}`).toBe(code);
    const renames = cluster.requests.filter(
      ({ body }) => body.includes('outdated-') && body.includes(original.name),
    );
    expect.soft(renames, command).toEqual([]);
    expect.soft(listImages(cluster), command).toEqual(['rebuilt', 'subject', 'subject']);
    expect.soft(await cluster.readWarnings(), command).not.toContain('REPLICA_OUTDATED');
  }

  await cluster.wait(4 * minute);
  expect(listImages(cluster)).toEqual(nodes.map(() => 'rebuilt'));
});

test('a command that executes a run of the server does the work for which the server queued it', async () => {
  // `runCommand` shares the server's settings, but a real command queues no run when it starts.
  const cluster = await openFollowedCluster({ environment: { REPLICATE_AT_START: 'false' } });
  await rebuild(cluster);
  await cluster.installation.runCommand(async ({ clusters: { jobs }, context: { store } }) => {
    // While the lease is taken, the server can only queue its run.
    const name = clusterLeaseName('lab');
    const lease = await acquireLease({
      store,
      clock: cluster.clock,
      name,
      owner: 'command',
      leaseMs: 2 * minute,
    });
    await cluster.clock.sleep(minute);
    const queued = await store.prisma.replicationRun.findFirstOrThrow({ where: { status: 'QUEUED' } });
    cluster.installation.stall(10 * second);
    await lease?.release();
    await jobs?.start();
    await jobs?.finished(queued.id);
  });
  expect(listImages(cluster)).toEqual(nodes.map(() => 'rebuilt'));
});
