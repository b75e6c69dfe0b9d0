import { expect, test } from 'vitest';
// The CLI imports this on demand, and the manual clock would not wait for the file to load.
import '../../../src/cli/api/local.ts';
import { minute, openFollowedCluster, second } from '../../app/support/followed-cluster.ts';
import { buildTemplate, original } from '../../campaigns/fault/sweep/world.ts';
import { runHubInProcess } from '../support.ts';

async function openCluster(options?: Parameters<typeof openFollowedCluster>[0]) {
  const cluster = await openFollowedCluster({ hasHeartbeat: true, ...options });
  const { installation, clock } = cluster;
  const resolve = async (name: string, ...flags: string[]) => {
    const start = clock.now();
    const words = ['template', 'resolve', name, '--wait', ...flags];
    const outcome = await installation.waitFor(runHubInProcess(words, installation.cliOptions));
    return { ...outcome, hasWaited: clock.now() - start >= 10 * second };
  };
  return { ...cluster, resolve };
}

const rebuilt = buildTemplate(original, { image: 'rebuilt' });

test('`--wait` prints the VMID of the new copy after a rebuild, unless its time is up', async () => {
  const cluster = await openCluster();
  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.wait(minute);
  const late = await cluster.resolve(original.name, '--node=pve2', '--timeout=20s', '--json');
  expect(late).toMatchObject({ code: 1, hasWaited: true });
  expect(late.stdout + late.stderr).toContain('TIMEOUT');

  await cluster.change({ do: 'add-guest', guest: rebuilt });
  const outcome = await cluster.resolve(original.name, '--node=pve2');
  expect(outcome).toMatchObject({ code: 0, hasWaited: true });
  const copy = cluster.listTemplates(original.name).find(({ vmid }) => outcome.stdout === `${vmid}\n`);
  expect(copy).toMatchObject({ node: 'pve2', image: 'rebuilt/scsi0' });
});

test('`--wait` fails at once if no copy will come', async () => {
  const cluster = await openCluster({ replication: { nodes: { exclude: ['pve3'] } } });
  const failure = { code: 1, stdout: '', hasWaited: false };
  expect(await cluster.resolve('unknown', '--node=pve2')).toMatchObject(failure);
  expect(await cluster.resolve(original.name, '--node=pve3')).toMatchObject(failure);

  await cluster.change({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve2' }, id: 'off' });
  await cluster.wait(2 * minute);
  expect(await cluster.resolve(original.name, '--node=pve2')).toMatchObject(failure);
  await cluster.change({ do: 'fault-off', id: 'off' });
  await cluster.wait(2 * minute);

  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.wait(minute);
  expect(await cluster.resolve(original.name, '--node=pve3')).toMatchObject(failure);
  await cluster.change({ do: 'add-guest', guest: rebuilt });
  await cluster.wait(40 * second);
  await cluster.installation.stop();
  const stopped = await cluster.resolve(original.name, '--node=pve2');
  expect(stopped).toMatchObject({ ...failure, stderr: expect.stringContaining('No server is running') });
});
