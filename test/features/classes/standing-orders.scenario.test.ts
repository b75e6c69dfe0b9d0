/** Tests the operations on a class whose registered base is kept on all nodes by replication. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { waitForTask } from '../../../src/proxmox/tasks/polling.ts';
import { openClassEnvironment, type ClassEnvironment } from './support/class-environment.ts';
import { clusterId, createGuestInput, original } from './support/class-world.ts';

const base = 9100;

let lab: ClassEnvironment;
let request: { classId: number; trigger: 'COMMAND' };

const control = (step: Parameters<typeof lab.simulator.control>[0]) => lab.drive(lab.simulator.control(step));
const settle = () => lab.drive(lab.jobs.settled());
const register = () =>
  lab.drive(
    lab.classes.registerClassTemplate({ ...request, vmid: base, sourceVmid: original, replicate: true }),
  );
const listCopies = () =>
  lab
    .guests()
    .filter(
      ({ vmid, config }) =>
        config['template'] && vmid !== base && config['description']?.includes('base-copy-'),
    );
const findCopy = (node: string) => listCopies().findLast((copy) => copy.node === node)?.vmid ?? 0;
const hasOrder = async () => (await lab.store.prisma.template.count({ where: { replicate: true } })) > 0;
const readState = async () => (await lab.store.prisma.class.findFirstOrThrow()).state;
const previewWarnings = async () =>
  (await lab.drive(lab.classes.deleteClass({ ...request, dryRun: true }))).plan.warnings;

async function replicate(): Promise<void> {
  await lab.replicator.request({ trigger: 'COMMAND' });
  await lab.jobs.settled();
}

async function removeCopies(...nodes: string[]): Promise<void> {
  for (const node of nodes) await control({ do: 'remove-guest', vmid: findCopy(node) });
}

/** Starts a replication run, and returns while its first copy is on its way. */
async function startCopying(): Promise<void> {
  const migrating = new Promise<void>((resolve) => {
    lab.jobs.events.on('step', ({ phase }) => {
      if (phase === 'MIGRATING') resolve();
    });
  });
  await lab.drive(lab.replicator.request({ vmids: [base], trigger: 'COMMAND' }));
  await lab.drive(migrating);
}

/** Runs some work between the planning of the next class operation and its submission. */
function beforeSubmission(work: () => Promise<unknown>): void {
  const submit = lab.jobs.submit.bind(lab.jobs);
  vi.spyOn(lab.jobs, 'submit').mockImplementationOnce(async (spec) => {
    await work();
    return submit(spec);
  });
}

beforeEach(async () => {
  lab = await openClassEnvironment({ bytes: 2 ** 20 });
  const guest = createGuestInput(base, { storage: 'data', bytes: 2 ** 30 });
  await control({ do: 'add-guest', guest: { ...guest, name: 'net', template: true } });
  const input = { name: 'Net', clusterId, sourceVmid: original, students: 3 };
  request = { classId: (await lab.drive(lab.classes.createClass(input))).id, trigger: 'COMMAND' };
  await register();
  await settle();
});
afterEach(() => lab.close());

describe('deleteClass', () => {
  const readRemains = async () => ({
    copies: listCopies().length,
    state: await readState(),
    hasOrder: await hasOrder(),
  });
  const nothing = { copies: 0, state: 'DELETED', hasOrder: false };

  it('removes edited, renamed, outdated and orphaned copies, and a held one after its clone', async () => {
    const clone = async (node: string, newid: number) => {
      const upid = await cloneGuest(
        lab.client,
        { kind: 'qemu', node, vmid: findCopy(node) },
        { newid, full: false },
      );
      await waitForTask(lab.client, { upid });
    };
    await lab.drive(Promise.all([clone('pve2', 302), clone('pve3', 303)]));
    await control({ do: 'resize-disk', vmid: base, size: 2 ** 32 });
    await lab.drive(replicate());
    await control({ do: 'set-guest', vmid: findCopy('pve2'), config: { name: 'mine', memory: '64' } });
    await control({ do: 'resize-disk', vmid: findCopy('pve3'), size: 2 ** 33 });
    await control({ do: 'remove-guest', vmid: 302 });
    expect(listCopies()).toHaveLength(4);

    expect(await lab.finish(lab.classes.deleteClass(request))).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(await readRemains()).toEqual({ ...nothing, copies: 1 });
    await control({ do: 'remove-guest', vmid: 303 });
    await lab.drive(replicate());
    expect(await readRemains()).toEqual(nothing);
  });

  it.each([
    ['with a run', ['pve2']],
    ['without a run', ['pve2', 'pve3']],
  ])('removes a copy that is finished after a deletion %s', async (_title, nodes) => {
    await removeCopies(...nodes);
    await startCopying();
    await lab.drive(lab.classes.deleteClass(request));
    await settle();
    expect(listCopies()).not.toEqual([]);
    await lab.drive(replicate());
    expect(await readRemains()).toEqual(nothing);
  });

  it('removes a copy that is finished while the deletion is planned', async () => {
    await removeCopies('pve2');
    beforeSubmission(replicate);
    await lab.finish(lab.classes.deleteClass(request));
    expect(listCopies()).toHaveLength(1);
    await lab.drive(replicate());
    expect(await readRemains()).toEqual(nothing);
  });

  it('keeps the order and a late copy if the deletion is withdrawn', async () => {
    await removeCopies('pve2');
    await startCopying();
    const { run } = await lab.drive(lab.classes.deleteClass(request));
    await lab.drive(lab.jobs.cancel(run?.id ?? 0));
    await settle();
    await lab.drive(replicate());
    expect(await readRemains()).toMatchObject({ copies: 2, hasOrder: true });
  });

  it('warns about the last copies of a deleted base', async () => {
    expect(await previewWarnings()).toEqual([]);
    await control({ do: 'remove-guest', vmid: base });
    const vmids = listCopies().map(({ vmid }) => vmid);
    expect(await previewWarnings()).toEqual([expect.stringContaining(vmids.join(', '))]);
    await lab.finish(lab.classes.deleteClass(request));
    expect(await readRemains()).toEqual(nothing);
  });
});

