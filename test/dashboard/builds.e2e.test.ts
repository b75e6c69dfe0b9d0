/** Tests a family that is built from a cloud image, from its creation to a failed build. */
import { expect, onTestFinished, test } from 'vitest';
import { createSimulatedImage } from '../../src/simulator/images.ts';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { startMirror } from '../features/builds/support/mirror.ts';
import { checkColorSchemes, installAxe } from './support/axe.ts';
import { confirmDialog, press, pressInDialog } from './support/buttons.ts';
import { openDashboard } from './support/open-dashboard.ts';

const world = worldSchema.parse({
  clusters: [
    {
      id: 'lab',
      name: 'lab',
      version: '9.3.1',
      nodes: [{ name: 'lab1' }],
      storages: [
        { id: 'local', type: 'dir', path: '/var/lib/vz', content: ['iso', 'import'], total: '100G' },
        { id: 'local-lvm', type: 'lvmthin', content: ['images'], total: '500G' },
      ],
      users: [{ id: 'root@pam', password: 'secret' }],
    },
  ],
});

test('creates a family from a preset and follows its builds', async () => {
  const mirror = await startMirror();
  onTestFinished(() => mirror.close());
  const publish = (daysAgo: number) =>
    mirror.publish('debian-13', {
      image: createSimulatedImage({ name: `debian-${daysAgo}` }),
      date: new Date(Date.now() - daysAgo * 86_400_000),
    });
  const first = await publish(120);
  const dashboard = await openDashboard({ world, speed: 200 });
  onTestFinished(() => dashboard.close());
  const page = await dashboard.open('/families', { reducedMotion: 'reduce' });
  await installAxe(page);
  const source = page.getByRole('region', { name: 'Settings' });
  const builds = page.getByRole('table', { name: 'Versions' });
  const latest = builds.getByRole('row').filter({ has: page.getByText('latest', { exact: true }) });
  const expectAccessible = async (name: string) => {
    expect.soft(await checkColorSchemes(page), name).toEqual([]);
  };

  await press(page, 'Add cloud image');
  await page.getByText('Use another name or a mirror').click();
  await page.getByLabel('Mirror URL').fill(mirror.url);
  await page.getByLabel('Distribution').selectOption('debian-13');
  expect(await page.getByLabel('Versions to keep').count()).toBe(0);
  expect(await page.getByRole('link', { name: 'Links' }).count()).toBe(0);
  await page.getByLabel('Login user').fill('admin');
  await page.getByLabel('SSH public keys').fill('-----BEGIN OPENSSH PRIVATE KEY-----');
  await page.locator('.field-error').waitFor();
  await page
    .getByLabel('SSH public keys')
    .fill('ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA');
  await press(page, 'Check source');
  await page.getByText(first.url).waitFor();
  await expectAccessible('editor');
  // The download lasts until the simulator's clock speeds up again.
  dashboard.speedUp(0.001);
  await press(page, 'Create family');

  await builds.getByText('Downloading').waitFor();
  dashboard.speedUp(200);
  await builds.getByText('Ready', { exact: true }).waitFor();
  await source.getByText('Stale').waitFor();
  expect(await page.getByRole('region', { name: 'Settings' }).innerText()).toMatch(
    /admin[^]*newest 3 versions/,
  );
  await press(page, 'Provenance');
  await page.getByRole('dialog').getByText(first.digest).waitFor();
  await expectAccessible('provenance');
  await confirmDialog(page, 'Close');

  // Saving an unchanged family must not cause a build.
  await press(page, 'Edit family');
  await press(page, 'Save family');
  await press(page, 'Check for a new image');
  await source.getByText('No new image').waitFor();

  expect(await page.getByRole('button', { name: 'Roll back' }).count()).toBe(0);
  await press(page, 'Edit family');
  await page.getByLabel('Login user').fill('alice');
  await press(page, 'Save family');
  await latest.getByRole('rowheader').getByText(/\.2$/).waitFor();
  await page.getByRole('button', { name: 'Revoke' }).first().click();
  await page
    .getByRole('dialog')
    .getByText(/debian-13 .* \d{8}\.1/)
    .waitFor();
  await page.keyboard.press('Escape');
  await press(page, 'Roll back latest');
  await page.getByRole('button', { name: /^Roll back to \d{8}\.1$/ }).click();
  await latest.getByRole('rowheader').getByText(/\.1$/).waitFor();

  mirror.files.set((await publish(1)).paths.image, 'tampered');
  await press(page, 'Check for a new image');
  const failed = builds.getByRole('row').filter({ has: page.getByText('Failed', { exact: true }) });
  await failed.getByText(/checksum|digest/i).waitFor();
  await expectAccessible('family');
  await failed.getByRole('link').click();
  await page.getByRole('heading', { name: 'Image build for debian-13' }).waitFor();
  expect(await page.getByRole('main').innerText()).not.toMatch(/\b0\sB\b/);
  await page.getByRole('navigation').getByRole('link', { name: 'Families' }).click();
  await page.getByRole('table', { name: 'Families' }).getByText('Build failed').waitFor();
  await expectAccessible('families');

  await page
    .getByRole('table', { name: 'Families' })
    .getByRole('link', { name: 'debian-13' })
    .first()
    .click();
  await press(page, 'Delete family');
  await page.getByRole('dialog').getByText('the name debian-13').waitFor();
  await page.getByLabel('Also delete the templates').check();
  const removal = page.waitForRequest((request) => request.postData()?.includes('deleteFamily') ?? false);
  await pressInDialog(page, 'Delete family');
  expect((await removal).postData()).toContain('"deleteTemplates":true');
  expect(dashboard.violations).toEqual([]);
});

test('shows the commands that fix a blocked build as a code block', async () => {
  const mirror = await startMirror();
  onTestFinished(() => mirror.close());
  await mirror.publish('debian-13', { image: createSimulatedImage({ name: 'debian' }), date: new Date() });
  const clusters = world.clusters.map((cluster) => ({ ...cluster, storages: cluster.storages.slice(1) }));
  const dashboard = await openDashboard({ world: { ...world, clusters }, speed: 200 });
  onTestFinished(() => dashboard.close());
  const page = await dashboard.open('/families?new=image');
  await page.getByText('Use another name or a mirror').click();
  await page.getByLabel('Mirror URL').fill(mirror.url);
  await page.getByLabel('Distribution').selectOption('debian-13');
  await press(page, 'Create family');

  const source = page.getByRole('region', { name: 'Settings' });
  await source.getByRole('button', { name: 'Check source' }).click();
  expect(await source.locator('pre').textContent()).toMatch(/^pvesm add dir /);
});
