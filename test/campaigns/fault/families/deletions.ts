import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { SimulatorRequest } from '../../../../src/simulator/http/message.ts';
import type { ClusterState } from '../../../../src/simulator/state.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';
import type { Ledger } from './ledger.ts';
import { family, type Build } from './world.ts';

const day = 24 * 60 * 60 * 1000;

/** A guest deletion that Template Hub requested from Proxmox. */
export interface Deletion {
  readonly clusterId: string;
  readonly vmid: number;
}

/** Returns the guest that a request deletes, if any. */
export function readDeletion({ method, path, cluster }: SimulatorRequest): Deletion | undefined {
  const [, vmid] = /\/qemu\/(\d+)(?:\?|$)/.exec(path) ?? [];
  return method === 'DELETE' && vmid !== undefined && cluster !== undefined
    ? { clusterId: cluster, vmid: Number(vmid) }
    : undefined;
}

/**
 * Checks, independently of the retention code, whether an original may be deleted: no channel points to its
 * version, enough newer versions are older than the grace period, and no guest depends on it.
 */
export async function isRemovable(
  { clusterId, vmid }: Deletion,
  { store, simulator, clock }: TestEnvironment,
  ledger: Ledger,
): Promise<boolean> {
  const original = ledger.builds.find((build) => build.clusterId === clusterId && build.vmid === vmid);
  const cluster = simulator.state().clusters.find(({ id }) => id === clusterId);
  if (!original || !cluster) return false;
  const { version } = original;
  const channels = await store.prisma.familyChannel.count({ where: { version: { name: version } } });
  const latest = clock.now() - family.graceDays * day;
  // A revoked version is retired without waiting for newer versions.
  if (ledger.revocationRequested.has(version) && Date.parse(version) <= latest)
    return channels === 0 && !isUsed(cluster, original);
  const newer = [...new Set(ledger.builds.map((build) => build.version))].filter((build) => build > version);
  const usable = newer.filter((build) => !ledger.revocationRequested.has(build));
  // A version that is now revoked may have started the grace period.
  const old = newer.filter((build) => Date.parse(build) <= latest);
  const isRetired = [usable, old].every(({ length }) => length >= family.keep.versions);
  return channels === 0 && isRetired && !isUsed(cluster, original);
}

/** Returns whether an original has a copy or a linked clone. A copy of an earlier build with its VMID is neither. */
function isUsed({ guests }: ClusterState, { vmid, stamp }: Build): boolean {
  return guests.some(({ config, vmid: own }) => {
    const isOtherBuild = config['ciuser'] !== undefined && config['ciuser'] !== stamp;
    const isCopy = parseMarker(config['description'], own)?.source === vmid && !isOtherBuild;
    return isCopy || Object.values(config).some((value) => value.includes(`base-${vmid}-disk-0.qcow2/`));
  });
}
