/** Tests that runs and changes keep describing the template that they were about. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { minute, openFollowedCluster, type FollowedCluster } from '../../app/support/followed-cluster.ts';
import { buildTemplate, original } from '../../campaigns/fault/sweep/world.ts';

const runShape = z.object({ title: z.string().nullable(), outcome: z.string(), steps: z.array(z.unknown()) });

async function removeReplica(cluster: FollowedCluster, vmid: number | undefined): Promise<string> {
  const source = `mutation { result: removeReplicas(input: { clusterId: "lab", vmids: [${vmid}] }) { run { id } } }`;
  return (await cluster.query(source, z.object({ run: z.object({ id: z.string() }) }))).run.id;
}

function readRun(cluster: FollowedCluster, id: string) {
  const steps = 'steps { id phase vmid name errorCode errorMessage errorDetail attempts finishedAt }';
  return cluster.query(`{ result: replicationRun(id: "${id}") { title outcome ${steps} } }`, runShape);
}

test('no run or change of a deleted original leads to the next template with its VMID', async () => {
  const cluster = await openFollowedCluster();
  const [, first, second] = cluster.listTemplates(original.name);
  await cluster.change({ do: 'remove-guest', vmid: original.vmid }, { do: 'broadcast' });
  await cluster.wait(minute);
  const earlier = await removeReplica(cluster, first?.vmid);
  await cluster.wait(minute);
  const guest = {
    ...buildTemplate({ ...original, name: 'jenkins' }),
    config: { meta: 'creation-qemu=9.0.2,ctime=1790000000' },
  };
  await cluster.change({ do: 'add-guest', guest }, { do: 'broadcast' });
  await cluster.wait(3 * minute);
  const later = await removeReplica(cluster, second?.vmid);
  await cluster.wait(minute);

  const titles = [(await readRun(cluster, earlier)).title, (await readRun(cluster, later)).title];
  expect.soft(titles).toEqual(['Removal of subject from pve2', 'Removal of subject from pve3']);
  const named = z.object({ name: z.string() });
  const changes = await cluster.query(
    '{ result: templateChanges(first: 100) { nodes { name template { name } } } }',
    z.object({ nodes: z.array(named.extend({ template: named.nullable() })) }),
  );
  const linked = changes.nodes.filter(({ template }) => template?.name === 'jenkins');
  expect.soft(new Set(linked.map(({ name }) => name))).toEqual(new Set(['jenkins']));
  const found = await cluster.query(
    '{ result: templates(where: { name: { eq: "jenkins" } }) { nodes { changes(first: 100) { name } } } }',
    z.object({ nodes: z.tuple([z.object({ changes: z.array(named) })]) }),
  );
  expect(new Set(found.nodes[0].changes.map(({ name }) => name))).toEqual(
    new Set(['jenkins', 'jenkins-replica']),
  );
});

test('a failed removal is a problem, and its retry leaves the run as it was', async () => {
  const cluster = await openFollowedCluster();
  const [, replica] = cluster.listTemplates(original.name);
  const fault = { kind: 'refuse', status: 403, reason: 'Permission check failed', method: 'DELETE' } as const;
  await cluster.change({ do: 'fault-on', fault });
  const id = await removeReplica(cluster, replica?.vmid);
  await cluster.wait(minute);
  const failed = await readRun(cluster, id);
  expect(failed).toMatchObject({ title: 'Removal of subject from pve2', steps: [{ phase: 'FAILED' }] });
  expect.soft(await cluster.readWarnings()).toEqual(['RUN_FAILED']);

  await cluster.change({ do: 'fault-off' });
  await cluster.query(
    `mutation { result: retryReplicationRun(input: { id: "${id}" }) { __typename } }`,
    z.unknown(),
  );
  await cluster.wait(3 * minute);
  expect(cluster.hasGuest(replica?.vmid ?? 0)).toBe(false);
  expect(await readRun(cluster, id)).toEqual(failed);
  expect(await cluster.readWarnings()).toEqual([]);
});

test('the retry of a failed removal has the caution once its replica is the last copy', async () => {
  const cluster = await openFollowedCluster();
  const [, last, ...others] = cluster.listTemplates(original.name);
  const fault = { kind: 'refuse', status: 403, reason: 'Permission check failed', method: 'DELETE' } as const;
  await cluster.change({ do: 'fault-on', fault });
  const id = await removeReplica(cluster, last?.vmid);
  await cluster.wait(minute);
  const read = async (source: string) => JSON.stringify(await cluster.query(source, z.unknown()));
  const readRemedies = () => read('{ result: problems { remedies { label caution } } }');
  const readCaution = () => read(`{ result: replicationRun(id: "${id}") { retryCaution } }`);
  expect(await readRemedies()).not.toContain('last copies');

  for (const { vmid } of [original, ...others]) await cluster.change({ do: 'remove-guest', vmid });
  await cluster.change({ do: 'broadcast' });
  await cluster.wait(minute);
  expect(await readRemedies()).toMatch(/then retry","caution":"[^"]*last copies/);
  expect(await readCaution()).toContain('last copies');
});
