import { expect, onTestFinished, test } from 'vitest';
import { createTemplateHub } from '../../../src/app/main.ts';
import { loadConfig } from '../../../src/config/loader.ts';
import { createSilentLogger } from '../../../src/telemetry/logger.ts';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

test('a template that was transferred between clusters is visible in the CLI and APIs', async () => {
  const scenario = await openScenario('link', { links: [labToEdge], policy: { mode: 'ON_DEMAND' } });
  const print = async (...args: string[]) => (await scenario.hub(...args)).stdout;
  const check = await scenario.hub('link', 'check');
  expect(check).toMatchObject({ code: 0, stderr: '' });
  expect(check.stdout).toMatch(/lab → edge[^]*\(edge1\) is accessible from Template Hub/);
  expect(await print('link', 'plan')).toMatch(/1 to transfer, .*[^]*9000 +debian-1.0.0 +planned/i);
  expect(await scenario.hub('link', 'plan', '--to', 'nowhere')).toMatchObject({ code: 1 });
  expect(await print('doctor')).toContain('to edge: no problems found');
  expect(await scenario.run('--cluster', 'lab', '--vmid', '9000')).toMatchObject({ code: 0 });
  expect(await print('link', 'plan')).toContain('nothing to transfer');
  expect(await print('link', 'list')).toMatch(/lab +edge +enabled .* 1 +0/);

  const { folder, clock, createClient } = scenario;
  const config = { ...loadConfig({ environment: { PORT: '0' }, folder }), replicateAtStart: false };
  const server = await createTemplateHub({
    config,
    logger: createSilentLogger(),
    folder,
    clock,
    createClient,
  });
  onTestFinished(() => scenario.drive(server.stop()));
  const { url } = await scenario.drive(server.start());
  const rows: unknown = await (await fetch(`${url}/api/templates/by-name/debian-1.0.0`)).json();
  expect(rows).toContainEqual(
    expect.objectContaining({ source_vmid: 9000, source_cluster_id: 'lab', is_replica: false }),
  );
  expect(rows).toContainEqual(expect.not.objectContaining({ source_cluster_id: expect.anything() }));
  const query = `{
    links { copies { sourceCluster { clusterId } source { vmid } } leftovers { vmid } }
    nodeDistribution(vmid: 9000) { clusterId otherClusters nodes { vmid } remoteCopies { name clusterId } }
  }`;
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ query }),
  });
  expect(await response.json()).toEqual({
    data: {
      links: [{ copies: [{ sourceCluster: { clusterId: 'lab' }, source: null }], leftovers: [] }],
      nodeDistribution: {
        clusterId: 'lab',
        otherClusters: [],
        nodes: [{ vmid: 9000 }],
        remoteCopies: [{ name: 'debian-1.0.0', clusterId: 'edge' }],
      },
    },
  });
});

test('a paused link transfers nothing until it is resumed', async () => {
  const scenario = await openScenario('link', { links: [labToEdge] });
  expect(await scenario.hubJson('link', 'pause', 'lab', 'edge')).toMatchObject({ paused: true });
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([{ errorCode: 'PAUSED' }]);
  await scenario.run();
  expect(scenario.guests('edge')).toEqual([]);
  expect(await scenario.hubJson('link', 'resume', 'lab', 'edge')).toMatchObject({ paused: false });
  await scenario.run();
  expect(scenario.guests('edge')).toHaveLength(2);
});

test('a link that is unknown or paused in the clusters file cannot be resumed', async () => {
  const scenario = await openScenario('link', { links: [{ ...labToEdge, paused: true }] });
  expect(await scenario.hub('link', 'resume', 'edge', 'lab')).toMatchObject({ code: 1 });
  expect(await scenario.hub('link', 'resume', 'lab', 'edge')).toMatchObject({ code: 1 });
  expect(await scenario.hubJson('link', 'list')).toMatchObject([{ paused: true }]);
});

test('the link check fails only if the target lacks a storage that a selected template needs', async () => {
  const link = { ...labToEdge, storage: 'absent' };
  // A missing bridge is the first reason that the plan gives.
  const scenario = await openScenario('link', { links: [{ ...link, bridge: 'absent' }] });
  const { code, stdout } = await scenario.hub('link', 'check');
  expect(code).toBe(1);
  expect(stdout).toMatch(/Storage absent[^]*"storage"/);

  scenario.configure({}, { links: [{ ...link, templates: { exclude: { vmids: [9000] } } }] });
  expect(await scenario.hub('link', 'check')).toMatchObject({ code: 0 });
});
