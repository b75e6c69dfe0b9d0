import { expect, test } from 'vitest';
import { Secret } from '../../../src/config/secret.ts';
import { publishRecipeHash } from '../../../src/features/builds/index.ts';
import { listBuilds } from '../../../src/features/builds/source-status.ts';
import { linkRulesSchema } from '../../../src/features/links/index.ts';
import { listProblems } from '../../../src/features/status/index.ts';
import { writeNameNote } from '../../../src/inventory/assigned-name.ts';
import { buildTemplate } from '../replication/support/small-world.ts';
import { buildCluster, buildPrivileges, dayMs, openBuildLab } from './support/build-lab.ts';

test('a source alone gives every node a tested template with its provenance', async () => {
  const lab = await openBuildLab({ layout: 'ubuntu-24.04' });
  await lab.settle();

  expect(await lab.lastRun()).toMatchObject({ trigger: 'TIMER', errorMessage: null, outcome: 'SUCCEEDED' });
  expect(await lab.served()).toEqual(['first', 'first']);
  expect(lab.leftovers()).toEqual([]);
  expect(await listBuilds(lab.environment.store, 'linux')).toMatchObject([
    {
      state: 'SUCCEEDED',
      url: lab.first.url,
      digest: lab.first.digest,
      verification: 'SIGNATURE',
      keyFingerprint: lab.mirror.signer.fingerprint,
      bootTest: 'PASSED',
    },
  ]);
  const original = lab.state().guests.find(({ node }) => node === 'pve1');
  expect(original?.config).toMatchObject({
    cpu: 'x86-64-v2-AES',
    serial0: 'socket',
    boot: 'order=scsi0',
    scsi0: expect.stringContaining('size=10G'),
    scsi1: expect.stringContaining('cloudinit'),
  });
  // Proxmox downloads the image once. The server reads only small files, so its memory use is independent of the image.
  expect(lab.requestsOfServer).not.toContain(lab.first.url);
  // Only the clone was booted, so the template has no machine ID.
  expect(lab.state().volumes.filter(({ seeded }) => seeded)).toEqual([]);
});

test('only a changed image or recipe causes another build', async () => {
  const lab = await openBuildLab();
  await lab.settle();

  await lab.save({ timeoutMinutes: 4 });
  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 0 });

  await lab.save({
    packages: ['qemu-guest-agent'],
    options: {
      memory: 4096,
      sshkeys: ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIICu4umDFyIu2pOW7HQRkGqhW2IvsYSCnjT3MikzonCL a@b'],
    },
  });
  expect(await lab.build()).toMatchObject({ errorMessage: null, outcome: 'SUCCEEDED', stepsTotal: 1 });
  const customized = lab.state().guests.filter(({ config }) => config['memory'] === '4096');
  expect(customized.map(({ config }) => config['agent'])).toEqual(['1', '1']);
  expect(lab.state().volumes.filter(({ seeded }) => seeded === 'finished')).toHaveLength(2);

  await lab.publish('second');
  await lab.build();
  expect(await lab.served()).toEqual(['second', 'second']);
  expect(lab.countTasks('qmcreate')).toBe(3);
  expect(lab.leftovers()).toEqual([]);
});

test('a source is checked again after a day', async () => {
  const lab = await openBuildLab();
  await lab.settle();
  await lab.publish('second');
  const { id } = await lab.lastRun();

  await lab.restart();
  await lab.environment.clock.advance(dayMs / 2);
  await lab.settle();
  expect((await lab.lastRun()).id).toBe(id);

  await lab.restart();
  await lab.environment.clock.advance(dayMs / 2);
  await lab.settle();
  expect(await lab.served()).toEqual(['second', 'second']);
});

test('a lost database causes neither a build nor a copy', async () => {
  const lab = await openBuildLab();
  await lab.settle();
  const before = await listBuilds(lab.environment.store, 'linux');
  const clones = lab.countTasks('qmclone');
  const { vault } = lab.environment.store;

  await lab.restart({ loseDatabase: true });
  await lab.settle();

  expect(await lab.served()).toEqual(['first', 'first']);
  expect([lab.countTasks('qmcreate'), lab.countTasks('qmclone')]).toEqual([1, clones]);
  expect(await listBuilds(lab.environment.store, 'linux')).toMatchObject(
    before.map(({ version, digest, recipeHash, bootTest }) => ({
      version,
      digest,
      recipeHash: publishRecipeHash(vault, recipeHash),
      bootTest,
    })),
  );
  // The notes, from which the build was recovered, do not hold the plain hash.
  expect(await listBuilds(lab.environment.store, 'linux')).not.toMatchObject([
    { recipeHash: before[0]?.recipeHash },
  ]);
});

