/** Versions that a newer build has replaced need no attention. */
import assert from 'node:assert';
import { expect, test } from 'vitest';
import { reconcileFamilies } from '../../../src/features/families/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { logIn, pasteCommands } from '../../support/pveum.ts';
import { buildCluster, openBuildLab } from '../builds/support/build-lab.ts';
import { password, user } from '../replication/support/small-world.ts';
import { withFirstRemedy } from './support/remedies.ts';

function createCluster(pve1: 'lvmthin' | 'zfspool') {
  return buildCluster({
    users: [
      { id: user, password },
      { id: 'root@pam', password: 'secret' },
    ],
    storages: [
      { id: 'template-hub', type: 'dir', content: ['import', 'iso'] },
      { id: 'first', type: pve1, nodes: ['pve1'] },
      { id: 'second', type: 'zfspool', nodes: ['pve2'] },
    ],
  });
}

test('on mixed storage, the remedy serves every node, and the old version blocks no run', async () => {
  // As on a server, channels move during a run.
  const moveChannels = async (): Promise<void> => {
    await reconcileFamilies({ store, clock });
  };
  const lab = await openBuildLab({
    clusters: [createCluster('lvmthin')],
    scanListeners: () => [moveChannels],
  });
  const { store, clock } = lab.environment;
  await lab.build();
  const problem = (await listProblems(store, clock))
    .map(withFirstRemedy)
    .find(({ code }) => code === 'FORMAT_NOT_CONVERTIBLE');
  const [prepare = '', ...rest] = problem?.commands ?? [];
  expect(rest).toEqual(['template-hub family build linux --force']);
  expect(problem?.message).toMatch(/\.$/);

  await lab.drive(logIn(lab.environment).then((send) => pasteCommands(prepare, send)));
  await lab.drive(clock.sleep(60_000).then(() => true));
  await lab.build({ force: true });
  expect(await lab.served()).toEqual(['first', 'first']);
  const run = await store.prisma.replicationRun.findFirst({ orderBy: { id: 'desc' } });
  expect(run).toMatchObject({ kind: 'REPLICATION', outcome: 'SUCCEEDED' });
  expect((await listProblems(store, clock)).filter(({ severity }) => severity !== 'INFO')).toEqual([]);
});

test('a retired version with a linked clone is one INFO entry, and is removed after the clone', async () => {
  const family = { keep: { versions: 1 }, aliases: {} };
  const lab = await openBuildLab({ clusters: [createCluster('zfspool')], family });
  const { store, clock, simulator } = lab.environment;
  await lab.build();
  const vmid = lab.state().guests.find(({ node }) => node === 'pve2')?.vmid;
  const client = lab.server().clients.get('lab');
  assert(vmid && client);
  await lab.drive(cloneGuest(client, { kind: 'qemu', node: 'pve2', vmid }, { newid: 300, full: false }));
  await lab.publish('second');
  await lab.build();
  await lab.replicate();
  const listOpen = async () =>
    (await listProblems(store, clock)).filter(({ code }) => code !== 'IN_GRACE_PERIOD');
  expect(await listOpen()).toMatchObject([{ code: 'TEMPLATES_IN_USE', severity: 'INFO' }]);

  await simulator.control({ do: 'remove-guest', vmid: 300 });
  await lab.replicate();
  expect(lab.state().guests.map((guest) => guest.vmid)).not.toContain(vmid);
  expect(await listOpen()).toEqual([]);
});
