/** Checks that the example dashboard and alert rules use only metrics and labels that /metrics exports. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Registry } from 'prom-client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { classifyRequest, createProxmoxMetrics } from '../../../src/proxmox/metrics.ts';
import { classifyRoute } from '../../../src/server/paths.ts';
import { createBuiltFamily } from '../../features/status/support/built-family.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

const folder = join(import.meta.dirname, '..', '..', '..', 'examples', 'monitoring');
const dashboardSchema = z.looseObject({
  panels: z.array(
    z.looseObject({ title: z.string(), targets: z.array(z.looseObject({ expr: z.string() })) }),
  ),
});
const alertsSchema = z.object({
  groups: z.array(z.object({ rules: z.array(z.looseObject({ alert: z.string(), expr: z.string() })) })),
});

function readDashboard(): [string, string][] {
  const { panels } = dashboardSchema.parse(JSON.parse(readFileSync(join(folder, 'dashboard.json'), 'utf8')));
  return panels.flatMap(({ title, targets }) => targets.map(({ expr }): [string, string] => [title, expr]));
}

function readAlerts(): [string, string][] {
  const { groups } = alertsSchema.parse(parse(readFileSync(join(folder, 'alerts.yaml'), 'utf8')));
  return groups.flatMap(({ rules }) => rules.map(({ alert, expr }): [string, string] => [alert, expr]));
}

let hub: StartedHub;
let exported: string;

beforeAll(async () => {
  const registry = new Registry();
  hub = await startHub({ registry });
  const { prisma } = hub.store;
  const now = Date.now();
  const scanned = { lastScanStartedAt: new Date(now - 5000), lastScanAt: new Date(now - 2000) };
  await prisma.cluster.updateMany({ data: { ...scanned, status: 'ONLINE' } });
  await prisma.cluster.update({ where: { id: 'cluster2' }, data: { status: 'UNREACHABLE' } });
  await prisma.node.create({ data: { clusterId: 'cluster2', name: 'unreached', state: 'UNKNOWN' } });
  await prisma.cluster.create({
    data: { id: 'cluster3', name: 'Third', host: '10.0.0.3', status: 'DEGRADED' },
  });
  await createPlacements(hub.store);
  await createBuiltFamily(hub.store, 'cluster1', new Date(now - 100 * 86_400_000));
  const { id: runId } = await prisma.replicationRun.create({
    data: {
      clusterId: 'cluster1',
      trigger: 'BOOT',
      status: 'FINISHED',
      outcome: 'FAILED',
      bytesDone: 7n,
      finishedAt: new Date(now - 7_200_000),
    },
  });
  await prisma.replicationStep.create({
    data: {
      runId,
      clusterId: 'cluster1',
      sourceVmid: 1,
      targetNode: 'a',
      method: 'LOCAL',
      name: 'a',
      token: 't',
    },
  });
  const observe = createProxmoxMetrics(registry);
  for (const code of ['OK', 'UNAUTHENTICATED', 'TLS_UNTRUSTED'] as const)
    observe({ clusterId: 'cluster1', method: 'GET', path: '/version', code, seconds: 0.1 });
  // A request is measured only once its response has been sent completely.
  await (await fetch(`${hub.url}/api/templates`)).text();
  exported = await (await fetch(`${hub.url}/metrics`)).text();
});

afterAll(() => hub.close());

/** Creates an original, a replica that has been outdated for an hour, and a failed placement. */
async function createPlacements({ prisma }: StartedHub['store']): Promise<void> {
  const location = { clusterId: 'cluster3', clusterIp: '10.0.0.3', name: 'debian' };
  for (const name of ['n1', 'n2', 'n3'])
    await prisma.node.create({ data: { clusterId: 'cluster3', name, state: 'ONLINE' } });
  await prisma.template.create({ data: { ...location, vmid: 900, node: 'n1' } });
  const replica = { vmid: 901, node: 'n2', isReplica: true, sourceVmid: 900, state: 'OUTDATED' as const };
  const { id: templateId } = await prisma.template.create({ data: { ...location, ...replica } });
  const at = new Date(Date.now() - 3_600_000);
  await prisma.templateChange.create({
    data: { at, kind: 'OUTDATED', templateId, clusterId: 'cluster3', vmid: 901, name: 'debian' },
  });
  const { id: runId } = await prisma.replicationRun.create({
    data: {
      clusterId: 'cluster3',
      trigger: 'BOOT',
      status: 'FINISHED',
      outcome: 'PARTIAL',
      finishedAt: new Date(),
    },
  });
  const step = { method: 'LOCAL', name: 'debian', token: 'f', phase: 'FAILED' as const };
  await prisma.replicationStep.create({
    data: { ...step, runId, clusterId: 'cluster3', sourceVmid: 900, targetNode: 'n3' },
  });
}

