import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { readRevisions } from '../../../src/features/classes/bases.ts';
import type { ClassResult } from '../../../src/features/classes/operations/submission.ts';
import { createClassService } from '../../../src/features/classes/service.ts';
import { updateGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import { createSnapshot } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { waitForTask } from '../../../src/proxmox/tasks/polling.ts';
import { createTestEnvironment, silentLogger } from '../../support/environment/environment.ts';
import { buildClassWorld, clusterId } from './support/class-world.ts';

const vm = {
  type: 'qemu',
  key: 'scsi0',
  storage: 'thin',
  config: { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' },
} as const;
const container = {
  type: 'lxc',
  key: 'rootfs',
  storage: 'thin',
  config: { net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' },
} as const;
const sources = [vm, container, { ...vm, storage: 'nas' }] as const;

/** Deploys only the teacher VM of a class with three students on two nodes, and starts that VM. */
async function openClass(
  { type, key, storage, config }: Omit<(typeof sources)[number], 'storage'> & { storage: string } = vm,
  otherDisks: { key: string; storage: string; size: string; options: string }[] = [],
) {
  const world = buildClassWorld({ nodes: 2, version: '9.2.11' });
  const disks = [{ key, storage, size: '1G', data: '500M' }, ...otherDisks];
  world.clusters[0]?.storages?.push({ id: 'zfs', type: 'zfspool', content: ['images'], total: '1T' });
  world.clusters[0]?.guests?.push({
    vmid: 9001,
    node: 'pve1',
    name: 'lab',
    template: true,
    type,
    config,
    disks,
  });
  const environment = await createTestEnvironment({ world, runAtStart: false, isTrusted: false });
  onTestFinished(() => environment.close());
  const { simulator, random, store } = environment;
  const drive = async <Result>(promise: Promise<Result>) => environment.drive(promise).then(() => promise);
  const boot = async () => {
    const server = environment.boot();
    await drive(server.jobs.start());
    return { ...server, classes: createClassService({ ...server, random, logger: silentLogger }) };
  };
  const server = await boot();
  const { classes, jobs, replicator } = server;
  await drive(replicator.scan(clusterId));
  const roster = 'Ada\nBob\nEve';
  const { id: classId } = await drive(
    classes.createClass({ name: 'Linux', clusterId, sourceVmid: 9001, roster }),
  );
  const request = { classId, trigger: 'MUTATION', confirm: 'Linux' } as const;
  const submit = async (result: Promise<ClassResult>) => (await drive(result)).run?.id ?? 0;
  const finish = async (result: Promise<ClassResult>) =>
    (await drive(jobs.finished(await submit(result)))).outcome;
  await finish(classes.deployClass({ classId, trigger: 'MUTATION', teacherOnly: true }));
  const cluster = () => simulator.state().clusters[0];
  const guests = () => cluster()?.guests.filter(({ vmid }) => vmid >= 10_000) ?? [];
  const teacher = () => guests().find(({ name }) => name === 'Linux-teacher');
  const vmid = teacher()?.vmid ?? 0;
  const write = (image: string) => simulator.control({ do: 'write-data', vmid, disk: key, image });
  await simulator.control({ do: 'set-guest', vmid, running: true });
  await write('week 1');
  const readStudents = () =>
    store.prisma.classMachine.findMany({ where: { role: 'STUDENT' }, orderBy: { number: 'asc' } });
  return {
    ...server,
    environment,
    simulator,
    request,
    vmid,
    boot,
    drive,
    submit,
    finish,
    cluster,
    guests,
    teacher,
    write,
    publish: () => finish(classes.publishClass(request)),
    bases: () => guests().filter(({ template }) => template),
    readState: async () => (await store.prisma.class.findUnique({ where: { id: classId } }))?.state,
    readErrors: async () =>
      (await store.prisma.replicationStep.findMany({ where: { kind: 'CLASS_BASE', phase: 'FAILED' } })).map(
        ({ errorCode }) => errorCode,
      ),
    /** Returns the revision and the disk content of each student's VM. */
    readContents: async () => {
      const students = await readStudents();
      const revisions = await readRevisions(
        store.prisma,
        students.map(({ id }) => id),
      );
      const readImage = (owner: number | null) =>
        cluster()?.volumes.find((volume) => volume.vmid === owner && volume.image)?.image;
      return students.map((student) => `${revisions.get(student.id)}: ${readImage(student.vmid)}`);
    },
    /** Advances the clock until the server has passed a checkpoint. */
    reach: (runId: number, isThere: (points: readonly string[]) => boolean) => {
      const from = server.lifetime.points.length;
      return environment.drive(jobs.finished(runId), () => isThere(server.lifetime.points.slice(from)));
    },
  };
}

const firstRevision = ['1: week 1', '1: week 1', '1: week 1'];
const hasSent = (action: string) => (points: readonly string[]) =>
  points.some((point) => point.startsWith('after POST') && point.endsWith(action));

describe('publishing the teacher VM', () => {
  it('waits for a backup that locks it after the request', async () => {
    const room = await openClass();
    const runId = await room.submit(room.classes.publishClass(room.request));
    // The job skips locked guests, so it begins with the teacher VM.
    const others = room.cluster()?.guests.filter(({ vmid }) => vmid !== room.vmid) ?? [];
    const { control } = room.simulator;
    for (const { vmid } of others) await control({ do: 'fault-on', fault: { kind: 'guest-locked', vmid } });
    await control({ do: 'start-backup', node: room.teacher()?.node ?? '', msPerGuest: 900_000 });
    await control({ do: 'fault-off' });
    const run = await room.drive(room.jobs.finished(runId));
    expect(run).toMatchObject({ outcome: 'SUCCEEDED', errorMessage: null });
  });

  it('passes on its cloud-init password, through a linked clone for the other node', async () => {
    const room = await openClass();
    await room.simulator.control({ do: 'set-guest', vmid: room.vmid, config: { cipassword: 'secret' } });
    expect(await room.publish()).toBe('SUCCEEDED');
    expect(room.guests().filter(({ config }) => 'cipassword' in config)).toHaveLength(1 + 2 + 3);
    const steps = await room.store.prisma.replicationStep.findMany({
      where: { kind: 'CLASS_BASE' },
      orderBy: { id: 'asc' },
    });
    expect(steps.map(({ method }) => method)).toEqual(['FULL_CLONE', 'LINKED_MIGRATE']);
  });

  it('plans with the pending changes that its shutdown applies', async () => {
    const room = await openClass();
    const { control } = room.simulator;
    const node = room.teacher()?.node;
    const iso = { storage: 'data', node, name: 'iso/tools.iso', format: 'iso', content: 'iso', size: '1G' };
    await control({ do: 'add-volume', volume: iso });
    const pending = { memory: '3072', ide0: 'data:iso/tools.iso,media=cdrom' };
    await control({ do: 'set-guest', vmid: room.vmid, pending });
    expect(await room.publish()).toBe('SUCCEEDED');
    const published = { config: { memory: '3072', ide0: 'none,media=cdrom' } };
    expect(room.bases()).toMatchObject([published, published]);
  });

  it.each(sources)('gives each revision of a $type guest on $storage to the students', async (source) => {
    const room = await openClass(source);
    const { classes, request, simulator, vmid } = room;
    expect(room.guests()).toHaveLength(1);
    expect(await room.readState()).toBe('READY');
    const perRevision = source.storage === 'nas' ? 1 : 2;

    const edits = { onboot: '1', protection: '1', tags: 'mine' };
    await simulator.control({ do: 'set-guest', vmid, config: edits });
    expect(await room.publish()).toBe('SUCCEEDED');
    expect(await room.readContents()).toEqual(firstRevision);
    expect(room.teacher()).toMatchObject({ running: true, template: false, config: edits });
    for (const { config } of room.bases()) {
      expect(Object.keys(config).filter((key) => key in edits)).toEqual([]);
      expect(JSON.stringify(config)).not.toContain('kind=teacher');
    }

    await room.write('week 2');
    await simulator.control({ do: 'set-guest', vmid, running: false, config: { protection: null } });
    await simulator.control({ do: 'remove-guest', vmid: 9001 });
    expect(await room.publish()).toBe('SUCCEEDED');
    expect(room.teacher()?.running).toBe(false);
    expect(await room.finish(classes.resetStudents({ ...request, numbers: [1] }))).toBe('SUCCEEDED');
    expect(await room.readContents()).toEqual(['2: week 2', '1: week 1', '1: week 1']);
    expect(room.bases()).toHaveLength(2 * perRevision);

    expect(await room.finish(classes.resetStudents({ ...request, numbers: [2], teacher: true }))).toBe(
      'SUCCEEDED',
    );
    expect(room.cluster()?.volumes.find((volume) => volume.vmid === vmid)?.image).toBe('week 2');
    expect(await room.publish()).toBe('SUCCEEDED');
    await room.finish(classes.resetStudents({ ...request, numbers: [1, 2] }));
    await room.finish(classes.removeStudents({ ...request, numbers: [3] }));
    expect(room.bases()).toHaveLength(perRevision);
    expect(await room.finish(classes.deleteClass(request))).toBe('SUCCEEDED');
    expect(room.guests()).toEqual([]);
    expect(room.cluster()?.volumes.filter((volume) => (volume.vmid ?? 0) >= 10_000)).toEqual([]);
  });

  it.each(['shutdown', 'clone', 'start'])(
    'resumes after a crash that follows the %s request',
    async (action) => {
      const room = await openClass();
      const runId = await room.submit(room.classes.publishClass(room.request));
      await room.simulator.control({
        do: 'fault-on',
        fault: { kind: 'cut-connection', when: 'after', method: 'POST', path: `${action}$`, times: 1 },
      });
      await room.reach(runId, hasSent(action));
      room.lifetime.kill();
      const { jobs } = await room.boot();
      expect((await room.drive(jobs.finished(runId))).outcome).toBe('SUCCEEDED');
      expect(await room.readContents()).toEqual(firstRevision);
      expect(room.teacher()?.running).toBe(true);
      expect(room.guests()).toHaveLength(6);
    },
  );

  it.each(['shutdown', 'clone'])(
    'starts the VM again if cancelled during the %s, and can be retried',
    async (action) => {
      const room = await openClass();
      const { jobs, drive } = room;
      const runId = await room.submit(room.classes.publishClass(room.request));
      await room.reach(runId, hasSent(action));
      await drive(jobs.cancel(runId));
      expect((await drive(jobs.finished(runId))).outcome).toBe('CANCELLED');
      expect(room.guests()).toMatchObject([{ vmid: room.vmid, running: true }]);
      await drive(jobs.finished((await drive(jobs.retry(runId, 'MUTATION'))).id));
      expect(await room.readContents()).toEqual(firstRevision);
      expect(room.teacher()?.running).toBe(true);
    },
  );

  it('publishes a VM with new notes, another disk, a snapshot and a local ISO', async () => {
    const room = await openClass();
    const { simulator, vmid, drive } = room;
    const client = room.clients.get(clusterId);
    assert(client);
    const address = { kind: 'qemu', node: 'pve1', vmid } as const;
    await drive(updateGuestConfig(client, address, { set: { description: 'Mine', scsi1: 'thin:1' } }));
    await drive(
      waitForTask(client, { upid: await drive(createSnapshot(client, address, { snapname: 'before' })) }),
    );
    await simulator.control({ do: 'set-guest', vmid, config: { ide2: 'data:iso/debian.iso,media=cdrom' } });
    expect(await room.publish()).toBe('SUCCEEDED');
    expect(await room.readContents()).toEqual(firstRevision);
    const config = { ide2: 'none,media=cdrom', scsi1: expect.stringContaining('base-') };
    expect(room.bases()).toMatchObject([{ config }, { config }]);
    expect(room.teacher()?.config['ide2']).toContain('debian.iso');
  });

  it('lets students who are added before the first publication wait for it', async () => {
    const room = await openClass();
    const { classId, trigger } = room.request;
    for (const added of [{ count: 1 }, { roster: 'Zoe' }]) {
      const { plan, run } = await room.drive(room.classes.addStudents({ classId, trigger, ...added }));
      expect(run).toBeUndefined();
      expect(plan.warnings).toEqual([expect.stringContaining('publish')]);
    }
    expect(await room.readState()).toBe('READY');
    expect(await room.publish()).toBe('SUCCEEDED');
    expect(await room.readContents()).toEqual([...firstRevision, '1: week 1', '1: week 1']);
  });

  it.each(['thin', 'zfs'] as const)('publishes a UEFI VM with a TPM on %s', async (storage) => {
    const room = await openClass({ ...vm, storage }, [
      { key: 'efidisk0', storage, size: storage === 'zfs' ? '1M' : '4M', options: 'efitype=4m' },
      { key: 'tpmstate0', storage, size: '4M', options: 'version=v2.0' },
    ]);
    const { classes, request, finish } = room;
    expect(await room.publish()).toBe('SUCCEEDED');
    await room.simulator.control({ do: 'rescan' });
    await room.drive(room.replicator.scan(clusterId));
    expect(await finish(classes.resetStudents({ ...request, all: true, teacher: true }))).toBe('SUCCEEDED');
    expect(await room.readContents()).toEqual(firstRevision);
    expect(room.guests()).toHaveLength(6);
    for (const { vmid, config } of room.guests())
      for (const key of ['efidisk0', 'tpmstate0']) expect(config[key]).toContain(`-${vmid}-disk-`);
    expect(await finish(classes.deleteClass(request))).toBe('SUCCEEDED');
    expect(room.cluster()?.volumes.filter((volume) => (volume.vmid ?? 0) >= 10_000)).toEqual([]);
  });

  it('keeps the copy and starts the VM again if more reads fail than a phase has attempts', async () => {
    const room = await openClass();
    const runId = await room.submit(room.classes.publishClass(room.request));
    await room.reach(runId, hasSent('clone'));
    const reason = 'got no worker upid - start worker failed';
    const path = `${room.vmid}/status/current$`;
    await room.simulator.control({
      do: 'fault-on',
      fault: { kind: 'refuse', status: 500, reason, method: 'GET', path, times: 10 },
    });
    expect((await room.drive(room.jobs.finished(runId))).outcome).toBe('SUCCEEDED');
    expect(room.teacher()?.running).toBe(true);
  });

  it('publishes nothing if the thin pool fills up', async () => {
    const room = await openClass();
    const runId = await room.submit(room.classes.publishClass(room.request));
    await room.reach(runId, hasSent('clone'));
    await room.simulator.control({ do: 'fault-on', fault: { kind: 'storage-full', storage: 'thin' } });
    expect((await room.drive(room.jobs.finished(runId))).outcome).toBe('FAILED');
    expect(room.guests()).toMatchObject([{ vmid: room.vmid, running: true }]);
    expect(await room.readState()).toBe('READY');
  });

  it('discards the copy of a VM that was started in the meantime', async () => {
    const room = await openClass();
    const runId = await room.submit(room.classes.publishClass(room.request));
    await room.reach(runId, hasSent('clone'));
    await room.simulator.control({ do: 'set-guest', vmid: room.vmid, running: true });
    await room.drive(room.jobs.finished(runId));
    expect(await room.readErrors()).toContain('SOURCE_CHANGED');
    expect(room.guests()).toMatchObject([{ vmid: room.vmid, running: true }]);
  });

  it('keeps the previous revision if the VM does not shut down', async () => {
    const room = await openClass();
    const { classes, request, vmid } = room;
    await room.publish();
    await room.finish(classes.removeStudents({ ...request, numbers: [1, 2, 3] }));
    const bases = room.bases();
    await room.write('week 2');
    await room.simulator.control({ do: 'fault-on', fault: { kind: 'ignores-shutdown', vmid } });
    const startedAt = room.environment.clock.now();
    expect(await room.publish()).toBe('FAILED');
    expect(room.environment.clock.now() - startedAt).toBeGreaterThan(300_000);
    expect(await room.readErrors()).toEqual(['SHUTDOWN_FAILED']);
    await room.finish(classes.addStudents({ classId: request.classId, trigger: 'MUTATION', count: 1 }));
    expect(await room.readContents()).toEqual(['1: week 1']);
    expect(room.bases()).toEqual(bases);
    expect(room.teacher()?.running).toBe(true);
  });

  it('does not ask HA to shut the VM down, because HA would stop it by force', async () => {
    const room = await openClass();
    const { simulator, vmid, drive, jobs } = room;
    await simulator.control({ do: 'fault-on', fault: { kind: 'ignores-shutdown', vmid } });
    const runId = await room.submit(room.classes.publishClass(room.request));
    await drive(jobs.finished(runId));
    await simulator.control({ do: 'set-guest', vmid, ha: 'started' });
    await drive(jobs.finished((await drive(jobs.retry(runId, 'MUTATION'))).id));
    expect(await room.readErrors()).toContain('SHUTDOWN_FAILED');
    expect(room.guests()).toMatchObject([{ vmid, running: true }]);
    const { replicationRun } = room.environment.store.prisma;
    const before = [room.guests(), await replicationRun.count(), await room.readState()];
    await expect(room.publish()).rejects.toMatchObject({ code: 'PUBLISH_BLOCKED' });
    expect([room.guests(), await replicationRun.count(), await room.readState()]).toEqual(before);
    await simulator.control({ do: 'set-guest', vmid, ha: 'stopped', running: false });
    expect(await room.publish()).toBe('SUCCEEDED');
  });

  it('makes no template that keeps tags which the account may not remove', async () => {
    const room = await openClass();
    const { simulator, vmid } = room;
    await simulator.control({ do: 'set-guest', vmid, config: { tags: 'production' } });
    const reason = 'Permission check failed (/, Sys.Modify)';
    await simulator.control({
      do: 'fault-on',
      fault: { kind: 'refuse', status: 403, reason, method: 'PUT', path: 'config$', times: 1 },
    });
    expect(await room.publish()).toBe('FAILED');
    expect(await room.readErrors()).toContain('FORBIDDEN');
    expect(room.guests()).toMatchObject([{ vmid, running: true }]);
  });

  it("refuses without confirmation, and refuses another guest with the teacher's VMID and notes", async () => {
    const room = await openClass();
    const { classes, request, simulator, vmid, drive } = room;
    await expect(drive(classes.publishClass({ ...request, confirm: undefined }))).rejects.toMatchObject({
      code: 'CONFIRMATION_NEEDED',
    });
    const config = { description: room.teacher()?.config['description'] ?? '' };
    await simulator.control({ do: 'remove-guest', vmid });
    await simulator.control({
      do: 'add-guest',
      guest: { vmid, node: 'pve1', name: 'Linux-teacher', config },
    });
    await expect(room.publish()).rejects.toMatchObject({ code: 'NOT_MANAGED' });
  });
});

it('a deployment removes the old bases whose last VMs were deleted in Proxmox', async () => {
  const { publish, write, guests, bases, simulator, finish, classes, request, readContents } =
    await openClass();
  await publish();
  const old = bases().map(({ vmid }) => vmid);
  await write('week 2');
  await publish();
  for (const { vmid } of guests().filter(({ name, template }) => !template && name !== 'Linux-teacher'))
    await simulator.control({ do: 'remove-guest', vmid });
  expect(await finish(classes.deployClass({ classId: request.classId, trigger: 'MUTATION' }))).toBe(
    'SUCCEEDED',
  );
  expect(await readContents()).toEqual(['2: week 2', '2: week 2', '2: week 2']);
  expect(bases().filter(({ vmid }) => old.includes(vmid))).toEqual([]);
});