test('a renamed build stays a version, and a template with its name and notes does not become one', async () => {
  const lab = await openBuildLab();
  await lab.settle();
  const { simulator } = lab.environment;
  const { vmid = 0, config = {} } = lab.state().guests.find(({ node }) => node === 'pve1') ?? {};
  const disks = [{ key: 'scsi0', storage: 'local-lvm', size: '1G' }];
  const forged = { description: config['description'] ?? '', smbios1: config['smbios1'] ?? '' };

  await simulator.control({ do: 'set-guest', vmid, config: { name: 'renamed' } });
  await simulator.control({
    do: 'add-guest',
    guest: { vmid: 666, node: 'pve1', name: 'linux-29991231.1', template: true, disks, config: forged },
  });
  await simulator.control({ do: 'broadcast' });
  await lab.replicate();

  expect(await lab.served()).toEqual(['first', 'first']);
  expect(await lab.environment.store.prisma.familyVersion.count()).toBe(1);
});

test('a name note counts on a build, also after a lost database, but not on a template with its notes', async () => {
  const lab = await openBuildLab();
  await lab.settle();
  const { simulator } = lab.environment;
  const { vmid = 0, config = {} } = lab.state().guests.find(({ node }) => node === 'pve1') ?? {};
  const toNote = (owner: number) =>
    writeNameNote(config['description'] ?? '', { vmid: owner, regular: 'regular', assigned: 'linux' });
  const disks = [{ key: 'scsi0', storage: 'local-lvm', size: '1G' }];
  await simulator.control({ do: 'set-guest', vmid, config: { name: 'linux', description: toNote(vmid) } });
  await simulator.control({
    do: 'add-guest',
    guest: {
      vmid: 666,
      node: 'pve1',
      name: 'linux',
      template: true,
      disks,
      config: { description: toNote(666) },
    },
  });
  await simulator.control({ do: 'broadcast' });

  await lab.restart({ loseDatabase: true });
  await lab.settle();

  const where = { vmid: { in: [vmid, 666] } };
  const rows = await lab.environment.store.prisma.template.findMany({ where });
  expect(new Set(rows.map((row) => `${row.vmid} ${row.name}`))).toEqual(
    new Set([`${vmid} regular`, '666 linux']),
  );
});

test('a deleted original is built again, but a revoked image only if an administrator insists', async () => {
  const lab = await openBuildLab();
  await lab.settle();
  const deleteOriginals = async () => {
    for (const { vmid } of lab.state().guests.filter(({ node }) => node === 'pve1'))
      await lab.environment.simulator.control({ do: 'remove-guest', vmid });
  };

  await deleteOriginals();
  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1 });
  expect(await lab.served()).toEqual(['first', 'first']);

  const version = await lab.newestVersion();
  await lab.families().revoke({ family: 'linux', version, reason: 'broken', actor: 'anna', isAdmin: true });
  await deleteOriginals();
  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 0 });
  expect(await lab.build({ force: true })).toMatchObject({ outcome: 'FAILED', errorCode: 'IMAGE_REVOKED' });

  await lab.builds().build({ family: 'linux', trigger: 'COMMAND', force: true, isAdmin: true });
  await lab.settle();
  expect(await lab.lastRun()).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1 });
});

test('retention removes a built original without a trust rule, unless a channel points to it', async () => {
  const lab = await openBuildLab({
    family: { keep: { versions: 1 }, graceDays: 1 },
    source: { bootTest: false },
  });
  const { store, clock } = lab.environment;
  await store.prisma.cluster.updateMany({ data: { trust: null } });
  await lab.settle();
  const version = await lab.newestVersion();
  await lab.families().promote({ family: 'linux', version, channel: 'stable', actor: 'anna' });
  for (const [name, daysAgo] of [
    ['second', 5],
    ['third', 0],
  ] as const) {
    await lab.publish(name, { daysAgo });
    await lab.build();
  }
  await lab.replicate();

  await lab.restart();
  await clock.advance(2 * dayMs);
  await lab.settle();

  const images = lab
    .state()
    .volumes.flatMap(({ image, volid }) => (volid.includes('cloudinit') ? [] : (image ?? [])));
  expect(images.toSorted()).toEqual(['first', 'first', 'third', 'third']);
  expect(await lab.served('stable')).toEqual(['first', 'first']);
  expect(lab.countTasks('qmstart')).toBe(0);
});

test('a link copies a built version to another cluster', async () => {
  const secret = '00000000-0000-4000-8000-000000000003';
  const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');
  const edge = buildCluster({
    id: 'edge',
    name: 'edge',
    nodes: [{ name: 'edge1', ip: '10.0.1.11', fingerprint }],
    roles: [{ id: 'Builder', privileges: [...buildPrivileges, 'Sys.Incoming'] }],
    tokens: [{ user: 'hub@pve', id: 'link', secret, privsep: false }],
  });
  const link = {
    from: 'lab',
    to: 'edge',
    token: new Secret(`hub@pve!link=${secret}`),
    fingerprint,
    endpoints: [{ host: '10.0.1.11', port: 8006 }],
    ...linkRulesSchema.parse({}),
  };
  const lab = await openBuildLab({ clusters: [buildCluster(), edge], links: [link] });
  await lab.settle();
  await lab.replicate();

  expect(await lab.served('latest', 'edge')).toEqual(['first']);
});

