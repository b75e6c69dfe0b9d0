import type { Cluster } from './engine/cluster.ts';
import { isTemplate } from './engine/guests.ts';
import { describeGuestName } from './engine/statistics.ts';
import { describeVolume } from './engine/volumes.ts';

/** The simulator's internal state, without the delays and permission filtering of the API. */
export interface SimulatorState {
  readonly clusters: readonly ClusterState[];
}

export type ClusterState = ReturnType<typeof describeCluster>;
export type GuestState = ClusterState['guests'][number];
export type VolumeState = ClusterState['volumes'][number];

export function describeCluster(cluster: Cluster) {
  return {
    id: cluster.id,
    version: cluster.behaviour.version,
    nodes: [...cluster.nodes.keys()].map((name) => ({ name, online: cluster.isUp(name) })),
    usedVmids: [...cluster.usedVmids],
    guests: cluster.guests.list().map((guest) => ({
      vmid: guest.vmid,
      type: guest.type,
      node: guest.node,
      name: describeGuestName(guest),
      template: isTemplate(guest),
      running: guest.running,
      lock: guest.config.get('lock'),
      config: Object.fromEntries(guest.config),
      ...(guest.firewall && { firewall: guest.firewall }),
    })),
    volumes: cluster.volumes.list().map((volume) => ({
      volid: describeVolume(volume),
      node: volume.node,
      vmid: volume.vmid,
      size: volume.size,
      data: volume.data,
      /** `images` or `rootdir` for a guest's volume, and `import`, `iso` or `vztmpl` for a file. */
      content: volume.content,
      image: volume.image,
      /** What a linked clone gets, if that is not the volume's present state. */
      snapshot: volume.snapshot,
      /** Set if the disk, or the disk that it was copied from, was booted with a cloud-init seed. */
      seeded: volume.system?.seeded,
      parent: volume.parent,
    })),
    tasks: [...cluster.tasks.running(), ...cluster.tasks.finished()].map((task) => ({
      upid: task.upid,
      node: task.parts.node,
      type: task.parts.type,
      id: task.parts.id,
      status: task.endedAt === undefined ? ('running' as const) : ('stopped' as const),
      exitStatus: task.endedAt === undefined ? undefined : (task.exitStatus ?? 'unexpected status'),
    })),
    acl: cluster.access.acl,
    counts: { ...cluster.counts },
    bytesMoved: { ...cluster.transfers.moved },
    faults: cluster.faults.list(),
  };
}
