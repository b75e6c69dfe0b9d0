import { expect, test } from 'vitest';
import { openLab } from '../replication/support/recovery-lab.ts';

test.each(['qemu', 'lxc'] as const)(
  'a previous image is renamed despite a refused tag (%s)',
  async (type) => {
    const lab = await openLab({ type });
    await lab.apply({ do: 'set-options', options: { 'registered-tags': 'web' } });
    await lab.build('good');
    await lab.build('bad');
    const vmid = lab.findCopy('good');
    expect(lab.find(vmid)).toMatchObject({ name: `previous-${vmid}-noble`, config: { tags: 'web' } });
    expect(await lab.listProblems()).toMatchObject([
      { code: 'TAGS_NOT_APPLIED', message: expect.stringContaining("tag 'web'"), commands: [] },
    ]);
    await lab.set(vmid, { tags: null });
    await lab.run();
    expect(await lab.listProblems()).toEqual([]);
  },
);
