/** Pause, resume, policy and webhook commands, which do not need a reachable cluster. */
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { print } from '@0no-co/graphql.web';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { policyFields } from '../../../../src/cli/commands/replication/policy-view.ts';
import { replicationPolicySchema } from '../../../../src/features/placements/policy/policy.ts';
import { openCliSession } from '../../session.ts';
import { runHubInProcess } from '../../support.ts';

const session = openCliSession();

beforeAll(() => {
  const cluster = { port: 9, token: 'hub@pve!demo=x', fingerprint: 'ab'.repeat(32) };
  const clusters = [
    { id: 'lab', host: '127.0.0.9', ...cluster },
    { id: 'west', host: '127.0.0.8', ...cluster, replication: { mode: 'ON_DEMAND' } },
  ];
  writeFileSync(join(session.folder, 'clusters.json'), JSON.stringify(clusters));
});

afterAll(() => session.close());

function hub(...args: string[]) {
  return runHubInProcess(args, session);
}

describe('template-hub replicate', () => {
  it('pauses and resumes replication', async () => {
    const paused = await hub('replicate', 'pause', 'lab');
    expect(paused).toMatchObject({ code: 0, stderr: '' });
    expect(paused.stdout).toMatch(/^Paused replication on lab.*\n.*template-hub replicate resume lab\n$/);
    const listed = (await hub('cluster', 'list')).stdout;
    expect(listed).toMatch(/^lab +.* paused/m);
    expect(listed).toMatch(/^! lab: paused since \S+ by command line$/m);
    const resumed = await hub('replicate', 'resume', 'lab', '--json');
    expect(JSON.parse(resumed.stdout)).toMatchObject({ clusterId: 'lab', paused: false });
  });

  it('requires a valid cluster ID to pause or resume if several clusters are configured', async () => {
    expect(await hub('replicate', 'pause')).toMatchObject({
      code: 2,
      stderr: 'Specify a cluster: lab, west.\n',
    });
    const unknown = await hub('replicate', 'resume', 'labb');
    expect(unknown).toMatchObject({ code: 1, stderr: 'Unknown cluster "labb"; did you mean "lab"?\n' });
  });
});

describe('template-hub cluster probe', () => {
  it('lists the configured clusters and suggests a match for a mistyped ID', async () => {
    // The resolver is outside this process, so the lookup needs real time.
    const { code, stderr } = await runHubInProcess(['cluster', 'probe', 'labb'], { folder: session.folder });
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /^labb is neither a configured cluster \(lab, west\) nor a resolvable host name; did you mean "lab"\?$/m,
    );
    expect(stderr).not.toMatch(/getaddrinfo/);
  });
});

describe('template-hub replicate policy', () => {
  it('requests every policy field from the API', () => {
    for (const key of Object.keys(replicationPolicySchema.shape))
      expect(print(policyFields)).toMatch(new RegExp(`\\b${key}\\b`));
  });

  it('shows where each policy is defined', async () => {
    const { code, stdout } = await hub('replicate', 'policy');
    expect(code).toBe(0);
    expect(stdout).toBe('lab: default policy\nwest: from the clusters file\n  mode: ON_DEMAND\n');
  });

  it('applies key=value changes to the current policy', async () => {
    const nameless = await hub('replicate', 'policy', 'set', 'outdated=keep');
    expect(nameless.stderr).toContain('policy set <cluster> outdated=keep');
    const rules = ['outdated=keep', 'limits.perCluster=2', 'storage.pve2=nvme', 'overcommit=3'];
    const changes = [...rules, 'tags.add=[copy]'];
    const set = await hub('replicate', 'policy', 'set', 'lab', ...changes);
    expect(set).toMatchObject({ code: 0, stderr: '' });
    expect(set.stdout).toMatch(/^lab: saved just now\n {2}storage:\n {4}pve2: nvme\n/);
    await hub('replicate', 'policy', 'set', 'lab', 'outdated=', 'bandwidthLimit=1024');
    const shown = JSON.parse((await hub('replicate', 'policy', 'lab', '--json')).stdout);
    expect(shown).toMatchObject([
      {
        clusterId: 'lab',
        source: 'STORED',
        policy: {
          outdated: 'replace',
          overcommit: 3,
          bandwidthLimit: 1024,
          storage: { pve2: 'nvme' },
          tags: { add: ['copy'], remove: [] },
        },
      },
    ]);
    expect((await hub('replicate', 'policy', 'reset', 'lab')).stdout).toBe('lab: default policy\n');
  });

  it('replaces the whole policy with --file', async () => {
    writeFileSync(
      join(session.folder, 'policy.yaml'),
      'mode: SELECTED\nquietHours:\n  - from: "08:00"\n    to: "18:00"\n',
    );
    const { stdout } = await hub('replicate', 'policy', 'set', 'west', '--file', 'policy.yaml');
    expect(stdout).toMatch(/^west: saved just now\n {2}mode: SELECTED\n {2}quietHours:\n {4}- from: 08:00\n/);
  });

  it('reports every invalid policy setting by name', async () => {
    const { code, stderr } = await hub(
      'replicate',
      'policy',
      'set',
      'lab',
      'outdated=never',
      'limits.perNode=1',
      'tags.add=[channel-stable]',
    );
    expect(code).toBe(1);
    expect(stderr).toMatch(/^ {2}limits: .*perNode/m);
    expect(stderr).toMatch(/^ {2}outdated: /m);
    expect(stderr).toMatch(/^ {2}tags\.add\.0: must not start with "channel-"/m);
  });

  it('rejects a missing or malformed key=value argument', async () => {
    expect(await hub('replicate', 'policy', 'set', 'lab')).toMatchObject({ code: 2 });
    expect(await hub('replicate', 'policy', 'set', 'lab', 'outdated')).toMatchObject({ code: 2 });
  });
});

