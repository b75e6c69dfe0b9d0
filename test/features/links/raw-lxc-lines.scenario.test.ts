import { expect, test } from 'vitest';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

const rawLine = 'lxc.cgroup2.devices.allow';
const tunDevice = { [rawLine]: 'c 10:200 rwm' };

async function openLink() {
  const link = { ...labToEdge, templates: { include: { names: ['vpn'] } } };
  const scenario = await openScenario('link', { links: [link] });
  const addContainer = (vmid: number, config: Record<string, string> = {}) =>
    scenario.apply({
      do: 'add-guest',
      cluster: 'lab',
      guest: {
        vmid,
        type: 'lxc',
        name: 'vpn',
        node: 'pve1',
        template: true,
        config: { unprivileged: '1', ...config },
        disks: [{ key: 'rootfs', storage: 'local-lvm', size: '1G' }],
      },
    });
  const expectLine = async (sourceVmid: number, fields: object) => {
    const lines = expect.arrayContaining([expect.objectContaining({ sourceVmid, ...fields })]);
    expect(await scenario.hubJson('link', 'plan')).toMatchObject([{ lines }]);
  };
  return { scenario, addContainer, expectLine };
}

test('a container with raw lines is transferred only after they are removed', async () => {
  const { scenario, addContainer, expectLine } = await openLink();
  await addContainer(9100, tunDevice);
  await scenario.run();
  expect(scenario.guests('edge')).toEqual([]);
  const reason = expect.stringContaining(rawLine);
  await expectLine(9100, { state: 'BLOCKED', reasonCode: 'OPTION_REJECTED', reason });

  await scenario.set(9100, { [rawLine]: null });
  await scenario.run();
  await expectLine(9100, { state: 'PRESENT' });
});

test('the existing copies of a container with raw lines stay, and still follow its settings', async () => {
  const { scenario, addContainer, expectLine } = await openLink();
  const runLater = async () => {
    await scenario.advance(15 * 60_000);
    await scenario.run();
  };
  await addContainer(9100);
  await scenario.run();
  const copies = scenario.guests('edge');
  expect(copies).toHaveLength(2);

  await scenario.set(9100, tunDevice);
  await runLater();
  await expectLine(9100, { state: 'PRESENT', reason: null, warnings: [] });
  expect(await scenario.hubJson('status')).toEqual([]);
  expect(scenario.guests('edge')).toEqual(copies);

  await scenario.set(9100, { memory: '768' });
  await runLater();
  expect(await scenario.hubJson('status')).toEqual([]);
  const updated = scenario.guests('edge');
  expect(updated[0]).toMatchObject({ vmid: copies[0]?.vmid, config: { memory: '768' } });

  await scenario.delete(9100);
  await addContainer(9101, tunDevice);
  await runLater();
  await expectLine(9101, { reasonCode: 'OPTION_REJECTED' });
  expect(scenario.guests('edge').map(({ vmid }) => vmid)).toEqual(updated.map(({ vmid }) => vmid));
});
