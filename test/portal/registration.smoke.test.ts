import { expect, test } from 'vitest';
import { importAndStart, nodes, original } from './support/site.ts';

test('one registration with replicate: true gives the students of each node the base', async () => {
  const portal = await importAndStart('zfs');
  const sourceVmid = original.vmid;
  const { databaseId: classId } = await portal.createClass(`name: "Networks", sourceVmid: ${sourceVmid}`);
  const base = { vmid: 410, name: 'networks-base', node: original.node, material: 'week 1' };
  await portal.makeBase({ classId, sourceVmid }, { ...base, replicate: true });
  for (const node of nodes) {
    const vmid = await portal.byVmid(base.vmid)(node);
    expect(await portal.cloneStudent(vmid ?? 0, node)).toBe(`${original.content} + week 1`);
  }
  expect(await portal.listWarnings()).toEqual([]);
});
