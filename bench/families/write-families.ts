import { recordConfiguredFamilies } from '../../src/features/families/definitions.ts';
import { systemClock } from '../../src/lib/clock.ts';
import { openStore } from '../../src/store/store.ts';

/** How many families there are, with how many versions each, on how many nodes of one cluster. */
export const families = { count: 500, versions: 20, nodes: 4 } as const;

/** Writes a store whose originals have a replica on each other node, and lets the product find their families. */
export async function writeFamilies(file: string): Promise<number> {
  const store = await openStore({ url: `file:${file}` });
  const { prisma } = store;
  const [clusterId, clusterIp] = ['cluster1', '10.0.0.1'];
  await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterIp } });
  const nodes = Array.from({ length: families.nodes }, (_, place) => `pve${place + 1}`);
  await prisma.node.createMany({
    data: nodes.map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
  const originals = Array.from({ length: families.count * families.versions }, (_, place) => ({
    clusterId,
    clusterIp,
    vmid: 1000 + place,
    name: `family-${place % families.count}-1.${Math.floor(place / families.count)}`,
    node: nodes[place % nodes.length] ?? '',
  }));
  for (let start = 0; start < originals.length; start += 1000)
    await prisma.template.createMany({ data: originals.slice(start, start + 1000) });
  const replicas = originals.flatMap((original) =>
    nodes
      .filter((node) => node !== original.node)
      .map((node, place) => ({
        ...original,
        node,
        vmid: original.vmid + (place + 1) * 100_000,
        isReplica: true,
        sourceVmid: original.vmid,
      })),
  );
  for (let start = 0; start < replicas.length; start += 1000)
    await prisma.template.createMany({ data: replicas.slice(start, start + 1000) });
  const configured = Array.from({ length: families.count }, (_, place) => ({
    name: `family-${place}`,
    originals: { names: [`family-${place}-*`] },
    version: { pattern: `family-${place}-(?<version>.+)` },
  }));
  await recordConfiguredFamilies({ store, clock: systemClock }, { families: configured });
  await store.close();
  return originals.length;
}
