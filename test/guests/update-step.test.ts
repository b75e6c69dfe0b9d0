import { expect, test } from 'vitest';
import { createUpdateStepHandler } from '../../src/guests/update-step.ts';
import { fingerprintGeneration } from '../../src/inventory/lineage/generation.ts';
import { digestSettings, readSettings } from '../../src/inventory/settings.ts';
import { openStepLab, replaced, vmid, withConfig, type Change } from './support/step-lab.ts';

/** Plans to give the copy the original's 4 cores, but not its memory. */
async function planUpdate() {
  const lab = await openStepLab();
  await lab.set({ cores: '4', memory: '2048' }, 9000);
  const { config } = await lab.inspect();
  lab.step.sourceGeneration = fingerprintGeneration('qemu', (await lab.inspect(9000)).config);
  Object.assign(lab.recipe, {
    vmid,
    node: 'pve2',
    keys: ['cores'],
    generation: fingerprintGeneration('qemu', config),
    baseline: digestSettings(readSettings(config.options)),
  });
  const { phases } = createUpdateStepHandler({
    getClient: () => lab.client,
    withLinkClient: (_step, _signal, work) => work(lab.client),
  });
  return { lab, update: () => lab.run(phases.PREPARING) };
}

test('an update writes only the planned settings, once', async () => {
  const { lab, update } = await planUpdate();
  await update();
  expect(await update()).toEqual({ writes: ['PUT qemu/100/config'] });
  expect((await lab.inspect()).config.options).toMatchObject({ cores: '4', memory: '1024' });
});

test.each<[string, Change]>([
  ['the original was rebuilt', (lab) => lab.set({ meta: 'ctime=1730000000' }, 9000)],
  ['the copy is now a VM', withConfig({ template: null })],
  ['another template has the VMID', replaced],
  ['a user edited the copy', withConfig({ cores: '8' })],
])('nothing is written if %s', async (_name, change) => {
  const { lab, update } = await planUpdate();
  await change(lab);
  expect(await update()).toEqual({ code: 'SOURCE_CHANGED', writes: [] });
});

test('nothing is written after the lease was lost', async () => {
  const { lab, update } = await planUpdate();
  const lost = new Error('lost');
  lab.context.lease.assertHeld = () => {
    throw lost;
  };
  await expect(update()).rejects.toBe(lost);
  expect(lab.writes).toEqual([]);
});

test('an update does not overwrite a concurrent edit', async () => {
  const { lab, update } = await planUpdate();
  lab.race.beforeWrite = () => lab.set({ cores: '8' });
  await update();
  expect((await lab.inspect()).config.options).toMatchObject({ cores: '8' });
});

test('an update keeps the notes and the MAC address of the copy', async () => {
  const { lab, update } = await planUpdate();
  await lab.set({ net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=5' }, 9000);
  await lab.set({ net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0', description: 'Notes' });
  const baseline = digestSettings(readSettings((await lab.inspect()).config.options));
  Object.assign(lab.recipe, { keys: ['net0'], baseline });
  await update();
  const { options, description } = (await lab.inspect()).config;
  expect(options['net0']).toBe('virtio=BC:24:11:00:00:02,bridge=vmbr0,tag=5');
  expect(description).toContain('Notes');
});

test("a copy in another cluster is not written without its link's token", async () => {
  const { lab } = await planUpdate();
  lab.step.remoteClusterId = 'south';
  const removed = new Error('The link was removed');
  const { phases } = createUpdateStepHandler({
    getClient: () => lab.client,
    withLinkClient: () => Promise.reject(removed),
  });
  await expect(lab.run(phases.PREPARING)).rejects.toBe(removed);
  expect(lab.writes).toEqual([]);
});
