import { expect, onTestFinished, test } from 'vitest';
import { openClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

test.each([
  ['a rebuild of the original', {}, 2, { outcome: 'SUCCEEDED' }],
  ['an unrelated template', { name: 'windows' }, 1, { code: 'SOURCE_NOT_FOUND' }],
])(
  'a base template is refreshed only from a rebuilt original (source: %s)',
  async (_title, change, basesCreated, expected) => {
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
    const input = { trigger: 'COMMAND', classId, refreshBase: true, confirm: 'Linux' } as const;
    const result = await environment
      .finish(environment.classes.resetStudents({ ...input, numbers: [1] }))
      .catch((error: unknown) => error);
    expect(result).toMatchObject(expected);
    expect(await environment.store.prisma.replicationStep.count({ where: { kind: 'CLASS_BASE' } })).toBe(
      basesCreated,
    );
  },
);
