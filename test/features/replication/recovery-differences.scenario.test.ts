/** How a recovered original differs from the former one, and what the command says about that. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { unrecoveredSettings } from '../../../src/domain/recovery.ts';
import { storages } from '../../campaigns/fault/sweep/world.ts';
import { openAfterBadBuild, openLab } from './support/recovery-lab.ts';

describe('with a registered tag', () => {
  const registration = { do: 'set-options', options: { 'registered-tags': 'prod' } } as const;
  const runsSchema = z.array(z.object({ steps: z.array(z.object({ errorCode: z.string().nullable() })) }));

  test('a recovery sets the other tags at the first attempt', async () => {
    const lab = await openLab();
    await lab.build('good');
    await lab.apply(registration);
    await lab.set(500, { tags: 'prod;web' });
    await lab.hub('scan');
    await lab.destroy();
    const { stdout, stderr } = await lab.request('noble', '--json');
    expect(stderr).not.toContain('checksum mismatch');
    expect(runsSchema.parse(JSON.parse(stdout))[0]?.steps).toEqual([{ errorCode: 'FORBIDDEN' }]);
    expect(lab.find(500)).toMatchObject({ name: 'noble', config: { tags: 'web' } });
  });

  test('a protected original is copied at the first attempt', async () => {
    const lab = await openLab();
    await lab.apply(registration);
    await lab.add(500, 'noble', { config: { tags: 'prod', protection: '1' } });
    const { code, stdout, stderr } = await lab.hub('replicate', 'run');
    expect(stdout + stderr).not.toContain('checksum mismatch');
    expect(code).toBe(0);
    expect(lab.guests()).toHaveLength(3);
  });
});

describe('what differs', () => {
  const planSchema = z.object({ storages: z.array(z.string()), warnings: z.array(z.string()) });

  test("the original's storage is used while it is usable, and a warning names it otherwise", async () => {
    const lab = await openLab();
    const storage = { id: 'fast', ...storages.lvmthin, nodes: ['pve1'] };
    await lab.apply({ do: 'set-storage', storage });
    await lab.build('good', { on: 'fast' });
    await lab.build('bad');
    const preview = async (...args: string[]) =>
      planSchema.parse(await lab.hubJson('template', 'recover', 'noble', '--vmid=501', '--dry-run', ...args));
    expect(await preview()).toEqual({ storages: ['fast'], warnings: [unrecoveredSettings] });
    expect((await preview('--node=pve2')).warnings).toEqual([
      expect.stringContaining('fast'),
      expect.stringContaining('pve1'),
      unrecoveredSettings,
    ]);
    await lab.apply({ do: 'set-storage', storage: { ...storage, total: '32M' } });
    await lab.advance(60_000);
    expect((await preview()).storages).not.toContain('fast');
    await lab.apply({ do: 'set-storage', storage });
    await lab.advance(60_000);
    await lab.recover('--vmid=501');
    expect(lab.find(501)?.config['scsi0']).toMatch(/^fast:/);
  });

  test('a warning names an empty boot drive', async () => {
    const lab = await openLab();
    await lab.add(500, 'noble', { config: { ide2: 'none,media=cdrom', boot: 'order=ide2;scsi0' } });
    await lab.run();
    await lab.destroy();
    const { stdout } = await lab.request('noble', '--dry-run');
    expect(stdout).toContain('ide2');
  });
});

test('the refusal lifts the protection of a bad build, and the command adds its flags', async () => {
  const lab = await openAfterBadBuild();
  await lab.set(500, { protection: '1' });
  expect(await lab.refuse('noble')).toMatchObject({
    message: expect.stringContaining('--vmid'),
    commands: ['qm set 500 --protection 0 # as root on pve1', 'qm destroy 500 # as root on pve1'],
  });
});
