/** Tests that commands fail if the account cannot see guests or storages. */
import { afterEach, describe, expect, it } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

const token = 'hub@pve!hub';
let scenario: CliEnvironment | undefined;

afterEach(() => scenario?.close());

async function open(...inputs: Parameters<typeof openCliEnvironment>): Promise<CliEnvironment> {
  scenario = await openCliEnvironment(...inputs);
  return scenario;
}

type Acl = WorldCluster['acl'][number];

/** Adds ACL entries for the token only. */
function grantToken(...entries: (Pick<Acl, 'path' | 'role'> & Partial<Acl>)[]) {
  return (cluster: WorldCluster): WorldCluster => ({
    ...cluster,
    acl: [
      ...cluster.acl,
      ...entries.map((entry) => ({ propagate: true, type: 'token' as const, id: token, ...entry })),
    ],
  });
}

/** Runs scan, plan, run and cluster list, and returns their results. */
async function tryAll({ hub, hubJson }: CliEnvironment) {
  const scan = await hub('scan');
  const plan = await hub('replicate', 'plan');
  const run = await hub('replicate', 'run');
  const clusters = await hubJson('cluster', 'list');
  return { scan, plan, run, clusters, codes: [scan.code, plan.code, run.code] };
}

const noGuestsVisible =
  /No guests are visible to the Proxmox account on cluster lab: the account does not have VM\.Audit on \/vms and below/;

describe('an account that cannot see any guests', () => {
  it('causes the replication commands to fail', async () => {
    const lab = await open('separated-token');
    const { scan, plan, run, clusters, codes } = await tryAll(lab);
    expect(codes).toEqual([1, 1, 1]);
    for (const { stdout, stderr } of [scan, plan, run]) expect(stdout + stderr).toMatch(noGuestsVisible);
    expect(plan.stdout).not.toContain('everything is synced');
    expect(plan.stderr).toContain('Sys.Audit on /');
    expect(clusters).toMatchObject([{ lastErrorCode: 'NO_GUESTS_VISIBLE', templateCount: 0 }]);
  });

  it('causes a run to fail without retries', async () => {
    const lab = await open('separated-token');
    await lab.hub('replicate', 'run');
    expect(await lab.hubJson('replicate', 'status')).toMatchObject([
      { outcome: 'FAILED', errorCode: 'NO_GUESTS_VISIBLE', stepsTotal: 0 },
    ]);
  });

  it('does not affect a second, healthy cluster', async () => {
    const full = { path: '/', type: 'token' as const, id: token, role: 'TemplateHub', propagate: true };
    const lab = await open('separated-token', {
      beside: (cluster) => ({ ...cluster, id: 'well', name: 'well', acl: [...cluster.acl, full] }),
    });
    const { scan, plan } = await tryAll(lab);
    expect(scan.stdout + scan.stderr).toMatch(noGuestsVisible);
    expect(plan.stdout).toMatch(/well/);
    expect(await lab.hubJson('cluster', 'list')).toMatchObject([
      { clusterId: 'lab', lastErrorCode: 'NO_GUESTS_VISIBLE' },
      { clusterId: 'well', lastErrorCode: null, templateCount: 2 },
    ]);
  });

  it('does not cause the server to discard previously scanned templates', async () => {
    const lab = await open('separated-token', { change: grantToken({ path: '/', role: 'TemplateHub' }) });
    expect((await lab.hub('scan')).code).toBe(0);
    await lab.control({
      do: 'set-acl',
      cluster: 'lab',
      acl: { path: '/', type: 'token', id: token, role: 'NoAccess' },
    });
    expect((await lab.hub('scan')).code).toBe(1);
    expect(await lab.hubJson('template', 'list')).toMatchObject([{ vmid: 9000, state: 'PRESENT' }]);
  });
});

describe('an account with all required privileges', () => {
  const full = grantToken({ path: '/', role: 'TemplateHub' });

  it('can scan and replicate an empty cluster without errors', async () => {
    const lab = await open('separated-token', { change: (cluster) => full({ ...cluster, guests: [] }) });
    const { scan, plan, run } = await tryAll(lab);
    expect([scan.code, plan.code, run.code]).toEqual([0, 0, 0]);
    expect(await lab.hubJson('cluster', 'list')).toMatchObject([{ lastErrorCode: null }]);
  });
});

describe('an account without storage privileges', () => {
  it('causes the scan to fail with a descriptive error', async () => {
    const lab = await open('separated-token', { change: grantToken({ path: '/vms', role: 'TemplateHub' }) });
    const { code, stderr, stdout } = await lab.hub('scan');
    expect(code).toBe(1);
    expect(stdout + stderr).toMatch(/Sys\.Audit|No storages are visible/);
  });
});
