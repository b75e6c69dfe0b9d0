import { ClassError } from '../../../src/features/classes/errors.ts';
import type { ClassRow } from '../../../src/features/classes/model.ts';
import type { ClassResult } from '../../../src/features/classes/operations/submission.ts';
import { createClassService, type ClassService } from '../../../src/features/classes/service.ts';
import { addAclEntry } from '../../../src/proxmox/endpoints/access.ts';
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../../src/proxmox/errors.ts';
import {
  buildWorld,
  clusterId,
  machine,
  type LocalStorage,
} from '../../features/replication/support/small-world.ts';
import type { TestEnvironment, TestServer } from '../../support/environment/environment.ts';
import {
  auditClasses,
  deletedClass,
  manualDevice,
  manualGrant,
  retainedClass,
  students,
} from './support/class-audit.ts';
import type { Scenario } from './support/scenario.ts';

const mebibyte = 1024 ** 2;
const silent = { info: () => undefined, warn: () => undefined };

/**
 * Builds a scenario with two similarly named classes from one original on two nodes. The first class is
 * deployed and two student VMs are reset. The second is deployed and then deleted.
 */
export function classesScenario(
  storage: LocalStorage,
  { shared = false }: { shared?: boolean } = {},
): Scenario {
  const world = buildWorld({
    storage,
    nodes: 2,
    local: shared ? 0 : 1,
    shared: shared ? 1 : 0,
    bytes: 100 * mebibyte,
    cloudinit: true,
    foreign: [machine(200, 'pve1'), machine(201, 'pve2', `${retainedClass}-1`)],
  });
  for (const guest of world.clusters[0]?.guests ?? [])
    if (guest.template) guest.config = { ...guest.config, net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' };
  world.clusters[0]?.users?.push({ id: manualGrant.id });
  return {
    name: shared ? 'classes on shared storage' : 'classes on local storage',
    world,
    policy: { mode: 'ON_DEMAND' },
    submit: submitPendingWork,
    audit: auditClasses,
  };
}

/** Submits the remaining operations in order. A rejected operation is retried in the next round. */
async function submitPendingWork(
  server: TestServer,
  { random }: Pick<TestEnvironment, 'random'>,
): Promise<void> {
  const service = createClassService({ ...server, random, logger: silent });
  try {
    await server.jobs.settled();
    const first = await findOrCreate(server, service, retainedClass);
    if (first.state !== 'READY' || !(await wasReset(server, first)))
      await finish(server, service.deployClass({ classId: first.id, trigger: 'COMMAND' }));
    const second = await findOrCreate(server, service, deletedClass);
    if (second.state === 'DRAFT' || second.state === 'DEPLOYING') {
      await finish(server, service.deployClass({ classId: second.id, students: 1, trigger: 'COMMAND' }));
    }
    if (!(await wasReset(server, first))) {
      await customizeStudent(server, first);
      await finish(server, service.resetStudents({ classId: first.id, numbers: [1, 2], trigger: 'COMMAND' }));
    }
    await finish(
      server,
      service.deleteClass({ classId: second.id, confirm: second.name, trigger: 'COMMAND' }),
    );
  } catch (error) {
    if (!(error instanceof ClassError || isProxmoxError(error))) throw error;
  }
}

/** Before the first reset, gives the first student a MAC address and a permission that the audit expects. */
async function customizeStudent({ store, clients }: TestServer, { id: classId }: ClassRow): Promise<void> {
  if ((await store.prisma.replicationRun.count({ where: { classId, kind: 'CLASS_RESET' } })) > 0) return;
  const { vmid, node } = (await store.prisma.classMachine.findFirst({ where: { classId, number: 1 } })) ?? {};
  const client = clients.get(clusterId);
  if (!vmid || !node || !client)
    throw new ClassError('STUDENT_NOT_FOUND', 'The first student has no VM yet.');
  await updateGuestConfig(client, { kind: 'qemu', node, vmid }, { set: { net0: manualDevice } });
  await addAclEntry(client, { ...manualGrant, path: `/vms/${vmid}` });
}

async function finish({ jobs }: TestServer, pending: Promise<ClassResult>): Promise<void> {
  const { run } = await pending;
  if (run !== undefined) await jobs.finished(run.id);
}

async function findOrCreate(
  { store, replicator }: TestServer,
  service: ClassService,
  name: string,
): Promise<ClassRow> {
  const found = await store.prisma.class.findFirst({ where: { name } });
  if (found !== null) return found;
  await replicator.scan(clusterId);
  const original = await store.prisma.template.findFirst({
    where: { isReplica: false, isClassTemplate: false },
  });
  return service.createClass({ name, clusterId, sourceVmid: original?.vmid ?? 0, students });
}

async function wasReset({ store }: TestServer, { id }: ClassRow): Promise<boolean> {
  const run = await store.prisma.replicationRun.findFirst({
    where: { classId: id, kind: 'CLASS_RESET', outcome: 'SUCCEEDED' },
  });
  return run !== null;
}
