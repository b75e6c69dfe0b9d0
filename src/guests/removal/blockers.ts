import type { Reason } from '../../domain/reason.ts';
import { readRegularName } from '../../inventory/assigned-name.ts';
import { findMissingStorages } from '../../inventory/cluster-facts.ts';
import { fingerprintGeneration } from '../../inventory/lineage/generation.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import { listHaResources, listReplicationJobs } from '../../proxmox/endpoints/cluster.ts';
import { getGuestStatus } from '../../proxmox/endpoints/guests.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { PresentGuest } from '../inspection.ts';
import { hasStaleLock } from '../locks.ts';
import { findClonesOfOriginal, findLinkedClones } from './linked-clones.ts';
import type { RetiredOriginal } from './remove-state.ts';
import type { SharedReads } from './shared-reads.ts';

export interface RemovalCheck {
  client: ProxmoxClient;
  guest: PresentGuest;
  /** Whether a running guest may be stopped. */
  stop: boolean;
  /** Whether the guest was only partially created. If so, its inherited protection flag is ignored. */
  halfMade?: boolean;
  /** Whether to skip the check for linked clones. */
  ignoreClones?: boolean;
  /** VMIDs of the linked clones, if the caller has already found them. */
  clones?: readonly number[];
  reads?: SharedReads;
  signal?: AbortSignal;
}

/** Returns the first reason why a guest cannot be removed now, if any. Modifies nothing. */
export async function checkRemoval(check: RemovalCheck): Promise<Reason<DeletionBlockerCode> | undefined> {
  return findDeletionBlocker(await readFacts(check));
}

async function readFacts(check: RemovalCheck): Promise<RemovalFacts> {
  const { client, guest, stop, halfMade = false, ignoreClones = false, signal } = check;
  const { address, config } = guest;
  const [{ status, haManaged }, haResources = [], jobs, clones, isStale, removedStorages] = await Promise.all(
    [
      getGuestStatus(client, address, { signal }),
      ignoreUnsupported(listHaResources(client, { signal })),
      listJobs(check),
      check.clones ?? (config.template && !ignoreClones ? findLinkedClones(check, guest) : []),
      hasStaleLock(check, guest),
      listRemovedStorages(check),
    ],
  );
  const running = status === 'running';
  const needed = [requiredTo.createGuests, ...(running && stop ? [requiredTo.startGuests] : [])];
  const unprotect = halfMade && config.protection ? [requiredTo.clearProtection] : [];
  return {
    address,
    isProtected: config.protection && !halfMade,
    haManaged: haManaged || haResources.includes(address.vmid),
    jobs,
    removedStorages,
    clones,
    running,
    stop,
    missingPrivileges: await findMissingPrivileges(check, [...needed, ...unprotect]),
    lock: config.lock === undefined ? undefined : { name: config.lock, held: !isStale },
  };
}

/** Returns the privileges that are required to remove the guest but are not granted to the account. */
async function findMissingPrivileges(
  { client, guest, signal }: RemovalCheck,
  needed: readonly string[],
): Promise<string[]> {
  const held = await ignoreUnsupported(readPrivileges(client, [`/vms/${guest.address.vmid}`], signal));
  return needed.filter((privilege) => held?.has(privilege) === false);
}

async function listJobs({ client, guest, signal }: RemovalCheck): Promise<string[]> {
  const jobs = (await ignoreUnsupported(listReplicationJobs(client, { signal }))) ?? [];
  return jobs.map(({ id }) => id).filter((id) => id.startsWith(`${guest.address.vmid}-`));
}

/**
 * Proxmox deletes a VM whose storage was removed, but not a container, even if the volume is an unused one. It fails
 * only after it has deleted the volumes before that one (`destroy_lxc_container` in pve-container).
 */
async function listRemovedStorages({ client, guest, signal }: RemovalCheck): Promise<string[]> {
  if (guest.address.kind !== 'lxc') return [];
  const names = guest.config.disks.flatMap(({ storage }) => storage ?? []);
  return (await ignoreUnsupported(findMissingStorages({ client, signal }, names))) ?? [];
}

/** Awaits a request, and returns undefined if Proxmox denies or does not support it. */
function ignoreUnsupported<Result>(request: Promise<Result>): Promise<Result | undefined> {
  return ignoreProxmoxError(request, 'FORBIDDEN', 'NOT_IMPLEMENTED', 'PARAMETER', 'PARAMETER_UNSUPPORTED');
}

/** The reason why an original template cannot be removed. */
export type OriginalBlockerCode = DeletionBlockerCode | 'NOT_MANAGED' | 'CLONES_UNKNOWN';

interface OriginalRemovalCheck {
  client: ProxmoxClient;
  guest: PresentGuest;
  original: Pick<RetiredOriginal, 'name' | 'generation'>;
  reads?: SharedReads;
  signal?: AbortSignal;
}

/** Returns the first reason why an original cannot be removed now, if any. Modifies nothing. */
export async function checkOriginalRemoval(
  check: OriginalRemovalCheck,
): Promise<Reason<OriginalBlockerCode> | undefined> {
  const { client, guest, original, signal } = check;
  const mismatch = checkOriginalIdentity(guest, original);
  if (mismatch) return mismatch;
  const clones = await findClonesOfOriginal(check, guest);
  if (clones) return checkRemoval({ client, signal, guest, stop: false, clones });
  const message = `Cannot determine whether linked clones depend on original ${guest.address.vmid}. Check for linked clones, then remove the original manually.`;
  return { code: 'CLONES_UNKNOWN', message };
}

