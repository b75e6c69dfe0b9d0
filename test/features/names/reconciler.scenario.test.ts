import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createNamingInputs } from '../../../src/features/families/index.ts';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../src/features/families/service.ts';
import { createNameReconciler } from '../../../src/features/names/index.ts';
import type { SimulatorRequest } from '../../../src/simulator/simulator.ts';
import {
  createTestEnvironment,
  silentLogger,
  type TestEnvironment,
  type TestServer,
} from '../../support/environment/environment.ts';
import { buildWorld, clusterId, user } from '../replication/support/small-world.ts';

const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  channels: 'tags',
};

/** Originals template-9000 on pve1 and template-9001 on pve2, each with replicas on the other two nodes. */
let environment: TestEnvironment;
let server: TestServer;
let service: FamilyService;
/** VMIDs of all configuration update requests. */
let changes: string[] = [];
/** If set, suspends the server at its next configuration request. */
let suspension: { ms: number; fall(): void } | undefined;

beforeEach(async () => {
  environment = await createTestEnvironment({
    world: buildWorld({ nodes: 3, local: 2, shared: 0, bytes: 1024 ** 2 }),
    onRequest: recordChange,
  });
  await configure(9000, { tags: 'linux;old' });
  server = environment.boot();
  await environment.settle(server);
  // Earlier versions let replicas inherit tags.
  for (const { vmid } of await environment.store.prisma.template.findMany({ where: { sourceVmid: 9000 } }))
    await configure(vmid, { tags: 'linux;old' });
  service = createFamilyService(server);
  changes = [];
});
afterEach(() => environment.close());

function recordChange({ method, path }: SimulatorRequest): void {
  if (!/\/config(?:\?|$)/.test(path)) return;
  if (method === 'PUT') changes.push(path.replace(/^.*\/(\d+)\/config$/, '$1'));
  if (!suspension) return;
  server.lifetime.suspend({ ms: suspension.ms, clock: environment.clock });
  suspension.fall();
  suspension = undefined;
}

async function configure(vmid: number, config: Record<string, string | null>): Promise<void> {
  await environment.simulator.control({ do: 'set-guest', vmid, config });
}

/** Reads all template tags from Proxmox, keyed by original VMID and node. */
async function readTags(): Promise<Record<string, string>> {
  const rows = await environment.store.prisma.template.findMany({ orderBy: { vmid: 'asc' } });
  const guests = environment.simulator.snapshot().clusters[0]?.guests ?? [];
  return Object.fromEntries(
    rows.map(({ vmid, sourceVmid, node }) => [
      `${sourceVmid ?? vmid} on ${node}`,
      guests.find((guest) => guest.vmid === vmid)?.config?.['tags'] ?? '',
    ]),
  );
}

/** Builds the expected result if each original and its replicas have the same tags. */
function everywhere(first: string, second: string): Record<string, string> {
  const nodes = ['pve1', 'pve2', 'pve3'];
  return Object.fromEntries(
    nodes.flatMap((node) => [
      [`9000 on ${node}`, first],
      [`9001 on ${node}`, second],
    ]),
  );
}

interface ReconcileOptions {
  readonly by?: TestServer;
  readonly policy?: object;
  /** Whether to scan the cluster first. */
  readonly scan?: boolean;
}

/** Scans the cluster and reconciles families and tags. */
async function reconcile(options: ReconcileOptions = {}): Promise<void> {
  await environment.drive(startReconcile(options), () => options.by?.lifetime.killed ?? false);
}

/** Like `reconcile`, but the caller must advance the clock. */
async function startReconcile({ by = server, policy, scan = true }: ReconcileOptions): Promise<void> {
  const { jobs, replicator } = policy ? environment.boot({ policy }) : by;
  const reconciler = createNameReconciler({
    ...by,
    inputs: createNamingInputs(by),
    jobs,
    replicator,
    random: () => 1,
    logger: silentLogger,
  });
  if (scan) await replicator.scan();
  await reconcileFamilies(by);
  reconciler.trigger();
  await reconciler.settled();
}

