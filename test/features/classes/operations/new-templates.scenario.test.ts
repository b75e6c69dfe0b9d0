import { afterEach, describe, expect, it, vi } from 'vitest';
import { listClusterResources } from '../../../../src/proxmox/endpoints/cluster-resources.ts';
import { cloneGuest, convertToTemplate, deleteGuest } from '../../../../src/proxmox/endpoints/guest-tasks.ts';
import { waitForTask } from '../../../../src/proxmox/tasks/polling.ts';
import { broadcastInterval } from '../../../../src/simulator/engine/statistics.ts';
import { openClassEnvironment, type ClassEnvironment } from '../support/class-environment.ts';
import { clusterId, createGuestInput, original, unmanagedVmid } from '../support/class-world.ts';

const base = { kind: 'qemu', node: 'pve2', vmid: 9100 } as const;

let environment: ClassEnvironment;
let replica: number;
afterEach(() => environment.close());

const sleep = (ms: number) => environment.drive(environment.clock.sleep(ms));
const scan = () => environment.drive(environment.replicator.scan(clusterId));
const findRow = (vmid: number) => environment.store.prisma.template.findFirstOrThrow({ where: { vmid } });
const createClass = (sourceVmid = original) =>
  environment.drive(environment.classes.createClass({ name: 'Linux', clusterId, sourceVmid }));

async function open(intervals?: { runMs: number }): Promise<void> {
  environment = await openClassEnvironment({ nodes: 2, bytes: 8 * 2 ** 30 }, intervals);
  await replicate(original);
  ({ vmid: replica } = await environment.store.prisma.template.findFirstOrThrow({
    where: { sourceVmid: original },
  }));
}

async function replicate(vmid: number): Promise<void> {
  await environment.drive(environment.replicator.request({ vmids: [vmid], trigger: 'MUTATION' }));
  await environment.drive(environment.jobs.settled());
}

async function runTask(started: Promise<string | null>): Promise<void> {
  const upid = await environment.drive(started);
  if (upid) await environment.drive(waitForTask(environment.client, { upid }));
}

/** Clones the replica, and converts the clone in the given second of the list's update cycle. */
async function makeBase(second = 1): Promise<void> {
  const { client, clock } = environment;
  const startedAt = clock.now();
  await runTask(
    cloneGuest(client, { ...base, vmid: replica }, { newid: base.vmid, name: 'net-base', full: true }),
  );
  expect(clock.now() - startedAt).toBeGreaterThan(20_000);
  await sleep(broadcastInterval - (clock.now() % broadcastInterval) + second * 1000);
  await runTask(convertToTemplate(client, base));
}

async function isListed(): Promise<boolean | undefined> {
  const { guests } = await environment.drive(listClusterResources(environment.client));
  return guests.find(({ vmid }) => vmid === base.vmid)?.template;
}

async function register(classId: number, change: object = {}) {
  const input = { classId, vmid: base.vmid, sourceVmid: original, ...change };
  return (await environment.drive(environment.classes.registerClassTemplate(input))).template;
}

describe('a template whose conversion has just ended', () => {
  it.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])(
    'is registered in second %i of the delay, also under a reused VMID',
    async (second) => {
      await open();
      // Whether a scan notices the deletion before the next base takes the VMID.
      for (const isDeletionScanned of [true, false, false]) {
        const { id: classId } = await createClass();
        await makeBase(second);
        const registered = { classId, isClassTemplate: true, state: 'PRESENT', integrity: 'VERIFIED' };
        expect(await register(classId)).toMatchObject(registered);
        await scan();
        expect(await findRow(base.vmid)).toMatchObject(registered);
        await runTask(deleteGuest(environment.client, base));
        if (isDeletionScanned) await scan();
      }
    },
  );

  it('is not replicated automatically because of the scan of its registration', async () => {
    await open({ runMs: 5 * 60_000 });
    const { replicator, jobs } = environment;
    const scanOnly = replicator.scan.bind(replicator);
    // The worst case: an automatic run is planned between the scan and the registration.
    vi.spyOn(replicator, 'scan').mockImplementation(async (id, vmids) => {
      const reports = await scanOnly(id, vmids);
      await replicator.startOutstandingWork();
      await replicator.request({ trigger: 'INTERVAL' });
      await jobs.settled();
      return reports;
    });
    const countCopies = () =>
      environment.store.prisma.replicationStep.count({ where: { sourceVmid: base.vmid } });
    for (const writeMarker of [false, true]) {
      const { id } = await createClass();
      await makeBase();
      await register(id, { writeMarker });
      await sleep(6 * 60_000);
      expect(await countCopies()).toBe(0);
      await runTask(deleteGuest(environment.client, base));
    }
    // Without a registration, the same template is copied.
    await makeBase();
    await sleep(broadcastInterval);
    await scan();
    await sleep(6 * 60_000);
    expect(await countCopies()).toBe(1);
  });

  it.each(['resources-step-back', 'stale-resources'] as const)(
    'is registered, and keeps its order, despite %s',
    async (kind) => {
      await open();
      const { id } = await createClass();
      await makeBase();
      await environment.simulator.control({ do: 'fault-on', fault: { kind } });
      await sleep(broadcastInterval - (environment.clock.now() % broadcastInterval));
      await register(id, { node: base.node, replicate: true });
      await scan();
      await scan();
      expect([await isListed(), await isListed()]).toContain(false);
      expect(await findRow(base.vmid)).toMatchObject({ state: 'PRESENT', replicate: true });
    },
  );

  it('is registered without a trust rule, although a limited account can change it', async () => {
    await open();
    const { id } = await createClass();
    await makeBase();
    const { simulator } = environment;
    await simulator.control({ do: 'set-user', user: { id: 'portal@pve' } });
    const acl = { path: `/vms/${base.vmid}`, id: 'portal@pve', role: 'PVEVMAdmin' };
    await simulator.control({ do: 'set-acl', acl });
    await sleep(2 * broadcastInterval);
    await scan();
    expect(await findRow(base.vmid)).toMatchObject({ integrity: 'UNTRUSTED' });
    expect(await register(id)).toMatchObject({ classId: id, integrity: 'VERIFIED' });
    await scan();
    expect(await findRow(base.vmid)).toMatchObject({ classId: id, integrity: 'VERIFIED' });
  });

  it('is refused outside the trust rule', async () => {
    await open();
    const { id } = await createClass();
    const trust = JSON.stringify({ vmidRanges: [{ first: original, last: original }] });
    await environment.store.prisma.cluster.updateMany({ data: { trust } });
    await makeBase();
    await expect(register(id)).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });
    expect(await findRow(base.vmid)).toMatchObject({ integrity: 'UNTRUSTED', classId: null });
  });

  it('can be the source of a class', async () => {
    await open();
    await makeBase();
    expect(await isListed()).toBe(false);
    expect(await createClass(base.vmid)).toMatchObject({ sourceName: 'net-base' });
  });

  it('can be replicated', async () => {
    await open();
    await makeBase();
    expect(await isListed()).toBe(false);
    await replicate(base.vmid);
    expect(await environment.store.prisma.template.count({ where: { sourceVmid: base.vmid } })).toBe(1);
  });
});

