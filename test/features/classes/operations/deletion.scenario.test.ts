import { afterEach, beforeEach, expect, it } from 'vitest';
import { findImageByVmid } from '../../../../src/features/lookups/find-by-vmid.ts';
import { listTemplatesByName } from '../../../../src/features/lookups/index.ts';
import { listProblems } from '../../../../src/features/status/index.ts';
import { cloneGuest } from '../../../../src/proxmox/endpoints/guest-tasks.ts';
import { waitForTask } from '../../../../src/proxmox/tasks/polling.ts';
import { openClassEnvironment, type ClassEnvironment } from '../support/class-environment.ts';
import { clusterId, createGuestInput, original } from '../support/class-world.ts';

/** The default of `REPLICATION_INTERVAL`. */
const runMs = 30 * 60_000;

let lab: ClassEnvironment;
let request: { classId: number; trigger: 'COMMAND' };
/** A base that Template Hub created. */
let own: { vmid: number; node: string; name: string };

beforeEach(async () => {
  lab = await openClassEnvironment({ nodes: 2 }, { runMs });
  const input = { name: 'Linux', clusterId, sourceVmid: original, students: 1, teacherMachine: false };
  const { id: classId } = await lab.drive(lab.classes.createClass(input));
  request = { classId, trigger: 'COMMAND' };
  await lab.finish(lab.classes.deployClass(request));
  const { vmid, node, name } = await lab.store.prisma.template.findFirstOrThrow({ where: { classId } });
  own = { vmid, node: node ?? '', name };
});
afterEach(() => lab.close());

async function registerBase(vmid: number) {
  const name = 'net-base';
  const guest = { ...createGuestInput(vmid, { storage: 'data', bytes: 2 ** 20 }), template: true, name };
  await lab.simulator.control({ do: 'add-guest', guest });
  await lab.simulator.control({ do: 'broadcast' });
  const input = { classId: request.classId, vmid, sourceVmid: original, writeMarker: true };
  await lab.drive(lab.classes.registerClassTemplate(input));
  return { vmid, name };
}

/** Returns whether a base is found by its VMID, and by its name. */
async function lookUp({ vmid, name }: { vmid: number; name: string }): Promise<boolean[]> {
  const named = await listTemplatesByName({ store: lab.store, now: lab.clock.now() }, { name });
  return [(await findImageByVmid(lab, { vmid })) !== null, named.length > 0];
}

async function replicate(): Promise<void> {
  await lab.drive(lab.replicator.request({ clusterId, trigger: 'COMMAND' }));
  await lab.drive(lab.jobs.settled());
}

const exists = (vmid: number) => lab.guests().some((guest) => guest.vmid === vmid);
const readProblems = () => listProblems(lab.store, lab.clock);

it('neither serves nor copies a registered base from the moment that the deletion is accepted', async () => {
  const base = await registerBase(9100);
  await lab.drive(lab.classes.deleteClass({ ...request, dryRun: true }));
  expect(await lookUp(base)).toEqual([true, true]);
  await lab.store.prisma.cluster.updateMany({ data: { paused: true } });

  await lab.drive(lab.classes.deleteClass(request));
  expect(await lookUp(base)).toEqual([false, false]);

  await lab.store.prisma.cluster.updateMany({ data: { paused: false } });
  await lab.drive(lab.jobs.settled());
  await replicate();
  expect(await lookUp(base)).toEqual([false, false]);
  expect(lab.guests().filter(({ name }) => name?.startsWith(base.name))).toHaveLength(1);
  expect(await readProblems()).toMatchObject([{ code: 'BASE_OF_DELETED_CLASS', severity: 'INFO' }]);
});

it('stays in force if a guest cannot be removed', async () => {
  await lab.simulator.control({ do: 'set-guest', vmid: own.vmid, config: { protection: '1' } });
  await lab.finish(lab.classes.deleteClass(request));

  expect(await lookUp(own)).toEqual([false, false]);
  await expect(lab.drive(lab.classes.deployClass(request))).rejects.toMatchObject({ code: 'CLASS_DELETED' });
});

it('is withdrawn by cancelling its run', async () => {
  await lab.store.prisma.cluster.updateMany({ data: { paused: true } });
  const { run } = await lab.drive(lab.classes.deleteClass(request));
  const { id } = await lab.jobs.cancel(run?.id ?? 0);
  await lab.store.prisma.cluster.updateMany({ data: { paused: false } });
  await lab.drive(lab.jobs.finished(id));

  expect(await lookUp(own)).toEqual([true, true]);
  await expect(lab.jobs.retry(id, 'COMMAND')).rejects.toMatchObject({ code: 'NOTHING_TO_RETRY' });
});

it('succeeds although a linked clone holds a base, which goes by itself after that clone', async () => {
  await replicate();
  const upid = await lab.drive(cloneGuest(lab.client, { kind: 'qemu', ...own }, { newid: 300, full: false }));
  await lab.drive(waitForTask(lab.client, { upid }));

  expect(await lab.finish(lab.classes.deleteClass(request))).toMatchObject({ outcome: 'SUCCEEDED' });
  await replicate();
  expect(await lookUp(own)).toEqual([false, false]);
  expect(await readProblems()).toMatchObject([{ code: 'TEMPLATES_IN_USE', severity: 'INFO' }]);

  await lab.simulator.control({ do: 'remove-guest', vmid: 300 });
  await lab.drive(lab.clock.sleep(runMs + 60_000));
  expect(exists(own.vmid)).toBe(false);
  expect(await readProblems()).toEqual([]);
  expect(await lab.store.prisma.replicationRun.count({ where: { outcome: { not: 'SUCCEEDED' } } })).toBe(0);
});

it('keeps a registered base that has the VMID of a base that Template Hub once created', async () => {
  await lab.finish(lab.classes.removeStudents({ ...request, numbers: [1] }));
  await lab.simulator.control({ do: 'remove-guest', vmid: own.vmid });
  await registerBase(own.vmid);

  const result = await lab.drive(lab.classes.deleteClass(request));

  expect(result.plan).toMatchObject({ remove: [], keep: [{ vmid: own.vmid, reason: 'NOT_MANAGED' }] });
  expect(result.class.state).toBe('DELETED');
});