/** Starts a reconciliation and suspends the server for `ms` at its first configuration read. */
async function suspendReconcile(ms: number): Promise<{ wake(): Promise<unknown> }> {
  const asleep = Promise.withResolvers<void>();
  suspension = { ms, fall: asleep.resolve };
  const reconciling = startReconcile({ scan: false });
  await environment.drive(asleep.promise);
  return { wake: () => environment.drive(reconciling) };
}

const sleep = (ms: number) => environment.drive(server.clock.sleep(ms));
const promote = (version: string, by = service) =>
  by.promote({ family: 'template', version, channel: 'stable', actor: 'anna', force: true });
const readTagErrors = () =>
  environment.store.prisma.appliedTags.findMany({
    where: { errorCode: { not: null } },
    orderBy: { vmid: 'asc' },
  });

it('forgets the digest of a template that it tags until the next scan', async () => {
  const read = () => environment.store.prisma.template.findFirstOrThrow({ where: { vmid: 9001 } });
  await service.save({ family });
  await reconcile();
  expect((await read()).configDigest).toBeNull();
  await reconcile();
  expect((await read()).configDigest).not.toBeNull();
});

it.each([
  ['an alias', { channels: undefined, aliases: { stable: 'linux' } }],
  ['a channel tag', {}],
])('does not move %s to a template that has lost its disk since the last listing', async (_, settings) => {
  const { simulator, store } = environment;
  await service.save({ family: { ...family, ...settings } });
  await promote('9000');
  await reconcile();
  await promote('9001');
  const where = { sourceVmid: 9001, node: 'pve3' };
  const { vmid } = await store.prisma.template.findFirstOrThrow({ where });
  await simulator.control({
    do: 'remove-volume',
    storage: 'local-lvm',
    node: 'pve3',
    name: `base-${vmid}-disk-0`,
  });
  changes = [];
  await reconcile({ scan: false });
  expect(changes).not.toEqual([]);
  expect(changes).not.toContain(String(vmid));
  expect(await store.prisma.template.findFirst({ where })).toMatchObject({ configDigest: null });
});

it('moves an alias without changing the versioned names', async () => {
  const listGuests = () => environment.simulator.snapshot().clusters[0]?.guests ?? [];
  const readRows = () =>
    environment.store.prisma.template.findMany({
      select: { vmid: true, name: true, sourceVmid: true, versionId: true, state: true, integrity: true },
      orderBy: { vmid: 'asc' },
    });
  await service.save({ family: { ...family, channels: undefined, aliases: { stable: 'linux' } } });
  const before = await readRows();
  const listSources = (name: RegExp) =>
    listGuests()
      .filter(({ config }) => name.test(config?.['name'] ?? ''))
      .map(({ vmid }) => before.find((row) => row.vmid === vmid)?.sourceVmid);
  await promote('9000');
  await reconcile();
  expect(listSources(/^linux$/)).toEqual([9000, 9000]);

  await promote('9001');
  await reconcile();
  // No run gives the node of the new original a replica, so the previous holder stays there.
  expect(listSources(/^linux$/)).toEqual([9000, 9001, 9001]);
  await sleep(20_000);
  changes = [];
  await reconcile();
  expect(changes).toEqual([]);
  expect(await readRows()).toEqual(before);

  await service.revoke({ family: 'template', version: '9001', reason: 'a key', actor: 'anna' });
  await reconcile();
  expect(listSources(/^linux$/)).toEqual([9000]);
  expect(listSources(/^revoked-\d+-template-9001-replica$/)).toEqual([9001, 9001]);

  await configure(9001, { name: 'linux' });
  await sleep(20_000);
  await service.rollback({ family: 'template', channel: 'stable', actor: 'anna' });
  await reconcile();
  // A namesake that appears later does not stop the alias.
  expect(listSources(/^linux$/)).toEqual([null, 9000, 9000]);
  expect(await readTagErrors()).toEqual([]);
});

