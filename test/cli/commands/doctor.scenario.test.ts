/** `template-hub doctor`, `cluster probe` and `cluster pin` with an account that lacks privileges. */
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { openCliSession } from '../session.ts';
import { runHubInProcess } from '../support.ts';

const session = openCliSession();

/** A single node whose only image storage is thick LVM. The account is not allowed to use bridges. */
const world = {
  clusters: [
    {
      id: 'lab',
      name: null,
      nodes: [{ name: 'pve1' }],
      storages: [{ id: 'thick', type: 'lvm' }],
      users: [{ id: 'hub@pve', password: 'secret-of-the-hub' }],
      acl: [
        { path: '/', id: 'hub@pve', role: 'PVEAuditor' },
        { path: '/vms', id: 'hub@pve', role: 'PVEVMAdmin' },
        { path: '/storage', id: 'hub@pve', role: 'PVEDatastoreUser' },
      ],
    },
  ],
};

const entriesSchema = z.array(
  z.looseObject({ id: z.string(), port: z.int(), fingerprint: z.string().optional() }),
);

function readEntries() {
  return entriesSchema.parse(JSON.parse(readFileSync(join(session.folder, 'clusters.json'), 'utf8')));
}

function writeEntries(change: Record<string, unknown>): void {
  const entries = readEntries().map((entry) => ({ ...entry, ...change }));
  writeFileSync(join(session.folder, 'clusters.json'), JSON.stringify(entries));
}

function hub(...args: string[]) {
  return runHubInProcess(args, session);
}

beforeAll(async () => {
  writeFileSync(join(session.folder, 'world.json'), JSON.stringify(world));
  const simulator = session.start([
    'simulator',
    '--world',
    'world.json',
    '--write-clusters',
    'clusters.json',
  ]);
  await simulator.waitFor(/^lab {2}https:/);
});

afterAll(() => session.close());

describe('template-hub doctor', () => {
  it('explains how to grant a missing privilege', async () => {
    const { code, stdout, stderr } = await hub('doctor');
    expect(code).toBe(1);
    expect(stderr).toBe('1 of the checks failed\n');
    expect(stdout).toMatch(/^✗ {2}privileges +SDN\.Use missing on \/sdn\/zones\/localnetwork and below/m);
    expect(stdout).toMatch(/^! {2}storages +thick \(lvm\) does not support linked clones/m);
    expect(stdout).toMatch(/^✓ {2}time /m);
    expect(stdout).toMatch(/^✓ {2}certificate +valid until \d{4}-\d\d-\d\d$/m);
    // The account may only read on `/`, so the role goes where it is needed, with the inherited one.
    expect(stdout).toContain(
      "  pveum acl modify /sdn/zones/localnetwork -user 'hub@pve' -role PVEAuditor,TemplateHub\n",
    );
  });

  it('passes once the missing privilege is granted', async () => {
    const [entry] = readEntries();
    const step = {
      do: 'set-acl',
      cluster: 'lab',
      acl: { path: '/sdn/zones', id: 'hub@pve', role: 'PVESDNUser' },
    };
    await control(entry?.port ?? 0, step);
    const { code, stdout } = await hub('doctor', '--json');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject([
      {
        clusterId: 'lab',
        checks: expect.arrayContaining([
          {
            level: 'ok',
            subject: 'privileges',
            message: 'all privileges required for replication are granted',
          },
        ]),
      },
    ]);
  });
});

describe('template-hub doctor with a stored policy', () => {
  it('checks the policy saved in the database instead of the policy in the clusters file', async () => {
    const run = async (...args: string[]) => runHubInProcess(args, session);
    await run('scan');
    expect((await run('replicate', 'policy', 'set', 'lab', 'vmidRange={first: 100, last: 103}')).code).toBe(
      0,
    );
    expect((await run('doctor')).stdout).toMatch(/^. {2}vmids +.*VMIDs in the range 100-103/m);
    expect((await run('replicate', 'policy', 'reset', 'lab')).code).toBe(0);
    expect((await run('doctor')).stdout).not.toMatch(/VMIDs in the range 100-103/);
  });
});

