/** Commands that contact clusters. The tests share one simulator and must run in order. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { mixedWorldFile } from '../../../support/mixed-world.ts';
import { openCliSession } from '../../session.ts';
import { runHubInProcess, type InProcessHub } from '../../support.ts';

const session = openCliSession();

beforeAll(async () => {
  const args = '--speed 50 --write-clusters clusters.json --json'.split(' ');
  const simulator = session.start(['simulator', '--world', mixedWorldFile, ...args]);
  await simulator.waitFor(/^\{"addresses":\[\{"cluster":"alpha"/);
});

afterAll(() => session.close());

async function hub(...args: string[]) {
  return runHubInProcess(args, session);
}

async function runJson(...args: string[]): Promise<unknown> {
  const { code, stdout, stderr } = await hub(...args, '--json');
  expect({ code, stderr: stderr.includes('"error"') ? stderr : '' }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout);
}

describe('template-hub scan', () => {
  it('records the inventory without replicating', async () => {
    expect(await runJson('scan')).toMatchObject([
      {
        clusterId: 'alpha',
        cluster: {
          version: '9.3.1',
          templateCount: 3,
          lastErrorCode: null,
          nodes: expect.arrayContaining([{ name: 'alpha1', state: 'ONLINE', version: '9.3.1' }]),
        },
      },
      {
        clusterId: 'beta',
        cluster: {
          templateCount: 2,
          nodes: expect.arrayContaining([{ name: 'beta3', state: 'OFFLINE', version: null }]),
        },
      },
    ]);
    expect(await runJson('stats')).toMatchObject({ totalTemplates: 5, replicaTemplates: 0 });
  });

  it('fails for a cluster that is not configured', async () => {
    const { code, stderr } = await hub('scan', '--cluster', 'gamma', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'CLUSTER_NOT_FOUND' } });
  });
});

describe('template-hub replicate plan', () => {
  it('lists the replicas that would be created and the replicas that are blocked', async () => {
    const { code, stdout } = await hub('replicate', 'plan');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^ *9000 +debian-12 +alpha2 +planned +LINKED_MIGRATE/m);
    expect(stdout).toMatch(/^! blocked: .*windows-2022 \(8001\) on beta3: .*offline/m);
    expect(stdout).toMatch(/^beta: 2 to copy, 50\.0 GiB; 2 blocked$/m);
    expect(stdout).not.toMatch(/synced/);
    expect(await runJson('stats')).toMatchObject({ replicaTemplates: 0 });
  });
});

describe('a cluster whose replication is paused', () => {
  it('is reported as paused by `template-hub replicate plan`', async () => {
    const configured = z
      .array(z.looseObject({ id: z.string() }))
      .parse(JSON.parse(readFileSync(join(session.folder, 'clusters.json'), 'utf8')));
    const paused = configured.map((entry) => ({ ...entry, replication: { paused: entry.id === 'alpha' } }));
    writeFileSync(join(session.folder, 'paused.json'), JSON.stringify(paused));
    const args = ['replicate', 'plan', '--clusters', 'paused.json', '--database', 'file:./paused.db'];
    const result = await hub(...args);
    expect(result).toMatchObject({ code: 1, stdout: expect.stringMatching(/^beta: 2 to copy/m) });
    expect(result.stderr).toMatch(
      /^Cannot plan replication for alpha: Replication of cluster alpha is paused$/m,
    );
    const { stderr } = await hub(...args, '--json');
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'PAUSED' } });
  });
});

describe('template-hub replicate run', () => {
  it('creates the requested replica and shows progress', async () => {
    const { code, stdout } = await hub(
      'replicate',
      'run',
      '--vmid',
      '9000',
      '--node',
      'alpha2',
      '--cluster',
      'alpha',
    );
    expect(code).toBe(0);
    expect(stdout).toMatch(/^done +100% {2}debian-12-replica → alpha2/m);
    expect(stdout).toMatch(/^ +1 +alpha +replication +\w+ +succeeded +1\/1 +\d+\.0 GiB/m);
  });

  it('records a run whose steps appear in `template-hub replicate status`', async () => {
    expect(await runJson('replicate', 'status')).toMatchObject([
      { databaseId: 1, trigger: 'COMMAND', status: 'FINISHED', outcome: 'SUCCEEDED' },
    ]);
    expect(await runJson('replicate', 'status', '1')).toMatchObject({
      steps: [
        { name: 'debian-12-replica', sourceVmid: 9000, targetNode: 'alpha2', phase: 'DONE', percent: 100 },
      ],
    });
    const { code, stderr } = await hub('replicate', 'status', '99', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'RUN_NOT_FOUND' } });
  });

  it('produces a successful run that can no longer be cancelled or retried', async () => {
    for (const [verb, reason] of [
      ['cancel', 'RUN_FINISHED'],
      ['retry', 'NOTHING_TO_RETRY'],
    ] as const) {
      const { code, stderr } = await hub('replicate', verb, '1', '--json');
      expect(code).toBe(1);
      expect(JSON.parse(stderr)).toMatchObject({ error: { code: reason } });
    }
  });
});

describe('while a server is running', () => {
  let server: InProcessHub;
  let url = '';

  beforeAll(async () => {
    const environment = {
      API_TOKEN: 'a-long-random-token-of-32-characters',
      REPLICATE_AT_START: 'false',
      REPLICATION_INTERVAL: '0',
    };
    const started = await session.serve([], environment);
    [server, url] = [started, started.url];
  });

  afterAll(() => server.stop());

  it('a command that sends no API token is rejected', async () => {
    const { code, stderr } = await hub('stats', '--server', url, '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'UNAUTHENTICATED' } });
  });

  it('`template-hub replicate run` streams progress from the server', async () => {
    const environment = { API_TOKEN: 'a-long-random-token-of-32-characters' };
    const args = ['replicate', 'run', '--vmid', '9002', '--server', url];
    const { code, stdout, stderr } = await runHubInProcess(args, { ...session, environment });
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/^(cloning|migrating) +\d+% {2}alpine-3\.20-replica → alpha\d/m);
    expect(stdout.match(/^done +100% {2}alpine-3\.20-replica/gm)).toHaveLength(2);
  });

  it('`template-hub replicate run` without --server waits for the server to execute the run', async () => {
    const { code, stdout } = await hub('replicate', 'run', '--vmid', '9001');
    expect(code).toBe(0);
    expect(stdout).toMatch(/succeeded +2\/2/);
  });
});

describe('template-hub migrate', () => {
  it('skips replication with --scan-only', async () => {
    const before = await runJson('stats');
    expect(await runJson('migrate', '--scan-only')).toMatchObject({ runs: [], stats: before });
  });

  it('scans, creates missing replicas and prints statistics', async () => {
    const { code, stdout } = await hub('migrate');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^13 templates \(5 originals, 8 replicas, 0 class templates\)/m);
    expect((await hub('replicate', 'plan', '--cluster', 'alpha')).stdout).toBe(
      'alpha: everything is synced\n',
    );
  });
});

describe('template-hub replicate run with an offline node', () => {
  it('exits with 0 if the only copies that are left wait for that node', async () => {
    const server = await session.serve();
    expect(await runJson('replicate', 'run', '--server', server.url)).toContainEqual(
      expect.objectContaining({ clusterId: 'beta', outcome: 'BLOCKED', errorCode: 'NODE_OFFLINE' }),
    );
    await server.stop();
  });
});

describe('template-hub class create', () => {
  it('creates a class without a running server', async () => {
    const args = 'class create Rust --cluster alpha --source 9001'.split(' ');
    expect(await runJson(...args)).toMatchObject({ name: 'Rust', state: 'DRAFT', sourceVmid: 9001 });
  });
});

describe('template-hub cluster list', () => {
  it('shows each cluster as of its last scan', async () => {
    const { stdout } = await hub('cluster', 'list');
    expect(stdout).toMatch(/^alpha +127\.0\.0\.1:\d+ +9\.3\.1 +3\/3 online +9 /m);
    expect(stdout).toMatch(/^beta +127\.0\.0\.1:\d+ +\S+ +2\/3 online +4 /m);
  });
});

describe('an unreachable cluster', () => {
  it('is reported without preventing scans of other clusters', async () => {
    const configured = z
      .array(z.unknown())
      .parse(JSON.parse(readFileSync(join(session.folder, 'clusters.json'), 'utf8')));
    const dead = {
      id: 'dead',
      host: '127.0.0.9',
      port: 9,
      token: 'hub@pve!demo=x',
      fingerprint: 'ab'.repeat(32),
    };
    writeFileSync(join(session.folder, 'three.json'), JSON.stringify([...configured, dead]));
    const args = ['scan', '--clusters', 'three.json', '--database', 'file:./three.db'];
    const { code, stdout, stderr } = await hub(...args);
    expect(code).toBe(1);
    expect(stdout).toMatch(/^alpha .* 3\/3 online/m);
    expect(stdout).toMatch(/^beta .* 2\/3 online/m);
    expect(stderr).toMatch(/^dead: .*127\.0\.0\.9/m);
  });
});
