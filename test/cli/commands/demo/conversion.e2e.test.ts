import { expect, onTestFinished, test } from 'vitest';
import {
  describeConversion,
  startSimulatorOnPreferredPort,
} from '../../../../src/cli/commands/demo/conversion.ts';
import { findWorld, readWorld } from '../../../../src/simulator/world/schema.ts';

async function start(port = 0) {
  const running = await startSimulatorOnPreferredPort({ world: await readWorld(findWorld('demo')), port });
  onTestFinished(() => running.close());
  return running;
}

test('suggests a command with another port if the preferred port is in use', async () => {
  const [taken] = (await start()).addresses;
  const running = await start(taken?.port);
  const lines = describeConversion(running);
  expect(running.addresses[0]?.port).not.toBe(taken?.port);
  expect(lines.join('\n')).toContain(`${running.addresses[0]?.url}/api2/`);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test.each([
  ['is already a template', { do: 'set-guest', vmid: 130, config: { template: '1' } }],
  ['does not exist', { do: 'remove-guest', vmid: 130 }],
] as const)('suggests nothing if the VM %s', async (_state, step) => {
  const running = await start();
  await running.simulator.control(step);
  expect(describeConversion(running)).toEqual([]);
});
