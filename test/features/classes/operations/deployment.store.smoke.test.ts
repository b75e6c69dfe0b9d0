import { afterEach, describe, expect, it } from 'vitest';
import { openClassEnvironment, type ClassEnvironment } from '../support/class-environment.ts';
import { clusterId, original } from '../support/class-world.ts';

let environment: ClassEnvironment;
afterEach(() => environment.close());

describe('deploying a class of 30 students to 3 nodes', () => {
  it('spreads 30 linked clones evenly across the nodes', async () => {
    environment = await openClassEnvironment({ storage: 'thin', version: '8.4.21' });
    const { classes, store } = environment;
    const created = await environment.drive(
      classes.createClass({
        name: 'Linux 101',
        clusterId,
        sourceVmid: original,
        tags: ['linux'],
        pool: 'lab-pool',
      }),
    );
    const run = await environment.finish(classes.deployClass({ classId: created.id, trigger: 'MUTATION' }));
    expect(run).toMatchObject({ outcome: 'SUCCEEDED', errorMessage: null });
    const bases = 3;
    expect(environment.simulator.state().clusters[0]?.counts).toMatchObject({
      linkedClones: 30,
      fullClones: bases + 1,
    });
    const students = await store.prisma.classMachine.findMany({
      where: { classId: created.id, role: 'STUDENT' },
    });
    expect(students.map(({ number }) => number).toSorted((a, b) => (a ?? 0) - (b ?? 0))).toEqual(
      Array.from({ length: 30 }, (_, index) => index + 1),
    );
    const perNode = Map.groupBy(students, ({ node }) => node);
    expect([...perNode.values()].map((group) => group.length)).toEqual([10, 10, 10]);
    const rows = await store.prisma.template.findMany({ where: { classId: created.id } });
    expect(rows).toHaveLength(bases);
    expect(rows.every((row) => row.isClassTemplate && row.isReplica && row.sourceVmid === original)).toBe(
      true,
    );
    const { state } = await store.prisma.class.findUniqueOrThrow({ where: { id: created.id } });
    expect(state).toBe('READY');
  });
});
