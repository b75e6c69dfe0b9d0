import { expect, test } from 'vitest';
import { Lab } from './support.ts';

const vm = '/nodes/pve1/qemu/100';

async function startVm(): Promise<Lab> {
  const lab = new Lab();
  await lab.run('POST', `${vm}/status/start`);
  await lab.control({ do: 'write-data', vmid: 100, image: 'system' });
  return lab;
}

test('a reboot shuts the VM down, and another task starts it with its pending changes', async () => {
  const lab = await startVm();
  await lab.call('PUT', `${vm}/config`, { body: { memory: '4096' } });
  expect(lab.guest(100)?.config['memory']).not.toBe('4096');
  expect(await lab.run('POST', `${vm}/status/reboot`)).toMatchObject({ exit: 'OK' });
  await lab.clock.advance(5000);
  expect(lab.guest(100)).toMatchObject({ running: true, config: { memory: '4096' } });
  const tasks = lab.simulator.state().clusters[0]?.tasks.map(({ type }) => type);
  expect(tasks?.toSorted()).toEqual(['qmreboot', 'qmstart', 'qmstart']);
});

test('a reboot times out if the VM ignores the shutdown', async () => {
  const lab = await startVm();
  await lab.fault({ kind: 'ignores-shutdown', vmid: 100 });
  const { exit } = await lab.run('POST', `${vm}/status/reboot`, { body: { timeout: '5' } });
  expect(exit).toBe('VM quit/powerdown failed - got timeout');
  expect(lab.guest(100)?.running).toBe(true);
});

test('a stopped VM cannot be rebooted', async () => {
  const reply = await new Lab().call('POST', `${vm}/status/reboot`);
  expect(reply).toMatchObject({ status: 500, reason: 'VM 100 not running' });
});