describe('the channel tag reconciler', () => {
  beforeEach(async () => {
    await service.save({ family });
  });

  it('changes nothing after a restore until the cluster has been scanned', async () => {
    await promote('9000');
    await environment.store.prisma.recoveryState.updateMany({ data: { databaseId: 'backup' } });
    await reconcile({ scan: false });
    expect(changes).toEqual([]);
    await reconcile();
    expect(await readTags()).toEqual(everywhere('channel-stable;linux;old', 'channel-latest'));
  });

  it('updates the tags when a channel moves to another version', async () => {
    await promote('9000');
    await reconcile();
    expect(await readTags()).toEqual(everywhere('channel-stable;linux;old', 'channel-latest'));
    expect(changes).toHaveLength(6);
    await reconcile();
    expect(changes).toHaveLength(6);

    await promote('9001');
    await reconcile({ scan: false });
    expect(await readTags()).toEqual(everywhere('linux;old', 'channel-latest;channel-stable'));
    // The tag is added to the new version before it is removed from the old one.
    const gained = await environment.store.prisma.template.findMany({
      where: { OR: [{ vmid: 9001 }, { sourceVmid: 9001 }] },
    });
    expect(changes.slice(6, 9).toSorted()).toEqual(gained.map(({ vmid }) => String(vmid)).toSorted());
    expect(changes).toHaveLength(12);

    await service.revoke({ family: 'template', version: '9001', reason: 'a key', actor: 'anna' });
    await reconcile({ scan: false });
    const revoked = expect.stringMatching(/^revoked-[\w-]+$/);
    expect(await readTags()).toEqual(everywhere('channel-latest;linux;old', revoked));
    await service.rollback({ family: 'template', channel: 'stable', actor: 'anna' });
    await reconcile({ scan: false });
    expect(await readTags()).toEqual(everywhere('channel-latest;channel-stable;linux;old', revoked));
  });

  it('restores channel tags that were edited manually', async () => {
    await promote('9000');
    await reconcile();
    await configure(9000, { tags: 'channel-other;mine' });
    await configure(9001, { tags: 'channel-latest;channel-stable;channels' });
    await reconcile();
    expect(await readTags()).toEqual({
      ...everywhere('channel-stable;linux;old', 'channel-latest'),
      '9000 on pve1': 'channel-other;channel-stable;mine',
      '9001 on pve2': 'channel-latest;channels',
    });
    const done = changes.length;
    await environment.settle(environment.boot());
    const { replicationStep, template } = environment.store.prisma;
    expect(await replicationStep.count()).toBe(4);
    expect(await template.count({ where: { state: 'PRESENT' } })).toBe(6);
    expect(changes).toHaveLength(done);
  });

  it('removes the tags when tagging is disabled or the family is deleted', async () => {
    await promote('9000');
    await reconcile();
    await service.save({ family: { ...family, channels: 'none' } });
    await reconcile();
    expect(await readTags()).toEqual(everywhere('linux;old', ''));
    expect(await environment.store.prisma.appliedTags.count()).toBe(0);
    await service.save({ family });
    await reconcile();
    expect(await readTags()).toEqual(everywhere('channel-stable;linux;old', 'channel-latest'));
    await service.remove({ name: 'template' });
    await reconcile();
    expect(await readTags()).toEqual(everywhere('linux;old', ''));
  });

  it('retries tagging a locked template without delaying other templates', async () => {
    await configure(9000, { lock: 'backup' });
    await promote('9000');
    await reconcile();
    const done = everywhere('channel-stable;linux;old', 'channel-latest');
    expect(await readTags()).toEqual({ ...done, '9000 on pve1': 'linux;old' });
    const [failure] = await readTagErrors();
    expect(failure).toMatchObject({ vmid: 9000, errorCode: 'LOCKED', failures: 1, family: 'template' });
    expect(failure?.errorMessage).toMatch(
      /^Failed to update the name or tags of template-9000 \(9000 in lab\); the update will be retried.*locked/,
    );

    const tries = () => changes.filter((vmid) => vmid === '9000').length;
    await reconcile();
    expect(tries()).toBe(1);
    await sleep(60_000);
    await reconcile();
    expect(tries()).toBe(2);
    await configure(9000, { lock: null });
    await sleep(60_000);
    await reconcile();
    expect(tries()).toBe(2);
    await sleep(60_000);
    await reconcile();
    expect(await readTags()).toEqual(done);
    expect(await readTagErrors()).toEqual([]);
  });

  it('skips the templates on an offline node until the node is back online', async () => {
    await environment.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
    await sleep(60_000);
    await promote('9000');
    await reconcile();
    const done = everywhere('channel-stable;linux;old', 'channel-latest');
    expect(await readTags()).toEqual({ ...done, '9000 on pve3': 'linux;old', '9001 on pve3': '' });
    expect(changes).toHaveLength(4);
    expect((await readTagErrors()).map(({ errorCode }) => errorCode)).toEqual([
      'NODE_OFFLINE',
      'NODE_OFFLINE',
    ]);
    await environment.simulator.control({ do: 'fault-off' });
    await sleep(60_000);
    await reconcile();
    expect(await readTags()).toEqual(done);
    expect(await readTagErrors()).toEqual([]);
  });

  it('reports the missing privilege if Proxmox denies the update', async () => {
    const role = { id: 'Reader', privileges: ['VM.Audit', 'Sys.Audit', 'Datastore.Audit'] };
    await environment.simulator.control({ do: 'set-role', role });
    const acl = { path: '/vms/9000', type: 'user', id: user, role: 'Reader' } as const;
    await environment.simulator.control({ do: 'set-acl', acl });
    await promote('9000');
    await reconcile();
    const [failure] = await readTagErrors();
    expect(failure).toMatchObject({ vmid: 9000, errorCode: 'FORBIDDEN' });
    expect(failure?.errorMessage).toContain('VM.Config.Options');
    expect(await readTags()).toEqual({
      ...everywhere('channel-stable;linux;old', 'channel-latest'),
      '9000 on pve1': 'linux;old',
    });
  });

  // Every third crash point is enough because the sequence repeats for each guest. The three tests share these points.
  it.each([1, 4, 7])(
    'repairs the tags after a crash at point %i and at every ninth after it',
    async (first) => {
      const pickVersion = (point: number) => (point % 2 === 1 ? '9001' : '9000');
      await promote(pickVersion(first - 1));
      await reconcile();
      let isKilled = true;
      for (let point = first; isKilled; point += 9) {
        const version = pickVersion(point);
        await promote(version);
        const killed = environment.boot({ killAt: { point } });
        await reconcile({ by: killed, scan: false });
        isKilled = killed.lifetime.killed;
        await reconcile();
        const tagged = Object.entries(await readTags()).filter(([, tags]) => tags.includes('channel-stable'));
        const places = ['pve1', 'pve2', 'pve3'].map((node) => `${version} on ${node}`);
        expect(tagged.map(([place]) => place).toSorted()).toEqual(places);
      }
    },
  );

  it('writes no tags if another server took over while this server was suspended', async () => {
    await promote('9000');
    const late = await suspendReconcile(40_000);
    const other = environment.boot();
    await promote('9001', createFamilyService(other));
    await reconcile({ by: other, scan: false });
    expect(await readTags()).toEqual(everywhere('linux;old', 'channel-latest;channel-stable'));
    const done = changes.length;
    await late.wake();
    expect(changes).toHaveLength(done);
  });

  it('recomputes the tags if the configuration of a template changes concurrently', async () => {
    await promote('9000');
    const late = await suspendReconcile(10_000);
    await promote('9001', createFamilyService(environment.boot()));
    for (const vmid of [9000, 9001]) await configure(vmid, { description: 'by hand' });
    await late.wake();
    const { '9000 on pve1': first, '9001 on pve2': second } = await readTags();
    expect([first, second]).not.toContain('channel-stable;linux;old');
  });

  it('changes no tags on a paused cluster', async () => {
    await promote('9000');
    await environment.store.prisma.cluster.update({ where: { id: clusterId }, data: { paused: true } });
    await reconcile();
    await reconcile({ policy: { tags: { add: ['copy'] } } });
    expect(changes).toEqual([]);
  });
});