test('a build uses a location that the trust rule covers', async () => {
  const lab = await openBuildLab({
    clusters: [buildCluster({ pools: [{ id: 'templates' }, { id: 'students' }] })],
  });
  await lab.environment.store.prisma.cluster.updateMany({
    data: { trust: JSON.stringify({ pools: ['templates'] }) },
  });
  await lab.settle();
  expect(await lab.served()).toEqual(['first', 'first']);

  await lab.save({ pool: 'students' });
  expect((await lab.check()).checks).toMatchObject([{ severity: 'ERROR', code: 'SOURCE_UNTRUSTED' }]);
});

test('a build succeeds and reports its staging files if the account cannot delete them', async () => {
  const privileges = buildPrivileges.filter((name) => name !== 'Datastore.Allocate');
  const lab = await openBuildLab({ clusters: [buildCluster({ roles: [{ id: 'Builder', privileges }] })] });
  await lab.settle();

  expect(await lab.served()).toEqual(['first', 'first']);
  const [build] = await listBuilds(lab.environment.store, 'linux');
  expect(build).toMatchObject({ state: 'SUCCEEDED', errorCode: 'STAGING_FILES_LEFT' });
  const commands = lab.leftovers().map((volume) => `pvesm free ${volume}`);
  expect(commands).toHaveLength(2);
  for (const command of commands) expect(build?.errorMessage).toContain(command);
  expect((await lab.check()).checks).toMatchObject([
    { severity: 'INFO', code: 'PRIVILEGE_MISSING' },
    {
      severity: 'INFO',
      code: 'STAGING_FILES_LEFT',
      commands: expect.arrayContaining(commands.map((command) => `${command} # as root on pve1`)),
    },
  ]);
});

test('a later check deletes the staging files that a build has left, which are a warning until then', async () => {
  const lab = await openBuildLab();
  const { simulator, store, clock } = lab.environment;
  const listCodes = async () => (await listProblems(store, clock)).map(({ code }) => code);
  await simulator.control({ do: 'fault-on', fault: { kind: 'task-fails', type: 'imgdel', message: 'no' } });
  await lab.settle();
  expect(await listProblems(store, clock)).toContainEqual(
    expect.objectContaining({ code: 'STAGING_FILES_LEFT', severity: 'WARNING' }),
  );

  await simulator.control({ do: 'fault-off' });
  await lab.build();
  expect(lab.leftovers()).toEqual([]);
  expect(await listCodes()).not.toContain('STAGING_FILES_LEFT');
});

test('a family that gains a source serves its earlier version until a build succeeds, and keeps it', async () => {
  const guests = [
    {
      ...buildTemplate(9000, 'pve1', { storage: 'local-lvm', bytes: 1024 }),
      name: 'linux-20250101',
      disks: [{ key: 'scsi0', storage: 'local-lvm', size: '1G', image: 'manual' }],
    },
  ];
  const lab = await openBuildLab({ clusters: [buildCluster({ guests })], family: { keep: { versions: 1 } } });
  const version = { pattern: 'linux-(?<version>.+)', order: 'DATE' };
  await lab.families().save({ family: { name: 'linux', originals: { names: ['linux-*'] }, version } });
  await lab.settle();
  const earlier = await lab.served();
  expect(earlier).not.toContain(undefined);

  await lab.save();
  expect(await lab.served()).toEqual(earlier);

  await lab.build();
  expect(await lab.served()).toEqual(['first', 'first']);
  expect(await lab.environment.store.prisma.pendingOriginalRemoval.count()).toBe(0);
});

test('two families that build at the same time download and start only once each', async () => {
  const lab = await openBuildLab({ source: { cloudConfig: { runcmd: ['echo hunter2'] } } });
  await lab.families().save({ family: { ...lab.define(), name: 'other' } });
  await lab.settle();

  const builds = await lab.environment.store.prisma.imageBuild.findMany();
  expect(builds.map(({ state }) => state)).toEqual(['SUCCEEDED', 'SUCCEEDED']);
  expect([lab.countTasks('download'), lab.countTasks('qmstart')]).toEqual([2, 4]);
  expect(JSON.stringify(builds)).not.toContain('hunter2');
  expect(lab.leftovers()).toEqual([]);
});

test('an original that a new trust rule excludes is built again in a trusted location', async () => {
  const lab = await openBuildLab({ source: { bootTest: false } });
  await lab.settle();

  const trust = JSON.stringify({ vmidRanges: [{ first: 9000, last: 9099 }] });
  await lab.environment.store.prisma.cluster.updateMany({ data: { trust } });

  expect(await lab.build()).toMatchObject({ outcome: 'SUCCEEDED', stepsTotal: 1 });
  expect(await lab.served()).toEqual(['first', 'first']);
});
