import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { openNamesakeSite } from '../placements/support/namesake-site.ts';

test.each([false, true])(
  "a lost database ends a base's order, and keeps its copies (marker: %s)",
  async (writeMarker) => {
    const site = await openNamesakeSite();
    const { hub, simulator } = site;
    onTestFinished(() => hub.close());
    const createClass = (name: string) =>
      hub.mutate('createClass', { name, clusterId: 'lab', sourceVmid: 300 });
    await site.make(300, 'ubuntu', { storage: 'nas' });
    await site.settle();
    await createClass('Networks');
    await site.make(400, 'course', { name: 'net' });
    await hub.mutate('registerClassTemplate', {
      classId: 1,
      vmid: 400,
      sourceVmid: 300,
      replicate: true,
      writeMarker,
    });
    const copies = site.listGuests().filter(({ image, vmid }) => image === 'course' && vmid !== 400);
    expect(copies).toHaveLength(2);
    const readCopies = () =>
      simulator.state().clusters[0]?.guests.filter(({ vmid }) => copies.some((copy) => copy.vmid === vmid));
    const before = readCopies();

    await hub.replaceDatabase('empty');
    await site.settle();
    // This class gets the ID that the copies' markers name.
    expect(await createClass('Other')).toBeUndefined();
    await simulator.control({ do: 'set-guest', vmid: 400, config: { memory: '4096' } });
    await site.settle(1);

    await hub.runCommand(async ({ context: { store } }) => {
      const { template } = store.prisma;
      expect(await template.count({ where: { replicate: true } })).toBe(0);
      expect(
        await template.findMany({ where: { isBaseCopy: true }, orderBy: { vmid: 'asc' } }),
      ).toMatchObject(copies.map(({ vmid }) => ({ vmid, state: 'ORPHANED' })));
    });
    for (const { node, vmid } of copies) {
      const query = `{ result: resolveTemplate(vmid: 400, node: "${node}") { vmid } }`;
      expect(await hub.query(query, {}, z.unknown())).not.toEqual({ vmid });
    }

    expect(await hub.mutate('deleteClass', { classId: 1, confirm: 'Other' })).toBeUndefined();
    await site.delete(400);
    await site.settle(30 * 24);
    expect(readCopies()).toEqual(before);
  },
);