/** Returns a reason to block the removal if the guest is no longer the template that was selected for it. */
export function checkOriginalIdentity(
  { address, config, marker }: Pick<PresentGuest, 'address' | 'config' | 'marker'>,
  { name, generation }: OriginalRemovalCheck['original'],
): Reason<'NOT_MANAGED'> | undefined {
  const isSame =
    config.template &&
    marker === undefined &&
    readRegularName(address.vmid, config) === name &&
    fingerprintGeneration(address.kind, config, generation) === generation;
  if (isSame) return undefined;
  const message = `Cannot remove guest ${address.vmid}: its VMID no longer belongs to the original template ${name} that was scheduled for removal.`;
  return { code: 'NOT_MANAGED', message };
}

/** The reason why a guest cannot be removed now. */
export type DeletionBlockerCode =
  | 'PROTECTED'
  | 'HA_MANAGED'
  | 'REPLICATION_JOB'
  | 'STORAGE_REMOVED'
  | 'HAS_LINKED_CLONES'
  | 'RUNNING'
  | 'FORBIDDEN'
  | 'LOCKED';

/** The observed state that determines whether a guest can be removed. */
export interface RemovalFacts {
  address: GuestAddress;
  /** Whether a user has set the protection flag. */
  isProtected: boolean;
  /** Whether the guest is an HA resource, in any state. */
  haManaged: boolean;
  /** IDs of the guest's Proxmox storage replication jobs. */
  jobs: readonly string[];
  /** The storages that Proxmox needs to delete the guest, and that no longer exist. */
  removedStorages: readonly string[];
  /** VMIDs of the guest's linked clones. */
  clones: readonly number[];
  running: boolean;
  /** Whether a running guest may be stopped. */
  stop: boolean;
  missingPrivileges: readonly string[];
  lock?: LockFacts;
}

export interface LockFacts {
  /** The Proxmox lock type, such as `backup`. */
  name: string;
  /** Whether a running task will release the lock. */
  held: boolean;
}

/**
 * Returns the first reason why a guest cannot be removed. The protection flag, HA and replication jobs are
 * checked first and never overridden, because they show that an administrator wants to keep the guest.
 */
export function findDeletionBlocker(facts: RemovalFacts): Reason<DeletionBlockerCode> | undefined {
  return (
    findProtection(facts) ??
    findStorageBlocker(facts) ??
    findUse(facts) ??
    findPrivilegeBlocker(facts) ??
    findLock(facts)
  );
}

function findProtection({
  address,
  isProtected,
  haManaged,
  jobs,
}: RemovalFacts): Reason<DeletionBlockerCode> | undefined {
  const { vmid, kind, node } = address;
  const [tool, type] = kind === 'qemu' ? ['qm', 'vm'] : ['pct', 'ct'];
  if (isProtected) {
    const message = `Guest ${vmid} on ${node} is protected. To allow its removal, run: ${tool} set ${vmid} --protection 0`;
    return { code: 'PROTECTED', message };
  }
  if (haManaged) {
    const message = `Guest ${vmid} on ${node} is an HA resource. To allow its removal, run: ha-manager remove ${type}:${vmid}`;
    return { code: 'HA_MANAGED', message };
  }
  if (jobs.length === 0) return undefined;
  const commands = jobs.map((job) => `pvesr delete ${job}`).join(' && ');
  const message = `Guest ${vmid} on ${node} has a replication job. To allow its removal, run: ${commands}`;
  return { code: 'REPLICATION_JOB', message };
}

function findStorageBlocker({
  address,
  removedStorages,
}: RemovalFacts): Reason<DeletionBlockerCode> | undefined {
  if (removedStorages.length === 0) return undefined;
  const message = `Proxmox cannot delete container ${address.vmid} while it has a volume on a removed storage. To allow its removal, add storage ${removedStorages.join(' and ')} again.`;
  return { code: 'STORAGE_REMOVED', message };
}

function findUse({ address, clones, running, stop }: RemovalFacts): Reason<DeletionBlockerCode> | undefined {
  const { vmid } = address;
  if (clones.length > 0) {
    const message = `Cannot remove template ${vmid} while linked clones depend on it: ${clones.join(', ')}. Delete them, or move their disks to another storage.`;
    return { code: 'HAS_LINKED_CLONES', message };
  }
  if (!running || stop) return undefined;
  return { code: 'RUNNING', message: `Cannot remove guest ${vmid} while it is running. Stop it first.` };
}

function findPrivilegeBlocker({
  address,
  missingPrivileges,
  running,
}: RemovalFacts): Reason<DeletionBlockerCode> | undefined {
  if (missingPrivileges.length === 0) return undefined;
  const { vmid, node } = address;
  const privileges = missingPrivileges.join(' and ');
  const state = running ? ' (running)' : '';
  const message = `Cannot remove guest ${vmid} on ${node}${state}: the Proxmox account does not have ${privileges} on /vms/${vmid}.`;
  return { code: 'FORBIDDEN', message };
}

/**
 * Reports a lock that prevents the guest's removal. Only root can clear a stale lock (`update_vm_api` in
 * qemu-server).
 */
function findLock({ address, lock }: RemovalFacts): Reason<DeletionBlockerCode> | undefined {
  if (lock === undefined) return undefined;
  const { vmid, node, kind } = address;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  const advice = lock.held
    ? ''
    : ` No running task appears to hold the lock. If it is stale, run "${command}" on ${node}.`;
  const message = `Cannot remove guest ${vmid} on ${node} while it is locked (${lock.name}).${advice}`;
  return { code: 'LOCKED', message };
}