it('refuses a template while its conversion runs, and accepts it afterwards even with plain disks', async () => {
  await open();
  const { simulator, client } = environment;
  const { id } = await createClass();
  const vmid = unmanagedVmid;
  await simulator.control({ do: 'fault-on', fault: { kind: 'storage-locked', storage: 'data' } });
  const upid = await environment.drive(convertToTemplate(client, { kind: 'qemu', node: 'pve1', vmid }));
  await sleep(1000);
  expect(environment.guests().find((guest) => guest.vmid === vmid)?.config['template']).toBe('1');
  await expect(register(id, { vmid })).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });
  await expect(createClass(vmid)).rejects.toMatchObject({ code: 'SOURCE_NOT_USABLE' });
  await expect(replicate(vmid)).rejects.toMatchObject({ code: 'TEMPLATE_NOT_FOUND' });

  await runTask(Promise.resolve(upid));
  expect(await register(id, { vmid })).toMatchObject({ classId: id, linkedClones: false });
});

it('keeps the recorded source of a repeated registration, whatever has become of it', async () => {
  await open();
  const { simulator } = environment;
  const { id } = await createClass();
  await makeBase();
  await register(id, { sourceVmid: replica });
  const { sourceGeneration, buildId } = await findRow(base.vmid);
  const lineage = { sourceVmid: original, sourceGeneration, buildId };
  for (const vmid of [original, replica]) {
    await simulator.control({ do: 'remove-guest', vmid });
    for (const sourceVmid of [original, replica])
      expect(await register(id, { sourceVmid })).toMatchObject(lineage);
  }

  const unrelated = { ...createGuestInput(original, { storage: 'data', bytes: 2 ** 20 }), template: true };
  await simulator.control({ do: 'add-guest', guest: unrelated });
  await sleep(broadcastInterval);
  const input = { classId: id, vmid: base.vmid, sourceVmid: original };
  expect(await environment.drive(environment.classes.registerClassTemplate(input))).toMatchObject({
    registration: { sourceName: 'debian-12' },
    template: { ...lineage, state: 'ORPHANED' },
  });
});

it('refuses a regular guest without a wait, and a class does so without a scan', async () => {
  await open();
  const { id } = await createClass();
  const startedAt = environment.clock.now();
  const scans = vi.spyOn(environment.replicator, 'scan');
  await expect(register(id, { vmid: unmanagedVmid })).rejects.toMatchObject({ code: 'NOT_A_TEMPLATE' });
  await expect(createClass(unmanagedVmid)).rejects.toMatchObject({ code: 'SOURCE_NOT_FOUND' });
  expect(scans).not.toHaveBeenCalled();
  await expect(replicate(unmanagedVmid)).rejects.toMatchObject({ code: 'TEMPLATE_NOT_FOUND' });
  expect(environment.clock.now() - startedAt).toBeLessThan(broadcastInterval);
});

it.each([
  { isRebuilt: false, writeMarker: false },
  { isRebuilt: true, writeMarker: false },
  { isRebuilt: true, writeMarker: true },
])("records a replica as its original, with the replica's build (%o)", async ({ isRebuilt, writeMarker }) => {
  await open();
  const { id } = await createClass();
  const { generation, buildId } = await findRow(original);
  await makeBase();
  if (isRebuilt) {
    const guest = {
      ...createGuestInput(original, { storage: 'data', bytes: 2 ** 20 }),
      name: 'debian-12',
      template: true,
    };
    await environment.simulator.control({ do: 'remove-guest', vmid: original });
    await environment.simulator.control({ do: 'add-guest', guest });
  }
  const lineage = { sourceVmid: original, sourceNode: 'pve1', sourceGeneration: generation, buildId };
  expect(await register(id, { sourceVmid: replica, writeMarker })).toMatchObject(lineage);
  expect(await register(id, { sourceVmid: replica })).toMatchObject(lineage);
  await scan();
  expect(await findRow(base.vmid)).toMatchObject(lineage);
});
