import { expect, onTestFinished, test } from 'vitest';
import { clusterId, original } from './support/class-world.ts';
import { openClassroom } from './support/classroom.ts';

test.each([
  ['a rebuild of the original', {}, 2],
  ['an unrelated template', { name: 'windows' }, 1],
])('a class refreshes its base only from a successor: %s', async (_title, change, basesCreated) => {
  const room = await openClassroom({ nodes: 1 });
  onTestFinished(() => room.close());
  const { id: classId } = await room.drive(
    room.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 1 }),
  );
  await room.finish(room.classes.deployClass({ trigger: 'COMMAND', classId }));
  await room.simulator.control({
    do: 'set-guest',
    vmid: original,
    config: { ...change, meta: 'ctime=1790000000' },
  });
  await room.drive(room.clock.sleep(60 * 60_000));
  await room.finish(
    room.classes.resetStudent({
      trigger: 'COMMAND',
      classId,
      numbers: [1],
      refreshBase: true,
      confirm: 'Linux',
    }),
  );
  expect(await room.store.prisma.replicationStep.count({ where: { kind: 'CLASS_BASE' } })).toBe(basesCreated);
});
