import { expect, test } from 'vitest';
import { openScenario } from '../support/environment/scenario.ts';

async function openLab() {
  const lab = await openScenario('three-nodes');
  await lab.add(9100, 'noble');
  return { ...lab, type: (line: string) => lab.hub(...line.split(' ')) };
}

test('a plan names the flag that its reasons call for, once', async () => {
  const lab = await openLab();
  await lab.apply({ do: 'fault-on', fault: { kind: 'task-fails', type: 'qmigrate', message: 'unknown' } });
  await lab.type('replicate run');
  const { stdout } = await lab.type('replicate plan');
  expect(stdout.match(/add --retry/g), stdout).toHaveLength(1);
});

test('a refusal names the flag that its code or field calls for', async () => {
  const lab = await openLab();
  await lab.type('class create Go --source noble');
  await lab.add(9200, 'base');
  await lab.add(9201, 'clone');
  await lab.type('class register-template Go 9200 --source noble');
  expect((await lab.type('class register-template Go 9201 --source 9200')).stderr).toContain('--replicate');
  expect((await lab.type('template adopt 9100')).stderr).toContain('--as-original');
  expect((await lab.type('template adopt 9999')).stderr).not.toContain('--as-original');
});
