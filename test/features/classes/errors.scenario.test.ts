import { afterEach, describe, expect, it } from 'vitest';
import type { CreateClassInput } from '../../../src/features/classes/input.ts';
import type { ClassRow } from '../../../src/features/classes/model.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, original, unmanagedVmid } from './support/class-world.ts';

let environment: ClassEnvironment;
afterEach(() => environment.close());

function create(change: Partial<CreateClassInput> = {}): Promise<ClassRow> {
  return environment.drive(
    environment.classes.createClass({
      name: 'Linux',
      clusterId,
      sourceVmid: original,
      students: 3,
      ...change,
    }),
  );
}

function deploy(classId: number, change: { allowFullClones?: boolean; idempotencyKey?: string } = {}) {
  return environment.classes.deployClass({ classId, trigger: 'MUTATION', ...change });
}

async function captureRejection(request: Promise<unknown>): Promise<string> {
  const error: unknown = await environment.drive(
    request.then(
      () => 'unexpected success',
      (thrown: unknown) => thrown,
    ),
  );
  return typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : String(error);
}

describe('deploying to storage without linked clone support', () => {
  it('is rejected unless full clones are allowed', async () => {
    environment = await openClassEnvironment({ storage: 'thick', nodes: 2 });
    const { id } = await create();
    const before = environment.simulator.state().clusters[0]?.tasks.length;
    await expect(environment.drive(deploy(id))).rejects.toThrow(
      /thick \(lvm\) does not support linked clones.*allowFullClones/,
    );
    expect(environment.simulator.state().clusters[0]?.tasks.length).toBe(before);
    expect(await environment.store.prisma.classMachine.count()).toBe(0);
    const run = await environment.finish(deploy(id, { allowFullClones: true }));
    expect(run).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(environment.simulator.state().clusters[0]?.counts).toMatchObject({
      linkedClones: 0,
      fullClones: 2 + 1 + 3,
    });
  });
});

