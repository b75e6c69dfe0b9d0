/** One copy of each replaced or deleted image stays. The three nodes have 500 GiB each, and the policy is the default. */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { remedySchema } from '../status/support/remedies.ts';

const hour = 3_600_000;
const day = 24 * hour;
const problemsSchema = z.array(
  z.object({ code: z.string(), severity: z.string(), message: z.string(), remedies: z.array(remedySchema) }),
);

async function openLab({
  world = 'three-nodes',
  size = '1G',
  ...options
}: Parameters<typeof openScenario>[1] & { world?: string; size?: string } = {}) {
  const lab = await openScenario(world, options);
  for (const { vmid } of lab.guests()) await lab.delete(vmid);
  const listPrevious = () => lab.guests().filter(({ name }) => name.startsWith('previous-'));
  const runAfter = async (ms: number) => {
    lab.clock.skip(ms);
    await lab.run();
  };
  let builds = 0;
  /** The CPU weight tells the builds apart. */
  const rebuild = async (afterMs = day) => {
    lab.clock.skip(afterMs);
    if (builds > 0) await lab.delete(500);
    builds += 1;
    const disks = [{ key: 'scsi0', storage: 'local-lvm', size, data: size }];
    await lab.add(500, 'web-1', { disks, config: { cpuunits: String(builds), tags: 'web' } });
    await lab.run();
  };
  await rebuild();
  return {
    ...lab,
    rebuild,
    runAfter,
    listPrevious,
    fillReplicaNodes: async (data: string) => {
      const disks = [{ key: 'scsi0', storage: 'local-lvm', size: data, data }];
      await lab.add(702, 'filler', { node: 'pve2', template: false, disks });
      await lab.add(703, 'filler', { node: 'pve3', template: false, disks });
    },
    listKeptBuilds: () =>
      listPrevious()
        .map(({ config }) => Number(config['cpuunits']))
        .toSorted((a, b) => a - b),
    listProblems: async () => problemsSchema.parse(JSON.parse((await lab.hub('status', '--json')).stdout)),
  };
}

test('a previous image has no name or tag that tools select, and is no problem', async () => {
  const lab = await openLab({ policy: { tags: { copy: true }, namePattern: '<name>' } });
  await lab.rebuild();

  const [kept] = lab.listPrevious();
  expect(lab.guests()).toHaveLength(4);
  expect(kept?.name).toBe(`previous-${kept?.vmid}-web-1`);
  expect(kept?.config['tags'] ?? '').toBe('');
  expect(await lab.resolve(kept?.name ?? '', kept?.node ?? '')).toBeNull();
  expect(await lab.listProblems()).toEqual([]);
});

