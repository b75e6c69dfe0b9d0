/** `template recover` with the default policy, and the role that `init` prints. */
import { describe, expect, test } from 'vitest';
import { storages } from '../../campaigns/fault/sweep/world.ts';
import { familyOf, labToEdge } from '../../support/environment/scenario.ts';
import { guardedDestroy } from '../status/support/remedies.ts';
import { openAfterBadBuild, openLab } from './support/recovery-lab.ts';

const hour = 3_600_000;

describe.each(['qemu', 'lxc'] as const)('a %s template', (type) => {
  test.each(['lvmthin', 'zfs', 'directory', 'shared'] as const)(
    'on %s storage comes back as it was',
    async (storage) => {
      const lab = await openAfterBadBuild({ type, storage }, { pool: 'gold' });
      const before = lab.find(lab.kept);
      expect((await lab.refuse('noble')).commands).toEqual([
        `${type === 'lxc' ? 'pct' : 'qm'} destroy 500 # as root on pve1`,
      ]);
      await lab.destroy();
      await lab.recover(...lab.from);

      expect(lab.find(500)).toMatchObject({
        name: 'noble',
        node: 'pve1',
        template: true,
        config: { tags: 'web' },
      });
      expect(await lab.listGold()).toContainEqual(expect.objectContaining({ vmid: 500 }));
      expect(lab.find(500)?.config['description']?.trim()).toBe('Made by Packer');
      await lab.expectSettled('good');
      expect(lab.find(lab.kept)).toEqual(before);
      await lab.build('next', { pool: 'gold' });
      await lab.expectSettled('next');
    },
  );

  test('that was deleted by mistake comes back with the first remedy', async () => {
    const lab = await openLab({ type });
    await lab.build('good');
    await lab.destroy();
    await lab.paste((await lab.readRemedy())[0]);
    expect(await lab.resolve('noble', 'pve1')).toBe(500);
    await lab.expectSettled('good');
    await lab.build('next');
    await lab.expectSettled('next');
  });

  test('needs only its node after the loss of the database', async () => {
    const lab = await openAfterBadBuild({ type }, { pool: 'gold' });
    lab.loseDatabase();
    await lab.run();
    await lab.destroy();
    expect(await lab.refuse('noble', ...lab.from)).toMatchObject({ code: 'RECOVERY_NOT_POSSIBLE' });
    await lab.recover(...lab.from, '--node', 'pve1');
    expect(await lab.listGold()).toContainEqual(expect.objectContaining({ vmid: 500 }));
    await lab.expectServed('good');
    // A new database removes no replica unasked.
    expect(await lab.listProblems()).toMatchObject([{ code: 'DATABASE_RECOVERED' }]);
  });
});

test.each([
  ['had more disks', {}, { disks: 2 }],
  ['left the pool', { pool: 'gold' }, {}],
])('the nodes follow although the bad build %s', async (_title, good, bad) => {
  const lab = await openAfterBadBuild({}, good, bad);
  await lab.destroy();
  await lab.recover(...lab.from);
  await lab.expectSettled('good');
});

test.each(['pve1', 'pve3'])(
  'an original that is recovered on %s beside the bad build displaces it',
  async (node) => {
    const lab = await openAfterBadBuild();
    await lab.recover('--vmid', '501', '--node', node);
    await lab.expectServed('good', { on: [node, 'pve2'] });
    expect(lab.readImage(500)).toBe('bad');
    await lab.destroy();
    await lab.run();
    await lab.expectSettled('good');
    await lab.build('next');
    await lab.expectServed('next', { on: ['pve1', 'pve2'] });
  },
);

test.each(['lvmthin', 'zfs'] as const)(
  'a copy on the same node and %s storage is cloned in full',
  async (storage) => {
    const lab = await openAfterBadBuild({ storage });
    await lab.destroy();
    const { stdout } = await lab.request(
      'noble',
      ...lab.from,
      '--node',
      lab.find(lab.kept)?.node ?? '',
      '--json',
    );
    expect(JSON.parse(stdout)).toContainEqual(
      expect.objectContaining({
        kind: 'RECOVERY',
        steps: [expect.objectContaining({ method: 'FULL_CLONE' })],
      }),
    );
    lab.clock.skip(8 * 24 * hour);
    await lab.run();
    expect(lab.find(lab.kept)).toBeUndefined();
    await lab.expectSettled('good');
  },
);

