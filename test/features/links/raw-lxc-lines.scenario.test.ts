import { expect, test } from 'vitest';
import { z } from 'zod';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';

const rawLine = 'lxc.cgroup2.devices.allow';
const tunDevice = { [rawLine]: 'c 10:200 rwm' };

async function openLink(rules: { schedule?: string } = {}) {
  const link = { ...labToEdge, ...rules, templates: { include: { names: ['vpn'] } } };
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

test.each([
  ['raw lines', tunDevice, /raw lxc\.\* lines/, /^Remove .*lxc\/9100\.conf on pve1/],
  [
    'raw lines and keyctl',
    { ...tunDevice, features: 'keyctl=1' },
    /raw lxc\.\* lines/,
    /^Remove .*9100\.conf/,
  ],
  ['keyctl', { features: 'keyctl=1' }, /option/, /^Remove the option/],
  ['a hook script', { hookscript: 'local:snippets/hook.sh' }, /hook script/, /^Remove the hook script/],
])('status names %s, and advises the removal before a retry', async (_, config, cause, fix) => {
  const { scenario, addContainer } = await openLink();
  await addContainer(9100, config);
  await scenario.run();
  const problems = adviceSchema.array().parse(await scenario.hubJson('status'));
  expect(problems).toMatchObject([{ summary: expect.stringMatching(cause), commands: [] }]);
  expect(problems[0]?.remedies.slice(0, 2)).toMatchObject([
    { label: expect.stringMatching(fix) },
    { label: 'Retry' },
  ]);
  expect(problems.flatMap((problem) => listAdviceDefects(problem))).toEqual([]);
});

test.each([
  [{}, false],
  [{ schedule: '0 3 * * *' }, true],
])('whether a pending transfer over a link with %j mentions a schedule: %s', async (rules, expected) => {
  const { scenario, addContainer } = await openLink(rules);
  await addContainer(9100, tunDevice);
  await scenario.run();
  await scenario.set(9100, { [rawLine]: null });
  await scenario.hub('scan');
  const problems = z
    .array(z.object({ code: z.string(), message: z.string() }))
    .parse(await scenario.hubJson('status'));
  const pending = problems.filter(({ code }) => code === 'TRANSFER_SCHEDULED');
  expect(pending.map(({ message }) => message.includes('schedule'))).toEqual([expected]);
});

test('the copies of a container that gains raw lines stay, but no lookup gives them until the lines are gone', async () => {
  const { scenario, addContainer, expectLine } = await openLink();
  const runLater = async () => {
    await scenario.advance(15 * 60_000);
    await scenario.run();
  };
  const listCopies = () => scenario.guests('edge').map(({ vmid }) => vmid);
  await addContainer(9100);
  await scenario.run();
  const copies = listCopies();
  expect(copies).toHaveLength(2);

  await scenario.set(9100, tunDevice);
  await runLater();
  await expectLine(9100, { state: 'OUTDATED', reasonCode: 'OPTION_REJECTED' });
  expect(await scenario.hubJson('status')).toContainEqual(
    expect.objectContaining({ code: 'OPTION_REJECTED', severity: 'WARNING' }),
  );
  expect(await scenario.resolve('vpn', 'edge1')).toBeNull();
  expect(listCopies()).toEqual(copies);

  await scenario.set(9100, { [rawLine]: null, memory: '768' });
  await runLater();
  expect(await scenario.hubJson('status')).toEqual([]);
  expect(await scenario.resolve('vpn', 'edge1')).toBe(copies[0]);
  expect(scenario.guests('edge')[0]).toMatchObject({ config: { memory: '768' } });

  const updated = listCopies();
  await scenario.delete(9100);
  await addContainer(9101, tunDevice);
  await runLater();
  await expectLine(9101, { reasonCode: 'OPTION_REJECTED' });
  expect(listCopies()).toEqual(updated);
});