test('an eleventh image displaces the oldest, and a note says so until its date', async () => {
  const lab = await openLab();
  await lab.rebuild(13 * hour);
  const secondBuildDay = new Date(lab.clock.now()).toISOString().slice(0, 10);
  for (let image = 2; image <= 10; image += 1) await lab.rebuild(13 * hour);
  expect(await lab.listProblems()).toEqual([]);
  await lab.rebuild(13 * hour);
  expect(lab.listKeptBuilds()).toEqual([2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
  const problems = await lab.listProblems();
  expect(problems).toMatchObject([{ code: 'PREVIOUS_IMAGE_DISPLACED', severity: 'INFO' }]);
  expect(problems[0]?.message).toMatch(new RegExp(`at most 10.*${secondBuildDay}`));
  await lab.runAfter(2 * day);
  expect(await lab.listProblems()).toEqual([]);
});

test("at 120 GiB, yesterday's image is always kept", async () => {
  const lab = await openLab({ size: '120G' });
  for (let night = 1; night <= 10; night += 1) {
    await lab.rebuild();
    expect(lab.listKeptBuilds()).toContain(night);
    const notes = night > 2 ? [{ code: 'PREVIOUS_IMAGE_DISPLACED', severity: 'INFO' }] : [];
    expect(await lab.listProblems()).toMatchObject(notes);
  }
});

test('at 175 GiB, a note says that none is kept', async () => {
  const lab = await openLab({ size: '175G' });
  for (let night = 1; night <= 10; night += 1) {
    await lab.rebuild();
    expect(lab.guests()).toHaveLength(3);
    expect(await lab.listProblems()).toMatchObject([{ code: 'PREVIOUS_IMAGE_NOT_KEPT', severity: 'INFO' }]);
  }
});

test('a copy that lacks space offers to remove the previous image', async () => {
  const lab = await openLab({ size: '120G' });
  await lab.rebuild();
  const disks = (size: string) => [{ key: 'scsi0', storage: 'local-lvm', size, data: size }];
  await lab.add(700, 'filler', { node: lab.listPrevious()[0]?.node, template: false, disks: disks('130G') });
  await lab.add(600, 'large', { disks: disks('100G') });
  await lab.runAfter(hour);

  const problem = (await lab.listProblems()).find(({ code }) => code === 'NO_SPACE');
  const [command = ''] = problem?.remedies.find(({ deletesLastCopies }) => deletesLastCopies)?.commands ?? [];
  expect(await lab.hub(...command.split(' ').slice(1), '--yes')).toMatchObject({ code: 0 });
  await lab.runAfter(hour);
  expect(lab.listPrevious()).toEqual([]);
  expect(await lab.listProblems()).toEqual([]);
});

test('after the loss of the database, its days start again', async () => {
  const lab = await openLab();
  await lab.rebuild();
  lab.loseDatabase();
  await lab.runAfter(6 * day);
  await lab.runAfter(6 * day);
  expect(lab.listKeptBuilds()).toEqual([1]);
  expect(await lab.listProblems()).toEqual([]);
  await lab.runAfter(2 * day);
  expect(lab.guests()).toHaveLength(3);
});

test('it outlasts its successor, the removal of all replicas and orphans: remove', async () => {
  const lab = await openLab({ policy: { orphans: 'remove' } });
  await lab.rebuild();
  await lab.hub('replicate', 'remove', '--all', '--cluster', 'lab', '--yes');
  await lab.delete(500);
  await lab.runAfter(3 * hour);
  expect(lab.guests()).toHaveLength(1);
  expect(lab.listKeptBuilds()).toEqual([1]);
  expect(await lab.listProblems()).toEqual([]);
});

test('a protected replica is the one that stays', async () => {
  const lab = await openLab();
  const vmid = (await lab.resolve('web-1', 'pve3')) ?? 0;
  await lab.set(vmid, { protection: '1' });
  await lab.rebuild();
  expect(lab.listPrevious()).toMatchObject([{ vmid }]);
  expect(lab.guests()).toHaveLength(4);
});

test('a replica that recovery would refuse is not the one that stays', async () => {
  const lab = await openLab();
  const vmid = (await lab.resolve('web-1', 'pve2')) ?? 0;
  await lab.set(vmid, { template: null });
  await lab.admin('POST', `/nodes/pve2/qemu/${vmid}/status/start`);
  await lab.apply({ do: 'set-guest', vmid, running: false, config: { template: '1' } });
  await lab.rebuild();
  expect(lab.listPrevious()).toMatchObject([{ node: 'pve3' }]);
  expect(await lab.hub('template', 'recover', 'web-1', '--vmid', '501', '--dry-run')).toMatchObject({
    code: 0,
  });
});

test('each reopening of an original keeps an image', async () => {
  const lab = await openLab();
  for (const cpuunits of ['2', '3']) {
    await lab.set(500, { template: null, cpuunits });
    await lab.runAfter(hour);
    await lab.set(500, { template: '1' });
    await lab.runAfter(hour);
  }
  expect(lab.listKeptBuilds()).toEqual([1, 2]);
  expect(await lab.listProblems()).toEqual([]);
});

test('none is kept with keepPreviousDays: 0', async () => {
  const lab = await openLab({ policy: { keepPreviousDays: 0 } });
  await lab.rebuild();
  expect(lab.guests().map(({ config }) => config['cpuunits'])).toEqual(['2', '2', '2']);
});

test('orphans: remove leaves one copy of a deleted original for a week', async () => {
  const lab = await openLab({ policy: { orphans: 'remove' } });
  await lab.delete(500);
  await lab.runAfter(day);
  await lab.runAfter(6 * day);
  expect(lab.guests()).toHaveLength(1);
  expect(lab.listKeptBuilds()).toEqual([1]);
  expect(await lab.listProblems()).toEqual([]);
  await lab.runAfter(2 * day);
  expect(lab.guests()).toEqual([]);
});

test('without ample room, orphans: remove leaves only a note', async () => {
  const lab = await openLab({ size: '100G', policy: { orphans: 'remove' } });
  await lab.fillReplicaNodes('240G');
  await lab.delete(500);
  await lab.runAfter(day);
  expect(lab.guests().map(({ name }) => name)).toEqual(['filler', 'filler']);
  expect(await lab.listProblems()).toContainEqual(
    expect.objectContaining({ code: 'PREVIOUS_IMAGE_NOT_KEPT', severity: 'INFO' }),
  );
});

test("a family's previous image has no alias, channel tag or version, and no lookup returns it", async () => {
  const lab = await openLab({
    families: [{ ...familyOf('web'), keep: { versions: 1 }, aliases: { latest: 'web' }, channels: 'tags' }],
  });
  await lab.runAfter(hour);
  expect(lab.guests()).toContainEqual(
    expect.objectContaining({
      name: 'web',
      config: expect.objectContaining({ tags: expect.stringContaining('channel-latest') }),
    }),
  );
  await lab.delete(500);
  await lab.add(501, 'web-2');
  // The new version is copied, becomes ready and retires the old one in separate runs.
  for (const delay of [day, hour, hour, hour]) await lab.runAfter(delay);

  const [kept] = lab.listPrevious();
  expect(lab.guests().filter(({ config }) => config['cpuunits'] === '1')).toEqual([kept]);
  expect(kept?.name).toBe(`previous-${kept?.vmid}-web-1`);
  expect(kept?.config['tags'] ?? '').toBe('');
  expect(await lab.resolve('web-1', kept?.node ?? '')).toBeNull();
  expect([null, kept?.vmid]).not.toContain(await lab.resolve('web', kept?.node ?? ''));
  expect(await lab.hub('family', 'promote', 'web', '1', 'stable', '--json')).toMatchObject({
    stderr: expect.stringContaining('VERSION_NOT_FOUND'),
  });
  expect(await lab.listProblems()).toEqual([]);
});

test.each(['expires', 'is revoked'])(
  'the previous image of a version that was changed in place goes when it %s',
  async (end) => {
    const lab = await openLab({ families: [familyOf('web')] });
    await lab.set(500, { template: null, cpuunits: '2' });
    await lab.runAfter(hour);
    await lab.set(500, { template: '1' });
    await lab.runAfter(hour);
    expect(lab.listKeptBuilds()).toEqual([1]);
    if (end === 'is revoked') await lab.hub('family', 'revoke', 'web', '1', '--reason', 'Leaked key');
    await lab.runAfter(end === 'expires' ? 8 * day : hour);
    expect(lab.guests().map(({ config }) => config['cpuunits'])).toEqual(['2', '2', '2']);
  },
);

test('none is kept if a change of settings needs new copies', async () => {
  const lab = await openLab();
  const before = await lab.resolve('web-1', 'pve2');
  await lab.set(500, { bios: 'ovmf', machine: 'q35' });
  await lab.runAfter(day);
  expect(await lab.resolve('web-1', 'pve2')).not.toBe(before);
  expect(lab.guests().map(({ config }) => config['machine'])).toEqual(['q35', 'q35', 'q35']);
});

test("a link's target keeps none", async () => {
  const lab = await openLab({ world: 'link', links: [labToEdge] });
  const listBuilds = () => lab.guests('edge').map(({ config }) => config['cpuunits']);
  expect(listBuilds()).toEqual(['1', '1']);
  await lab.rebuild();
  await lab.runAfter(hour);
  expect(listBuilds()).toEqual(['2', '2']);
});

test('after a restored backup, all replicas wait for approval, which then removes all but one', async () => {
  const lab = await openLab();
  await lab.delete(500);
  await lab.add(500, 'web-1', { config: { meta: 'ctime=1600000000', cpuunits: '9' } });
  await lab.logRestore(500, 'pve1');
  await lab.runAfter(hour);
  await lab.runAfter(8 * day);
  const held = { reasonCode: 'MAY_BE_NEWER', needsApproval: true };
  expect(await lab.hubJson('removal', 'list')).toMatchObject([held, held]);
  expect(lab.listPrevious()).toEqual([]);

  await lab.hub('removal', 'approve', '--cluster', 'lab', '--yes');
  await lab.runAfter(hour);
  expect(lab.guests()).toHaveLength(4);
  expect(lab.listKeptBuilds()).toEqual([1]);
  await lab.runAfter(8 * day);
  expect(lab.guests().map(({ config }) => config['cpuunits'])).toEqual(['9', '9', '9']);
});

test('a replica whose node returns after the deadline does not start the days again', async () => {
  const lab = await openLab();
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.rebuild();
  expect(lab.listPrevious()).toMatchObject([{ node: 'pve2' }]);
  await lab.runAfter(8 * day);
  await lab.apply({ do: 'fault-off' });
  await lab.runAfter(hour);
  expect(lab.guests().map(({ config }) => config['cpuunits'])).toEqual(['2', '2', '2']);
  expect(await lab.listProblems()).toEqual([]);
});

test.each(['before', 'after'])(
  'with a database from %s the rebuild, its days start again',
  async (backup) => {
    const lab = await openLab();
    await lab.hub('backup', 'before.db');
    await lab.rebuild();
    await lab.hub('backup', 'after.db');
    lab.loseDatabase();
    copyFileSync(join(lab.folder, `${backup}.db`), join(lab.folder, 'data', 'template-hub.db'));
    await lab.runAfter(8 * day);
    await lab.runAfter(hour);
    await lab.runAfter(6 * day);
    expect(lab.listKeptBuilds()).toEqual([1]);
    expect(await lab.listProblems()).toEqual([]);
    await lab.runAfter(2 * day);
    expect(lab.guests()).toHaveLength(3);
  },
);

test('the removal of all replicas gives the command for the previous images', async () => {
  const lab = await openLab();
  await lab.rebuild();
  const { stdout } = await lab.hub('replicate', 'remove', '--all', '--yes');
  const [command = ''] = /replicate remove .*/.exec(stdout) ?? [];
  expect(await lab.hub(...command.split(' '), '--yes')).toMatchObject({ code: 0 });
  expect(lab.guests()).toMatchObject([{ vmid: 500 }]);
});

test('a name that only a previous image has is looked up like an unknown one', async () => {
  const lab = await openLab({ policy: { orphans: 'remove' } });
  await lab.rebuild();
  await lab.delete(500);
  await lab.runAfter(hour);
  await lab.runAfter(3 * hour);
  const lookUp = async (name: string) =>
    (await lab.hub('template', 'resolve', name, '--node', 'pve2')).stderr.replaceAll(name, '');
  expect(await lookUp('web-1')).toBe(await lookUp('never-built'));
});

test('one that has lost its disk is a note, and expires', async () => {
  const lab = await openLab();
  await lab.rebuild();
  const { vmid, node } = lab.listPrevious()[0] ?? {};
  await lab.apply({ do: 'remove-volume', node, storage: 'local-lvm', name: `base-${vmid}-disk-0` });
  await lab.runAfter(day);
  expect(await lab.listProblems()).toMatchObject([
    { code: 'PREVIOUS_IMAGE_UNRECOVERABLE', severity: 'INFO' },
  ]);
  await lab.runAfter(7 * day);
  expect(lab.guests()).toHaveLength(3);
});

test('one that was edited expires only once the edit is accepted', async () => {
  const lab = await openLab();
  await lab.rebuild();
  const vmid = lab.listPrevious()[0]?.vmid ?? 0;
  await lab.set(vmid, { memory: '777' });
  await lab.runAfter(8 * day);
  expect(lab.listKeptBuilds()).toEqual([1]);
  expect((await lab.hub('template', 'adopt', String(vmid))).stdout).toContain('as a copy');
  await lab.runAfter(hour);
  expect(lab.guests()).toHaveLength(3);
});

test('a rebuild that its family retires needs no more room than any other', async () => {
  const family = familyOf('web', { version: { from: 'CREATED' }, keep: { versions: 1 } });
  const lab = await openLab({ size: '120G', families: [family] });
  for (const night of [1, 2, 3]) {
    await lab.rebuild();
    await lab.runAfter(hour);
    expect(lab.listKeptBuilds()).toContain(night);
  }
});

test('a retired version is no current template, so it needs no room for a rebuild', async () => {
  const lab = await openLab({ size: '40G', families: [familyOf('web', { keep: { versions: 1 } })] });
  await lab.fillReplicaNodes('260G');
  await lab.delete(500);
  await lab.add(501, 'web-2', { disks: [{ key: 'scsi0', storage: 'local-lvm', size: '40G', data: '40G' }] });
  await lab.runAfter(day);
  await lab.runAfter(hour);
  expect(lab.listKeptBuilds()).toEqual([1]);
});

test('the note about an image that went during a rebuild outlasts that rebuild', async () => {
  const lab = await openLab({ size: '100G', policy: { orphans: 'remove' } });
  await lab.fillReplicaNodes('240G');
  await lab.delete(500);
  await lab.runAfter(day);
  await lab.add(500, 'web-1');
  await lab.runAfter(hour);
  expect(await lab.listProblems()).toMatchObject([{ code: 'PREVIOUS_IMAGE_NOT_KEPT' }]);
});

test.each(['pve2', 'pve3'])(
  'a replica on %s whose password was changed is not the one that stays',
  async (node) => {
    const lab = await openLab();
    await lab.set(500, { cipassword: 'first' });
    await lab.runAfter(hour);
    await lab.runAfter(hour);
    await lab.set(lab.guests().find((guest) => guest.node === node)?.vmid ?? 0, { cipassword: 'second' });
    await lab.rebuild();
    expect(lab.listPrevious()).toMatchObject([{ node: node === 'pve2' ? 'pve3' : 'pve2' }]);
  },
);
