import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

test('an unverified template with the name of a replica can be renamed and adopted as status says', async () => {
  const lab = await openScenario('one-template');
  await lab.run();
  const { name = '', config } = lab.guests().find(({ node }) => node === 'pve2') ?? {};
  const smbios1 = 'uuid=00000000-0000-4000-8000-000000000150';
  await lab.add(150, name, { node: 'pve2', config: { ...config, smbios1 } });
  await lab.logRestore(150, 'pve2');
  await lab.hub('scan');

  const { stdout } = await lab.hub('status');
  const [, newName = '', adoption = ''] =
    /qm set 150 --name (\S+)[^]*? template-hub (.+)/.exec(stdout) ?? expect.unreachable(stdout);
  await lab.admin('PUT', '/nodes/pve2/qemu/150/config', { name: newName });
  expect(await lab.hub(...adoption.split(' '), '--yes')).toMatchObject({ code: 0 });
  await lab.advance(20_000);
  await lab.run();
  expect(await lab.hubJson('status')).toEqual([]);
});
