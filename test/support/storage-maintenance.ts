import { isCdrom, isCloudinit, listDrives } from '../../src/simulator/engine/drives.ts';
import type { Simulator } from '../../src/simulator/simulator.ts';

/** A test environment, or anything else that has a simulator and can advance its clock. */
interface Simulation {
  readonly simulator: Simulator;
  control(step: Parameters<Simulator['control']>[0]): Promise<unknown>;
}

interface Move {
  /** Defaults to the first cluster. */
  readonly cluster?: string;
  readonly vmid: number;
  readonly storage: string;
  /** Like `--delete`. By default, each source volume becomes `unusedN`. */
  readonly deleteSource?: boolean;
  /** The keys of the drives to move. Defaults to every disk and cloud-init drive on another storage. */
  readonly disks?: readonly string[];
}

/** Moves the disks of a VM or container one after another, and waits for them. Throws if a move fails. */
export async function moveDisks(simulation: Simulation, { disks, ...move }: Move): Promise<void> {
  const { simulator } = simulation;
  const { cluster, vmid, storage } = move;
  const readState = () => requireCluster(simulator.state().clusters, cluster);
  const guest = readState().guests.find((candidate) => candidate.vmid === vmid);
  if (!guest) throw new Error(`Guest ${vmid} does not exist.`);
  const elsewhere = listDrives(new Map(Object.entries(guest.config)))
    .filter((drive) => !isCdrom(drive) || isCloudinit(drive))
    .filter((drive) => !drive.volume.startsWith(`${storage}:`));
  for (const disk of disks ?? elsewhere.map(({ key }) => key)) {
    const { upid = '' } = await simulator.control({ do: 'start-disk-move', ...move, disk });
    await simulation.control({ do: 'wait-task', cluster, upid });
    const status = readState().tasks.find((task) => task.upid === upid)?.exitStatus;
    if (status !== 'OK') throw new Error(`Moving ${disk} of guest ${vmid} failed: ${status}`);
  }
}

/** Removes a storage, like `pvesm remove`. Returns a function that adds it again, without its ACL entries. */
export async function removeStorage(
  { simulator }: Simulation,
  { cluster, storage }: { readonly cluster?: string; readonly storage: string },
): Promise<() => Promise<unknown>> {
  const definition = requireCluster(simulator.snapshot().clusters, cluster).storages?.find(
    ({ id }) => id === storage,
  );
  if (!definition) throw new Error(`Storage ${storage} does not exist.`);
  await simulator.control({ do: 'remove-storage', cluster, storage });
  return () => simulator.control({ do: 'set-storage', cluster, storage: definition });
}

function requireCluster<T extends { id: string }>(clusters: readonly T[], id: string | undefined): T {
  const cluster = clusters.find((candidate) => id === undefined || candidate.id === id);
  if (!cluster) throw new Error(`Cluster ${id} does not exist.`);
  return cluster;
}
