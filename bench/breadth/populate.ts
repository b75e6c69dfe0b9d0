/** Uses every feature once through the API, so that each has the rows that real use leaves. */
import { z } from 'zod';
import { waitFor } from '../support/processes.ts';
import { mainCluster } from './shape.ts';
import type { Site } from './site.ts';

const dayMs = 24 * 60 * 60 * 1000;

const runsSchema = z.object({
  replicationRuns: z.object({
    nodes: z.array(
      z.object({ status: z.string(), outcome: z.string().nullable(), errorMessage: z.string().nullable() }),
    ),
  }),
});

/** Waits for the first scan, the link and the build, and then adds what only users create. */
export async function populate(site: Site): Promise<void> {
  await waitForRuns(site);
  await addClients(site);
  await promoteVersion(site);
  await deployClasses(site);
  await deleteOriginals(site);
  await waitForRuns(site);
}

async function addClients(site: Site): Promise<void> {
  const expiresAt = new Date(Date.now() + 90 * dayMs);
  for (let index = 1; index <= site.shape.clients; index += 1) {
    await mutate(site, 'createToken', { name: `portal-${index}`, role: 'VIEWER', expiresAt });
    await mutate(site, 'createWebhook', {
      url: `${site.receiverUrl}/hook-${index}`,
      secret: 'a-secret-of-the-breadth-benchmark',
    });
  }
}

async function promoteVersion(site: Site): Promise<void> {
  await mutate(site, 'promoteVersion', {
    family: site.shape.subjects.family,
    version: '1.0.0',
    channel: 'stable',
  });
}

/** The classes get the IDs 1, 2 and so on. */
async function deployClasses(site: Site): Promise<void> {
  const { classes, nodes } = site.shape;
  for (const [index, { source, students }] of classes.entries()) {
    const classId = index + 1;
    await mutate(site, 'createClass', {
      name: `Course ${classId}`,
      clusterId: mainCluster,
      sourceVmid: source.vmid,
      students,
      nodes: [...new Set([source.node, ...nodes.slice(index, index + 2)])],
    });
    await mutate(site, 'deployClass', { classId });
  }
}

async function deleteOriginals(site: Site): Promise<void> {
  for (const { vmid } of site.shape.deleted)
    await site.simulator.control({ do: 'remove-guest', cluster: mainCluster, vmid });
  await mutate(site, 'replicate', { clusterId: mainCluster });
}

async function mutate(site: Site, name: string, input: object): Promise<void> {
  const type = `${name.charAt(0).toUpperCase()}${name.slice(1)}Input`;
  await site.execute(`mutation($input: ${type}!) { ${name}(input: $input) { userErrors { message } } }`, {
    input,
  });
}

/** @throws {Error} If a run has failed. */
async function waitForRuns(site: Site): Promise<void> {
  const query =
    '{ replicationRuns(first: 100, includeIdle: true) { nodes { status outcome errorMessage } } }';
  const runs = await waitFor(async () => {
    await site.waitUntilIdle();
    const { nodes } = runsSchema.parse(await site.execute(query)).replicationRuns;
    return nodes.length > 0 && nodes.every(({ status }) => status === 'FINISHED') ? nodes : undefined;
  });
  const failed = runs.find(({ outcome }) => outcome === 'FAILED');
  if (failed) throw new Error(`A run failed: ${failed.errorMessage}`);
}