describe('a registration and a replication run make each copy once', () => {
  it('if both have planned it', async () => {
    await removeCopies('pve2');
    beforeSubmission(replicate);
    const { run } = await register();
    expect(await lab.drive(lab.jobs.finished(run?.id ?? 0))).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(listCopies()).toHaveLength(2);
  });

  it('if the registration overtakes a paused run', async () => {
    await removeCopies('pve2', 'pve3');
    await startCopying();
    await lab.drive(lab.replicator.pause(clusterId, 'test'));
    const { run } = await register();
    await lab.drive(lab.jobs.finished(run?.id ?? 0));
    expect(listCopies()).toHaveLength(2);
    await lab.drive(lab.replicator.resume(clusterId));
    await settle();
    const steps = await lab.store.prisma.replicationStep.findMany({
      where: { sourceVmid: base, run: { kind: 'REPLICATION' } },
      orderBy: { id: 'asc' },
    });
    expect(steps.map(({ phase }) => phase)).toEqual(['DONE', 'CANCELLED']);
  });

  it('if the failed run of the registration is retried', async () => {
    await removeCopies('pve2');
    await control({ do: 'fault-on', fault: { kind: 'task-fails', type: 'qmclone', message: 'broken' } });
    const { run } = await register();
    await settle();
    await control({ do: 'fault-off' });
    await lab.drive(lab.replicator.request({ vmids: [base], trigger: 'COMMAND', retry: true }));
    await settle();
    expect(listCopies()).toHaveLength(2);
    await lab.drive(lab.jobs.retry(run?.id ?? 0, 'COMMAND'));
    await settle();
    expect(listCopies()).toHaveLength(2);
  });
});

it('starts no planned copy of a base that has since lost its order', async () => {
  await removeCopies('pve2', 'pve3');
  await startCopying();
  await lab.drive(lab.replicator.pause(clusterId, 'test'));
  await lab.drive(lab.replicator.adoptTemplate({ clusterId, vmid: base, asOriginal: true }));
  await lab.drive(lab.classes.registerClassTemplate({ ...request, vmid: base, sourceVmid: original }));
  await lab.drive(lab.replicator.resume(clusterId));
  await settle();
  expect(await hasOrder()).toBe(false);
  expect(listCopies().map(({ node }) => node)).toEqual(['pve2']);
});

describe('students', () => {
  const refusal = { code: 'COPY_NOT_POSSIBLE' };
  const editCopy = () =>
    lab.simulator.control({ do: 'set-guest', vmid: findCopy('pve2'), config: { memory: '64' } });

  async function listMemory() {
    const rows = await lab.store.prisma.classMachine.findMany({ where: { role: 'STUDENT' } });
    return lab
      .guests()
      .filter(({ vmid }) => rows.some((row) => row.vmid === vmid))
      .map(({ config }) => config['memory']);
  }

  it('wait for current copies, and can be reset after their copies were replaced', async () => {
    await control({ do: 'set-guest', vmid: base, config: { memory: '2048' } });
    await expect(lab.drive(lab.classes.deployClass(request))).rejects.toMatchObject(refusal);
    await lab.drive(replicate());
    await lab.finish(lab.classes.deployClass(request));
    expect(await listMemory()).toEqual(['2048', '2048', '2048']);

    await control({ do: 'set-guest', vmid: base, config: { memory: '4096' } });
    await control({ do: 'resize-disk', vmid: base, size: 2 ** 32 });
    const reset = () => lab.finish(lab.classes.resetStudents({ ...request, all: true, confirm: 'Net' }));
    await expect(reset()).rejects.toMatchObject(refusal);
    await lab.drive(replicate());
    expect(await reset()).toMatchObject({ outcome: 'SUCCEEDED' });
    expect(await listMemory()).toEqual(['4096', '4096', '4096']);
  });

  it('never come from an edited copy, even if the plan is older than the edit', async () => {
    beforeSubmission(async () => {
      await editCopy();
      await lab.replicator.scan(clusterId);
    });
    expect(await lab.finish(lab.classes.deployClass(request))).toMatchObject({ outcome: 'PARTIAL' });
    expect(await listMemory()).toEqual(['1024', '1024']);
    await expect(lab.drive(lab.classes.addStudents({ ...request, count: 3 }))).rejects.toMatchObject(refusal);
  });
});
