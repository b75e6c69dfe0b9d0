/** Checks that the ways to look a template up agree with each other, whichever image is the right one. */
import { z } from 'zod';
import { listOwnGuests, listProblems } from './diagnosis.ts';
import { listClusters, listOnlineNodes, type Cluster, type Lab } from './lab.ts';

const vmidShape = z.object({ vmid: z.int().nullable() }).nullable();
const originalsShape = z.array(z.object({ original: z.object({ vmid: z.int() }) }));
const nodesShape = z.object({ nodes: z.record(z.string(), z.object({ vmid: z.int() })) });
const rowsShape = z.array(z.object({ proxmox_vmid: z.int(), node: z.string().nullable() }));

/** Returns the VMID that a lookup gives a node, if any. */
type Lookup = (node: string) => Promise<number | null | undefined>;

/** Returns the VMID that a GraphQL lookup gives a node. `key` is an argument such as `vmid: 9000`. */
export async function queryVmid(
  lab: Lab,
  field: string,
  { key, clusterId, node }: { key: string; clusterId: string; node: string },
): Promise<number | undefined> {
  const source = `{ result: ${field}(${key}, clusterId: "${clusterId}", node: "${node}") { vmid } }`;
  return (await lab.query(source, vmidShape))?.vmid ?? undefined;
}

/** Lists the lookups by a name and by the VMID of its current original, in GraphQL and in REST, under their titles. */
async function listLookups(lab: Lab, { id }: Cluster, name: string): Promise<Map<string, Lookup>> {
  const query =
    (field: string, key: string): Lookup =>
    (node) =>
      queryVmid(lab, field, { key, clusterId: id, node });
  const rows = await lab.get(`/api/templates/by-name/${name}?cluster_id=${id}`, rowsShape);
  const lookups = new Map<string, Lookup>([
    ['resolveTemplate', query('resolveTemplate', `name: "${name}"`)],
    ['the first row of by-name', async (node) => rows.find((row) => row.node === node)?.proxmox_vmid],
  ]);
  const source = `{ result: currentOriginals(name: "${name}", clusterId: "${id}") { original { vmid } } }`;
  for (const { original } of await lab.query(source, originalsShape)) {
    const { vmid } = original;
    lookups.set(`nearestTemplate of ${vmid}`, query('nearestTemplate', `vmid: ${vmid}`));
    // The route answers 404 for a deleted original.
    const distribution = `{ result: nodeDistribution(vmid: ${vmid}, clusterId: "${id}") { vmid: templateVmid } }`;
    if (!(await lab.query(distribution, vmidShape))) continue;
    const { nodes } = await lab.get(`/api/templates/nodes?vmid=${vmid}&cluster_id=${id}`, nodesShape);
    lookups.set(`the nodes route of ${vmid}`, async (node) => nodes[node]?.vmid);
  }
  return lookups;
}

async function findInCluster(lab: Lab, cluster: Cluster, name: string): Promise<string | undefined> {
  const lookups = await listLookups(lab, cluster, name);
  const nodes = await listOnlineNodes(cluster);
  for (const node of nodes) {
    const answers = new Map<string, number>();
    for (const [title, lookUp] of lookups) {
      const vmid = await lookUp(node);
      if (vmid) answers.set(title, vmid);
    }
    // Reading a real disk takes a command on its node.
    if (new Set(answers.values()).size <= 1) continue;
    const guests = await listOwnGuests(cluster, nodes);
    const images = new Map<string, string>();
    for (const [title, vmid] of answers) {
      const guest = guests.find((other) => other.vmid === vmid);
      const label = guest && (await cluster.readLabel(guest).catch(() => undefined));
      images.set(title, label ?? `the unreadable template ${vmid}`);
    }
    if (new Set(images.values()).size > 1)
      return `On ${node}, ${[...images].map(([title, image]) => `${title} gives ${image}`).join(', ')}`;
  }
  return undefined;
}

/**
 * Describes a node that gets different images from the lookups by a name, by the VMID of its current original and by
 * the REST routes, unless a warning names the template. A lookup that returns nothing gives no image.
 */
export async function findDisagreement(lab: Lab, name: string): Promise<string | undefined> {
  // `noble-old` is another template than `noble`.
  const mention = new RegExp(`(?<![\\w-])${name}(?![\\w-])`);
  for (const cluster of listClusters(lab)) {
    const defect = await findInCluster(lab, cluster, name);
    if (defect === undefined) continue;
    const problems = await listProblems(lab);
    if (!problems.some(({ severity, message }) => severity !== 'INFO' && mention.test(message)))
      return `${defect}, and no warning names ${name}`;
  }
  return undefined;
}
