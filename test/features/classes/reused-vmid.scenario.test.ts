import { expect, onTestFinished, test } from 'vitest';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

test.each([
  ['a rebuild of the original', {}, 2],
  ['an unrelated template', { name: 'windows' }, 1],
])(
  'a base template is refreshed only from a rebuilt original (source: %s)',
  async (_title, change, basesCreated) => {
    const environment = await openClassEnvironment({ nodes: 1 });
    onTestFinished(() => environment.close());
    const { id: classId } = await environment.drive(
      environment.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, students: 1 }),
    );
    await environment.finish(environment.classes.deployClass({ trigger: 'COMMAND', classId }));
    await environment.simulator.control({
      do: 'set-guest',
      vmid: original,
      config: { ...change, meta: 'ctime=1790000000' },
    });
    await environment.drive(environment.clock.sleep(60 * 60_000));
    await environment.finish(
      environment.classes.resetStudents({
        trigger: 'COMMAND',
        classId,
        numbers: [1],
        refreshBase: true,
        confirm: 'Linux',
      }),
    );
    expect(await environment.store.prisma.replicationStep.count({ where: { kind: 'CLASS_BASE' } })).toBe(
      basesCreated,
    );
  },
);
