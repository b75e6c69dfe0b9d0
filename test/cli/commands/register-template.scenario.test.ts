import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

test('--replicate serves the nodes that it can, and fails for the others', async () => {
  const lab = await openScenario('three-nodes');
  const hub = (line: string) => lab.hub(...line.split(' '));
  const listCopies = () => lab.guests().flatMap(({ name, node }) => (name === 'base-replica' ? node : []));
  await lab.add(9100, 'noble');
  await hub('class create Go --source noble');
  await lab.add(9200, 'base');
  const register = 'class register-template Go 9200 --source noble --replicate';

  await lab.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.drive(lab.clock.sleep(60_000));
  expect(await hub(register)).toMatchObject({ code: 1, stderr: expect.stringContaining('pve3') });
  expect(listCopies()).toEqual(['pve2']);

  await lab.simulator.control({ do: 'fault-off' });
  await lab.drive(lab.clock.sleep(60_000));
  expect(await hub('replicate run --vmid 9200')).toMatchObject({ code: 0 });
  expect(await hub(register)).toMatchObject({ code: 0 });
  expect(listCopies()).toEqual(['pve2', 'pve3']);
});

test('class delete names the last copies of a deleted base before it asks', async () => {
  const lab = await openScenario('three-nodes');
  const hub = (line: string) => lab.hub(...line.split(' '));
  await lab.add(9200, 'base');
  await hub('class create Go --source 9000');
  await hub('class register-template Go 9200 --source 9000 --replicate');
  await lab.simulator.control({ do: 'remove-guest', vmid: 9200 });

  const stdout = expect.stringMatching(/warning:.*9200/s);
  expect(await hub('class delete Go --dry-run')).toMatchObject({ code: 0, stdout });
  expect(await hub('class delete Go')).toMatchObject({ code: 2, stdout });
});