describe('template-hub webhook', () => {
  it('manages a webhook from creation to deletion', async () => {
    const events: string[] = [];
    const receiver = createServer((request, response) => {
      events.push(String(request.headers['x-template-hub-event']));
      response.writeHead(204).end();
    }).listen(0, '127.0.0.1');
    await new Promise((resolve) => receiver.once('listening', resolve));
    const url = `http://127.0.0.1:${readPort(receiver.address())}/hook`;
    const allow = { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' };
    try {
      const created = await hub('webhook', 'create', url, '--kind', 'replicated', '--cluster', 'lab');
      expect(created).toMatchObject({ code: 0, stderr: '' });
      expect(created.stdout).toMatch(
        /^Secret \(shown only once\): whsec_[A-Za-z\d+/]{32}\nTest it with: template-hub webhook test 1\n$/m,
      );
      expect(created.stdout).toContain('WEBHOOK_ALLOWED_HOSTS');
      const rejected = await hub('webhook', 'test', '1');
      expect(rejected.stderr).toMatch(
        /Test delivery failed: 127\.0\.0\.1 is a private.*add it to WEBHOOK_ALLOWED_HOSTS\.$/m,
      );
      expect(events).toEqual([]);
      const tested = await runHubInProcess(['webhook', 'test', '1'], { ...session, environment: allow });
      expect(tested.stdout).toBe('Test message delivered (204).\n');
      expect(events).toEqual(['TEST']);
      const updated = await hub(
        'webhook',
        'update',
        '1',
        '--event',
        'run-failed',
        'cluster_recovered',
        '--json',
      );
      expect(JSON.parse(updated.stdout)).toMatchObject({
        warning: expect.stringContaining('WEBHOOK_ALLOWED_HOSTS'),
        kinds: ['REPLICATED'],
        events: ['CLUSTER_RECOVERED', 'RUN_FAILED'],
      });
      await hub('webhook', 'update', '1', '--disable', '--all-clusters');
      const listed = await hub('webhook', 'list');
      expect(listed.stdout).toMatch(
        /^ +1 +http:\S+ +json +replicated, cluster recovered, run failed +all +disabled +/m,
      );
      expect(listed.stdout).not.toMatch(/secret/);
      expect((await hub('webhook', 'show', '1')).stdout).toMatch(/^No deliveries yet\.$/m);
      expect((await hub('webhook', 'delete', '1')).stdout).toBe('Deleted webhook 1.\n');
    } finally {
      receiver.close();
    }
  });

  it('does not print the URL path of a new notification webhook', async () => {
    const { stdout } = await hub('webhook', 'create', 'https://127.0.0.1/T0/key', '--format', 'slack');
    expect(stdout).toMatch(/127\.0\.0\.1\/\*{3} +slack/);
    expect(stdout).not.toContain('whsec_');
  });

  it('rejects an invalid change kind, URL or webhook ID', async () => {
    expect((await hub('webhook', 'create', 'http://x', '--kind', 'cloned')).stderr).toMatch(
      /Expected discovered, /,
    );
    expect((await hub('webhook', 'create', 'ftp://x')).stderr).toMatch(/must begin with https:\/\//);
    expect((await hub('webhook', 'show', '7')).stderr).toMatch(
      /Webhook 7 not found\. See: template-hub webhook list/,
    );
  });
});

function readPort(address: AddressInfo | string | null): number {
  if (address === null || typeof address === 'string') throw new Error('no port');
  return address.port;
}

describe('template-hub problem', () => {
  it('acknowledges a problem until a date, and rejects an unknown key or a bad date', async () => {
    const acknowledge = (...args: string[]) => hub('problem', 'acknowledge', ...args);
    await hub('replicate', 'resume', 'lab');
    const key = 'lab/cluster/NEVER_SCANNED';
    expect(JSON.parse((await acknowledge(key, '--until', '2999-01-31', '--json')).stdout)).toEqual({
      key,
      acknowledged: true,
      acknowledgedUntil: '2999-01-31T00:00:00.000Z',
    });
    expect(JSON.parse((await hub('problem', 'unacknowledge', key, '--json')).stdout)).toEqual({
      key,
      acknowledged: false,
    });
    expect((await acknowledge('unknown', '--json')).stderr).toContain('PROBLEM_NOT_FOUND');
    expect((await acknowledge(key, '--until', '2000-01-01', '--json')).stderr).toContain('INVALID_INPUT');
    expect(await acknowledge(key, '--until', 'soon')).toMatchObject({ code: 2 });
  });

  it('audits an acknowledgement, after which the error no longer fails `template-hub status`', async () => {
    const key = 'lab/cluster/UNREACHABLE';
    const status = () => hub('status', '--cluster', 'lab', '--json');
    await hub('scan', '--cluster', 'lab');
    expect(await status()).toMatchObject({ code: 1 });
    await hub('problem', 'acknowledge', key);
    const { code, stdout } = await status();
    expect([code, JSON.parse(stdout)]).toMatchObject([0, [{ key, acknowledged: true }]]);
    const audit = await hub('audit', '--action', 'acknowledgeProblem', '--json');
    expect(audit.stdout).toContain(`problem ${key}`);
  });
});
