/** Continues from the quick start, once in a terminal and once in a browser, without editing a file. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { announceDelayMs } from '../../src/features/status/transitions.ts';
import { parseDrive } from '../../src/simulator/engine/drives.ts';
import { createSimulatedImage } from '../../src/simulator/images.ts';
import type { Simulator } from '../../src/simulator/simulator.ts';
import { openBrowser } from '../browser/open-browser.ts';
import { runQuickStart } from '../cli/quick-start.ts';
import { runHubInProcess } from '../cli/support.ts';
import { confirmDialog, press } from '../dashboard/support/buttons.ts';
import { startReceiver } from '../webhooks/support/receiver.ts';

const key = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g alice@desk';
const environment = { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' };

/** What an administrator does. Each step must succeed at the first attempt. */
interface Administrator {
  addWebhook(url: string): Promise<unknown>;
  addKey(): Promise<unknown>;
  checkForImage(): Promise<unknown>;
  /** Returns the text that was shown before the rollback was confirmed. */
  rollBack(): Promise<string>;
  /** Returns the text of each problem that is shown. */
  listProblems(): Promise<string[]>;
}

async function startServer() {
  const lab = await runQuickStart();
  onTestFinished(lab.close);
  return { ...lab, url: (await lab.session.serve([], environment)).url };
}

function listHolders(simulator: Simulator) {
  const guests = simulator.state().clusters[0]?.guests ?? [];
  return guests.filter(({ name }) => name === 'debian-13').sort((a, b) => a.node.localeCompare(b.node));
}

/** Waits until every node has one template named `debian-13`, with the image and the key. */
async function expectServed(simulator: Simulator, image: string): Promise<void> {
  const findImage = (drive = '') =>
    simulator.state().clusters[0]?.volumes.find(({ volid }) => volid === parseDrive('scsi0', drive).volume)
      ?.image;
  const describe = () =>
    listHolders(simulator).map(({ node, config }) => ({
      node,
      image: findImage(config['scsi0']),
      key: decodeURIComponent(config['sshkeys'] ?? '').trim(),
    }));
  await expect.poll(describe).toEqual(['pve1', 'pve2', 'pve3'].map((node) => ({ node, image, key })));
}

const incidents = [
  { code: 'STORAGE_LOW', fault: { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } },
  { code: 'NODE_OFFLINE', fault: { kind: 'node-off', node: 'pve3' } },
] as const;

const messageSchema = z.object({ data: z.object({ kind: z.string(), code: z.string() }) });

async function spendDayTwo(
  { simulator, mirror, session }: Awaited<ReturnType<typeof startServer>>,
  administrator: Administrator,
): Promise<void> {
  const file = join(
    session.folder,
    readdirSync(session.folder).find((name) => name.startsWith('clusters.')) ?? '',
  );
  const configuration = readFileSync(file, 'utf8');
  const receiver = await startReceiver();
  onTestFinished(() => receiver.close());
  await administrator.addWebhook(receiver.url);

  await administrator.addKey();
  await expectServed(simulator, 'debian');
  const withKey = /regular=debian-13-([\d.]+)/.exec(
    listHolders(simulator)[0]?.config['description'] ?? '',
  )?.[1];

  const date = new Date(session.clock.now());
  await mirror.publish('debian-13', { image: createSimulatedImage({ name: 'newer' }), date });
  await administrator.checkForImage();
  await expectServed(simulator, 'newer');

  expect(await administrator.rollBack()).toContain(z.string().parse(withKey));
  await expectServed(simulator, 'debian');

  const listMessages = () => receiver.requests.map(({ body }) => messageSchema.parse(JSON.parse(body)).data);
  const expected: object[] = [];
  for (const { code, fault } of incidents) {
    await simulator.control({ do: 'fault-on', fault });
    expected.push({ kind: 'PROBLEM_OPENED', code });
    await expect.poll(listMessages).toEqual(expected);
    await expect.poll(administrator.listProblems).toEqual([expect.stringContaining(fault.node)]);
    await simulator.control({ do: 'fault-off' });
    expected.push({ kind: 'PROBLEM_RESOLVED', code });
    await expect.poll(listMessages).toEqual(expected);
    await expect.poll(administrator.listProblems).toEqual([]);
  }
  // A false alarm would follow within this time.
  await session.clock.sleep(2 * announceDelayMs);
  expect(listMessages()).toEqual(expected);
  await expectServed(simulator, 'debian');
  expect(readFileSync(file, 'utf8')).toBe(configuration);
}

test('day two in a terminal', async () => {
  const lab = await startServer();
  const attempt = (...args: string[]) => runHubInProcess(args, { ...lab.session, environment });
  const run = async (command: string, ...args: string[]) => {
    const { code, stdout, stderr } = await attempt(...command.split(' '), ...args);
    expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  const problems = z.array(z.object({ severity: z.string(), nodes: z.array(z.string()) }));
  await spendDayTwo(lab, {
    addWebhook: (url) => run(`webhook create ${url} --event problem_opened problem_resolved`),
    addKey: () => run('family add debian-13 --ssh-key', key),
    checkForImage: () => run('family build debian-13'),
    rollBack: async () => {
      const preview = await run('family rollback debian-13 latest --dry-run');
      await run('family rollback debian-13 latest --yes');
      return preview;
    },
    listProblems: async () =>
      problems
        .parse(JSON.parse((await attempt('status', '--json')).stdout))
        .flatMap(({ severity, nodes }) => (severity === 'INFO' ? [] : nodes.join())),
  });
});

test('day two in a browser', async () => {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const lab = await startServer();
  const page = await browser.newPage({ baseURL: lab.url, reducedMotion: 'reduce' });
  page.setDefaultTimeout(inject('waitLimitMs'));
  const dialog = page.getByRole('dialog');
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).first().click();
  const confirmed = Promise.withResolvers<undefined>();
  await spendDayTwo(lab, {
    addWebhook: async (url) => {
      await page.goto('/settings?view=webhooks');
      await press(page, 'New webhook');
      await dialog.getByLabel('URL').fill(url);
      for (const event of ['Problem opened', 'Problem resolved']) await dialog.getByLabel(event).check();
      await confirmDialog(page, 'Save webhook');
    },
    addKey: async () => {
      await follow('Families');
      await follow('debian-13');
      await press(page, 'Edit family');
      await page.getByLabel('SSH public keys').fill(key);
      await press(page, 'Save family');
    },
    checkForImage: async () => {
      await page.getByRole('button', { name: 'Roll back latest' }).waitFor();
      // The page lags behind the new version until the rollback is confirmed, as it can on a slow connection.
      await page.route('**/graphql*', async (route) => {
        const request = route.request();
        if (/query[ +]Family\b/.test(request.postData() ?? decodeURIComponent(request.url())))
          await confirmed.promise;
        await route.continue();
      });
      await press(page, 'Check for a new image');
    },
    rollBack: async () => {
      await press(page, 'Roll back latest');
      const confirm = dialog.getByRole('button', { name: /^Roll back to / });
      const preview = await confirm.innerText();
      await confirm.click();
      confirmed.resolve(undefined);
      await dialog.waitFor({ state: 'hidden' });
      await follow('Overview');
      return preview;
    },
    listProblems: () => page.locator('.problem:visible').allInnerTexts(),
  });
});
