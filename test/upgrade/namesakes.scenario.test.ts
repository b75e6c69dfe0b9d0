/** Continues from the namesakes that 0.8.0 has replicated. `record-namesakes.ts` shows how they came about. */
import { expect, test } from 'vitest';
import { upgradeSite } from './support/upgrade-site.ts';

const upgrade = () => upgradeSite('namesakes-0.8.0');

test('the upgrade neither copies nor renames a namesake', async () => {
  const { site, recordedGuests } = await upgrade();
  await site.settle(24);

  expect(new Map(site.listGuests().map(({ vmid, name }) => [vmid, name]))).toEqual(
    new Map(recordedGuests.map(({ vmid, name, config }) => [vmid, name ?? config['name']])),
  );
  expect(await site.lookUp('manual')).toEqual(['first', 'second', 'first']);
  expect(await site.lookUp('later')).toEqual(['ours', 'ours', 'ours']);
  // 0.8.0 gave pve3 to the lower VMID. That stays until someone answers the warning, but does not spread to pve1.
  expect(await site.lookUp('together')).toEqual(['ours', 'tenant', 'tenant']);
  // The two originals named manual were made three hours apart.
  expect((await site.listWarnings()).sort()).toEqual(['SAME_NAME_MISMATCH', 'SAME_NAME_OTHER_POOL']);
});

test("a rebuild after the upgrade does not give its node to another pool's replica", async () => {
  const { site } = await upgrade();
  await site.delete(521);
  await site.settle();
  await site.make(521, 'rebuilt', { name: 'together' });
  await site.settle();
  expect(await site.lookUp('together')).toEqual(['rebuilt', 'tenant', 'tenant']);
});

test.each([
  ['manual', undefined],
  ['shop', 'SOURCE_NOT_FOUND'],
])("an older class compares names if a template named %s has its source's VMID", async (name, error) => {
  const { site } = await upgrade();
  await site.delete(500);
  await site.make(500, 'new', { name });
  await site.settle();
  expect(await site.hub.mutate('deployClass', { classId: 1 })).toBe(error);
});
