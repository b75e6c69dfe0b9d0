import { afterEach, describe, expect, it } from 'vitest';
import type { CreateClassInput } from '../../../src/features/classes/input.ts';
import type { GuestState } from '../../../src/simulator/state.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, original } from './support/class-world.ts';

let environment: ClassEnvironment;
afterEach(() => environment.close());

async function deploy(change: Partial<CreateClassInput>): Promise<number> {
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: 4, ...change };
  const { id } = await environment.drive(environment.classes.createClass(input));
  const run = await environment.finish(environment.classes.deployClass({ classId: id, trigger: 'COMMAND' }));
  expect(run).toMatchObject({ outcome: 'SUCCEEDED', errorMessage: null });
  return id;
}

function counts() {
  return environment.simulator.state().clusters[0]?.counts;
}

function listVolumes(vmid: number | null) {
  const volumes = environment.simulator.state().clusters[0]?.volumes ?? [];
  return volumes.filter((volume) => volume.vmid === vmid).map(({ volid }) => volid);
}

describe('a class run during a replication', () => {
  const onFirstNode = { teacherMachine: false, nodes: ['pve1'] };

  /** Starts five copies and checks that `operation` waits only for the copies that have started. */
  async function expectToOvertakeReplication(operation: () => Promise<unknown>): Promise<void> {
    const { jobs, replicator, store, drive, clock } = environment;
    const [replication] = await drive(replicator.request({ trigger: 'COMMAND' }));
    const runId = replication?.id ?? 0;
    await drive(clock.sleep(10_000));
    const countSteps = (phase: 'PLANNED' | 'DONE') =>
      store.prisma.replicationStep.count({ where: { runId, phase } });
    const planned = await countSteps('PLANNED');
    expect(planned).toBeGreaterThan(0);
    expect(planned).toBeLessThan(5);

    await operation();

    expect(await countSteps('DONE')).toBe(5 - planned);
    expect(await drive(jobs.finished(runId))).toMatchObject({ outcome: 'SUCCEEDED', stepsDone: 5 });
  }

  it('deploys a class first, and the replication continues afterwards', async () => {
    environment = await openClassEnvironment({ nodes: 6, bytes: 20 * 1024 ** 3 });
    await expectToOvertakeReplication(() => deploy(onFirstNode));
    expect(counts()).toMatchObject({ fullClones: 5 + 1, linkedClones: 4 });
  });

  it.each(['addStudents', 'resetStudents'] as const)('executes %s first', async (operation) => {
    environment = await openClassEnvironment({ nodes: 6, bytes: 20 * 1024 ** 3 });
    const { classes, finish } = environment;
    const request = { classId: await deploy({ ...onFirstNode, students: 1 }), trigger: 'COMMAND' } as const;
    const submit = {
      addStudents: () => classes.addStudents({ ...request, count: 1 }),
      resetStudents: () => classes.resetStudents({ ...request, numbers: [1] }),
    }[operation];
    await expectToOvertakeReplication(async () => {
      expect(await finish(submit())).toMatchObject({ outcome: 'SUCCEEDED' });
    });
  });
});

describe('class base creation', () => {
  it('uses completed base templates as clone sources for the remaining nodes', async () => {
    environment = await openClassEnvironment({ nodes: 4 });
    await deploy({ teacherMachine: false, nodes: ['pve2', 'pve3', 'pve4'] });
    const steps = await environment.store.prisma.replicationStep.findMany({
      where: { kind: 'CLASS_BASE' },
      orderBy: { targetNode: 'asc' },
    });
    expect(steps).toMatchObject(
      ['pve1', 'pve1', 'pve2'].map((cloneSourceNode) => ({ cloneSourceNode, sourceVmid: original })),
    );
  });

  it('uses the storage configured for the class if the source storage does not support linked clones', async () => {
    environment = await openClassEnvironment({ storage: 'thick', nodes: 2 });
    const id = await deploy({ storage: 'thin' });
    expect(counts()).toMatchObject({ linkedClones: 4 });
    const [student] = await environment.store.prisma.classMachine.findMany({
      where: { classId: id, role: 'STUDENT' },
    });
    expect(listVolumes(student?.vmid ?? null)).toEqual([`thin:vm-${student?.vmid}-disk-0`]);
  });
});