describe('template-hub doctor', () => {
  it('warns about a world-readable clusters file and suggests chmod', async () => {
    const file = join(session.folder, 'clusters.json');
    chmodSync(session.folder, 0o755);
    chmodSync(file, 0o644);
    const { stdout } = await hub('doctor');
    chmodSync(file, 0o600);
    expect(stdout).toMatch(/^! {2}files .*readable by all/m);
    expect(stdout).toContain(`  chmod 600 ${file}\n`);
    expect((await hub('doctor')).stdout).not.toMatch(/readable by all|chmod/);
  });
});

describe('template-hub cluster pin', () => {
  it('saves the fingerprint in the clusters file and preserves other keys', async () => {
    const before = readEntries();
    const pinned = before[0]?.fingerprint ?? '';
    writeEntries({ fingerprint: undefined, verify_ssl: false, comment: 'ours' });
    expect((await hub('doctor')).stdout).toMatch(/^ {2}template-hub cluster pin lab$/m);
    const { code, stdout } = await hub('cluster', 'pin', 'lab', '--json');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toEqual({
      clusterId: 'lab',
      fingerprint: pinned,
      file: join(session.folder, 'clusters.json'),
    });
    expect(readEntries()).toEqual([{ ...before[0], verify_ssl: false, comment: 'ours' }]);
  });

  it('rejects a certificate that does not match the expected or pinned fingerprint', async () => {
    const expected = await hub('cluster', 'pin', 'lab', '--expect', 'ab'.repeat(32), '--json');
    expect(expected.code).toBe(1);
    expect(JSON.parse(expected.stderr)).toMatchObject({ error: { code: 'FINGERPRINT_MISMATCH' } });
    writeEntries({ fingerprint: 'ab'.repeat(32) });
    const changed = await hub('cluster', 'pin', 'lab');
    expect(changed.code).toBe(1);
    expect(changed.stderr).toMatch(
      /If the certificate was renewed, run: template-hub cluster pin lab --replace/,
    );
    expect((await hub('cluster', 'pin', 'lab', '--replace', '--yes')).code).toBe(0);
  });
});

describe('template-hub cluster probe', () => {
  it('shows the certificate, version, nodes and storages of a configured cluster', async () => {
    const { code, stdout } = await hub('cluster', 'probe', 'lab', '--json');
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      clusterId: 'lab',
      version: '9.3.1',
      certificate: { subject: 'CN=pve1.localdomain', sha256: readEntries()[0]?.fingerprint },
      nodes: [{ node: 'pve1', status: 'online' }],
      storages: [{ storage: 'thick', type: 'lvm', shared: false }],
    });
  });

  it('shows only the certificate and pinning instructions for an unconfigured host', async () => {
    const { code, stdout } = await hub(
      'cluster',
      'probe',
      'localhost',
      '--pve-port',
      String(readEntries()[0]?.port),
    );
    expect(code).toBe(0);
    expect(stdout).toContain(`to pin       "fingerprint": "${readEntries()[0]?.fingerprint}"`);
    expect(stdout).not.toMatch(/^version /m);
  });

  it('reports a connection failure', async () => {
    const { code, stderr } = await hub('cluster', 'probe', '127.0.0.1', '--pve-port', '1', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { message: expect.stringContaining('ECONNREFUSED') } });
  });
});

/** Sends one step to the simulator's control endpoint. */
async function control(port: number, step: object): Promise<void> {
  const { request } = await import('node:https');
  const options = {
    host: '127.0.0.1',
    port,
    path: '/simulator/control',
    method: 'POST',
    rejectUnauthorized: false,
  };
  await new Promise<void>((resolve, reject) => {
    const sent = request(options, (response) => {
      response
        .resume()
        .on('end', () =>
          response.statusCode === 200 ? resolve() : reject(new Error(`control: ${response.statusCode}`)),
        );
    });
    sent.once('error', reject);
    sent.setHeader('content-type', 'application/json');
    sent.end(JSON.stringify(step));
  });
}
