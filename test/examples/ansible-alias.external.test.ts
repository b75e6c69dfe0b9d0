/** Clones by alias with Ansible's `proxmox_kvm` module, while Template Hub is not running. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import { Secret } from '../../src/config/secret.ts';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { createTempFolder } from '../cli/support.ts';
import { buildWorld, password, user } from '../features/replication/support/small-world.ts';
import { createTestConfig } from '../support/config.ts';
import { startIdleClock } from '../support/idle-clock.ts';

const nodes = ['pve1', 'pve2', 'pve3'];
const family = {
  name: 'template',
  originals: { names: ['template-*'] },
  version: { pattern: 'template-(?<version>.+)' },
  aliases: { stable: 'ubuntu-24.04-<node>' },
};
const { clock, stop: stopClock } = startIdleClock();
const { folder, remove } = createTempFolder();
let running: StartedSimulator;

beforeAll(async () => {
  // The originals are 9000 on pve1 and 9001 on pve2.
  const world = buildWorld({ local: 2, shared: 0, bytes: 1024 ** 2, foreign: [] });
  for (const { vmid, disks = [] } of world.clusters[0]?.guests ?? [])
    for (const disk of disks) disk.image = `image-${vmid}`;
  running = await startSimulator({ world, clock });
});
afterAll(async () => {
  await running.close();
  await stopClock();
  remove();
});

function getAddress() {
  const [address] = running.addresses;
  if (!address) throw new Error('the simulator has no address');
  return address;
}

/** Starts a server, executes the mutations and the runs that follow them, and stops the server. */
async function administer(...mutations: string[]): Promise<void> {
  const { host, port, fingerprint } = getAddress();
  const tls = { mode: 'fingerprint', sha256: fingerprint.replaceAll(':', '').toLowerCase() } as const;
  const config = createTestConfig({
    clusters: [{ id: 'lab', name: 'lab', host, port, user, password: new Secret(password), tls }],
    families: [family],
    databaseUrl: 'file:hub.db',
    replicateAtStart: true,
  });
  const hub = await createTemplateHub({ config, logger: createSilentLogger(), clock, folder });
  try {
    const { url } = await hub.start();
    await hub.jobs?.settled();
    for (const mutation of mutations.flatMap((item) => [item, 'replicate(input: {})'])) {
      const response = await fetch(`${url}/graphql`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ query: `mutation { result: ${mutation} { userErrors { message } } }` }),
      });
      expect(await response.json()).toEqual({ data: { result: { userErrors: [] } } });
      await hub.jobs?.settled();
    }
    // Names are written after the run, and take another 10 s to reach `/cluster/resources`.
    await clock.sleep(30_000);
  } finally {
    await hub.stop();
  }
}

/** Clones the alias on every node, and returns the node and the disk content of each clone. */
async function cloneEverywhere(prefix: string): Promise<string[]> {
  const { host, port, ca } = getAddress();
  const task = {
    'community.general.proxmox_kvm': {
      api_host: `${host}:${port}`,
      api_user: user,
      api_password: password,
      validate_certs: true,
      node: '{{ item }}',
      clone: 'ubuntu-24.04-{{ item }}',
      name: `${prefix}-{{ item }}`,
    },
    loop: nodes,
  };
  const playbook = join(folder, 'clone.json');
  writeFileSync(playbook, JSON.stringify([{ hosts: 'localhost', gather_facts: false, tasks: [task] }]));
  writeFileSync(join(folder, 'ca.pem'), ca);
  const env = {
    PATH: process.env['PATH'],
    HOME: folder,
    LC_ALL: 'C.UTF-8',
    REQUESTS_CA_BUNDLE: join(folder, 'ca.pem'),
  };
  const failure = await promisify(execFile)('ansible-playbook', [playbook], { env }).then(
    () => undefined,
    (error: Error & { stdout?: string }) => `${error.message}${error.stdout}`,
  );
  expect(failure).toBeUndefined();
  return running.simulator.state().clusters.flatMap(({ guests, volumes }) =>
    guests
      .filter(({ name }) => name.startsWith(prefix))
      .map(({ vmid, node }) => `${node} ${volumes.find((volume) => volume.vmid === vmid)?.image}`)
      .toSorted(),
  );
}

const promote = (version: string) =>
  `promoteVersion(input: { family: "template", version: "${version}", channel: "stable" })`;

test('Ansible clones the stable image on every node after a promotion and after a rollback', async () => {
  await administer(promote('9000'), promote('9001'));
  expect(await cloneEverywhere('promoted')).toEqual(nodes.map((node) => `${node} image-9001`));
  await administer('rollbackChannel(input: { family: "template", channel: "stable" })');
  expect(await cloneEverywhere('restored')).toEqual(nodes.map((node) => `${node} image-9000`));
});
