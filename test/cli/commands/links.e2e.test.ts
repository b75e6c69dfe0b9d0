import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { startSimulator, type StartedSimulator } from '../../../src/simulator/simulator.ts';
import { findWorld, readWorld } from '../../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { startIdleClock } from '../../support/idle-clock.ts';
import { createTempFolder, runHubInProcess } from '../support.ts';

const temp = createTempFolder();
const { clock, stop: stopClock } = startIdleClock();
const hubToken = 'hub@pve!hub=00000000-0000-4000-8000-0000000000a1';
const linkToken = 'link@pve!north=00000000-0000-4000-8000-0000000000b2';
let simulator: StartedSimulator;

beforeAll(async () => {
  simulator = await startSimulator({ world: await readWorld(findWorld('two-sites')), clock });
  const replication = { mode: 'ON_DEMAND' };
  const clusters = simulator.addresses.map(({ cluster: id, host, port, fingerprint }) => {
    return { id, host, port, fingerprint, token: hubToken, replication };
  });
  const templates = { include: { names: ['debian-12'] } };
  const link = { from: 'north', to: 'south', token: linkToken, templates, storage: 'vault', bridge: 'lan' };
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify({ clusters, links: [link] }));
});
afterAll(async () => {
  await simulator.close();
  await stopClock();
  temp.remove();
});

const hub = (...args: string[]) => runHubInProcess(args, { ...temp, clock });

test('a template that was transferred between clusters is visible in the CLI and APIs', async () => {
  const check = await hub('link', 'check');
  expect(check).toMatchObject({ code: 0, stderr: '' });
  expect(check.stdout).toMatch(/north → south[^]*\(south1\) is accessible/);
  expect((await hub('link', 'plan')).stdout).toMatch(/1 to transfer, .*[^]*9000 +debian-12 +planned/i);
  expect((await hub('link', 'plan', '--to', 'nowhere')).code).toBe(1);
  expect((await hub('doctor')).stdout).toContain('to south: no problems found');
  expect(await hub('replicate', 'run', '--cluster', 'north', '--vmid', '9000')).toMatchObject({ code: 0 });
  expect((await hub('link', 'plan')).stdout).toContain('nothing to transfer');
  expect((await hub('link', 'list')).stdout).toMatch(/north +south .* 1 +0/);

  const config = loadConfig({ environment: { PORT: '0' }, folder: temp.folder });
  const server = await createTemplateHub({
    config: { ...config, replicateAtStart: false },
    logger: createSilentLogger(),
    folder: temp.folder,
    clock,
  });
  try {
    const { url } = await server.start();
    const rows: unknown = await (await fetch(`${url}/api/templates/by-name/debian-12`)).json();
    expect(rows).toContainEqual(
      expect.objectContaining({ source_vmid: 9000, source_cluster_id: 'north', is_replica: false }),
    );
    expect(rows).toContainEqual(expect.not.objectContaining({ source_cluster_id: expect.anything() }));
    const request = async (query: string): Promise<unknown> => {
      const headers = { 'content-type': 'application/json' };
      const response = await fetch(`${url}/graphql`, {
        method: 'POST',
        headers,
        body: JSON.stringify({ query }),
      });
      return response.json();
    };
    const copies = 'copies { vmid sourceCluster { clusterId } source { vmid } }';
    expect(await request(`{ links { ${copies} leftovers { vmid } } }`)).toMatchObject({
      data: { links: [{ copies: [{ sourceCluster: { clusterId: 'north' }, source: null }], leftovers: [] }] },
    });
    expect(
      await request(
        '{ nodeDistribution(vmid: 9000) { clusterId otherClusters nodes { vmid } remoteCopies { name clusterId } } }',
      ),
    ).toEqual({
      data: {
        nodeDistribution: {
          clusterId: 'north',
          otherClusters: [],
          nodes: expect.arrayContaining([{ vmid: 9000 }]),
          remoteCopies: [{ name: 'debian-12', clusterId: 'south' }],
        },
      },
    });

    const change = (rules: string, more = '') =>
      request(`mutation { setLinkRules(input: { fromClusterId: "north", toClusterId: "south", rules: ${rules} ${more} }) {
        link { concurrency storedAt quietHours { from } } plan { lines { sourceVmid state } } userErrors { field } } }`);
    const names = 'storage: [{ source: "*", target: "vault" }], bridge: [{ source: "*", target: "lan" }]';
    expect(await change(`{ ${names} }`, 'dryRun: true')).toMatchObject({
      data: {
        setLinkRules: {
          link: { concurrency: 2, storedAt: null },
          plan: { lines: expect.arrayContaining([{ sourceVmid: 9001, state: 'PLANNED' }]) },
          userErrors: [],
        },
      },
    });
    expect(await change('{ concurrency: 0, schedule: "never" }')).toMatchObject({
      data: {
        setLinkRules: {
          link: null,
          userErrors: [
            { field: ['input', 'rules', 'concurrency'] },
            { field: ['input', 'rules', 'schedule'] },
          ],
        },
      },
    });
    const quiet = 'quietHours: [{ from: "06:00", to: "20:00" }]';
    expect(await change(`{ ${names}, concurrency: 3, ${quiet} }`)).toMatchObject({
      data: { setLinkRules: { link: { concurrency: 3, quietHours: [{ from: '06:00' }] }, plan: null } },
    });
    const reset =
      'mutation { resetLinkRules(input: { fromClusterId: "north", toClusterId: "south" }) { link { concurrency storedAt } } }';
    expect(await request(reset)).toEqual({
      data: { resetLinkRules: { link: { concurrency: 2, storedAt: null } } },
    });
  } finally {
    await server.stop();
  }
});
