/** With `outdated: keep`, a replica gets only those changes of its original that an update can make. */
import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

async function changeOriginal(change: object) {
  const lab = await openScenario('one-template', { policy: { outdated: 'keep' } });
  await lab.run();
  await lab.apply({ do: 'set-guest', vmid: 9000, ...change });
  await lab.hub('scan');
  return lab;
}

test.each([
  ['an option that only root can set', { config: { args: '-cpu host' } }],
  ['its firewall', { firewall: { options: { enable: 1 } } }],
])('status advises no run if the original has changed in %s', async (_, change) => {
  const lab = await changeOriginal(change);
  expect(await lab.hubJson('status')).toMatchObject([
    { code: 'OUTDATED_KEPT', vmid: 9000, commands: [] },
    { code: 'OUTDATED', vmid: 100, commands: [] },
  ]);
});

test('a run updates the replica once the original has only changes that can be set', async () => {
  const lab = await changeOriginal({ config: { args: '-cpu host', keyboard: 'de' } });
  await lab.apply({ do: 'set-guest', vmid: 9000, config: { args: null } });
  await lab.hub('scan');
  expect(await lab.hubJson('status')).toMatchObject([
    { code: 'OUTDATED', commands: ['template-hub replicate run --cluster lab'] },
  ]);
  await lab.run();
  expect(await lab.hubJson('status')).toEqual([]);
  expect(lab.guests().find(({ vmid }) => vmid === 100)?.config).toMatchObject({ keyboard: 'de' });
});
