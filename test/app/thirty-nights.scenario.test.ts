/** Five templates are rebuilt for thirty nights on 500 GiB. Each test continues the one before it, so run them all. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openCliEnvironment } from '../support/environment/cli-environment.ts';
import { addActions } from '../support/environment/scenario.ts';

const day = 86_400_000;
const sizesInGiB = [5, 10, 15, 20, 40];
/** Night 0 makes the first builds. */
const nights = Array.from({ length: 31 }, (_, night) => night);

let lab: ReturnType<typeof addActions>;
beforeAll(async () => {
  lab = addActions(await openCliEnvironment('three-nodes'));
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
});
afterAll(() => lab.close());

const listPrevious = () => lab.guests().filter(({ name }) => name.startsWith('previous-'));

test.each(nights)('night %i keeps at least the last three images, without a warning', async (night) => {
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
});

test('the previous images are gone eight days after the last rebuild', async () => {
  lab.clock.skip(8 * day);
  await lab.run();
  expect(lab.guests()).toHaveLength(15);
  expect(await lab.hubJson('status')).toEqual([]);
});
