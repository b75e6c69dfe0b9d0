import { expect, onTestFinished, test } from 'vitest';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

async function deploy({ nodes, refuses }: { nodes: number; refuses: boolean }) {
  const room = await openClassEnvironment({ storage: 'thin', version: '9.2.11', nodes });
  onTestFinished(() => room.close());
  const message = "Linked clone feature is not supported for drive 'scsi0'";
  if (refuses)
    await room.simulator.control({
      do: 'fault-on',
      fault: { kind: 'task-fails', type: 'qmclone', message, times: 1 },
    });
  const input = {
    name: 'go',
    clusterId,
    sourceVmid: original,
    teacherMachine: !refuses,
    roster: 'Anna\nBen',
    storage: 'thin',
  };
  const { id: classId } = await room.drive(room.classes.createClass(input));
  const run = await room.finish(room.classes.deployClass({ classId, trigger: 'MUTATION' }));
  expect(run.outcome).toBe('SUCCEEDED');
  const steps = await room.store.prisma.replicationStep.findMany({
    where: { runId: run.id, kind: { not: 'CLASS_STUDENT' } },
  });
  return { room, classId, methods: steps.map(({ method, targetNode }) => `${targetNode} ${method}`).sort() };
}

test("a class on LVM-thin copies no disk on the original's node", async () => {
  const { room, classId, methods } = await deploy({ nodes: 2, refuses: false });
  expect(methods).toEqual(['pve1 LINKED_COPY', 'pve1 LINKED_COPY', 'pve2 LINKED_MIGRATE']);
  expect(room.simulator.state().clusters[0]?.bytesMoved['pve1']?.written).toBeLessThan(10 * 2 ** 20);
  await room.finish(room.classes.deleteClass({ classId, trigger: 'MUTATION' }));
  expect(room.guests()).toHaveLength(2);
});

test('a base becomes a full clone if Proxmox refuses the linked clone', async () => {
  expect((await deploy({ nodes: 1, refuses: true })).methods).toEqual(['pve1 FULL_CLONE']);
});
