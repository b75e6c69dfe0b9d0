/** The last scan may be hours old, so a step asks Proxmox about the template that it relies on. */
import { describe, expect, test } from 'vitest';
import type { Prisma } from '../../../prisma/types.ts';
import { assertBaseCopyDispensable, assertNotLastCopy } from '../../../src/features/removals/last-copies.ts';
import { fingerprintGeneration } from '../../../src/inventory/lineage/generation.ts';
import {
  openStepLab,
  replaced,
  unchanged,
  vmid as sourceVmid,
  withConfig,
  withTask,
  type Change,
} from '../../guests/support/step-lab.ts';
import { clusterId } from '../replication/support/small-world.ts';

const node = 'pve2';
const copyVmid = 502;
const ofClass = { isReplica: true, isClassTemplate: true, classId: 1 };

interface Case {
  readonly title: string;
  readonly source: Partial<Prisma.TemplateCreateManyInput>;
  readonly copy: Partial<Prisma.TemplateCreateManyInput>;
  readonly check: typeof assertNotLastCopy;
  readonly code: string;
}

const cases: Case[] = [
  { title: 'a replica', source: {}, copy: { isReplica: true }, check: assertNotLastCopy, code: 'LAST_COPY' },
  {
    title: 'the copy of a base',
    source: { ...ofClass, sourceVmid: 9000, replicate: true },
    copy: { ...ofClass, isBaseCopy: true },
    check: (context) => assertBaseCopyDispensable(context, { clusterId, vmid: copyVmid }),
    code: 'SUCCESSOR_NOT_READY',
  },
];

describe.each(cases)('$title whose source was intact at the last scan', ({ source, copy, check, code }) => {
  async function checkAfter(change: Change) {
    const lab = await openStepLab();
    const { prisma } = lab.store;
    const generation = fingerprintGeneration('qemu', (await lab.inspect()).config);
    await prisma.node.create({ data: { clusterId, name: node, state: 'ONLINE' } });
    await prisma.class.create({ data: { id: 1, clusterId, name: 'Networks' } });
    await prisma.template.createMany({
      data: [
        { ...source, clusterId, node, name: 'net', vmid: sourceVmid, generation },
        {
          ...copy,
          clusterId,
          node,
          name: 'net-replica',
          vmid: copyVmid,
          sourceVmid,
          sourceGeneration: generation,
        },
      ],
    });
    Object.assign(lab.step, { kind: 'REMOVE', vmid: copyVmid });
    await change(lab);
    return lab.run(check);
  }

  test('may be removed if the source is unchanged', async () => {
    expect(await checkAfter(unchanged)).toEqual({ writes: [] });
  });

  test.each<[string, Change]>([
    ['was deleted', (lab) => lab.control({ do: 'remove-guest', vmid: sourceVmid })],
    ['was replaced', replaced],
    ['is no longer a template', withConfig({ template: null })],
    ['was restored from a backup', withTask('qmrestore')],
    [
      'has lost a disk',
      (lab) => lab.control({ do: 'remove-volume', node, storage: 'data', name: '100/base-100-disk-0.qcow2' }),
    ],
    ['is on a node that has gone off', (lab) => lab.inject({ kind: 'node-off', node })],
  ])('stays if the source %s', async (_title, change) => {
    expect(await checkAfter(change)).toEqual({ code, writes: [] });
  });
});
