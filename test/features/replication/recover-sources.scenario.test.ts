/** Which replicas `template recover` accepts, and the printed commands that lead to them. */
import { describe, expect, test } from 'vitest';
import { familyOf } from '../../support/environment/scenario.ts';
import { guardedDestroy } from '../status/support/remedies.ts';
import { openAfterBadBuild, openLab } from './support/recovery-lab.ts';

describe('a replica is a source', () => {
  const deletion = guardedDestroy(500, 'pve1');
  type Lab = Awaited<ReturnType<typeof openLab>>;
  const findProblem = async (lab: Lab, code: string) =>
    (await lab.listProblems()).find((problem) => problem.code === code);
  const findRecovery = async (lab: Lab, code: string) =>
    (await findProblem(lab, code))?.remedies.find(({ commands }) =>
      commands.at(-1)?.includes('template recover'),
    )?.commands ?? [];
  async function migrate(lab: Lab, vmid: number, target: string) {
    await lab.admin('POST', `/nodes/${lab.find(vmid)?.node}/qemu/${vmid}/migrate`, { target });
    await lab.advance(60_000);
    expect(lab.find(vmid)?.node).toBe(target);
    // A server scans after each move. Otherwise, the recreated volume looks like a replaced disk.
    await lab.hub('scan');
  }

  test('while its removal awaits approval', async () => {
    const lab = await openAfterBadBuild({}, { disks: 2 }, {});
    expect(await lab.hubJson('template', 'show', '500')).toMatchObject([
      { keptImages: [{ copy: { vmid: lab.kept } }] },
    ]);
    const [first, second] = await findRecovery(lab, 'MAY_BE_NEWER');
    expect(first).toEqual(deletion);
    await lab.destroy();
    await lab.paste(second);
    await lab.expectSettled('good');
  });

  test('if its original has lost a disk', async () => {
    const lab = await openLab();
    await lab.build('good', { pool: 'gold' });
    await lab.apply({ do: 'remove-volume', storage: 'data', node: 'pve1', name: 'base-500-disk-0' });
    await lab.hub('scan');
    expect((await lab.refuse('noble')).commands).toEqual(['qm destroy 500 # as root on pve1']);
    const [first, second] = (await findProblem(lab, 'DISK_MISSING'))?.commands ?? [];
    expect(first).toEqual(deletion);
    await lab.destroy();
    await lab.paste(second);
    await lab.expectSettled('good');
  });

  test('before its damaged original is deleted, under orphans: remove', async () => {
    const lab = await openLab({ policy: { orphans: 'remove' } });
    await lab.build('good');
    await lab.apply({ do: 'remove-volume', storage: 'data', node: 'pve1', name: 'base-500-disk-0' });
    await lab.hub('scan');
    await lab.paste((await findProblem(lab, 'DISK_MISSING'))?.commands[0]);
    expect((await findProblem(lab, 'DISK_MISSING'))?.commands).toEqual([deletion]);
    await lab.destroy();
    await lab.run();
    await lab.expectSettled('good');
  });

  test('beside an original whose disk was detached, which no command deletes', async () => {
    const lab = await openLab();
    await lab.build('good');
    await lab.admin('PUT', '/nodes/pve1/qemu/500/config', { delete: 'scsi0' });
    expect((await lab.refuse('noble')).commands).toEqual([]);
    await lab.paste((await lab.readRemedy())[0]);
    await lab.expectServed('good');
  });

  test('after the nodes have returned to a displaced original', async () => {
    const lab = await openLab();
    await lab.build('old', { vmid: 400 });
    await lab.build('good');
    await lab.destroy();
    await lab.run();
    await lab.expectServed('old');
    await lab.paste((await findRecovery(lab, 'ORIGINAL_MISSING'))[0]);
    await lab.expectServed('good');
  });

  test('after a migration, unless another is untouched or it was changed elsewhere', async () => {
    const lab = await openLab();
    await lab.build('good');
    const first = (await lab.resolve('noble', 'pve2')) ?? 0;
    const second = (await lab.resolve('noble', 'pve3')) ?? 0;
    const preview = () => lab.hubJson('template', 'recover', 'noble', `--from=${first}`, '--dry-run');
    const warning = { warnings: expect.arrayContaining([expect.stringContaining('migrated')]) };
    await lab.destroy();
    for (const node of ['pve1', 'pve2']) await migrate(lab, first, node);
    const untouched = await preview();
    expect(untouched).toMatchObject({ source: { vmid: second } });
    expect(untouched).not.toMatchObject(warning);

    for (const node of ['pve1', 'pve3']) await migrate(lab, second, node);
    expect(await preview()).toMatchObject({ source: { vmid: first }, ...warning });
    await lab.logRestore(first, 'pve1');
    expect(await preview()).toMatchObject({ source: { vmid: second }, ...warning });
    await lab.recover();
    await lab.expectServed('good');
  });
});

test('a recovery of the wrong image is offered for deletion, unless the command is only repeated', async () => {
  const lab = await openAfterBadBuild();
  await lab.build('worse');
  const wrong = `--from=${lab.findCopy('bad')}`;
  await lab.destroy();
  await lab.recover(wrong);
  expect((await lab.refuse('noble', wrong)).commands).toEqual([]);
  expect((await lab.refuse('noble', ...lab.from)).commands).toEqual(['qm destroy 500 # as root on pve1']);
});

test('a recovered version is offered a rollback only if that would lead to it', async () => {
  const lab = await openLab({ families: [familyOf('web')] });
  for (const version of [1, 2, 3])
    await lab.build(`image-${version}`, { name: `web-${version}`, vmid: 500 + version });
  const recover = async (version: number) => {
    await lab.destroy(500 + version);
    const { code, stdout } = await lab.request(`web-${version}`);
    expect(code).toBe(0);
    return /template-hub family rollback.*/.exec(stdout)?.[0];
  };
  expect(await recover(1)).toBeUndefined();
  const rollback = await recover(2);
  await lab.expectServed('image-3', { name: 'web' });
  await lab.paste(rollback);
  await lab.expectServed('image-2', { name: 'web' });
});

test.each([{}, { keep: { versions: 1 } }])(
  'the printed commands bring back a version whose successor took its VMID, with %j',
  async (rules) => {
    const lab = await openAfterBadBuild(
      { families: [familyOf('web', rules)] },
      { name: 'web-1' },
      { name: 'web-2' },
    );
    const { stdout } = await lab.request('web-1', '--vmid=501');
    expect(stdout).toContain('family rollback');
    await lab.paste(/template-hub family rollback.*/.exec(stdout)?.[0]);
    await lab.run();
    await lab.expectServed('good', { name: 'web' });
  },
);

test('a promoted version that has lost a disk is neither listed, offered nor recovered', async () => {
  const lab = await openLab({ families: [familyOf('web')] });
  await lab.build('good', { name: 'web-1' });
  expect(await lab.hub('family', 'promote', 'web', '1', 'stable')).toMatchObject({ code: 0 });
  await lab.apply({ do: 'remove-volume', storage: 'data', node: 'pve1', name: 'base-500-disk-0' });
  expect(await lab.refuse('web-1', '--vmid=501')).toMatchObject({ code: 'RECOVERY_NOT_POSSIBLE' });
  expect(await lab.hubJson('template', 'show', '500')).toMatchObject([{ keptImages: [] }]);
  expect(await lab.listProblems()).toContainEqual(
    expect.objectContaining({ code: 'DISK_MISSING', commands: [] }),
  );
});
