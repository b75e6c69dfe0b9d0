import { expect, onTestFinished, test } from 'vitest';
import { clusterId, original } from './support/class-world.ts';
import { openClassroom } from './support/classroom.ts';

test.each([
  ['a rebuild of the original', {}, 2],
  ['an unrelated template', { name: 'windows' }, 1],
])(
  'a base template is refreshed only from a rebuilt original (source: %s)',
  async (_title, change, basesCreated) => {
    const classroom = await openClassroom({ nodes: 1 });
    onTestFinished(() => classroom.close());
    const { id: classId } = await classroom.drive(
      classroom.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 1 }),
    );
    await classroom.finish(classroom.classes.deployClass({ trigger: 'COMMAND', classId }));
    await classroom.simulator.control({
      do: 'set-guest',
      vmid: original,
      config: { ...change, meta: 'ctime=1790000000' },
    });
    await classroom.drive(classroom.clock.sleep(60 * 60_000));
    await classroom.finish(
      classroom.classes.resetStudent({
        trigger: 'COMMAND',
        classId,
        numbers: [1],
        refreshBase: true,
        confirm: 'Linux',
      }),
    );
    expect(await classroom.store.prisma.replicationStep.count({ where: { kind: 'CLASS_BASE' } })).toBe(
      basesCreated,
    );
  },
);
