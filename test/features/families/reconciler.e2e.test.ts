import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import {
  readPendingOriginals,
  confirmPendingOriginal,
} from '../../../src/features/families/handlers/original-removal.ts';
import { reconcileFamilies } from '../../../src/features/families/reconciler.ts';
import { createFamilyService, type FamilyService } from '../../../src/features/families/service.ts';
import { openStore, type Store } from '../../../src/store/store.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { startPostgres, type PostgresServer } from '../../support/postgres.ts';

const actor = 'anna';
const family = {
  name: 'ubuntu',
  originals: { names: ['ubuntu-*'] },
  version: { pattern: 'ubuntu-(?<version>.+)' },
  keep: { versions: 2 },
};

let server: PostgresServer;
beforeAll(async () => {
  server = await startPostgres();
});
afterAll(() => server.stop());

describe.each(['sqlite', 'postgresql'])('family reconciliation on %s', (provider) => {
  let store: Store;
  let close: () => Promise<void>;
  let clock: ManualClock;
  let service: FamilyService;
  let databases = 0;

  beforeEach(async () => {
    if (provider === 'sqlite') ({ store, remove: close } = await openTemporaryStore());
    else {
      store = await openStore({ url: await server.createDatabase(`families-${(databases += 1)}`) });
      close = () => store.close();
    }
    clock = new ManualClock(Date.parse('2026-01-01T00:00:00Z'));
    service = createFamilyService({ store, clock });
    const state = 'ONLINE' as const;
    for (const id of ['lab', 'office'])
      await store.prisma.cluster.create({
        data: { id, name: id, host: id, trust: '{"pools":["templates"]}' },
      });
    await store.prisma.node.createMany({
      data: ['pve1', 'pve2'].map((name) => ({ clusterId: 'lab', name, state })),
    });
    await store.prisma.node.create({ data: { clusterId: 'office', name: 'desk', state } });
  });
  afterEach(() => close());

  const addTemplate = (vmid: number, name: string, more: object = {}) =>
    store.prisma.template.create({
      data: { vmid, name, node: 'pve1', clusterId: 'lab', clusterIp: 'lab', ...more },
    });
  const addReplica = (vmid: number, sourceVmid: number) =>
    addTemplate(vmid, 'copy', { node: 'pve2', isReplica: true, sourceVmid });
  const record = async () => {
    await clock.advance(60_000);
    await reconcileFamilies({ store, clock });
  };
  const show = async () => {
    const found = await store.prisma.family.findUniqueOrThrow({
      where: { name: 'ubuntu' },
      include: {
        versions: { include: { templates: true }, orderBy: { name: 'asc' } },
        channels: { include: { version: true }, orderBy: { name: 'asc' } },
      },
    });
    return {
      versions: found.versions.map(({ name, readySince, retiredAt, templates }) => {
        const state = retiredAt ? 'RETIRED' : readySince ? 'READY' : 'REPLICATING';
        return `${name} ${state} ${templates.map(({ vmid }) => vmid).join()}`;
      }),
      channels: found.channels.map(({ name, version }) => `${name} ${version?.name}`),
    };
  };

  it('updates versions and channels as templates are created, replicated and deleted', async () => {
    await addTemplate(100, 'ubuntu-1');
    await addTemplate(50, 'ubuntu-1', { clusterId: 'office', clusterIp: 'office', node: 'desk' });
    const saved = await service.save({ family });
    expect(saved.members.map(({ vmid, version }) => [vmid, version])).toEqual([
      [50, '1'],
      [100, '1'],
    ]);
    expect(await show()).toEqual({ versions: ['1 REPLICATING 100,50'], channels: ['latest undefined'] });

    await addReplica(101, 100);
    await record();
    expect(await show()).toEqual({ versions: ['1 READY 100,50'], channels: ['latest 1'] });

    await addTemplate(200, 'ubuntu-2');
    await record();
    expect((await show()).channels).toEqual(['latest 1']);
    await addReplica(201, 200);
    await record();
    await addTemplate(300, 'ubuntu-3', {
      onSharedStorage: true,
      storageNames: 'nas',
      cloneStorageNames: 'nas',
    });
    const nas = { name: 'nas', type: 'nfs', content: 'images', shared: true, active: true, enabled: true };
    await store.prisma.storage.createMany({
      data: ['pve1', 'pve2'].map((node) => ({ ...nas, clusterId: 'lab', node })),
    });
    await store.prisma.cluster.update({
      where: { id: 'lab' },
      data: { filePolicy: '{"sharedStorage":"skip"}' },
    });
    await record();
    expect(await show()).toEqual({
      versions: ['1 RETIRED 100,50', '2 READY 200', '3 READY 300'],
      channels: ['latest 3'],
    });

    await store.prisma.template.updateMany({ where: { vmid: 300 }, data: { state: 'MISSING' } });
    await record();
    expect(await show()).toEqual({ versions: ['1 READY 100,50', '2 READY 200'], channels: ['latest 2'] });

    const events = await store.prisma.hubEvent.findMany({ orderBy: { id: 'asc' } });
    expect(events.map(({ kind, version }) => `${kind} ${version}`)).toEqual([
      'VERSION_READY 1',
      'CHANNEL_MOVED 1',
      'VERSION_DISCOVERED 2',
      'VERSION_READY 2',
      'CHANNEL_MOVED 2',
      'VERSION_DISCOVERED 3',
      'VERSION_READY 3',
      'CHANNEL_MOVED 3',
      'CHANNEL_MOVED 2',
    ]);
  });

  it('does not announce a retired version as ready when it stops lacking replicas', async () => {
    for (const version of [1, 2, 3]) await addTemplate(version * 100, `ubuntu-${version}`);
    for (const version of [2, 3]) await addReplica(version * 100 + 1, version * 100);
    await service.save({ family });
    await record();
    expect((await show()).versions[0]).toBe('1 RETIRED 100');
    expect(await store.prisma.hubEvent.count({ where: { kind: 'VERSION_READY' } })).toBe(0);
  });

  it('writes nothing if nothing changed', async () => {
    await addTemplate(100, 'ubuntu-1');
    await addTemplate(101, 'ubuntu-', {});
    await service.save({ family });
    const before = await store.changes.findEnd();
    const rows = await store.prisma.family.findMany();
    expect(JSON.parse(rows[0]?.warnings ?? '')).toEqual([
      {
        about: 'lab/101',
        message: 'ubuntu- (101 in lab) has no version because version.pattern does not match the template',
      },
    ]);
    await record();
    expect(await store.prisma.family.findMany()).toEqual(rows);
    expect(await store.changes.findEnd()).toEqual(before);
  });

  it('schedules and cancels the removal of originals as rules and channels change', async () => {
    for (const version of [1, 2, 3])
      await addTemplate(version * 100, `ubuntu-${version}`, { generation: 'a', onSharedStorage: true });
    await store.prisma.node.deleteMany({ where: { name: 'pve2' } });
    const save = (change: object) => service.save({ family: { ...family, ...change } });
    const list = async () =>
      (await readPendingOriginals(store.prisma, 'lab')).map(({ vmid, removeAfter }) => [
        vmid,
        removeAfter.getTime() - clock.now(),
      ]);
    await save({});
    expect(await list()).toEqual([]);
    const removal = { removeOriginals: true, graceDays: 2 };
    await save(removal);
    const day = 24 * 60 * 60_000;
    expect(await list()).toEqual([[100, 2 * day]]);
    await record();
    expect(await list()).toEqual([[100, 2 * day - 60_000]]);
    expect(await confirmPendingOriginal({ store, clock }, { clusterId: 'lab', vmid: 100 })).toMatchObject({
      version: '1',
    });
    expect(
      await confirmPendingOriginal({ store, clock }, { clusterId: 'office', vmid: 100 }),
    ).toBeUndefined();

    await save({ ...removal, keep: { versions: 3 } });
    expect(await list()).toEqual([]);
    await save(removal);
    expect(await list()).toEqual([[100, 2 * day]]);
    await service.promote({ family: 'ubuntu', channel: 'old', version: '1', force: true, actor });
    expect(await list()).toEqual([]);
  });

  it('never points a channel to a revoked version', async () => {
    for (const version of [1, 2, 3]) {
      await addTemplate(version * 100, `ubuntu-${version}`);
      await addReplica(version * 100 + 1, version * 100);
    }
    await service.save({ family });
    const promote = (version: string, more = {}) =>
      service.promote({ family: 'ubuntu', channel: 'stable', version, actor, ...more });
    const rollback = () => service.rollback({ family: 'ubuntu', channel: 'stable', actor });
    expect(await promote('1', { force: true })).toMatchObject({ from: null, to: '1' });
    await promote('2', { dryRun: true });
    expect((await show()).channels).toEqual(['latest 3', 'stable 1']);
    await promote('2');
    await promote('3', { reason: 'tested' });

    const revoked = await service.revoke({ family: 'ubuntu', version: '3', reason: 'bad key', actor });
    expect(revoked).toMatchObject({ channels: ['stable'], classIds: [] });
    const postponement = { family: 'ubuntu', version: '3', reason: 'later', from: new Date('2999'), actor };
    // `latest` has left the version already.
    const repeated = { ...revoked, latestVersion: undefined, digest: expect.any(String) };
    expect(await service.revoke(postponement)).toEqual(repeated);
    expect((await show()).channels).toEqual(['latest 2', 'stable 3']);
    await expect(promote('3', { force: true })).rejects.toMatchObject({ code: 'VERSION_REVOKED' });
    expect(await rollback()).toMatchObject({ from: '3', to: '2' });
    expect(await rollback()).toMatchObject({ from: '2', to: '1' });
    await expect(rollback()).rejects.toMatchObject({ code: 'NOTHING_TO_ROLL_BACK' });
    const moves = await store.prisma.channelMove.findMany({
      where: { channel: 'stable' },
      orderBy: { id: 'asc' },
    });
    expect(
      moves.map(({ fromVersion, toVersion, actor: by, reason }) => [fromVersion, toVersion, by, reason]),
    ).toEqual([
      [null, '1', actor, null],
      ['1', '2', actor, null],
      ['2', '3', actor, 'tested'],
      ['3', '2', actor, null],
      ['2', '1', actor, null],
    ]);
  });

  it.each([{ versions: 1 }, { days: 30 }])(
    'restores a retired version if the only newer version is revoked (retention rule: %j)',
    async (keep) => {
      await addTemplate(100, 'ubuntu-1', { generation: 'a', state: 'PRESENT' });
      await addReplica(101, 100);
      await service.save({ family: { ...family, keep, removeOriginals: true } });
      await clock.advance(40 * 86_400_000);
      await addTemplate(200, 'ubuntu-2', { generation: 'b', state: 'PRESENT' });
      await addReplica(201, 200);
      await record();
      await record();
      expect(await readPendingOriginals(store.prisma, 'lab')).toMatchObject([{ vmid: 100 }]);
      await service.revoke({ family: 'ubuntu', version: '2', reason: 'bad key', actor });
      expect((await show()).channels).toEqual(['latest 1']);
      expect((await readPendingOriginals(store.prisma, 'lab')).map(({ vmid }) => vmid)).not.toContain(100);
    },
  );

  it('rejects invalid requests with a code and an explanation', async () => {
    await addTemplate(100, 'ubuntu-1');
    await service.save({ family });
    const move = { family: 'ubuntu', channel: 'stable', version: '1', actor };
    const cases = [
      [() => service.promote(move), 'VERSION_NOT_READY', /force option to move channel stable/],
      [() => service.promote({ ...move, channel: 'latest' }), 'CHANNEL_READ_ONLY', /automatically/],
      [() => service.promote({ ...move, channel: 'a b' }), 'INVALID_INPUT', /The channel name must/],
      [() => service.promote({ ...move, family: 'ubunto' }), 'FAMILY_NOT_FOUND', /did you mean "ubuntu"/],
      [() => service.promote({ ...move, version: '7' }), 'VERSION_NOT_FOUND', /no version 7/],
      [() => service.rollback(move), 'CHANNEL_NOT_FOUND', /no channel stable/],
      [() => service.revoke({ ...move, reason: ' ' }), 'INVALID_INPUT', /reason is required/],
      [
        () => service.save({ family: { ...family, keep: { versions: 0 } } }),
        'INVALID_INPUT',
        /keep.versions/,
      ],
      [() => service.remove({ name: 'debian' }), 'FAMILY_NOT_FOUND', /debian does not exist/],
    ] as const;
    for (const [rejected, code, message] of cases)
      await expect(rejected()).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
  });
});