test("a family's deleted version leaves its name to the rebuild, and can be recovered", async () => {
  const family = {
    originals: { names: ['noble'] },
    version: { from: 'CREATED' as const },
    keep: { versions: 2 },
  };
  const lab = await openAfterBadBuild({ families: [familyOf('noble', family)] });
  const listNamed = () =>
    lab
      .guests()
      .filter(({ name }) => name === 'noble-replica')
      .map(({ vmid }) => lab.readImage(vmid));
  expect(listNamed()).toEqual(['bad', 'bad']);
  await lab.destroy();
  await lab.recover(...lab.from);
  expect(listNamed()).toEqual(['good', 'good']);
});

test('a rebuild onto shared storage replaces the local replicas, and can be undone', async () => {
  const lab = await openLab({ policy: { sharedStorage: 'skip' } });
  await lab.apply({ do: 'set-storage', storage: { id: 'ceph', ...storages.shared } });
  await lab.build('good');
  await lab.build('bad', { on: 'ceph' });
  await lab.expectSettled('bad');
  const kept = lab.findCopy('good');
  expect(
    lab
      .guests()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['noble', `previous-${kept}-noble`]);
  await lab.destroy();
  await lab.recover();
  await lab.expectSettled('good');
});

test('a linked cluster follows', async () => {
  const lab = await openLab({ world: 'link', links: [labToEdge] });
  await lab.apply({ do: 'set-storage', cluster: 'edge', storage: { id: 'data', ...storages.lvmthin } });
  await lab.build('good', { pool: 'gold' });
  await lab.build('bad', { disks: 2 });
  expect(await lab.listProblems()).toEqual([]);
  expect(lab.guests('edge').map(({ vmid }) => lab.readImage(vmid, 'edge'))).toEqual(['bad', 'bad']);
  await lab.destroy();
  await lab.recover('--from', String(lab.findCopy('good')));
  await lab.run();
  expect(lab.guests('edge').map(({ vmid }) => lab.readImage(vmid, 'edge'))).toEqual(['good', 'good']);
  await lab.expectSettled('good');
});

test('once the bad build is deleted, nothing chooses its image unasked', async () => {
  const lab = await openAfterBadBuild();
  await lab.destroy();
  expect(await lab.readRemedy()).toEqual(['template-hub template recover noble --cluster lab']);
  expect(await lab.refuse('noble')).toMatchObject({ code: 'IMAGE_AMBIGUOUS' });
  expect(await lab.hubJson('template', 'show', '500')).toMatchObject([
    {
      keptImages: [
        { copy: { vmid: lab.kept }, isDeletedBuild: false },
        { copy: { vmid: lab.findCopy('bad') }, keptUntil: null, isDeletedBuild: true },
      ],
    },
  ]);
});

test('the remedy for an empty rebuild deletes it and recovers the original', async () => {
  const lab = await openAfterBadBuild({}, {}, { disks: 0 });
  const [deletion, recovery] = await lab.readRemedy();
  expect(deletion).toEqual(guardedDestroy(500, 'pve1'));
  await lab.destroy();
  await lab.hubJson('scan');
  expect(await lab.hubJson('template', 'show', '500')).toMatchObject([
    { keptImages: [{ isDeletedBuild: false }] },
  ]);
  await lab.paste(recovery);
  await lab.expectSettled('good');
});

test('if an unrelated template has the VMID, the first remedy recovers under another', async () => {
  const lab = await openLab();
  await lab.build('good');
  await lab.build('neighbour', { name: 'jammy', vmid: 501 });
  await lab.build('unrelated', { name: 'rocky' });
  await lab.paste((await lab.readRemedy())[0]);
  await lab.expectSettled('good');
  await lab.expectServed('unrelated', { name: 'rocky' });
});

