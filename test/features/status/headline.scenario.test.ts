/** Tests that the headline, the problems and `template-hub status` agree, on a server with default settings. */
import { parse } from '@0no-co/graphql.web';
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { createTemplateHub } from '../../../src/app/main.ts';
import { createLocalApi } from '../../../src/cli/api/local.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import type { Headline } from '../../../src/features/status/index.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { openScenario } from '../../support/environment/scenario.ts';
import { reusePrisma } from '../../support/reused-prisma.ts';

const overviewDocument = parse(
  '{ headline { state text } problems { key code title severity acknowledged } }',
);
const overviewSchema = z.object({
  headline: z.object({ state: z.string(), text: z.string() }),
  problems: z.array(
    z.object({
      key: z.string(),
      code: z.string(),
      title: z.string(),
      severity: z.string(),
      acknowledged: z.boolean(),
    }),
  ),
});

/** Starts a server for three nodes, each of which has `debian-1.0.0`. */
async function openLab() {
  const lab = await openScenario('one-template', {
    change: (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.flatMap((node) =>
        node.name === 'pve2' ? [node, { ...node, name: 'pve3', ip: '10.0.0.13' }] : node,
      ),
      // Slow disks let a copy last long enough to be seen.
      storages: cluster.storages.map((storage) => ({ ...storage, bandwidth: 50 * 1024 ** 2 })),
    }),
  });
  await lab.run();
  const { folder, clock, createClient } = lab;
  const config = loadConfig({ environment: { PORT: '0' }, folder });
  const logger = createSilentLogger();
  const hub = await createTemplateHub({
    config,
    logger,
    folder,
    clock,
    createClient,
    createPrisma: reusePrisma,
  });
  onTestFinished(() => lab.drive(hub.stop()));
  await hub.start();
  const api = createLocalApi({
    store: hub.store,
    services: hub.services,
    clock,
    close: async () => undefined,
  });
  const readOverview = async () => overviewSchema.parse(await lab.drive(api.request(overviewDocument, {})));
  const wait = (seconds: number) => lab.drive(clock.sleep(seconds * 1000));
  await wait(20);
  return { ...lab, prisma: hub.store.prisma, readOverview, wait };
}

type Lab = Awaited<ReturnType<typeof openLab>>;

async function makeTemplate(lab: Lab) {
  await lab.add(9001, 'web', { disks: [{ key: 'scsi0', storage: 'local-lvm', size: '8G', data: '8G' }] });
}

async function turnNodeOff(lab: Lab) {
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault: { kind: 'node-off', node: 'pve3' } });
}

async function fillStorage(lab: Lab) {
  const fault = { kind: 'storage-full', storage: 'local-lvm', node: 'pve2' } as const;
  await lab.apply({ do: 'fault-on', cluster: 'lab', fault });
  await lab.add(9001, 'web', { disks: [{ key: 'scsi0', storage: 'local-lvm', size: '100M' }] });
}

async function restoreReplicaBackup(lab: Lab) {
  const replica = lab.guests().find(({ node }) => node === 'pve2');
  await lab.admin('POST', `/nodes/pve2/qemu/${replica?.vmid}/clone`, {
    newid: '150',
    name: 'web',
    full: '1',
  });
  await lab.logRestore(150, 'pve2');
  await lab.admin('POST', '/nodes/pve2/qemu/150/template');
}

/** Pastes the commands with which status offers to acknowledge its problems, or to reopen them. */
async function toggleAcknowledgements(lab: Lab) {
  const { stdout } = await lab.hub('status');
  for (const command of stdout.match(/(?<=template-hub )problem .+/g) ?? [])
    await lab.hub(...command.split(' '));
}

const wait = (seconds: number) => (lab: Lab) => lab.wait(seconds);

const skipMinutes = (minutes: number) => (lab: Lab) => {
  lab.clock.skip(minutes * 60_000);
  return lab.wait(20);
};

interface Situation {
  readonly name: string;
  readonly events: readonly ((lab: Lab) => Promise<unknown>)[];
  readonly state: Headline['state'];
  readonly text: string;
  /** The codes of the errors and warnings that are not acknowledged. */
  readonly open?: readonly string[];
}

