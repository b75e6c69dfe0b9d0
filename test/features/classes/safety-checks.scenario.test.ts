/** Tests each check that comes before a class operation deletes, stops or overwrites something in Proxmox. */
import { assert, expect, test } from 'vitest';
import { planPendingRemovals } from '../../../src/features/classes/index.ts';
import { syncMachines } from '../../../src/features/classes/machines.ts';
import type { PlannerContext } from '../../../src/features/replication/index.ts';
import { reportLeftover } from '../../../src/guests/index.ts';
import { formatMarker, parseMarker } from '../../../src/inventory/lineage/marker.ts';
import { cloneGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { otherIdentity } from '../../support/environment/request-watch.ts';
import { clusterId, original, user } from './support/class-world.ts';
import { handMade, openClass } from './support/watched-class.ts';

type Lab = Awaited<ReturnType<typeof openClass>>;
type Action = (lab: Lab) => Promise<unknown>;

const operations = {
  reset: ({ classes, request }) => classes.resetStudents({ ...request, numbers: [1] }),
  deletion: ({ classes, request }) => classes.deleteClass(request),
  removal: ({ classes, request }) => classes.removeStudents({ ...request, numbers: [1] }),
  publication: ({ classes, request }) => classes.publishClass(request),
  stop: ({ classes, classId }) => classes.setPower({ classId, action: 'STOP', numbers: [1] }),
  handover: ({ classes, classId }) => classes.updateStudent({ classId, number: 1, proxmoxUser: 'bob@pve' }),
} satisfies Record<string, Action>;

const changes = {
  replaced: ({ set, vmid }) => set(vmid, { ...otherIdentity, description: null }),
  'a forgery': ({ set, vmid, readConfig }) => {
    const marker = parseMarker(readConfig(vmid)?.['description'], vmid);
    assert(marker);
    return set(vmid, { ...otherIdentity, description: formatMarker({ ...marker, source: handMade }) });
  },
  'unmarked and unrecorded': async ({ set, vmid, prisma }) => {
    await set(vmid, { description: null });
    await prisma.replicationStep.deleteMany({ where: { vmid } });
  },
  'a registered base': async ({ set, vmid, classes, classId }) => {
    await set(vmid, { ...otherIdentity, description: null, template: '1' });
    await classes.registerClassTemplate({ classId, vmid, sourceVmid: original, writeMarker: true });
  },
  'reported as restored': ({ store, vmid, clock }) =>
    store.transaction((database) =>
      reportLeftover(
        database,
        {
          clusterId,
          vmid,
          kind: 'QEMU',
          node: 'pve1',
          name: 'restored',
          role: 'STUDENT',
          reason: { code: 'UNKNOWN_GUEST', message: 'Restored' },
        },
        new Date(clock.now()),
      ),
    ),
  'a template': ({ set, vmid }) => set(vmid, { template: '1' }),
  protected: ({ set, vmid }) => set(vmid, { protection: '1' }),
  locked: ({ set, vmid }) => set(vmid, { lock: 'backup' }),
  'managed by HA': ({ control, vmid }) => control({ do: 'set-guest', vmid, ha: 'started' }),
  attached: ({ prisma, vmid }) =>
    prisma.classMachine.updateMany({ where: { vmid }, data: { managed: false } }),
  'marked for another class': ({ prisma }) => prisma.class.updateMany({ data: { markerKey: 'other' } }),
  restored: async ({ addTask, prisma, clock }) => {
    // The database dates a step by the real time.
    await prisma.replicationStep.updateMany({ data: { createdAt: new Date(clock.now()) } });
    await addTask('qmrestore');
    // Console sessions push the restore out of the 50 tasks that Proxmox lists by default.
    for (let session = 0; session < 60; session++) await addTask('vncproxy');
  },
  'without its base': ({ control, base }) => control({ do: 'remove-guest', vmid: base }),
  'part of an active run': operations.reset,
  'read-only': ({ restrict }) => restrict(['VM.Audit', 'VM.Clone']),
  'impossible to create again': async ({ control, grant }) => {
    await grant('ada@pve', 'Administrator');
    await control({ do: 'remove-acl', acl: { path: '/', type: 'user', id: user, role: 'Administrator' } });
    await grant(user, 'PVEAdmin', '/');
  },
} satisfies Record<string, Action>;

test.each([
  ['reset', 'replaced', 'NOT_MANAGED'],
  ['reset', 'a forgery', 'NOT_MANAGED'],
  ['handover', 'a forgery', 'NOT_MANAGED'],
  ['handover', 'a registered base', 'NOT_MANAGED'],
  ['reset', 'unmarked and unrecorded', 'NOT_MANAGED'],
  ['reset', 'a template', 'NOT_MANAGED'],
  ['reset', 'attached', 'NOT_MANAGED'],
  ['reset', 'protected', 'RESET_BLOCKED'],
  ['reset', 'impossible to create again', 'PRIVILEGE_MISSING'],
  ['deletion', 'part of an active run', 'CLASS_BUSY'],
  ['stop', 'part of an active run', 'CLASS_BUSY'],
  ['handover', 'part of an active run', 'CLASS_BUSY'],
  ['handover', 'replaced', 'NOT_MANAGED'],
  ['handover', 'attached', 'NOT_MANAGED'],
  ['handover', 'read-only', 'PRIVILEGE_MISSING'],
  ['publication', 'replaced', 'NOT_MANAGED'],
  ['publication', 'a template', 'NOT_MANAGED'],
  ['publication', 'attached', 'NOT_MANAGED'],
  ['publication', 'locked', 'PUBLISH_BLOCKED'],
  ['publication', 'managed by HA', 'PUBLISH_BLOCKED'],
  ['publication', 'read-only', 'PRIVILEGE_MISSING'],
] as const)('a %s is refused if the guest is %s', async (operation, change, code) => {
  const lab = await openClass({ teacherOnly: operation === 'publication' });
  await lab.drive<unknown>(changes[change](lab));
  lab.clear();

  await expect(lab.drive<unknown>(operations[operation](lab))).rejects.toMatchObject({ code });
  expect(lab.listWrites()).toEqual([]);
});

test.each([
  ['reset', 'without its base', 'SOURCE_GONE'],
  ['reset', 'impossible to create again', 'FORBIDDEN'],
  ['reset', 'replaced', 'NOT_MANAGED'],
  ['deletion', 'restored', 'UNKNOWN_GUEST'],
  ['deletion', 'reported as restored', 'UNKNOWN_GUEST'],
  ['deletion', 'marked for another class', 'NOT_MANAGED'],
  ['deletion', 'attached', 'NOT_MANAGED'],
  ['deletion', 'protected', 'PROTECTED'],
  ['publication', 'replaced', 'SOURCE_CHANGED'],
  ['publication', 'locked', 'LOCKED'],
  ['publication', 'managed by HA', 'SHUTDOWN_FAILED'],
] as const)('a queued %s changes nothing if the guest is now %s', async (operation, change, errorCode) => {
  const lab = await openClass({ teacherOnly: operation === 'publication' });
  const { run } = await lab.drive(operations[operation](lab));
  await changes[change](lab);

  await lab.run();

  expect(lab.listWrites()).toEqual([]);
  const steps = await lab.prisma.replicationStep.findMany({
    where: { runId: run?.id },
    orderBy: { id: 'asc' },
  });
  expect(steps.slice(0, 2)).toMatchObject([
    { errorCode },
    { errorCode: operation === 'deletion' ? 'PREDECESSOR_FAILED' : 'SOURCE_STEP_FAILED' },
  ]);
  const pending = await lab.prisma.leftoverGuest.count({
    where: { vmid: lab.vmid, state: 'PENDING_REMOVAL' },
  });
  expect(pending).toBe(change === 'protected' ? 1 : 0);
});

test('a reset that failed neither deletes the guest later nor can be retried', async () => {
  const lab = await openClass();
  const { run } = await lab.drive(operations.reset(lab));
  await changes.protected(lab);
  await lab.run();

  expect(await lab.prisma.leftoverGuest.count()).toBe(0);
  await expect(lab.drive(lab.jobs.retry(run?.id ?? 0, 'COMMAND'))).rejects.toMatchObject({
    code: 'NOTHING_TO_RETRY',
  });
});

test.each([
  ['replaced', 'NO_LONGER_MANAGED'],
  ['a template', 'NO_LONGER_MANAGED'],
  ['attached', 'NOT_MANAGED'],
  ['protected', 'PROTECTED'],
] as const)('a deletion plans to keep a guest that is %s, and its base', async (change, reason) => {
  const lab = await openClass();
  await changes[change](lab);

  const { plan } = await lab.drive(operations.deletion(lab));

  expect(plan.remove).toEqual([]);
  expect(plan.keep).toContainEqual(expect.objectContaining({ vmid: lab.vmid, reason }));
  expect(plan.attempt.some(({ vmid }) => vmid === lab.vmid)).toBe(change !== 'attached');

  await lab.run();
  expect(lab.listWrites()).toEqual([]);
});

test.each<[string, string, Action]>([
  ['has a clone outside the class', 'STILL_IN_USE', ({ prisma }) => prisma.classMachine.deleteMany()],
  [
    'no step has created',
    'NOT_MANAGED',
    ({ prisma }) => prisma.replicationStep.deleteMany({ where: { kind: 'CLASS_BASE' } }),
  ],
])('a deletion plans to keep a base that %s', async (_, reason, change) => {
  const lab = await openClass();
  await change(lab);

  const { plan } = await lab.drive(operations.deletion(lab));

  expect(plan.keep).toContainEqual(expect.objectContaining({ vmid: lab.base, reason }));
});

test('a dry run or a wrong confirmation queues nothing', async () => {
  const lab = await openClass({ teacherOnly: true });
  const { classes, classId, prisma } = lab;
  const request = { ...lab.request, confirm: 'Windows' };
  const refusal = { code: 'CONFIRMATION_NEEDED' };
  await prisma.classMachine.create({ data: { classId, clusterId, role: 'STUDENT', number: 2 } });

  await expect(lab.drive(classes.publishClass(request))).rejects.toMatchObject(refusal);
  await expect(lab.drive(classes.resetStudents({ ...request, teacher: true }))).rejects.toMatchObject(
    refusal,
  );
  await expect(lab.drive(classes.deleteClass(request))).rejects.toMatchObject(refusal);
  await expect(lab.drive(classes.removeStudents({ ...request, numbers: [2] }))).rejects.toMatchObject(
    refusal,
  );
  await lab.drive(classes.deleteClass({ ...lab.request, dryRun: true }));
  expect(await prisma.replicationRun.count({ where: { classId } })).toBe(1);
});

test('a repeated reset request does not delete the new guest', async () => {
  const lab = await openClass();
  const reset = () =>
    lab.drive(lab.classes.resetStudents({ ...lab.request, numbers: [1], idempotencyKey: 'once' }));
  const { run } = await reset();
  await lab.run();

  expect((await reset()).run?.id).toBe(run?.id);
  expect(lab.listWrites('^PUT .*net0=')).toEqual([expect.stringContaining('digest=')]);
});

test('removing the last student keeps the base of the current publication', async () => {
  const lab = await openClass({ teacherOnly: true });
  await lab.drive(operations.publication(lab));
  await lab.run();

  expect((await lab.drive(operations.removal(lab))).plan.remove).toMatchObject([{ role: 'STUDENT' }]);
});

test.each(['replaced', 'attached'] as const)('a guest that is %s is not stopped', async (change) => {
  const lab = await openClass();
  await changes[change](lab);

  expect(await lab.drive(operations.stop(lab))).toMatchObject([{ outcome: 'FAILED' }]);
  expect(lab.listWrites()).toEqual([]);
});

test("a handover revokes only the former user's entry on that guest", async () => {
  const lab = await openClass();
  await lab.prisma.classMachine.updateMany({ data: { proxmoxUser: 'ada@pve' } });
  await lab.grant('ada@pve', 'PVEVMUser');
  await lab.grant('ada@pve', 'PVEVMUser', '/vms/200');
  await lab.grant('bob@pve', 'PVEAuditor');

  const mistyped = lab.classes.updateStudent({ classId: lab.classId, number: 1, proxmoxUser: 'bop@pve' });
  await expect(lab.drive(mistyped)).rejects.toMatchObject({ code: 'INVALID_INPUT' });
  await lab.drive(operations.handover(lab));
  await lab.drive(operations.handover(lab));

  expect(lab.listWrites('delete=1')).toHaveLength(1);
  expect(await lab.listAccess()).not.toContain(`/vms/${lab.vmid} ada@pve`);
});

test.each([
  ['the teacher', 'ada@pve'],
  ["Template Hub's own account", user],
])('a handover keeps the entry of %s', async (_, proxmoxUser) => {
  const lab = await openClass();
  await lab.drive(lab.classes.updateClass({ classId: lab.classId, teacherAccess: 'ada@pve' }));
  await lab.prisma.classMachine.updateMany({ data: { proxmoxUser } });
  await lab.grant(proxmoxUser, 'Administrator');

  await lab.drive(operations.handover(lab));

  expect(lab.listWrites('delete=1')).toEqual([]);
});

test('an administrator gets no entry, which would replace the inherited role', async () => {
  const lab = await openClass();
  await lab.grant('bob@pve', 'Administrator', '/');

  await lab.drive(operations.handover(lab));
  await lab.drive(operations.reset(lab));
  await lab.run();

  expect(lab.listWrites('/access/acl')).toEqual([]);
});

test('a group gets no entry once an administrator has joined it', async () => {
  const lab = await openClass();
  const update = () => lab.drive(lab.classes.updateClass({ classId: lab.classId, teacherAccess: 'staff' }));
  await update();
  await lab.control({ do: 'set-user', user: { id: 'bob@pve', groups: ['staff'] } });
  await lab.grant('bob@pve', 'Administrator', '/');
  lab.clear();

  await expect(update()).rejects.toMatchObject({ code: 'INVALID_INPUT' });
  await lab.drive(operations.reset(lab));
  await lab.run();

  expect(lab.listWrites('/access/acl')).toEqual([]);
});

test('a student gets no access to a guest that has replaced the new one', async () => {
  const lab = await openClass();
  await lab.drive(operations.handover(lab));
  await lab.drive(operations.reset(lab));
  lab.before(/^GET \/access\/groups/, () => changes.replaced(lab));

  await lab.run();

  expect(lab.readConfig(lab.vmid)).toMatchObject(otherIdentity);
  expect(await lab.listAccess()).not.toContain(`/vms/${lab.vmid} bob@pve`);
});

test('a registration writes notes only on request, and not over a concurrent edit', async () => {
  const lab = await openClass();
  const input = { classId: lab.classId, vmid: handMade, sourceVmid: original, writeMarker: true };
  const register = (change = {}) => lab.drive(lab.classes.registerClassTemplate({ ...input, ...change }));
  await register({ dryRun: true });
  await register({ vmid: lab.base });
  await register({ writeMarker: false });
  await expect(register({ vmid: 200 })).rejects.toMatchObject({ code: 'NOT_A_TEMPLATE' });
  await expect(register({ vmid: original })).rejects.toMatchObject({ code: 'INVALID_INPUT' });
  expect(lab.listWrites()).toEqual([]);

  lab.before(/^PUT/, () => lab.set(handMade, { description: 'mine' }));
  await expect(register()).rejects.toMatchObject({ code: 'PROXMOX_FAILURE' });
  expect(lab.readConfig(handMade)).toMatchObject({ description: 'mine' });
});

test('a power action reaches only the selected guests that need it', async () => {
  const lab = await openClass({ teacherOnly: true });
  const stop = (selection: object) =>
    lab.drive(lab.classes.setPower({ classId: lab.classId, action: 'STOP', ...selection }));
  await lab.drive(operations.publication(lab));
  await lab.run();
  await lab.control({ do: 'broadcast' });
  await stop({ numbers: [1] });
  await lab.control({ do: 'broadcast' });
  await changes.attached(lab);

  for (const selection of [{ numbers: [1] }, {}])
    expect(await stop(selection)).toMatchObject([{ outcome: 'UNCHANGED' }]);
  const start = lab.classes.setPower({ classId: lab.classId, action: 'START', teacher: true });
  expect(await lab.drive(start)).toMatchObject([{ outcome: 'FAILED' }]);
  await lab.prisma.classMachine.updateMany({ data: { managed: true } });
  expect(await stop({ teacher: false })).toHaveLength(1);
});

test('removing the last student keeps the base of an unpublished class', async () => {
  const lab = await openClass();

  expect((await lab.drive(operations.removal(lab))).plan.remove).toMatchObject([{ role: 'STUDENT' }]);
});

test('a guest that has replaced the new one keeps its MAC address', async () => {
  const lab = await openClass();
  await lab.drive(operations.reset(lab));
  let replacing: Promise<unknown> | undefined;
  lab.jobs.events.on('step', ({ phase }) => {
    if (phase === 'PREPARING') replacing ??= changes.replaced(lab);
  });

  await lab.drive(lab.jobs.start().then(() => lab.jobs.settled()));

  expect(lab.readConfig(lab.vmid)).toMatchObject(otherIdentity);
  expect(lab.listWrites(`^PUT .*/${lab.vmid}/config`)).toEqual([]);
});

test('a pending removal waits for its blocker and for active runs, and ends with a takeover', async () => {
  const lab = await openClass();
  const plan = () =>
    lab.drive(
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
      planPendingRemovals({ ...lab, clusterId } as unknown as PlannerContext, new Date(lab.clock.now())),
    );
  await lab.drive(operations.removal(lab));
  expect(await plan()).toEqual([]);
  await changes.protected(lab);
  await lab.run();
  expect(await plan()).toEqual([]);

  await lab.set(lab.vmid, { protection: null });
  expect(await plan()).toMatchObject([{ vmid: lab.vmid }]);

  await changes.replaced(lab);
  expect(await plan()).toEqual([]);
  expect(await lab.prisma.leftoverGuest.count()).toBe(0);
});

test('an earlier base is removed only if it is unused, unprotected and was created for the class', async () => {
  const lab = await openClass({ teacherOnly: true });
  const { classes, classId, prisma } = lab;
  await lab.control({ do: 'set-guest', vmid: lab.vmid, running: false });
  for (let revision = 1; revision <= 2; revision += 1) {
    await lab.drive(operations.publication(lab));
    await lab.run();
  }
  expect(lab.listWrites('/shutdown')).toEqual([]);
  const { vmid, baseVmid } = await prisma.classMachine.findFirstOrThrow({ where: { number: 1 } });
  assert(vmid && baseVmid);
  const preview = { ...lab.request, dryRun: true };
  const removesBase = async (result: ReturnType<typeof classes.deployClass>) =>
    (await lab.drive(result)).plan.remove.some((guest) => guest.vmid === baseVmid);
  const deploy = () => classes.deployClass({ classId, trigger: 'COMMAND', dryRun: true });
  await prisma.classMachine.create({ data: { classId, clusterId, role: 'STUDENT', number: 2 } });
  expect((await lab.drive(classes.removeStudents({ ...preview, numbers: [2] }))).plan).toMatchObject({
    remove: [],
    attempt: [],
  });
  await expect(
    lab.drive(classes.registerClassTemplate({ classId, vmid: baseVmid, sourceVmid: original })),
  ).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });

  await lab.set(baseVmid, { protection: '1' });
  expect(await removesBase(classes.resetStudents({ ...preview, numbers: [1] }))).toBe(false);
  await lab.control({ do: 'remove-guest', vmid });
  expect(await removesBase(deploy())).toBe(false);
  expect(await removesBase(classes.publishClass(preview))).toBe(false);

  await lab.set(baseVmid, { protection: null });
  expect(await removesBase(deploy())).toBe(true);
  await prisma.replicationStep.deleteMany({ where: { vmid: baseVmid } });
  expect(await removesBase(deploy())).toBe(false);
});

