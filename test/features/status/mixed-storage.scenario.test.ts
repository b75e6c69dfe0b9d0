/** Proxmox migrates no disk between LVM-thin and ZFS. The first remedy says what does work. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema } from '../../support/remedies.ts';
import { listAdviceDefects } from '../../workflows/support/advice.ts';

type Scenario = Awaited<ReturnType<typeof openScenario>>;

async function listWarnings(lab: Scenario) {
  const problems = z.array(adviceSchema.extend({ severity: z.string() })).parse(await lab.hubJson('status'));
  return problems.filter(({ severity }) => severity !== 'INFO');
}

/** Returns the label and the caution of the only warning's first remedy. */
async function readAdvice(lab: Scenario): Promise<string> {
  const problems = await listWarnings(lab);
  expect(problems).toMatchObject([{ code: 'FORMAT_NOT_CONVERTIBLE', commands: [] }]);
  expect(problems.flatMap((problem) => listAdviceDefects(problem))).toEqual([]);
  const remedy = problems[0]?.remedies[0];
  return `${remedy?.label}. ${remedy?.caution ?? ''}`;
}

describe.each([
  { kind: 'qemu', key: 'scsi0', content: 'images' },
  { kind: 'lxc', key: 'rootfs', content: 'rootdir' },
] as const)('a $kind template', ({ kind, key, content }) => {
  test.each([
    { node: 'pve1', storage: 'local-lvm', side: 'target', copy: 'pve2 files' },
    { node: 'pve2', storage: 'local-zfs', side: 'source', copy: 'pve1 local-lvm' },
  ])(
    'on $storage is copied once the ZFS node has a directory storage',
    async ({ node, storage, side, copy }) => {
      const lab = await openScenario('one-template');
      await lab.delete(9000);
      await lab.apply({ do: 'set-storage', storage: { id: 'local-lvm', type: 'lvmthin', nodes: ['pve1'] } });
      await lab.apply({ do: 'set-storage', storage: { id: 'local-zfs', type: 'zfspool', nodes: ['pve2'] } });
      const disks = [{ key, storage, size: '2G' }];
      await lab.apply({
        do: 'add-guest',
        guest: { vmid: 9100, name: 'web', type: kind, node, template: true, disks },
      });
      await lab.run();
      const advice = await readAdvice(lab);
      expect(advice).toContain(`directory storage of the ${side} node`);
      expect(advice).toContain(content);

      await lab.apply({
        do: 'set-storage',
        storage: { id: 'files', type: 'dir', content: [content], nodes: ['pve2'] },
      });
      await lab.run();
      expect(await listWarnings(lab)).toEqual([]);
      const copies = lab.guests().filter(({ vmid }) => vmid !== 9100);
      expect(copies.map((guest) => `${guest.node} ${String(guest.config[key]).split(':')[0]}`)).toEqual([
        copy,
      ]);
    },
  );
});

test('a link from ZFS to LVM-thin transfers once its source node has a directory storage', async () => {
  const lab = await openScenario('link', { links: [{ ...labToEdge, storage: 'local-lvm' }] });
  await lab.delete(9000);
  await lab.apply({ do: 'remove-storage', cluster: 'lab', storage: 'local-lvm' });
  await lab.apply({ do: 'set-storage', cluster: 'lab', storage: { id: 'local-zfs', type: 'zfspool' } });
  await lab.add(9100, 'web', { disks: [{ key: 'scsi0', storage: 'local-zfs', size: '2G' }] });
  await lab.run();
  expect(await readAdvice(lab)).toContain('directory storage of the source node');

  await lab.apply({
    do: 'set-storage',
    cluster: 'lab',
    storage: { id: 'files', type: 'dir', content: ['images'] },
  });
  await lab.run();
  await lab.run();
  expect(await listWarnings(lab)).toEqual([]);
  expect(lab.guests('edge')).not.toEqual([]);
});
