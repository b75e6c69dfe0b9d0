/** Continues where a release was killed. `record.ts` shows what it had done. */
import { expect, onTestFinished } from 'vitest';
import { z } from 'zod';
import { worldSchema } from '../../../src/simulator/world/schema.ts';
import { startMirror } from '../../features/builds/support/mirror.ts';
import { executeSql, readReleaseFile } from '../../store/support/release-databases.ts';
import { isSigned, startReceiver } from '../../webhooks/support/receiver.ts';
import { loadRelease } from './load-release.ts';
import { family, openSite, webhookSecret, type Site } from './site.ts';

/** The releases in the middle of the second migration history, whose work is continued only at night. */
export const middleReleases = ['0.5.0', '0.6.0', '0.7.0', '0.8.0', '0.9.0'];

const stateSchema = z.object({
  now: z.number(),
  mirrorUrl: z.string(),
  clustersFile: z.looseObject({}),
  world: worldSchema,
});

export async function upgrade(release: string) {
  const { folder, url, provider } = await loadRelease(release);
  const state = stateSchema.parse(JSON.parse(readReleaseFile(release, `${provider}.json`)));
  const [mirror, receiver] = [await startMirror(), await startReceiver()];
  onTestFinished(() => mirror.close());
  onTestFinished(() => receiver.close());
  // The mirror and the receiver have new ports.
  await executeSql(url, `UPDATE families SET spec = replace(spec, '${state.mirrorUrl}', '${mirror.url}')`);
  const site = await openSite({ ...state, now: state.now + 600_000, folder, databaseUrl: url, mirror });
  onTestFinished(() => site.drive(site.hub.stop()));
  await site.send('updateWebhook', { id: '1', url: receiver.url });
  await site.publish(4);
  return { site, receiver };
}

/** Lists the guests in Proxmox, with the image on their disk. */
export function listGuests({ simulator }: Site) {
  return simulator.state().clusters.flatMap(({ guests, volumes }) =>
    guests.map(({ vmid, node, name, template, config }) => {
      const disk = volumes.find(({ volid }) => volid === config['scsi0']?.split(',')[0]);
      return { vmid, node, name, template, image: disk?.image, generation: config['vmgenid'] };
    }),
  );
}

/** Checks that no error is logged and no warning is false, and which image a tool gets on each node when it clones a channel by name. */
export async function expectServed(site: Site, images: { latest: number; stable: number }): Promise<void> {
  expect(site.errors).toEqual([]);
  for (const [channel, number] of Object.entries(images)) {
    const holders = listGuests(site).filter(
      ({ name, template }) => template && name === `${family}-${channel}`,
    );
    expect(holders.map(({ node, image }) => `${channel} ${node} ${image}`).toSorted()).toEqual(
      ['edge1', 'lab1', 'lab2'].map((node) => `${channel} ${node} image-${number}`),
    );
  }
  // In the recorded world, only lab1 has the router's bridge. Those releases did not report that.
  const warnings = (await site.listProblems()).filter(({ severity }) => severity !== 'INFO');
  expect(warnings.map(({ key }) => key)).toEqual(['lab/bridge-vmbr1/BRIDGE_MISSING']);
}

/** Checks that a server finishes the release's run, and can then use all that the release has made. */
export async function expectWorkContinued(release: string): Promise<void> {
  const { site, receiver } = await upgrade(release);
  const { prisma, apply, findVersion } = site;
  const listOlder = () =>
    listGuests(site).flatMap(({ image, generation }) => (image === 'image-4' ? [] : [generation]));
  const older = listOlder();
  const interrupted = await prisma.replicationRun.findMany({ where: { status: 'RUNNING' } });
  const undelivered = { where: { deliveredAt: null } };
  expect(await prisma.problemRecord.count({ where: { acknowledged: true } })).toBeGreaterThan(0);
  expect(interrupted).not.toEqual([]);
  expect(await prisma.webhookDelivery.count(undelivered)).toBeGreaterThan(0);

  // It finishes the run, and neither builds nor copies anything again.
  await site.drive(site.hub.start());
  await site.settle();
  await apply('buildFamily', { family });
  await expectServed(site, { latest: 4, stable: 2 });
  const steps = await prisma.replicationStep.findMany({
    where: { runId: { in: interrupted.map(({ id }) => id) } },
  });
  expect(new Set(steps.map(({ phase }) => phase))).toEqual(new Set(['DONE']));
  expect(listGuests(site).filter(({ image }) => image === 'image-4')).toHaveLength(3);
  expect(older).toEqual(expect.arrayContaining(listOlder()));

  await site.publish(5);
  await apply('buildFamily', { family });
  await apply('promoteVersion', { family, version: await findVersion(5), channel: 'stable' });
  await expectServed(site, { latest: 5, stable: 5 });

  // The second rollback undoes a promotion that the release made.
  for (const stable of [2, 1]) {
    await apply('rollbackChannel', { family, channel: 'stable' });
    await expectServed(site, { latest: 5, stable });
  }

  // The release revoked the third image.
  for (const number of [5, 4])
    await apply('revokeVersion', { family, version: await findVersion(number), reason: 'Vulnerable' });
  await expectServed(site, { latest: 2, stable: 1 });

  // The class's VMs are removed only if their markers are recognized.
  const listVms = () => listGuests(site).filter(({ template }) => !template);
  expect(listVms()).toHaveLength(3);
  await apply('deleteClass', { classId: 1, confirm: 'Linux' });
  expect(listVms()).toEqual([]);

  await site.drive(site.clock.sleep(60_000));
  expect(await prisma.webhookDelivery.count(undelivered)).toBe(0);
  expect(new Set(receiver.requests.map((request) => isSigned(request, webhookSecret)))).toEqual(
    new Set([true]),
  );
  expect(site.errors).toEqual([]);
}