/** Returns the label names of an exported metric. */
function findLabels(metric: string): Set<string> {
  const lines = exported
    .split('\n')
    .filter((line) => line.startsWith(`${metric}{`) || line.startsWith(`${metric} `));
  expect(lines, `/metrics does not export ${metric}`).not.toEqual([]);
  return new Set(lines.flatMap((line) => [...line.matchAll(/([a-z_]+)="/g)].map(([, label = '']) => label)));
}

describe.each([
  ['dashboard', readDashboard()],
  ['alert rules file', readAlerts()],
])('the example %s', (_name, expressions) => {
  it.each(expressions)(
    'refers only to metrics and labels that the server exports (entry "%s", expression: %s)',
    (_title, expression) => {
      const metrics = [...expression.matchAll(/\b(?:template_hub|nodejs|process)_[a-z0-9_]+/g)].map(
        ([name]) => name,
      );
      expect(metrics).not.toEqual([]);
      const labels = new Set(metrics.flatMap((metric) => [...findLabels(metric)]));
      const selected = [...expression.matchAll(/([a-z_]+)(?:=|!=|=~)"/g)].map(([, label]) => label);
      const grouped = [...expression.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, list = '']) =>
        list.split(/, */),
      );
      for (const label of [...selected, ...grouped]) expect(labels).toContain(label);
      for (const [, label, value] of expression.matchAll(/([a-z_]+)="([^"]*)"/g))
        expect(exported).toContain(`${label}="${value}"`);
    },
  );
});

it.each([
  ['template_hub_database_up', 1],
  ['template_hub_cluster_up{cluster="cluster1"}', 1],
  ['template_hub_cluster_up{cluster="cluster2"}', 0],
  ['template_hub_cluster_status{cluster="cluster1",status="ONLINE"}', 1],
  ['template_hub_cluster_status{cluster="cluster2",status="UNREACHABLE"}', 1],
  ['template_hub_scan_duration_seconds{cluster="cluster1"}', 3],
  ['template_hub_runs{cluster="cluster1",kind="REPLICATION",state="FAILED"}', 1],
  ['template_hub_steps{cluster="cluster1",phase="PLANNED"}', 1],
  ['template_hub_copied_bytes{cluster="cluster1"}', 7],
  ['template_hub_webhook_deliveries{state="pending"}', 0],
  ['template_hub_recent_failed_runs{cluster="cluster1",outcome="FAILED"}', 0],
  ['template_hub_recent_failed_runs{cluster="cluster3",outcome="PARTIAL"}', 1],
  ['template_hub_leases', 0],
  ['template_hub_family_image_stale{cluster="cluster1",family="debian"}', 1],
  ['template_hub_family_build_failed{cluster="cluster1",family="debian"}', 0],
  ['template_hub_problems{cluster="cluster2",kind="UNAVAILABLE",severity="ERROR"}', 1],
  ['template_hub_placements{cluster="cluster3",state="PRESENT"}', 1],
  ['template_hub_placements{cluster="cluster3",state="OUTDATED"}', 1],
  ['template_hub_placements{cluster="cluster3",state="FAILED"}', 1],
  ['template_hub_uncloneable_placements{cluster="cluster3",state="OUTDATED"}', 1],
  ['template_hub_replica_lag_seconds{cluster="cluster1"}', 0],
])('the server exports the metric %s with the value %i', (series, value) => {
  expect(exported.split('\n')).toContain(`${series} ${value}`);
});

it('the placements of an unreachable cluster are unknown, not uncloneable', () => {
  expect(exported).toMatch(/^template_hub_placements\{.*state="UNKNOWN"\} [1-9]/m);
  expect(exported).not.toMatch(/^template_hub_uncloneable_placements\{.*state="UNKNOWN"/m);
});

it('the replica lag metric reports how long a replica has been outdated', () => {
  expect(exported).toMatch(/^template_hub_replica_lag_seconds\{cluster="cluster3"\} 36\d\d(\.\d+)?$/m);
});

it('the image age metric counts from the publication of the image', () => {
  expect(exported).toMatch(
    /^template_hub_family_image_age_seconds\{cluster="cluster1",family="debian"\} 8640\d{3}(\.\d+)?$/m,
  );
});

it.each([
  [undefined, 'none'],
  ['/graphql', 'graphql'],
  ['/api/templates/:id', 'rest'],
  ['/livez', 'probe'],
  ['/health/live', 'probe'],
  ['/healthy', 'page'],
  ['/metrics', 'metrics'],
  ['/graphiql', 'page'],
])('classifyRoute maps the route %s to the metric label "%s"', (route, expected) => {
  expect(classifyRoute(route)).toBe(expected);
});

it('the server exports build, event loop and template metrics', () => {
  expect(exported).toMatch(/template_hub_build_info\{version="[\d.]+(?:-dev)?",node="v\d/);
  expect(exported).toContain('nodejs_eventloop_lag_p99_seconds');
  expect(exported).toMatch(/template_hub_templates\{cluster="cluster1",state="PRESENT",replica="\w+"\} \d/);
});

it.each([
  ['POST', '/access/ticket', 'login'],
  ['GET', '/nodes/pve1/tasks/UPID%3Apve1/status', 'task'],
  ['DELETE', '/nodes/pve1/tasks/UPID%3Apve1', 'stop-task'],
  ['GET', '/cluster/resources', 'cluster'],
  ['GET', '/nodes/pve1/qemu/9000/config', 'guest'],
  ['POST', '/nodes/pve1/qemu/9000/clone', 'change'],
  ['GET', '/nodes/pve1/storage', 'node'],
])('the Proxmox request "%s %s" is counted under the metric label "%s"', (method, path, expected) => {
  expect(classifyRequest(method, path)).toBe(expected);
});