const situations: Situation[] = [
  { name: 'everything is synced', events: [], state: 'OK', text: '1 template on 3 nodes' },
  {
    name: 'a new template is in its quiet minute',
    events: [makeTemplate, wait(40)],
    state: 'PLANNED',
    text: 'web is waiting to be copied to pve2, pve3',
  },
  {
    name: 'a new template is being copied',
    events: [makeTemplate, wait(120)],
    state: 'COPYING',
    text: 'Copying web to pve2, pve3',
  },
  {
    name: 'a rebuilt template is in its quiet minute',
    events: [(lab) => lab.delete(9000), (lab) => lab.add(9002, 'debian-1.0.0'), wait(40)],
    state: 'PLANNED',
    text: 'debian-1.0.0 is waiting to be updated on pve2, pve3',
  },
  {
    name: 'an unverified template is stranded on its node',
    events: [restoreReplicaBackup, wait(60)],
    state: 'WARNING',
    text: 'Template unverified (web)',
    open: ['UNVERIFIED'],
  },
  {
    name: 'the original was deleted',
    events: [(lab) => lab.delete(9000), wait(120)],
    state: 'INFO',
    text: 'debian-1.0.0 was deleted; its 2 replicas are kept',
  },
  {
    name: 'a deletion was acknowledged in its waiting period',
    events: [
      (lab) => lab.add(9001, 'web'),
      (lab) => lab.delete(9000),
      wait(180),
      toggleAcknowledgements,
      wait(20),
      skipMinutes(120),
    ],
    state: 'INFO',
    text: '1 template on 3 nodes',
  },
  {
    name: 'the original was deleted two hours ago',
    events: [(lab) => lab.delete(9000), wait(60), skipMinutes(120)],
    state: 'WARNING',
    text: 'Original deleted (debian-1.0.0)',
    open: ['ORIGINAL_MISSING'],
  },
  {
    name: 'a node is off',
    events: [turnNodeOff, wait(60)],
    state: 'WARNING',
    text: 'Node offline (pve3)',
    open: ['NODE_OFFLINE'],
  },
  {
    name: 'a node is off on purpose',
    events: [turnNodeOff, wait(60), toggleAcknowledgements],
    state: 'INFO',
    text: '1 template on 2 nodes; pve3 is off',
  },
  {
    name: 'an acknowledged problem is reopened',
    events: [turnNodeOff, wait(60), toggleAcknowledgements, toggleAcknowledgements],
    state: 'WARNING',
    text: 'Node offline (pve3)',
    open: ['NODE_OFFLINE'],
  },
  {
    name: 'a storage is full while a node is off',
    events: [turnNodeOff, fillStorage, wait(180)],
    state: 'ERROR',
    text: 'Storage full (pve2)',
    open: ['STORAGE_LOW', 'NODE_OFFLINE'],
  },
  {
    name: 'a full storage is acknowledged',
    events: [fillStorage, wait(180), toggleAcknowledgements],
    state: 'INFO',
    text: '2 templates on 3 nodes; web cannot be cloned on pve2',
  },
  {
    name: 'replication is paused',
    events: [(lab) => lab.hub('replicate', 'pause', 'lab'), makeTemplate, wait(120)],
    state: 'WARNING',
    text: 'Replication paused',
    open: ['PAUSED'],
  },
];

test.each(situations)('$name', async ({ events, state, text, open: openCodes = [] }) => {
  const lab = await openLab();
  for (const event of events) await event(lab);

  const { headline, problems } = await lab.readOverview();
  expect(headline).toEqual({ state, text });
  const open = problems.filter(({ severity, acknowledged }) => severity !== 'INFO' && !acknowledged);
  expect(open.map(({ code }) => code)).toEqual(openCodes);

  const { code, stdout } = await lab.hub('status');
  expect(stdout.split('\n')[0]).toBe(text);
  expect(stdout.match(/^[✗!] .*/gm) ?? []).toEqual(open.map(({ title }) => expect.stringContaining(title)));
  expect(code).toBe(state === 'ERROR' ? 1 : 0);
});

test('time alone turns the note about a deleted original into an alert', async () => {
  const lab = await openLab();
  const listAlerts = () => lab.prisma.hubEvent.findMany({ where: { kind: 'PROBLEM_OPENED' } });
  await lab.delete(9000);
  await lab.wait(400);
  await skipMinutes(113)(lab);
  expect(await listAlerts()).toEqual([]);
  await lab.wait(360);
  expect(await listAlerts()).toMatchObject([{ code: 'ORIGINAL_MISSING' }]);
});

test('a blocked replacement is named in the headline, and counted in the plan', async () => {
  const lab = await openLab();
  await lab.delete(9000);
  await lab.add(9002, 'debian-1.0.0', { config: { hostpci0: '0000:01:00.0' } });
  await lab.wait(180);
  expect((await lab.readOverview()).headline).toEqual({
    state: 'WARNING',
    text: 'Copy outdated (debian-1.0.0)',
  });
  const { stdout } = await lab.hub('replicate', 'plan');
  expect(stdout).toContain('2 blocked');
  expect(stdout).toContain('hostpci0');
});
