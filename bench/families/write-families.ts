import { recordConfiguredFamilies } from '../../src/features/families/definitions.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { openStore } from '../../src/store/store.ts';

/** Number of families, versions per family, and nodes in the cluster. */
export const families = { count: 500, versions: 20, nodes: 4 } as const;

/** Creates a database of fully replicated originals and their families. Returns the number of originals. */
export async function writeFamilies(file: string): Promise<number> {
  const store = await openStore({ url: `file:${file}` });
  const { prisma } = store;
  const [clusterId, clusterIp] = ['cluster1', '127.0.0.1'];
  await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterIp } });
  const nodes = Array.from({ length: families.nodes }, (_, index) => `pve${index + 1}`);
  await prisma.node.createMany({
    data: nodes.map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
  const originals = Array.from({ length: families.count * families.versions }, (_, index) => ({
    clusterId,
    clusterIp,
    vmid: 1000 + index,
    name: `family-${index % families.count}-1.${Math.floor(index / families.count)}`,
    node: nodes[index % nodes.length] ?? '',
  }));
  for (let start = 0; start < originals.length; start += 1000)
    await prisma.template.createMany({ data: originals.slice(start, start + 1000) });
  const replicas = originals.flatMap((original) =>
    nodes
      .filter((node) => node !== original.node)
      .map((node, index) => ({
        ...original,
        node,
        vmid: original.vmid + (index + 1) * 100_000,
        isReplica: true,
        sourceVmid: original.vmid,
      })),
  );
  for (let start = 0; start < replicas.length; start += 1000)
    await prisma.template.createMany({ data: replicas.slice(start, start + 1000) });
  const configured = Array.from({ length: families.count }, (_, index) => ({
    name: `family-${index}`,
    originals: { names: [`family-${index}-*`] },
    version: { pattern: `family-${index}-(?<version>.+)` },
  }));
  await recordConfiguredFamilies({ store, clock: systemClock }, { families: configured });
  await store.close();
  return originals.length;
}