test('a failed publication does not schedule the removal of the current base', async () => {
  const lab = await openClass({ teacherOnly: true });
  await lab.drive(operations.publication(lab));
  await lab.run();
  await lab.drive(operations.removal(lab));
  await lab.run();
  expect((await lab.drive(operations.publication(lab))).plan.remove).toHaveLength(1);
  lab.before(/\/clone /, () => lab.addTask('qmstart'));

  await lab.run();

  expect(await lab.prisma.replicationStep.count({ where: { errorCode: 'SOURCE_CHANGED' } })).toBe(1);
  expect(await lab.prisma.leftoverGuest.count()).toBe(0);
});

test('a failed removal cannot be retried after a later run', async () => {
  const lab = await openClass();
  await changes.protected(lab);
  const { run } = await lab.drive(operations.removal(lab));
  await lab.run();
  await lab.drive(lab.classes.addStudents({ classId: lab.classId, trigger: 'COMMAND', count: 1 }));
  await lab.run();

  await expect(lab.drive(lab.jobs.retry(run?.id ?? 0, 'COMMAND'))).rejects.toMatchObject({
    code: 'NOTHING_TO_RETRY',
  });
});

test('a reset keeps the guest and its base if the new base cannot be created', async () => {
  const lab = await openClass();
  await lab.set(original, { meta: 'ctime=1790000000' });
  await lab.drive(lab.clock.sleep(3_600_000));
  const { plan } = await lab.drive(
    lab.classes.resetStudents({ ...lab.request, numbers: [1], refreshBase: true }),
  );
  expect(plan.remove).toHaveLength(2);
  await lab.control({
    do: 'fault-on',
    fault: { kind: 'refuse', status: 403, reason: 'Permission check failed', path: '/clone' },
  });

  await lab.run();

  expect(lab.listWrites('^DELETE|/stop')).toEqual([]);
  expect(await lab.prisma.leftoverGuest.count()).toBe(0);
});

