import { describe, expect, test } from 'vitest';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

const onBothNodes = [
  { node: 'edge1', template: true },
  { node: 'edge2', template: true },
];

describe('a run without a server', () => {
  test('waits for replication within the target cluster', async () => {
    const scenario = await openScenario('link', { links: [labToEdge] });
    const { code, stdout } = await scenario.run();
    expect(code).toBe(0);
    expect(stdout).not.toContain('nothing to do');
    expect(scenario.guests('edge')).toMatchObject(onBothNodes);
  });

  test('fails if replication within the target cluster fails', async () => {
    const scenario = await openScenario('link', { links: [labToEdge] });
    await scenario.control({
      do: 'fault-on',
      cluster: 'edge',
      fault: {
        kind: 'refuse',
        status: 403,
        reason: 'Permission check failed',
        method: 'POST',
        path: '/clone$',
      },
    });
    const { code, stdout } = await scenario.run('--cluster', 'lab', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject([
      { clusterId: 'lab', outcome: 'SUCCEEDED' },
      { clusterId: 'edge', outcome: 'FAILED' },
    ]);
  });

  test('finishes a transfer that an earlier command left in progress', async () => {
    // At this rate, the migration takes 40 seconds of simulated time.
    const scenario = await openScenario('link', { links: [{ ...labToEdge, bandwidthLimit: 50 * 1024 }] });
    await scenario.delete(9000);
    await scenario.add(9001, 'large', {
      disks: [{ key: 'scsi0', storage: 'local-lvm', size: '2G', data: '2G' }],
    });
    while (scenario.guests('edge').length === 0) await scenario.run('--cluster', 'lab', '--timeout', '10s');
    expect(scenario.guests('edge')).toMatchObject([{ lock: 'create' }]);

    expect(await scenario.run('--cluster', 'lab')).toMatchObject({ code: 0 });
    expect(scenario.guests('edge')).toMatchObject(onBothNodes);
    expect(scenario.guests()).toMatchObject([{ vmid: 9001 }]);
    expect(scenario.state().counts.clones).toBe(1);
  });

  test('reports which follow-up run remains unfinished if the target cluster is paused', async () => {
    const scenario = await openScenario('link', { links: [labToEdge] });
    await scenario.run('--cluster', 'edge', '--no-wait');
    await scenario.hub('replicate', 'pause', 'edge');
    const { code, stderr } = await scenario.run('--cluster', 'lab');
    expect(code).toBe(0);
    expect(stderr).toContain('template-hub replicate run --cluster edge');
  });
});

describe('a link to nodes that have their own certificates', () => {
  async function openLink() {
    const scenario = await openScenario('link', {
      tls: true,
      policy: { mode: 'ON_DEMAND' },
      change: (cluster) => ({
        ...cluster,
        nodes: cluster.nodes.map((node) => (node.name === 'edge2' ? { ...node, host: '127.0.0.3' } : node)),
      }),
    });
    const addresses = scenario.addresses.filter(({ cluster }) => cluster === 'edge');
    const endpoints = addresses.map(({ host, port }) => `${host}:${port}`);
    return { scenario, endpoints, fingerprint: addresses.map((address) => address.fingerprint) };
  }

  test('transfers to the second endpoint with the matching fingerprint', async () => {
    const { scenario, endpoints, fingerprint } = await openLink();
    scenario.configure({}, { links: [{ ...labToEdge, endpoints: endpoints[1], fingerprint }] });
    expect(await scenario.run('--cluster', 'lab')).toMatchObject({ code: 0 });
    expect(scenario.guests('edge')).toMatchObject([onBothNodes[1]]);
  });

  test('passes the check only if every certificate is pinned', async () => {
    const { scenario, endpoints, fingerprint } = await openLink();
    scenario.configure({}, { links: [{ ...labToEdge, endpoints, fingerprint }] });
    expect(await scenario.hub('link', 'check')).toMatchObject({ code: 0 });

    scenario.configure({}, { links: [{ ...labToEdge, endpoints, fingerprint: fingerprint[0] }] });
    const { code, stdout } = await scenario.hub('link', 'check', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject([
      { endpoints: [{ error: null }, { error: expect.stringContaining(`the link's "fingerprint"`) }] },
    ]);
  });
});
