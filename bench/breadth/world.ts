/** Turns a shape into two simulated clusters, and into the clusters file that manages them. */
import { fingerprintGeneration } from '../../src/inventory/lineage/generation.ts';
import { formatMarker } from '../../src/inventory/lineage/marker.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';
import type { SimulatorAddress } from '../../src/simulator/simulator.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { buildTemplate, machine, user } from '../../test/features/replication/support/small-world.ts';
import { builtFamily, edgeCluster, mainCluster, type Original, type Shape } from './shape.ts';

type Cluster = WorldInput['clusters'][number];
type Guest = NonNullable<Cluster['guests']>[number];

const gibibyte = 1024 ** 3;
/** The disks are small, so that copies take no time. */
const disk = { storage: 'data', size: gibibyte / 8, bytes: gibibyte / 16 };
const secret = '00000000-0000-4000-8000-000000000001';
const token = `${user}!bench=${secret}`;

/** Builds a main cluster in which every original is on every node, and an empty second cluster. */
export function buildWorld({ nodes, originals, clones }: Shape): WorldInput {
  const templates = originals.flatMap((original) =>
    nodes.map((node, index) => buildCopy(original, node, index)),
  );
  const guests = [...templates, ...clones.map(buildClone)];
  return {
    clusters: [buildCluster(mainCluster, nodes, guests), buildCluster(edgeCluster, ['edge1', 'edge2'], [])],
  };
}

/** @param mirror - The URL of the mirror that has the cloud image. */
export function buildClustersFile(
  shape: Shape,
  addresses: readonly SimulatorAddress[],
  mirror: string,
): object {
  return {
    clusters: addresses.map(({ cluster, host, port, fingerprint }) => {
      return { id: cluster, host: `${host}:${port}`, token, fingerprint, replication: { orphans: 'remove' } };
    }),
    links: [
      {
        from: mainCluster,
        to: edgeCluster,
        token,
        templates: { include: { vmids: shape.linked.map(({ vmid }) => vmid) } },
      },
    ],
    families: [
      ...shape.families.map(({ name }) => ({
        name,
        originals: { names: [`${name}-*`] },
        version: { pattern: `${name}-(?<version>.+)` },
      })),
      {
        name: builtFamily,
        source: { image: 'debian-13', cluster: edgeCluster, mirror, diskGiB: 2, bootTest: false },
      },
    ],
  };
}

function buildCluster(id: string, nodes: readonly string[], guests: Guest[]): Cluster {
  return {
    id,
    name: id,
    nodes: nodes.map((name) => ({ name })),
    storages: [
      { id: 'data', type: 'dir', content: ['images'], total: 8000 * gibibyte, bandwidth: 10 * gibibyte },
      { id: 'staging', type: 'dir', content: ['import', 'iso'] },
    ],
    users: [{ id: user }],
    tokens: [{ user, id: 'bench', secret, privsep: false }],
    acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
    guests,
  };
}

/** Returns the original on its own node, and a replica on any other. */
function buildCopy(original: Original, node: string, nodeIndex: number): Guest {
  const source = { ...buildTemplate(original.vmid, original.node, disk), name: original.name };
  if (node === original.node) return source;
  const disks = parseDisks({ scsi0: `data:base-${original.vmid}-disk-0.qcow2,size=${disk.size}` });
  const generation = fingerprintGeneration('qemu', { options: source.config ?? {}, disks });
  const vmid = original.vmid + (nodeIndex + 1) * 1000;
  const replica = buildTemplate(vmid, node, disk);
  const description = formatMarker({
    kind: 'replica',
    vmid,
    source: original.vmid,
    generation,
    token: 'bench',
  });
  return { ...replica, name: `${original.name}-replica`, config: { ...replica.config, description } };
}

function buildClone(original: Original, index: number): Guest {
  const disks = [{ key: 'scsi0', storage: 'data', size: disk.size, base: original.vmid }];
  return { ...machine(5000 + index, original.node), disks };
}