describe('the good image is not pushed out', () => {
  /** No node has a quarter free, or room for a large template twice more, so a name keeps only three images. */
  async function openCrowdedLab() {
    const lab = await openLab();
    await lab.apply({
      do: 'set-storage',
      cluster: 'lab',
      storage: { id: 'data', ...storages.lvmthin, total: '80G', used: '45G' },
    });
    await lab.add(900, 'large', { disks: [{ key: 'scsi0', storage: 'data', size: '10G', data: '10G' }] });
    await lab.run();
    return lab;
  }

  test('by failed attempts, if its replicas were copied again just before', async () => {
    const lab = await openCrowdedLab();
    for (const image of ['monday', 'tuesday', 'good']) {
      await lab.build(image);
      lab.clock.skip(24 * hour);
    }
    await lab.set(500, { bios: 'ovmf', machine: 'q35' });
    await lab.run();
    await lab.build('bad');
    await lab.build('worse');
    expect(lab.findCopy('good')).not.toBe(0);
  });

  test('by failed attempts beside it, whose originals are deleted a day later', async () => {
    const lab = await openCrowdedLab();
    await lab.build('good');
    lab.clock.skip(24 * hour);
    for (const vmid of [501, 502, 503, 504]) await lab.build('bad', { vmid });
    lab.clock.skip(24 * hour);
    for (const vmid of [500, 501, 502, 503]) await lab.destroy(vmid);
    await lab.run();
    expect(lab.guests().filter(({ name }) => name.startsWith('previous-'))).toHaveLength(3);
    expect(lab.findCopy('good')).not.toBe(0);
  });

  test('by failed attempts beside it, if the last one comes a day later', async () => {
    const lab = await openCrowdedLab();
    await lab.build('good');
    lab.clock.skip(24 * hour);
    for (const vmid of [501, 502, 503]) await lab.build('bad', { vmid });
    lab.clock.skip(24 * hour);
    await lab.build('bad', { vmid: 504 });
    for (const vmid of [500, 501, 502, 503]) await lab.destroy(vmid);
    await lab.run();
    await lab.run();
    expect(lab.guests().filter(({ name }) => name.startsWith('previous-'))).toHaveLength(3);
    expect(lab.findCopy('good')).not.toBe(0);
  });

  test('by failed attempts before and after the loss of the database', async () => {
    const lab = await openCrowdedLab();
    for (const image of ['good', 'bad', 'second', 'third']) await lab.build(image);
    lab.loseDatabase();
    await lab.run();
    for (const image of ['fourth', 'fifth']) await lab.build(image);
    expect(lab.findCopy('good')).not.toBe(0);
  });

  test('by another pool that has taken its name and VMID', async () => {
    const lab = await openCrowdedLab();
    for (const pool of [undefined, undefined, 'gold', 'gold', 'gold', 'gold']) {
      await lab.build(lab.find(500) ? 'later' : 'good', { pool });
      lab.clock.skip(24 * hour);
    }
    expect(lab.findCopy('good')).not.toBe(0);
  });
});

test('under orphans: remove, the image outlasts the deletion of an empty rebuild', async () => {
  const lab = await openAfterBadBuild({ policy: { orphans: 'remove' } }, {}, { disks: 0 });
  expect((await lab.refuse('noble')).commands).toHaveLength(1);
  await lab.destroy();
  await lab.run();
  expect(await lab.request('noble')).toMatchObject({ code: 0 });
  await lab.run();
  await lab.expectSettled('good');
});

test('under orphans: remove without previous images, that deletion is not offered', async () => {
  const lab = await openAfterBadBuild(
    { policy: { orphans: 'remove', keepPreviousDays: 0 } },
    {},
    { disks: 0 },
  );
  expect((await lab.refuse('noble')).commands).toEqual([]);
});

