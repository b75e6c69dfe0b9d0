import { expect, test } from 'vitest';
import { z } from 'zod';
import { drive } from '../support/manual-clock.ts';
import { Lab, createCluster } from './support.ts';

const mib = 1024 ** 2;

test('a thin pool shows a migration in steps, and keeps growing after the task is stopped', async () => {
  const disks = [{ key: 'scsi0', storage: 'thin', size: 300 * mib, data: 300 * mib }];
  const lab = new Lab(
    createCluster({
      storages: [{ id: 'thin', type: 'lvmthin', total: 1024 * mib, bandwidth: 3 * mib }],
      guests: [{ vmid: 100, node: 'pve1', name: 'vm', disks }],
    }),
  );
  const readAfter = async (seconds: number) => {
    await drive(lab.clock, lab.clock.sleep(seconds * 1000));
    const { data } = await lab.call('GET', '/nodes/pve2/storage/thin/status');
    return z.object({ used: z.number() }).parse(data).used / mib;
  };
  const { data } = await lab.call('POST', '/nodes/pve1/qemu/100/migrate', { body: { target: 'pve2' } });
  const upid = z.string().parse(data);

  expect([await readAfter(25), await readAfter(10), await readAfter(10)]).toEqual([0, 90, 90]);
  await lab.call('DELETE', `/nodes/pve1/tasks/${upid}`);
  const { exit, log } = await lab.finish(upid);

  expect(exit).toBe('unexpected status');
  expect(log.at(-1)).toContain('aborting phase 1 - cleanup resources');
  expect(lab.guest(100)).toMatchObject({ node: 'pve1', lock: undefined });
  expect(await readAfter(0)).toBe(90);
  expect(await readAfter(15)).toBeGreaterThan(125);
});
