/** Tests a database that is older than the templates in Proxmox. */
import { expect, test } from 'vitest';
import { recordConfiguredFamilies } from '../../../src/features/families/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { withFirstRemedy } from '../status/support/remedies.ts';
import { buildCluster, dayMs, openBuildLab } from './support/build-lab.ts';

const code = 'DEFINITION_UNCONFIRMED';
const login = (ciuser: string) => ({ options: { ciuser } });

type Lab = Awaited<ReturnType<typeof openBuildLab>>;

/** Builds with the login `former`, takes a snapshot, builds with `current`, and rolls back. The server is not started. */
async function rollBack({
  clusters = [buildCluster()],
  beforeSnapshot = async (_lab: Lab): Promise<unknown> => undefined,
} = {}) {
  const lab = await openBuildLab({ clusters, source: { bootTest: false, ...login('former') } });
  await lab.settle();
  await beforeSnapshot(lab);
  const restore = await lab.environment.snapshotDatabase();
  await lab.settle();
  await lab.save(login('current'));
  await lab.build();
  await restore();
  await lab.restart();
  return lab;
}

async function nextDay(lab: Lab, source?: object) {
  await lab.restart();
  await lab.save(source);
  await lab.environment.clock.advance(dayMs);
  await lab.settle();
}

async function readProblems({ environment: { store, clock } }: Lab) {
  return (await listProblems(store, clock)).filter(
    ({ severity, subject }) => severity !== 'INFO' && subject === 'family linux',
  );
}

async function readLogin(lab: Lab) {
  const version = await lab.newestVersion();
  return lab.state().guests.find(({ name }) => name === `linux-${version}`)?.config['ciuser'];
}

test('a restored definition is built only after an administrator has confirmed it', async () => {
  const lab = await rollBack();
  await lab.settle();
  expect(await readProblems(lab)).toMatchObject([{ code }]);

  await lab.publish('second');
  await nextDay(lab);
  expect(await lab.lastRun()).toMatchObject({ trigger: 'TIMER', errorCode: code });
  expect(await lab.environment.store.prisma.hubEvent.count({ where: { kind: 'RUN_FAILED' } })).toBe(0);
  expect(await lab.build({ force: true })).toMatchObject({ errorCode: code });
  expect(await readLogin(lab)).toBe('current');
  const problems = await readProblems(lab);
  expect(problems).toMatchObject([{ code }]);

  const family =
    problems.map(withFirstRemedy)[0]?.commands.at(-1)?.replace('template-hub family build ', '') ?? '';
  await lab.builds().build({ family, trigger: 'COMMAND', isAdmin: true });
  await lab.settle();
  expect(await readLogin(lab)).toBe('former');
  await lab.publish('third');
  await nextDay(lab);
  expect(await lab.served()).toEqual(['third', 'third']);
  expect(await readProblems(lab)).toEqual([]);
});

test('a confirmation outlasts a cancelled build', async () => {
  const lab = await rollBack();
  await lab.settle();
  await lab.restart();
  await lab.server().jobs.cancel((await lab.request(false, true)).id);
  await lab.settle();
  expect(await readProblems(lab)).toEqual([]);

  await nextDay(lab);
  expect(await readLogin(lab)).toBe('former');
});

test('repeating the lost edit ends the problem without a build, and the next edit is built', async () => {
  const lab = await rollBack();
  await nextDay(lab);
  await lab.save(login('current'));
  expect(await readProblems(lab)).toEqual([]);
  await nextDay(lab, login('current'));
  expect(lab.countTasks('qmcreate')).toBe(2);

  await nextDay(lab, login('next'));
  expect(await readLogin(lab)).toBe('next');
});

test('an edit is built after the scan has recovered a build of the unedited definition', async () => {
  const lab = await openBuildLab({ source: { bootTest: false } });
  await lab.settle();
  const restore = await lab.environment.snapshotDatabase();
  await lab.build({ force: true });
  await restore();
  await lab.restart();
  await lab.settle();

  await nextDay(lab, login('next'));
  expect(await readLogin(lab)).toBe('next');
});

test.each(['queued', 'interrupted'])('a build that is %s in the backup replaces nothing', async (state) => {
  const lab = await rollBack({
    beforeSnapshot: async (before) => {
      await before.restart();
      await before.request(true, true);
      if (state === 'interrupted') await before.buildUntil(() => before.countTasks('qmcreate') === 2);
      await before.restart();
    },
  });
  await lab.settle();

  expect(await readLogin(lab)).toBe('current');
  expect(await readProblems(lab)).toContainEqual(expect.objectContaining({ code }));
});

test.each([
  ['former', 'first', [{ code }]],
  ['current', 'second', []],
])('after a lost database, a file with the %s login serves the %s image', async (user, image, problems) => {
  const lab = await rollBack();
  await lab.restart({ loseDatabase: true });
  await recordConfiguredFamilies(lab.environment, { families: [lab.define(login(user))] });
  await lab.publish('second');
  await lab.settle();

  expect(await lab.served()).toEqual([image, image]);
  expect(await readProblems(lab)).toMatchObject(problems);
});

test.each([
  { hasReplicas: true, errorCode: code },
  { hasReplicas: false, errorCode: 'NODE_UNAVAILABLE' },
])('nothing is built while the newer original is offline: %o', async ({ hasReplicas, errorCode }) => {
  const nodes = [{ name: 'pve3' }, { name: 'pve2' }, { name: 'pve1' }];
  const lab = await rollBack({ clusters: [buildCluster({ nodes })] });
  for (const { node, vmid } of lab.state().guests)
    if (!hasReplicas && node !== 'pve1')
      await lab.environment.simulator.control({ do: 'remove-guest', vmid });
  await lab.environment.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
  await lab.publish('second');
  await nextDay(lab);

  expect(await lab.lastRun()).toMatchObject({ errorCode });
  expect(lab.countTasks('qmcreate')).toBe(2);
  expect(await lab.build({ isAdmin: true })).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1 });
});