test('refusals and dry runs change nothing, and offer to delete only the rebuild', async () => {
  const lab = await openAfterBadBuild();
  await lab.add(600, 'noble', { template: false });
  const before = lab.guests();
  const refusal = { code: 'RECOVERY_NOT_POSSIBLE', commands: [] };
  for (const option of ['--vmid=600', `--vmid=${lab.kept}`, '--vmid=5', '--node=pve9', '--pool=other'])
    expect(await lab.refuse('noble', option), option).toMatchObject(refusal);
  expect(await lab.refuse('nobel')).toMatchObject({ code: 'TEMPLATE_NOT_FOUND' });
  expect(await lab.refuse('noble', '--from=500')).toMatchObject({ code: 'TEMPLATE_NOT_FOUND' });
  expect(await lab.hub('template', 'recover', 'noble', '--vmid=501')).toMatchObject({ code: 2 });
  await lab.recover('--vmid=501', '--dry-run');
  await lab.apply({ do: 'set-acl', acl: { path: '/pool/gold', id: 'hub@pve', role: 'NoAccess' } });
  expect(await lab.refuse('noble', '--pool=gold')).toMatchObject(refusal);
  lab.configure({ trust: { vmidRanges: [{ first: 500, last: 500 }] } });
  expect(await lab.refuse('noble', '--vmid=501')).toMatchObject(refusal);
  expect(lab.guests()).toEqual(before);
});

test.each(['an edit', "another user's task"])('a copy is refused after %s', async (change) => {
  const lab = await openAfterBadBuild();
  if (change === 'an edit') await lab.set(lab.kept, { memory: '64' });
  else await lab.logRestore(lab.kept, lab.find(lab.kept)?.node ?? '');
  expect(await lab.refuse('noble', '--vmid=501')).toMatchObject({ code: 'RECOVERY_NOT_POSSIBLE' });
});

test('an interrupted recovery keeps its source beyond the last day', async () => {
  const lab = await openAfterBadBuild();
  await lab.destroy();
  await lab.apply({
    do: 'fault-on',
    id: 'busy',
    fault: { kind: 'storage-locked', storage: 'data', node: 'pve1' },
  });
  expect(await lab.request('noble', ...lab.from, '--timeout=2s')).toMatchObject({ code: 1 });
  lab.clock.skip(8 * 24 * hour);
  const removal = await lab.hub('replicate', 'remove', String(lab.kept), '--yes', '--timeout=2m', '--json');
  expect(removal.stdout).toContain('BEING_COPIED');
  expect(lab.find(lab.kept)).toBeDefined();
  await lab.apply({ do: 'fault-off', id: 'busy' });
  await lab.run();
  await lab.expectServed('good');
});

test('the guest of a recovery that a lost database interrupts is removed', async () => {
  const lab = await openAfterBadBuild();
  await lab.destroy();
  await lab.apply({
    do: 'fault-on',
    fault: { kind: 'daemon-hung', node: 'pve1', path: '/template', times: 1 },
  });
  await lab.request('noble', ...lab.from, '--timeout=25s');
  await lab.advance(60_000);
  expect(lab.find(500)).toMatchObject({ name: 'incomplete-500-noble', template: true });
  lab.loseDatabase();
  await lab.run();
  expect(lab.find(500)).toBeUndefined();
  await lab.recover(...lab.from, '--node=pve1');
  await lab.expectServed('good');
});

test('rollback and discard-edits point to recover', async () => {
  const lab = await openAfterBadBuild();
  for (const command of [
    'rollback',
    'family rollback noble latest --yes',
    'template discard-edits 500',
    'template discard-edits noble',
  ])
    expect((await lab.hub(...command.split(' '))).stderr, command).toMatch(/template\s+recover/);
});

describe("a family's deleted version", () => {
  async function openFamily(...command: string[]) {
    const lab = await openLab({ families: [familyOf('web', { keep: { versions: 2 } })] });
    await lab.build('good', { name: 'web-1' });
    if (command.length > 0) expect(await lab.hub('family', ...command)).toMatchObject({ code: 0 });
    await lab.destroy();
    await lab.build('bad', { name: 'web-2', vmid: 501 });
    return lab;
  }

  test('can be rolled back to once it is recovered', async () => {
    const lab = await openFamily();
    const { stderr } = await lab.hub('family', 'rollback', 'web', 'latest', '--yes');
    await lab.paste(/template-hub template recover.*/.exec(stderr)?.[0]);
    await lab.paste('template-hub family rollback web latest');
    await lab.expectServed('good', { name: 'web' });
    expect((await lab.listProblems()).filter(({ severity }) => severity !== 'INFO')).toEqual([]);
  });

  test('does not come back if it is revoked during its recovery', async () => {
    const lab = await openFamily();
    await lab.apply({
      do: 'fault-on',
      id: 'busy',
      fault: { kind: 'storage-locked', storage: 'data', node: 'pve1' },
    });
    await lab.request('web-1', '--timeout=2s');
    expect(lab.find(500)).toMatchObject({ name: 'incomplete-500-web-1' });
    expect(await lab.hub('family', 'revoke', 'web', '1', '--reason', 'unsafe')).toMatchObject({ code: 0 });
    await lab.apply({ do: 'fault-off', id: 'busy' });
    await lab.run();
    expect(lab.find(500)).toBeUndefined();
  });

  test.each(['revoke web 1 --reason unsafe', 'promote web 1 stable'])(
    'is refused after %s',
    async (command) => {
      const lab = await openFamily(...command.split(' '));
      expect(await lab.refuse('web-1')).toMatchObject({ code: 'RECOVERY_NOT_POSSIBLE' });
    },
  );
});

