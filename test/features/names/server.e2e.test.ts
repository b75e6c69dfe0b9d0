/** Tests tag reconciliation through the HTTP API against a simulated cluster. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTemplateHub, type TemplateHub } from '../../../src/app/main.ts';
import { Secret } from '../../../src/config/secret.ts';
import { startSimulator, type StartedSimulator } from '../../../src/simulator/simulator.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { createTempFolder } from '../../cli/support.ts';
import { createTestConfig } from '../../support/config.ts';
import { startIdleClock } from '../../support/idle-clock.ts';
import { buildWorld, password, user } from '../replication/support/small-world.ts';

const { clock, stop: stopClock } = startIdleClock();
const place = createTempFolder();
let simulator: StartedSimulator;
let hub: TemplateHub;
let url: string;

beforeAll(async () => {
  simulator = await startSimulator({ world: buildWorld({ nodes: 2, local: 2, shared: 0 }), clock });
  const [address] = simulator.addresses;
  if (!address) throw new Error('the simulator has no address');
  const { host, port, fingerprint } = address;
  const sha256 = fingerprint.replaceAll(':', '').toLowerCase();
  const config = createTestConfig({
    clusters: [
      {
        id: 'lab',
        name: 'lab',
        host,
        port,
        user,
        password: new Secret(password),
        tls: { mode: 'fingerprint', sha256 },
      },
    ],
    families: [
      {
        name: 'template',
        originals: { names: ['template-*'] },
        version: { pattern: 'template-(?<version>.+)' },
        channels: 'tags',
      },
    ],
    databaseUrl: 'file:hub.db',
    replicateAtStart: true,
  });
  hub = await createTemplateHub({ config, logger: createSilentLogger(), clock, folder: place.folder });
  ({ url } = await hub.start());
  await hub.jobs?.settled();
});
afterAll(async () => {
  await hub.stop();
  await simulator.close();
  await stopClock();
  place.remove();
});

async function query(query: string): Promise<unknown> {
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query }),
  });
  return response.json();
}

/** Names of the templates that have a tag in Proxmox, sorted. */
function findTagged(tag: string): string[] {
  const guests = simulator.simulator.snapshot().clusters[0]?.guests ?? [];
  return guests
    .filter(({ config }) => config?.['tags']?.split(';').includes(tag))
    .map(({ config }) => config?.['name'] ?? '')
    .toSorted();
}

test('promoting a version updates the channel tags without waiting for a scan', async () => {
  const promote = (version: string) =>
    query(
      `mutation { promoteVersion(input: { family: "template", version: "${version}", channel: "stable" }) { userErrors { code } } }`,
    );
  for (const version of ['9000', '9001']) {
    expect(await promote(version)).toEqual({ data: { promoteVersion: { userErrors: [] } } });
    await expect
      .poll(() => findTagged('channel-stable'))
      .toEqual([`template-${version}`, `template-${version}-replica`]);
  }
  const reported = await query('{ templates(where: { vmid: { eq: 9001 } }) { nodes { tags state } } }');
  expect(reported).toEqual({
    data: { templates: { nodes: [{ tags: ['channel-latest', 'channel-stable'], state: 'PRESENT' }] } },
  });
});

test('a new tag policy applies to existing replicas', async () => {
  const set = (tags: string) =>
    query(`mutation { setReplicationPolicy(input: { clusterId: "lab", policy: { tags: ${tags} } }) {
      policy { tags { copy add remove } } userErrors { field message } } }`);
  expect(await set('{ add: ["channel-mine", "copy"] }')).toEqual({
    data: {
      setReplicationPolicy: {
        policy: null,
        userErrors: [
          {
            field: ['input', 'policy', 'tags', 'add', '0'],
            message: expect.stringContaining('must not start with "channel-"'),
          },
        ],
      },
    },
  });
  expect(await set('{ add: ["copy"] }')).toEqual({
    data: {
      setReplicationPolicy: { policy: { tags: { copy: null, add: ['copy'], remove: [] } }, userErrors: [] },
    },
  });
  await expect.poll(() => findTagged('copy')).toEqual(['template-9000-replica', 'template-9001-replica']);
});

test('a failed tag update appears in the family warnings', async () => {
  await simulator.simulator.control({ do: 'set-guest', vmid: 9000, config: { lock: 'backup' } });
  await query(
    'mutation { promoteVersion(input: { family: "template", version: "9000", channel: "next" }) { userErrors { code } } }',
  );
  const warnings = () => query('{ family(name: "template") { warnings } }');
  await expect.poll(warnings).toEqual({
    data: {
      family: {
        warnings: [expect.stringMatching(/^Failed to update the name or tags of template-9000 .*locked/)],
      },
    },
  });
});
