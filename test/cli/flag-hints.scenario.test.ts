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

test('a failed run prints one command for a retry, which makes every copy', async () => {
  const lab = await openLab();
  await lab.apply({ do: 'fault-on', fault: { kind: 'task-fails', type: 'qmigrate', message: 'unknown' } });
  const listRetries = async (line: string) => {
    const { stdout, stderr } = await lab.type(line);
    return (stdout + stderr).match(/replicate retry \d+|.*--retry.*/g) ?? [];
  };
  expect(await listRetries('replicate run')).toEqual(['replicate retry 1']);
  // The failed copies now wait, so this run has no steps.
  expect(await listRetries('replicate run')).toEqual(['replicate retry 2']);
  // A retry of this run would not copy the other template.
  expect(await listRetries('replicate run --vmid 9100 --retry')).toEqual([
    expect.stringContaining('--retry --vmid 9000'),
    'replicate retry 3',
  ]);

  await lab.apply({ do: 'fault-off' });
  expect(await lab.type('replicate retry 2')).toMatchObject({ code: 0 });
  expect(JSON.parse((await lab.type('status --json')).stdout)).toEqual([]);
});