test('the original of a node that is gone comes back on another', async () => {
  const lab = await openLab();
  await lab.build('good', { node: 'pve3' });
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.advance(60_000);
  await lab.hub('scan');
  expect((await lab.listProblems()).find(({ code }) => code === 'NODE_OFFLINE')?.message).toContain(
    'noble (500)',
  );
  await lab.delete(500);
  await lab.paste((await lab.readRemedy())[0]);
  await lab.expectServed('good', { on: ['pve1', 'pve2'] });
  expect((await lab.listProblems()).filter(({ severity }) => severity !== 'INFO')).toMatchObject([
    { code: 'NODE_OFFLINE' },
  ]);
});

test('a new template that cannot be read does not prevent a recovery on its node', async () => {
  const lab = await openAfterBadBuild();
  await lab.destroy();
  await lab.apply({ do: 'add-guest', guest: { vmid: 600, node: 'pve1', name: 'other', template: true } });
  const reason = "Configuration file 'nodes/pve1/qemu-server/600.conf' does not exist";
  await lab.apply({ do: 'fault-on', fault: { kind: 'refuse', status: 500, reason, path: '/600/config' } });
  expect(await lab.request('noble', ...lab.from)).toMatchObject({ code: 0 });
  await lab.expectServed('good');
});

test.each([
  ['qemu', 'qemu-server', ['good']],
  ['lxc', 'lxc', ['earlier', 'good']],
] as const)('a dead node with a %s original gets advice that works', async (type, folder, images) => {
  const lab = await openLab({ type });
  for (const image of images) await lab.build(image, { node: 'pve3' });
  await lab.set((await lab.resolve('noble', 'pve1')) ?? 0, { memory: '64' });
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.advance(60_000);

  const { code, message, commands } = await lab.refuse('noble', '--node=pve1');
  expect(code).toBe('RECOVERY_NOT_POSSIBLE');
  expect(message).toMatch(/1 intact replica .*Bring.*Only if the node will never return/s);
  expect(commands[0]).toBe(`mv /etc/pve/nodes/pve3/${folder}/500.conf /root/ # as root on pve1`);
  const problem = (await lab.listProblems()).find((item) => item.code === 'NODE_OFFLINE');
  expect(problem).toMatchObject({ commands: [], message: expect.stringContaining('1 intact replica ') });
  expect((await lab.hub('status')).stdout).toMatch(/Only if the node will never return[^→]* && mv /);

  await lab.delete(500);
  await lab.hub(...(problem?.remedies[1]?.commands[1] ?? '').split(' ').slice(1), '--yes');
  expect(lab.readImage(500)).toBe('good');
});

test('a dead node gets no step after which a run could remove the last copies', async () => {
  const lab = await openLab({ policy: { orphans: 'remove' } });
  await lab.build('good', { node: 'pve3' });
  await lab.apply({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
  await lab.advance(60_000);
  expect(await lab.refuse('noble')).toMatchObject({ code: 'RECOVERY_NOT_POSSIBLE', commands: [] });
});

test("another template's modified copy does not fail a recovery", async () => {
  const lab = await openAfterBadBuild();
  await lab.build('other', { name: 'jammy', vmid: 501 });
  await lab.set((await lab.resolve('jammy', 'pve2')) ?? 0, { memory: '64' });
  await lab.destroy();
  await lab.recover(...lab.from);
  await lab.expectServed('good');
});
