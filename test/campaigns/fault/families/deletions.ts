import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { SimulatorRequest } from '../../../../src/simulator/http/message.ts';
import type { ClusterState } from '../../../../src/simulator/state.ts';
import type { Laboratory } from '../../../features/replication/support/laboratory.ts';
import type { Ledger } from './ledger.ts';
import { family } from './world.ts';

const day = 24 * 60 * 60 * 1000;

/** A guest that the product has asked Proxmox to delete. */
export interface Deletion {
  readonly clusterId: string;
  readonly vmid: number;
}

/** Reads what a request deletes; undefined when it deletes no guest. */
export function readDeletion({ method, path, cluster }: SimulatorRequest): Deletion | undefined {
  const [, vmid] = /\/qemu\/(\d+)(?:\?|$)/.exec(path) ?? [];
  return method === 'DELETE' && vmid !== undefined && cluster !== undefined
    ? { clusterId: cluster, vmid: Number(vmid) }
    : undefined;
}

/**
 * Whether an original may go, by what people know and not by the product's rules: no channel points to its version, newer
 * ones have been there for the days of grace, and nothing was made of it that is still there.
 */
export async function isRemovable(
  { clusterId, vmid }: Deletion,
  { store, simulator, clock }: Laboratory,
  ledger: Ledger,
): Promise<boolean> {
  const version = ledger.builds.find((one) => one.clusterId === clusterId && one.vmid === vmid)?.version;
  const cluster = simulator.state().clusters.find(({ id }) => id === clusterId);
  if (version === undefined || !cluster) return false;
  const channels = await store.prisma.familyChannel.count({ where: { version: { name: version } } });
  const latest = clock.now() - family.graceDays * day;
  // A revoked version is given up at once.
  if (ledger.unwanted.has(version) && Date.parse(version) <= latest)
    return channels === 0 && !isUsed(cluster, vmid);
  const newer = [...new Set(ledger.builds.map((one) => one.version))].filter((one) => one > version);
  const usable = newer.filter((one) => !ledger.unwanted.has(one));
  // What was revoked since may have been what it gave way to.
  const old = newer.filter((one) => Date.parse(one) <= latest);
  const isRetired = [usable, old].every(({ length }) => length >= family.keep.versions);
  return channels === 0 && isRetired && !isUsed(cluster, vmid);
}

function isUsed({ guests }: ClusterState, vmid: number): boolean {
  return guests.some(
    (guest) =>
      parseMarker(guest.config['description'], guest.vmid)?.source === vmid ||
      Object.values(guest.config).some((value) => value.includes(`base-${vmid}-disk-0.qcow2/`)),
  );
}
