import type { Cluster, Counts } from './engine/cluster.ts';
import { isTemplate } from './engine/guests.ts';
import { describeGuestName } from './engine/statistics.ts';
import type { BytesMoved } from './engine/transfers.ts';
import { describeVolume } from './engine/volumes.ts';
import type { Fault } from './faults.ts';
import type { WorldAcl } from './world/schema.ts';

/** The simulator's internal state, without the delays and permission filtering of the API. */
export interface SimulatorState {
  readonly clusters: readonly ClusterState[];
}

export interface ClusterState {
  readonly id: string;
  readonly version: string;
  readonly nodes: readonly { readonly name: string; readonly online: boolean }[];
  readonly guests: readonly GuestState[];
  readonly volumes: readonly VolumeState[];
  readonly tasks: readonly TaskState[];
  readonly acl: readonly WorldAcl[];
  readonly counts: Counts;
  readonly bytesMoved: Readonly<Record<string, BytesMoved>>;
  readonly faults: readonly { readonly id: string; readonly fault: Fault }[];
}

export interface GuestState {
  readonly vmid: number;
  readonly type: 'qemu' | 'lxc';
  readonly node: string;
  readonly name: string;
  readonly template: boolean;
  readonly running: boolean;
  readonly lock: string | undefined;
  readonly config: Readonly<Record<string, string>>;
}

export interface VolumeState {
  readonly volid: string;
  readonly node: string | undefined;
  readonly vmid: number | undefined;
  readonly size: number;
  readonly data: number;
  /** `images` or `rootdir` for a guest's volume, and `import`, `iso` or `vztmpl` for a file. */
  readonly content: string;
  readonly image?: string;
  /** Set if the disk, or the disk that it was copied from, was booted with a cloud-init seed. */
  readonly seeded?: 'started' | 'finished';
  readonly parent: string | undefined;
}

export interface TaskState {
  readonly upid: string;
  readonly node: string;
  readonly type: string;
  readonly id: string;
  readonly status: 'running' | 'stopped';
  readonly exitStatus: string | undefined;
}

export function describeCluster(cluster: Cluster): ClusterState {
  return {
    id: cluster.id,
    version: cluster.behaviour.version,
    nodes: [...cluster.nodes.keys()].map((name) => ({ name, online: cluster.isUp(name) })),
    guests: cluster.guests.list().map((guest) => ({
      vmid: guest.vmid,
      type: guest.type,
      node: guest.node,
      name: describeGuestName(guest),
      template: isTemplate(guest),
      running: guest.running,
      lock: guest.config.get('lock'),
      config: Object.fromEntries(guest.config),
    })),
    volumes: cluster.volumes.list().map((volume) => ({
      volid: describeVolume(volume),
      node: volume.node,
      vmid: volume.vmid,
      size: volume.size,
      data: volume.data,
      content: volume.content,
      image: volume.image,
      seeded: volume.system?.seeded,
      parent: volume.parent,
    })),
    tasks: [...cluster.tasks.running(), ...cluster.tasks.finished()].map((task) => ({
      upid: task.upid,
      node: task.parts.node,
      type: task.parts.type,
      id: task.parts.id,
      status: task.endedAt === undefined ? 'running' : 'stopped',
      exitStatus: task.endedAt === undefined ? undefined : (task.exitStatus ?? 'unexpected status'),
    })),
    acl: cluster.access.acl,
    counts: { ...cluster.counts },
    bytesMoved: { ...cluster.transfers.moved },
    faults: cluster.faults.list(),
  };
}
