/** Starts a server where 0.14.0 had nothing left to do. `record-idle.ts` and `record-students.ts` show what it had done. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { worldSchema } from '../../src/simulator/world/schema.ts';
import { readReleaseFile } from '../store/support/release-databases.ts';
import { startReceiver } from '../webhooks/support/receiver.ts';
import { loadRelease } from './support/load-release.ts';
import { openSite, webhookSecret } from './support/site.ts';

const stateSchema = z.object({ now: z.number(), clustersFile: z.looseObject({}), world: worldSchema });

/** Long enough for a problem to be announced. */
const observedMs = 6 * 60_000;

test.each(['idle-0.14.0', 'students-0.14.0'])(
  'upgrading %s changes no guest, and causes no warning or webhook message',
  async (release) => {
    const { folder, url, provider } = await loadRelease(release);
    const state = stateSchema.parse(JSON.parse(readReleaseFile(release, `${provider}.json`)));
    // The changelog asks for this privilege before the upgrade.
    for (const role of state.world.clusters.flatMap(({ roles }) => roles))
      if (role.id === 'TemplateHub') role.privileges.push('VM.Config.Cloudinit');
    const receiver = await startReceiver();
    onTestFinished(() => receiver.close());
    const site = await openSite({ ...state, now: state.now + 600_000, folder, databaseUrl: url });
    onTestFinished(() => site.drive(site.hub.stop()));
    if ((await site.prisma.webhook.count()) > 0)
      await site.send('updateWebhook', { id: '1', url: receiver.url });
    else await site.send('createWebhook', { url: receiver.url, secret: webhookSecret });
    const readProxmox = () =>
      site.simulator.snapshot().clusters.map(({ guests, volumes }) => ({ guests, volumes }));
    const listWarnings = async () =>
      (await site.listProblems()).filter(({ severity }) => severity !== 'INFO');
    const before = readProxmox();
    const steps = await site.prisma.replicationStep.count();
    expect.soft(await listWarnings()).toEqual([]);

    await site.drive(site.hub.start());
    await site.settle();
    expect.soft(await listWarnings()).toEqual([]);
    await site.drive(site.clock.sleep(observedMs));

    expect.soft(await listWarnings()).toEqual([]);
    expect.soft(await site.prisma.replicationStep.count()).toBe(steps);
    expect.soft(readProxmox()).toEqual(before);
    expect.soft(receiver.requests.map(({ body }) => body)).toEqual([]);
    expect(site.errors).toEqual([]);
  },
);
