/** Labels on the simulator's disks, which only its control interface can reach. */
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import type { Labels } from './lab.ts';

/** The part of the simulator's state that holds the labels. */
interface ClusterState {
  readonly guests: readonly { vmid: number; node: string; config: Readonly<Record<string, string>> }[];
  readonly volumes: readonly { volid: string; node?: string | undefined; image?: string | undefined }[];
}

export interface SimulatorControl {
  control(step: ControlStepInput): Promise<unknown>;
  state(): Promise<{ clusters: readonly ClusterState[] }>;
}

const diskKeys = ['rootfs', 'scsi0', 'scsi1'];

async function findFirstDisk(simulator: SimulatorControl, guest: GuestAddress) {
  const { clusters } = await simulator.state();
  const cluster = clusters.find(({ guests }) => guests.some(({ node }) => node === guest.node));
  const found = cluster?.guests.find(({ vmid, node }) => vmid === guest.vmid && node === guest.node);
  const key = diskKeys.find((option) => found?.config[option] !== undefined) ?? '';
  const [id] = found?.config[key]?.split(',') ?? [];
  // A volume on shared storage has no node.
  const volume = cluster?.volumes.find(({ volid, node = guest.node }) => volid === id && node === guest.node);
  if (!volume) throw new Error(`Guest ${guest.vmid} has no disk on ${guest.node}`);
  return { key, volume };
}

/** Accesses the simulator's disks. Only those of the first cluster can be written. */
export function createSimulatedLabels(simulator: SimulatorControl): Labels {
  return {
    writeLabel: async (guest, image) => {
      const { key } = await findFirstDisk(simulator, guest);
      await simulator.control({ do: 'write-data', vmid: guest.vmid, disk: key, image });
    },
    readLabel: async (guest) => (await findFirstDisk(simulator, guest)).volume.image ?? '',
  };
}
