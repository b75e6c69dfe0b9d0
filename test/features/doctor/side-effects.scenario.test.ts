/** Tests what replicas mean for a cluster's permissions and backup jobs. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { runHubInProcess } from '../../cli/support.ts';
import { openCliEnvironment, type CliEnvironmentOptions } from '../../support/environment/cli-environment.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

const entry = (path: string, id: string, role: string) =>
  ({ path, id, role, type: 'user', propagate: true }) as const;
const addJob = (cluster: WorldCluster): WorldCluster => ({
  ...cluster,
  backupJobs: [{ id: 'nightly', all: 1, exclude: '500' }],
});
const omitDenials = (cluster: WorldCluster) => ({
  ...cluster,
  acl: cluster.acl.filter(({ role }) => role !== 'NoAccess'),
});

async function open(options: CliEnvironmentOptions) {
  const lab = await openCliEnvironment('grants', {
    policy: { vmidRange: { first: 700, last: 799 } },
    ...options,
  });
  onTestFinished(() => lab.close());
  const listMembers = () => lab.simulator.snapshot().clusters[0]?.pools[0]?.guests;
  const diagnose = async () => (await lab.hub('doctor', '--json')).stdout;
  return { ...lab, listMembers, diagnose };
}

test('a denied template is replicated outside its pool, and the doctor names grants and jobs', async () => {
  const lab = await open({ change: addJob });
  expect(await lab.hub('replicate', 'run')).toMatchObject({ code: 0 });
  expect(lab.state().guests).toHaveLength(4);
  expect(lab.listMembers()).toEqual([9001]);
  await lab.advance(20_000);
  const report = await lab.diagnose();
  for (const pattern of [/\/vms\/9000/g, /pool templates/g]) expect(report.match(pattern)).toHaveLength(1);
  expect(report).toMatch(/pvesh set \/cluster\/backup\/nightly --all 1 --exclude 500,70\d,70\d/);
});

test('the setup names grants and jobs once', async () => {
  const lab = await open({ change: addJob, tls: true });
  const [address] = lab.addresses;
  const file = join(lab.folder, 'clusters.json');
  rmSync(file);
  const environment = {
    CLUSTERS_FILE: file,
    COLUMNS: '80',
    PVE_TOKEN: 'hub@pve!hub=00000000-0000-4000-8000-000000000001',
  };
  const flags = ['--yes', `--address=${address?.url}`, `--fingerprint=${address?.fingerprint}`];
  const { stdout } = await runHubInProcess(['init', ...flags], { ...lab, environment });
  for (const pattern of [/nightly/g, /\/vms\/9000/g, /pool\s+templates/g])
    expect(stdout.match(pattern)).toHaveLength(1);
});

test('the doctor reports a replica that a later denial does not cover', async () => {
  const lab = await open({ change: omitDenials });
  await lab.hub('replicate', 'run');
  expect(lab.listMembers()).toHaveLength(2);
  await lab.control({ do: 'set-acl', acl: entry('/vms/9001', 'tool@pve', 'NoAccess') });
  await lab.advance(20_000);
  expect(await lab.diagnose()).toMatch(/"access"[^}]*9001[^}]*tool@pve[^}]*\/pool\/templates/);
});

test('an account that gets a filtered ACL puts no replica into a pool, and the doctor says so', async () => {
  const lab = await open({ change: omitDenials });
  await lab.control({ do: 'set-acl', acl: entry('/access', 'hub@pve', 'NoAccess') });
  await lab.hub('replicate', 'run');
  expect(lab.state().guests).toHaveLength(4);
  expect(lab.listMembers()).toEqual([9001]);
  const fault = {
    kind: 'refuse',
    method: 'GET',
    path: '/cluster/backup',
    status: 403,
    reason: 'Permission check failed',
  } as const;
  await lab.control({ do: 'fault-on', fault });
  expect((await lab.diagnose()).match(/not checked/g)).toHaveLength(2);
});

test('a link does not put its temporary clone into a pool that would expose it', async () => {
  const restrictions = [
    entry('/vms', 'hub@pve', 'PVETemplateUser'),
    entry('/pool/copies', 'hub@pve', 'Administrator'),
    entry('/pool/copies', 'tool@pve', 'PVETemplateUser'),
  ];
  const scenario = await openScenario('link', {
    links: [labToEdge],
    policy: { mode: 'ON_DEMAND', pool: 'copies' },
    change: (cluster) => ({
      ...cluster,
      users: [...cluster.users, ...cluster.users.slice(0, 1).map((user) => ({ ...user, id: 'tool@pve' }))],
      acl: [...cluster.acl, ...(cluster.id === 'lab' ? restrictions : [])],
      pools: [{ id: 'copies', guests: [], storages: [] }],
    }),
  });
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([{ lines: [{ reasonCode: 'POOL_UNSAFE' }] }]);
});

test("replicas of a link copy join the policy's pool, even if the copy could not", async () => {
  const scenario = await openScenario('link', {
    links: [labToEdge],
    policy: { mode: 'ON_DEMAND', pool: 'copies' },
    change: (cluster) => ({
      ...cluster,
      users: [...cluster.users, ...cluster.users.slice(0, 1).map((user) => ({ ...user, id: 'tool@pve' }))],
      acl: [...cluster.acl, entry('/pool/copies', 'tool@pve', 'PVETemplateUser')],
      pools: [{ id: 'copies', guests: [], storages: [] }],
    }),
  });
  await scenario.run();
  await scenario.advance(20_000);
  await scenario.run();
  const edge = scenario.simulator.snapshot().clusters.find(({ id }) => id === 'edge');
  expect(edge?.guests).toHaveLength(2);
  expect(edge?.pools[0]?.guests).toHaveLength(1);
});
