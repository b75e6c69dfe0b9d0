import { expect, test } from 'vitest';
import { openScenario } from '../support/environment/scenario.ts';

const day = 86_400_000;
const sizesInGiB = [5, 10, 15, 20, 40];

test('five templates that are rebuilt for thirty nights on 500 GiB keep three images or more, without a warning', async () => {
  const lab = await openScenario('three-nodes');
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  const listPrevious = () => lab.guests().filter(({ name }) => name.startsWith('previous-'));
  for (let night = 0; night <= 30; night += 1) {
    lab.clock.skip(day);
    for (const size of sizesInGiB) {
      if (night > 0) await lab.delete(500 + size);
      const disks = [{ key: 'scsi0', storage: 'local-lvm', size: `${size}G`, data: `${size}G` }];
      await lab.add(500 + size, `web-${size}`, { disks });
    }
    await lab.run();

    expect(lab.guests().length - listPrevious().length).toBe(15);
    for (const size of sizesInGiB) {
      const images = listPrevious().filter(({ name }) => name.endsWith(`-web-${size}`));
      expect(images.length, `${size} GiB in night ${night}`).toBeGreaterThanOrEqual(Math.min(night, 3));
    }
    expect(await lab.hubJson('status')).not.toContainEqual(expect.not.objectContaining({ severity: 'INFO' }));
  }
  lab.clock.skip(8 * day);
  await lab.run();
  expect(lab.guests()).toHaveLength(15);
  expect(await lab.hubJson('status')).toEqual([]);
}, 600_000);
