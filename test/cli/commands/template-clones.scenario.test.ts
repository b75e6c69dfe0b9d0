import { expect, test } from 'vitest';
import { findWorld } from '../../../src/simulator/world/schema.ts';
import { openScenario } from '../../support/environment/scenario.ts';

async function openDemoClusters() {
  const demo = await openScenario(findWorld('demo').replace(/\.yaml$/, ''));
  await demo.hubJson('scan');
  return demo;
}

test('lists the clones of a name or VMID that only one cluster has', async () => {
  const demo = await openDemoClusters();
  const clones = [122, 123].map((vmid) => ({ vmid, evidence: 'LINKED', baseVmid: 113 }));
  expect(await demo.hubJson('template', 'clones', 'alpine-3.20')).toMatchObject({
    clusterId: 'alpha',
    images: [{ kind: 'CURRENT', clones }],
    isComplete: true,
  });
  const { code, stdout, stderr } = await demo.hub('template', 'clones', '111');
  expect(code).toBe(0);
  expect(stdout).toMatch(/^ 121 +student-example +pve1 +stopped/m);
  expect(stderr).toContain('alpha');
  const unknown = await demo.hub('template', 'clones', '999', '--cluster', 'alpha', '--json');
  expect(JSON.parse(unknown.stderr)).toMatchObject({ error: { code: 'TEMPLATE_NOT_FOUND' } });
});

test('names a node that is off, and fails if the cluster is unreachable', async () => {
  const demo = await openDemoClusters();
  const stop = (node: string) =>
    demo.apply({ do: 'fault-on', cluster: 'alpha', fault: { kind: 'node-off', node } });
  await stop('pve3');
  const { stdout } = await demo.hub('template', 'clones', '113');
  expect(stdout).toContain('pve3');
  expect(stdout).not.toContain('proxy');
  await stop('pve2');
  await stop('pve1');
  const failed = await demo.hub('template', 'clones', '113', '--json');
  expect(failed).toMatchObject({ code: 1, stdout: '' });
  expect(JSON.parse(failed.stderr)).toMatchObject({ error: { code: 'CLUSTER_UNREACHABLE' } });
});
