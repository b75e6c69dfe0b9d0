import { expect, test } from 'vitest';
import { openScenario } from '../../support/environment/scenario.ts';

/** Has the original 9000 on pve3, with two replicas. */
async function openLab() {
  const lab = await openScenario('three-nodes');
  await lab.run();
  const listReplicas = () =>
    lab
      .guests()
      .flatMap(({ vmid }) => (vmid === 9000 ? [] : vmid))
      .sort((a, b) => a - b);
  const [first = 0, second = 0] = listReplicas();
  return {
    ...lab,
    first,
    second,
    listReplicas,
    remove: (...args: string[]) => lab.hub('replicate', 'remove', '--yes', ...args),
    loseDisk: () =>
      lab.apply({ do: 'remove-volume', node: 'pve3', storage: 'local-lvm', name: 'base-9000-disk-0' }),
  };
}

test('only the printed VMID removes the last copy of a damaged original', async () => {
  const lab = await openLab();
  await lab.loseDisk();
  for (const selection of ['--source=9000', '--all', '--storage=local-lvm']) {
    const { code, stdout } = await lab.remove(selection);
    expect(code).toBe(0);
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(`replicate remove ${lab.first} --cluster lab`);
    expect(lab.listReplicas()).toEqual([lab.first]);
  }
  await lab.remove(String(lab.first));
  expect(lab.listReplicas()).toEqual([]);
});

test('a protected copy is skipped, and counts as the one that stays', async () => {
  const lab = await openLab();
  await lab.set(lab.second, { protection: '1' });
  await lab.delete(9000);
  expect(await lab.remove('--all')).toMatchObject({ code: 0 });
  expect(lab.listReplicas()).toEqual([lab.second]);
});