describe('class request validation', () => {
  it.each([
    ['a blank name', { name: ' ' }, 'INVALID_INPUT'],
    ['a name pattern without a student number', { namePattern: '<class>' }, 'INVALID_INPUT'],
    ['an unknown cluster', { clusterId: 'moon' }, 'CLUSTER_NOT_FOUND'],
    ['an unknown original', { sourceVmid: 4711 }, 'SOURCE_NOT_FOUND'],
    ['a source that is not a template', { sourceVmid: unmanagedVmid }, 'SOURCE_NOT_FOUND'],
    ['a reversed VMID range', { vmids: { first: 300, last: 200 } }, 'INVALID_INPUT'],
  ])('rejects %s', async (_title, change, code) => {
    environment = await openClassEnvironment({ nodes: 1 });
    expect(
      await captureRejection(
        environment.classes.createClass({ name: 'Linux', clusterId, sourceVmid: original, ...change }),
      ),
    ).toBe(code);
  });

  it('rejects invalid placement settings, such as an unknown node', async () => {
    environment = await openClassEnvironment({ nodes: 2 });
    const cases = [
      [{ pool: 'no-pool' }, 'POOL_NOT_FOUND'],
      [{ storage: 'no-storage' }, 'NO_NODE'],
      [{ vmids: { first: 20_500, last: 20_502 } }, 'VMID_RANGE_TOO_SMALL'],
    ] as const;
    for (const [change, code] of cases) {
      const { id } = await create(change);
      expect(await captureRejection(deploy(id))).toBe(code);
    }
    expect(await captureRejection(create({ nodes: ['pve1', 'pve9'] }))).toBe('NO_NODE');
    await expect(create({ nodes: ['attic'] })).rejects.toThrow(
      /no node "attic"; available nodes: pve1, pve2$/,
    );
    expect(environment.simulator.state().clusters[0]?.counts.clones).toBe(0);
  });

  it('rejects a VMID range that overlaps the range of another class', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    const { id } = await create({ vmids: { first: 20_500, last: 20_520 } });
    expect(await captureRejection(create({ vmids: { first: 20_510, last: 20_530 } }))).toBe(
      'VMID_RANGE_TAKEN',
    );
    await environment.finish(deploy(id));
    const base = await environment.store.prisma.template.findFirstOrThrow({ where: { classId: id } });
    expect(await captureRejection(create({ sourceVmid: base.vmid }))).toBe('CLASS_TEMPLATE_AS_SOURCE');
  });

  it('refuses to attach an unknown guest or a template to a class', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    const { id: classId } = await create();
    expect(await captureRejection(environment.classes.attachMachine({ classId, vmid: 4711 }))).toBe(
      'GUEST_NOT_FOUND',
    );
    expect(await captureRejection(environment.classes.attachMachine({ classId, vmid: original }))).toBe(
      'INVALID_INPUT',
    );
    expect(
      await environment.drive(environment.classes.attachMachine({ classId, vmid: unmanagedVmid })),
    ).toMatchObject({
      number: 1,
      managed: false,
    });
  });

  it('rejects a deployment if the cluster is unreachable or has no quorum', async () => {
    environment = await openClassEnvironment({ nodes: 2 });
    const { id } = await create();
    await environment.simulator.control({ do: 'fault-on', fault: { kind: 'no-quorum' } });
    expect(await captureRejection(deploy(id))).toBe('NO_QUORUM');
    await environment.simulator.control({ do: 'fault-off' });
    for (const node of ['pve1', 'pve2']) {
      await environment.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node } });
    }
    expect(await captureRejection(deploy(id))).toBe('CLUSTER_UNREACHABLE');
  });

  it('requires the class name as confirmation before deleting many guests', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    const { id } = await create({ students: 5 });
    await environment.finish(deploy(id));
    const remove = (confirm?: string) =>
      environment.classes.deleteClass({ classId: id, trigger: 'MUTATION', confirm });
    expect(await captureRejection(remove())).toBe('CONFIRMATION_NEEDED');
    expect(await captureRejection(remove('linux'))).toBe('CONFIRMATION_NEEDED');
    expect(environment.guests()).toHaveLength(2 + 1 + 1 + 5);
    expect(await environment.finish(remove('Linux'))).toMatchObject({ outcome: 'SUCCEEDED' });
  });

  it('rejects a second request during a run unless it has the same idempotency key', async () => {
    environment = await openClassEnvironment({ nodes: 2 });
    const { id } = await create();
    const request = deploy(id, { idempotencyKey: 'monday' });
    const { run } = await environment.drive(request);
    expect(
      await captureRejection(environment.classes.addStudents({ classId: id, count: 1, trigger: 'MUTATION' })),
    ).toBe('CLASS_BUSY');
    expect((await environment.drive(deploy(id, { idempotencyKey: 'monday' }))).run?.id).toBe(run?.id);
    await environment.drive(environment.jobs.finished(run?.id ?? 0));
    expect((await environment.drive(deploy(id, { idempotencyKey: 'monday' }))).run?.id).toBe(run?.id);
    expect(await environment.store.prisma.replicationRun.count()).toBe(1);
  });

  it('accepts only one of two concurrent deployments', async () => {
    environment = await openClassEnvironment({ nodes: 2 });
    const { id } = await create();
    const both = await environment.drive(Promise.allSettled([deploy(id), deploy(id)]));
    expect(both.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
    expect(await environment.store.prisma.replicationRun.count()).toBe(1);
    await environment.drive(environment.jobs.settled());
    expect(environment.simulator.state().clusters[0]?.counts.linkedClones).toBe(3);
  });

  it('rejects deploying an unknown, deleted or imported class', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    expect(await captureRejection(deploy(99))).toBe('CLASS_NOT_FOUND');
    const { id } = await create();
    await environment.drive(environment.classes.deleteClass({ classId: id, trigger: 'MUTATION' }));
    expect(await captureRejection(deploy(id))).toBe('CLASS_DELETED');
    const imported = await environment.store.prisma.class.create({ data: { name: 'old', imported: true } });
    expect(await captureRejection(deploy(imported.id))).toBe('CLASS_NOT_DEPLOYED');
  });
});