test.each([
  ['an unfinished guest', 'FAILED', false, 1],
  ['a finished guest', 'DONE', false, 0],
  ['a forgery', 'FAILED', true, 0],
] as const)('a scan decides on the removal of %s that has no record', async (_, phase, isForged, pending) => {
  const lab = await openClass();
  await lab.prisma.classMachine.deleteMany();
  await lab.prisma.replicationStep.updateMany({ where: { vmid: lab.vmid }, data: { phase, vmid: null } });
  if (isForged) await changes['a forgery'](lab);

  await lab.drive(lab.replicator.scan(clusterId));

  expect(await lab.prisma.leftoverGuest.count({ where: { state: 'PENDING_REMOVAL' } })).toBe(pending);
});

test('only one of two concurrent resets is queued', async () => {
  const lab = await openClass();

  const results = await lab.drive(Promise.allSettled([operations.reset(lab), operations.reset(lab)]));

  expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([
    { reason: { code: 'CLASS_BUSY' } },
  ]);
  expect(await lab.prisma.replicationStep.count({ where: { kind: 'REMOVE' } })).toBe(1);
});

test('a publication does not shut the teacher VM down while a user clones it', async () => {
  const lab = await openClass({ teacherOnly: true });
  await lab.drive(operations.publication(lab));
  await lab.control({ do: 'fault-on', fault: { kind: 'slow-volumes', ms: 20_000 } });
  const teacher = { kind: 'qemu', node: 'pve1', vmid: lab.vmid } as const;
  await lab.drive(cloneGuest(lab.client, teacher, { newid: 500, name: 'mine', full: true }));
  let clone: object | undefined;
  lab.before(/\/shutdown /, async () => {
    clone = { ...lab.readConfig(500) };
  });

  await lab.run();

  expect(clone).toHaveProperty('scsi0');
  expect(clone).not.toHaveProperty('lock');
});

test('a class releases a VMID that another guest has taken after a failed removal', async () => {
  const lab = await openClass();
  await lab.drive(operations.reset(lab));
  await changes.replaced(lab);
  await lab.run();

  await lab.drive(syncMachines(lab.store, lab.client, lab.classId));

  expect(await lab.prisma.classMachine.count({ where: { vmid: lab.vmid } })).toBe(0);
});

test.each([
  ['keeps a VM that was renamed', {}, 1],
  ['releases a VMID that another guest has taken', { ...otherIdentity, description: null }, 0],
])('a scan %s', async (_name, change, rows) => {
  const lab = await openClass();
  await lab.set(lab.vmid, { ...change, name: 'payroll' });
  await lab.control({ do: 'broadcast' });

  await lab.drive(lab.replicator.scan(clusterId));

  expect(await lab.prisma.classMachine.count({ where: { vmid: lab.vmid } })).toBe(rows);
});