describe('the replica tag reconciler', () => {
  it('leaves replica tags unchanged if no policy is set', async () => {
    await configure(9000, { tags: 'linux;new' });
    await reconcile();
    expect(await readTags()).toEqual({ ...everywhere('linux;old', ''), '9000 on pve1': 'linux;new' });
    expect(changes).toEqual([]);
  });

  it('retries refused tags with a backoff that delays neither other tags nor a rename', async () => {
    const register = (tags: string) =>
      environment.simulator.control({ do: 'set-options', options: { 'registered-tags': tags } });
    const readCopy = async () => (await readTags())['9000 on pve2'];
    const policy = { tags: { copy: true, add: ['copy', 'prod'], remove: ['old'] } };
    const acl = { path: '/', type: 'user', id: user } as const;
    await environment.simulator.control({ do: 'remove-acl', acl: { ...acl, role: 'Administrator' } });
    await environment.simulator.control({ do: 'set-acl', acl: { ...acl, role: 'PVEAdmin' } });
    await register('old;prod');
    await reconcile({ policy });
    expect(await readCopy()).toBe('copy;linux;old');
    changes = [];
    await reconcile({ policy });
    expect(changes).toEqual([]);

    const renaming = { tags: { ...policy.tags, add: ['prod'] }, namePattern: 'new-<name>' };
    await reconcile({ policy: renaming });
    const guests = environment.simulator.state().clusters[0]?.guests ?? [];
    expect(guests.filter(({ config }) => config['name']?.startsWith('new-'))).toHaveLength(4);
    expect(await readCopy()).toBe('linux;old');
    expect((await readTagErrors()).map(({ failures }) => failures)).toEqual([2, 2, 2, 2]);

    await register('other');
    await sleep(120_000);
    await reconcile({ policy: renaming });
    expect(await readCopy()).toBe('linux;prod');
    expect(await readTagErrors()).toEqual([]);
  });

  it('keeps the tags of existing replicas in sync with the original template', async () => {
    const copies = async () => {
      const { '9000 on pve2': first, '9000 on pve3': second, '9001 on pve1': other } = await readTags();
      return [first, second, other];
    };
    const policy = { tags: { copy: true, add: ['copy'], remove: ['old'] } };
    await reconcile({ policy });
    expect(await copies()).toEqual(['copy;linux', 'copy;linux', 'copy']);
    expect(changes).toHaveLength(4);

    const { vmid } = await environment.store.prisma.template.findFirstOrThrow({
      where: { sourceVmid: 9000, node: 'pve2' },
    });
    await configure(vmid, { tags: 'linux;mine' });
    await configure(9000, { tags: 'gold;linux;old' });
    await reconcile({ policy });
    expect(await copies()).toEqual(['gold;linux;mine', 'copy;gold;linux', 'copy']);
    await configure(9000, { tags: 'old' });
    await reconcile({ policy });
    expect(await copies()).toEqual(['mine', 'copy', 'copy']);

    await reconcile({ policy: { tags: { copy: false, add: ['other'] } } });
    expect(await copies()).toEqual(['mine;other', 'other', 'other']);
    await reconcile();
    expect(await copies()).toEqual(['mine', '', '']);
    expect(await environment.store.prisma.appliedTags.count()).toBe(0);
    expect(await environment.store.prisma.replicationStep.count()).toBe(4);
  });
});
