import { expect, test } from 'vitest';
import { z } from 'zod';
import { classifyExitStatus } from '../../../src/proxmox/error-classification.ts';
import { findFailureReason } from '../../../src/proxmox/tasks/failure-reason.ts';
import { openScenario } from '../../support/environment/scenario.ts';

test.each([
  ['qemu', 'scsi0'],
  ['lxc', 'rootfs'],
] as const)('a %s migration to a full directory is explained by its cause', async (type, key) => {
  const lab = await openScenario('one-template', {
    change: (cluster) => ({
      ...cluster,
      storages: cluster.storages.map((storage) =>
        storage.id === 'local' ? { ...storage, content: ['images', 'rootdir'] } : storage,
      ),
    }),
  });
  await lab.add(300, 'web', { type, template: false, disks: [{ key, storage: 'local', size: '1G' }] });
  const fault = { kind: 'storage-full', storage: 'local', node: 'pve2' } as const;
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault });
  const migration = lab.admin('POST', `/nodes/pve1/${type}/300/migrate`, { target: 'pve2' });
  await expect(migration).rejects.toThrow('migration aborted');

  const [task] = z.array(z.object({ upid: z.string() })).parse(await lab.admin('GET', '/nodes/pve1/tasks'));
  const lines = await lab.admin('GET', `/nodes/pve1/tasks/${encodeURIComponent(task?.upid ?? '')}/log`);
  const log = z
    .array(z.object({ t: z.string() }))
    .parse(lines)
    .map(({ t }) => t);
  expect(log.join('\n')).toMatch(/disk image '.*' does not exist\n.*No space left on device\n.*ERROR: /);
  expect(findFailureReason('migration aborted', log)).toMatch(/No space left on device$/);
  expect(classifyExitStatus('migration aborted', log)).toMatchObject({ code: 'STORAGE_FULL' });
});
