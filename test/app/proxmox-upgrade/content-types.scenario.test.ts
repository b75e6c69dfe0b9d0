import { expect, test } from 'vitest';
import { z } from 'zod';
import { listProblems, listTemplateNodes, openCurrent, paste, type Lab } from './support.ts';

async function openWithContent(content: string): Promise<Lab> {
  const lab = await openCurrent('one-template');
  await lab.admin('PUT', '/storage/local-lvm', { content });
  return lab;
}

test('VMs and containers are replicated on a storage that excludes saved states', async () => {
  const lab = await openWithContent('vm-vol,ct-vol');
  const disks = [{ key: 'rootfs', storage: 'local-lvm', size: '1G' }];
  await lab.apply({
    do: 'add-guest',
    guest: { vmid: 9001, node: 'pve1', name: 'alpine', type: 'lxc', template: true, disks },
  });
  await lab.run();
  expect(listTemplateNodes(lab)).toEqual(['pve1', 'pve1', 'pve2', 'pve2']);
  expect(await listProblems(lab)).toEqual([]);
  expect(await lab.hub('doctor')).toMatchObject({ code: 0, stdout: expect.not.stringContaining('pvesm') });
});

test("a storage for saved states takes no disks, and the doctor's command keeps a storage's own types", async () => {
  const lab = await openWithContent('vm-state');
  await lab.admin('PUT', '/storage/local', { content: 'ct-vol,iso' });
  await lab.run();
  expect(lab.state().counts.clones).toBe(0);
  await paste(lab, (await lab.hub('doctor')).stdout);
  const { content } = z.object({ content: z.string() }).parse(await lab.admin('GET', '/storage/local'));
  expect(content.split(',').sort()).toEqual(['ct-vol', 'images', 'iso']);
});
