import { expect, test } from 'vitest';
import { listProblems } from '../../../src/features/status/index.ts';
import { withFirstRemedy } from '../status/support/remedies.ts';
import { openBuildLab } from './support/build-lab.ts';

test('the remedy of a leftover guest removes it, even after its family was removed', async () => {
  const lab = await openBuildLab();
  const { id: runId } = await lab.buildUntil(() => lab.running() !== undefined);
  const { vmid = 0 } = lab.running() ?? {};
  const { simulator, store, clock } = lab.environment;
  const applyRemedy = async () => {
    const leftover = (await listProblems(store, clock)).find(({ code }) => code === 'LEFTOVER_GUEST');
    const command = leftover && withFirstRemedy(leftover).commands[0];
    await lab.server().jobs.retry(Number(command?.split(' ').at(-1)), 'COMMAND');
    await lab.settle();
  };

  await simulator.control({ do: 'set-guest', vmid, config: { protection: '1' } });
  await lab.settle();
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'PROTECTED' }, { code: 'LEFTOVER_GUEST' }]);
  expect(await store.prisma.hubEvent.findMany({ where: { runId } })).toMatchObject([
    { kind: 'RUN_FAILED', family: 'linux', code: 'PROTECTED' },
  ]);

  await lab.families().remove({ name: 'linux' });
  await applyRemedy();
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'LEFTOVER_GUEST' }]);

  await simulator.control({ do: 'set-guest', vmid, config: { protection: null } });
  await applyRemedy();
  expect(await listProblems(store, clock)).toEqual([]);
  expect(lab.leftovers()).toEqual([]);
});