describe("a class whose original's node is offline", () => {
  /** Replicates the original to pve2 and pve3, applies `change`, and powers off pve1. */
  async function openOffline(change: (replicas: readonly GuestState[]) => Promise<unknown> = async () => {}) {
    environment = await openClassEnvironment({ nodes: 4 });
    const { drive, jobs, replicator, simulator, clock } = environment;
    const [run] = await drive(replicator.request({ trigger: 'COMMAND', nodes: ['pve2', 'pve3'] }));
    await drive(jobs.finished(run?.id ?? 0));
    await change(environment.guests().filter(({ vmid }) => vmid !== original));
    await drive(replicator.scan(clusterId));
    await simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve1' } });
    await drive(clock.sleep(60_000));
  }

  const edit = (vmid = 0) =>
    environment.simulator.control({ do: 'set-guest', vmid, config: { memory: '64' } });

  function listFullClones() {
    return environment.store.prisma.replicationStep.findMany({
      where: { kind: { in: ['CLASS_BASE', 'CLASS_TEACHER'] } },
      orderBy: [{ targetNode: 'asc' }, { id: 'asc' }],
    });
  }

  it('is cloned from the replicas', async () => {
    await openOffline();
    await deploy({});
    const step = { sourceVmid: original, phase: 'DONE', attempts: 0 };
    expect(await listFullClones()).toMatchObject([
      { ...step, kind: 'CLASS_BASE', targetNode: 'pve2', cloneSourceNode: 'pve2' },
      { ...step, kind: 'CLASS_TEACHER', targetNode: 'pve2', cloneSourceNode: 'pve2' },
      { ...step, kind: 'CLASS_BASE', targetNode: 'pve3', cloneSourceNode: 'pve3' },
      { ...step, kind: 'CLASS_BASE', targetNode: 'pve4', method: 'LOCAL_MIGRATE' },
    ]);
  });

  it('is not cloned from an edited replica', async () => {
    await openOffline((replicas) => edit(replicas.find(({ node }) => node === 'pve2')?.vmid));
    await deploy({ nodes: ['pve2'], teacherMachine: false });
    expect(await listFullClones()).toMatchObject([{ targetNode: 'pve2', cloneSourceNode: 'pve3' }]);
  });

  it("is rejected if no replica has the original's last known settings", async () => {
    await openOffline(() => edit(original));
    await expect(deploy({})).rejects.toMatchObject({ code: 'PROXMOX_FAILURE' });
  });
});

describe('the default replication policy', () => {
  it('does not replicate the base templates of a class or count them as replicas', async () => {
    environment = await openClassEnvironment({ storage: 'nas', nodes: 3 });
    const id = await deploy({ nodes: ['pve1', 'pve2', 'pve3'] });
    const [replication] = await environment.drive(environment.replicator.request({ trigger: 'COMMAND' }));
    await environment.drive(environment.jobs.finished(replication?.id ?? 0));
    const rows = await environment.store.prisma.template.findMany({ orderBy: { id: 'asc' } });
    expect(rows.filter(({ isClassTemplate }) => isClassTemplate)).toHaveLength(1);
    const replicas = rows.filter(({ isReplica, isClassTemplate }) => isReplica && !isClassTemplate);
    expect(replicas.map(({ sourceVmid, node, classId }) => [sourceVmid, node, classId])).toEqual([
      [original, 'pve2', null],
      [original, 'pve3', null],
    ]);
    expect((await environment.store.prisma.class.findUniqueOrThrow({ where: { id } })).state).toBe('READY');
  });
});

describe('deployClass', () => {
  it('creates containers from a container template', async () => {
    environment = await openClassEnvironment({ storage: 'thin', nodes: 2 });
    const disks = [{ key: 'rootfs', storage: 'thin', size: 2 ** 30, data: 2 ** 27, format: 'raw' as const }];
    const guest = { vmid: 9200, type: 'lxc' as const, node: 'pve1', name: 'ct', template: true, disks };
    await environment.simulator.control({ do: 'add-guest', guest });
    await environment.drive(environment.replicator.scan(clusterId));
    const classId = await deploy({ sourceVmid: 9200, students: 5 });
    const created = environment.guests().filter(({ vmid }) => vmid >= 10_000);
    expect(created).toHaveLength(2 + 1 + 5);
    expect(created.every(({ type, lock }) => type === 'lxc' && lock === undefined)).toBe(true);
    const removal = environment.classes.deleteClass({ classId, confirm: 'Linux', trigger: 'COMMAND' });
    expect(await environment.finish(removal)).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(environment.guests().some(({ vmid }) => vmid >= 10_000)).toBe(false);
  });

  it('starts the student VMs if requested', async () => {
    environment = await openClassEnvironment({ nodes: 1 });
    await deploy({ students: 2, start: true });
    const running = environment.guests().filter((guest) => guest.running);
    expect(running.map(({ name }) => name).toSorted()).toEqual(['Linux-1', 'Linux-2']);
  });
});
