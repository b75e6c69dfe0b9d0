/** Reads from the simulator what a user gets: the templates under a name, their disks, and whether a clone starts. */
import { createSilentWorker } from '../../../src/simulator/engine/tasks.ts';
import { WorkerKilled } from '../../../src/simulator/errors.ts';
import { startGuest } from '../../../src/simulator/guests/power.ts';
import type { Simulator } from '../../../src/simulator/simulator.ts';
import type { ClusterState, GuestState, VolumeState } from '../../../src/simulator/state.ts';
import { buildCluster } from '../../../src/simulator/world/builder.ts';
import { ManualClock } from '../manual-clock.ts';

const diskKey = /^(?:(?:scsi|virtio|sata|mp)\d+|rootfs)$/;

function findDisk(
  { volumes }: ClusterState,
  { node, config }: GuestState,
  key = '',
): VolumeState | undefined {
  const volid = config[key]?.split(',')[0];
  return volumes.find((volume) => volume.volid === volid && (volume.node ?? node) === node);
}

function findFirstDisk(cluster: ClusterState, guest: GuestState): VolumeState | undefined {
  return findDisk(
    cluster,
    guest,
    ['scsi0', 'rootfs', 'scsi1'].find((key) => key in guest.config),
  );
}

/** Returns the image on a guest's first disk, on which the workflows write their label. */
export function readImage(guest: GuestState, cluster: ClusterState): string {
  return findFirstDisk(cluster, guest)?.image ?? 'no disk';
}

/** LVM rounds a volume's size up to this unit. */
const extentBytes = 4 * 2 ** 20;

/**
 * Returns how the disks of a template's linked clone fall short, or undefined if they do not. Disks only grow, so each
 * must be as large as that of any peer. On ZFS, such a clone also misses what has happened since the conversion.
 *
 * @param peers - The templates that are meant to have the same content.
 */
export function describeShortfall(
  cluster: ClusterState,
  template: GuestState,
  peers: readonly GuestState[],
): string | undefined {
  for (const key of Object.keys(template.config).filter((name) => diskKey.test(name))) {
    const volume = findDisk(cluster, template, key);
    if (!volume) continue;
    const { size, image } = volume.snapshot ?? volume;
    const wanted = Math.max(volume.size, ...peers.map((peer) => findDisk(cluster, peer, key)?.size ?? 0));
    if (wanted - size >= extentBytes) return `${size} bytes on ${key} instead of ${wanted}`;
    if (image !== volume.image) return `${image} on ${key} instead of ${volume.image}`;
  }
  return undefined;
}

export function listOnlineNodes({ nodes }: ClusterState): string[] {
  return nodes.flatMap(({ name, online }) => (online ? name : []));
}

/** Lists the templates that have one of the names. Those on a node that is off cannot be cloned. */
export function listHolders(cluster: ClusterState, names: readonly string[]): GuestState[] {
  const online = listOnlineNodes(cluster);
  return cluster.guests.filter(
    ({ template, name, node }) => template && names.includes(name) && online.includes(node),
  );
}

/** Lists what a tool finds by name for a node: the node's own templates, or else those on shared storage. */
export function listSources(cluster: ClusterState, names: readonly string[], node: string): GuestState[] {
  const holders = listHolders(cluster, names);
  const own = holders.filter((guest) => guest.node === node);
  return own.length > 0
    ? own
    : holders.filter((guest) => {
        const disk = findFirstDisk(cluster, guest);
        return disk !== undefined && !disk.node;
      });
}

/** Returns the task log of a clone of a template that fails to start on a node, or undefined if it would start. */
export type StartCheck = (vmid: number, node: string) => Promise<string | undefined>;

/** Runs the simulator's start checks on a private copy of a cluster, so that the test's cluster sees no task. */
export function createStartCheck(simulator: Pick<Simulator, 'snapshot'>, clusterId: string): StartCheck {
  const world = simulator.snapshot().clusters.find(({ id }) => id === clusterId);
  if (!world) throw new Error(`The simulator has no cluster ${clusterId}`);
  const clock = new ManualClock();
  const cluster = buildCluster({ ...world, tasks: [] }, { clock, random: () => 0 });
  return async (vmid, node) => {
    const guest = cluster.guests.list().find((other) => other.vmid === vmid);
    if (!guest) throw new Error(`The cluster ${clusterId} has no guest ${vmid}`);
    guest.config.delete('template');
    const lines: string[] = [];
    const worker = {
      ...createSilentWorker(clock),
      log: (line: string) => void lines.push(line),
      // A start first sleeps once it has passed all checks.
      sleep: () => Promise.reject(new WorkerKilled()),
    };
    try {
      await startGuest({ cluster, worker, node }, { ...guest, node });
    } catch (error) {
      if (!(error instanceof WorkerKilled))
        return [...lines, error instanceof Error ? error.message : String(error)].join('; ');
    }
    return undefined;
  };
}
