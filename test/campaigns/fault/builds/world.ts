import type { ClusterState, GuestState, VolumeState } from '../../../../src/simulator/state.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import { buildWorld } from '../../../features/replication/support/small-world.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';

export const family = 'debian';

/** Builds cluster `lab` with one unmanaged VM, no templates, and a local storage for staging files. */
export function buildImageWorld(nodes: number): WorldInput {
  const [cluster] = buildWorld({ storage: 'data', nodes, local: 0, shared: 0 }).clusters;
  if (cluster === undefined) throw new Error('The world has no cluster');
  const storages = [
    { id: 'data', type: 'lvmthin' as const, content: ['images'] },
    { id: 'staging', type: 'dir' as const, content: ['import', 'iso'] },
  ];
  const disks = [{ key: 'scsi0', storage: 'data', size: '1G' }];
  const guests = cluster.guests?.map((guest) => ({ ...guest, disks }));
  return { clusters: [{ ...cluster, storages, guests }] };
}

export function readCluster({ simulator }: Pick<TestEnvironment, 'simulator'>): ClusterState {
  const [cluster] = simulator.state().clusters;
  if (cluster === undefined) throw new Error('The world has no cluster');
  return cluster;
}

/** Returns a value that distinguishes guests with the same VMID. A placeholder has none. */
export function identify({ config }: GuestState): string | undefined {
  return config['smbios1'];
}

export function findSystemDisk({ volumes }: ClusterState, guest: GuestState): VolumeState | undefined {
  const disk = guest.config['scsi0']?.split(',')[0];
  return volumes.find(({ volid, node }) => volid === disk && node === guest.node);
}
