import { fingerprintGeneration } from '../../inventory/lineage/generation.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions } from '../../proxmox/endpoints/access.ts';
import { listReplicationJobs } from '../../proxmox/endpoints/cluster.ts';
import { getGuestStatus } from '../../proxmox/endpoints/guests.ts';
import { listNodeTasks, type TaskRow } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import type { PresentGuest } from '../inspection.ts';
import type { RetiredOriginal } from '../step-state.ts';
import { findClonesOfOriginal, findLinkedClones } from './linked-clones.ts';

export interface RemovalCheck {
  client: ProxmoxClient;
  guest: PresentGuest;
  /** It may be stopped when it runs. */
  stop: boolean;
  /** It was never finished: a protection on it was inherited from its source, nobody meant it. */
  halfMade?: boolean;
  /** Linked clones do not count: the caller sees to them. */
  ignoreClones?: boolean;
  /** What hangs on it, where the caller has looked. */
  clones?: readonly number[];
  signal?: AbortSignal;
}

/** Looks for what would keep a guest from being removed; changes nothing. Undefined: it can be removed now. */
export async function checkRemoval(search: RemovalCheck): Promise<DeletionBlocker | undefined> {
  return findDeletionBlocker(await readFacts(search));
}

async function readFacts(search: RemovalCheck): Promise<RemovalFacts> {
  const { client, guest, stop, halfMade = false, ignoreClones = false, signal } = search;
  const { address, config } = guest;
  const [{ status, haManaged }, jobs, clones, lock] = await Promise.all([
    getGuestStatus(client, address, { signal }),
    listJobs(search),
    search.clones ?? (config.template && !ignoreClones ? findLinkedClones({ client, signal }, address) : []),
    readLock(search),
  ]);
  const running = status === 'running';
  const needed = ['VM.Allocate', ...(running && stop ? ['VM.PowerMgmt'] : [])];
  const unprotect = halfMade && config.protection ? ['VM.Config.Options'] : [];
  return {
    address,
    isProtected: config.protection && !halfMade,
    haManaged,
    jobs,
    clones,
    running,
    stop,
    missingPrivileges: await findMissingPrivileges(search, [...needed, ...unprotect]),
    lock,
  };
}

/** What Proxmox itself will check, asked beforehand: a guest that was stopped in vain is down for nothing. */
async function findMissingPrivileges(
  { client, guest, signal }: RemovalCheck,
  needed: readonly string[],
): Promise<string[]> {
  const path = `/vms/${guest.address.vmid}`;
  const held = await ignoreUnsupported(getPermissions(client, { path, signal }));
  if (held === undefined) return [];
  const rights = held[path] ?? {};
  return needed.filter((privilege) => !(privilege in rights));
}

async function listJobs({ client, guest, signal }: RemovalCheck): Promise<string[]> {
  const jobs = (await ignoreUnsupported(listReplicationJobs(client, { signal }))) ?? [];
  return jobs.map(({ id }) => id).filter((id) => id.startsWith(`${guest.address.vmid}-`));
}

async function readLock({ client, guest, signal }: RemovalCheck): Promise<LockFacts | undefined> {
  const { address, config } = guest;
  if (config.lock === undefined) return undefined;
  const tasks = await listNodeTasks(client, address.node, { source: 'active', signal });
  const isHolder = ({ type, id }: TaskRow) => id === String(address.vmid) || isMultiGuestBackup({ type, id });
  return { name: config.lock, held: tasks.some((task) => task.running && isHolder(task)) };
}

/** One task of a backup job locks one guest after the other and names none. */
function isMultiGuestBackup({ type, id }: Pick<TaskRow, 'type' | 'id'>): boolean {
  return type === 'vzdump' && id === undefined;
}

/** What a server does not tell is no obstacle: the removal itself will say. */
async function ignoreUnsupported<Result>(asked: Promise<Result>): Promise<Result | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (isProxmoxError(error, 'FORBIDDEN', 'NOT_IMPLEMENTED', 'PARAMETER', 'PARAMETER_UNSUPPORTED'))
      return undefined;
    throw error;
  }
}

/** Why an original that is to go stays. */
export interface OriginalBlocker {
  code: DeletionBlocker['code'] | 'NOT_OURS' | 'CLONES_UNKNOWN';
  message: string;
}

interface OriginalSearch {
  client: ProxmoxClient;
  guest: PresentGuest;
  original: Pick<RetiredOriginal, 'name' | 'generation'>;
  signal?: AbortSignal;
}

/** Looks for what would keep an original from being removed; changes nothing. Undefined: nothing does. */
export async function checkOriginalRemoval(search: OriginalSearch): Promise<OriginalBlocker | undefined> {
  const { client, guest, original, signal } = search;
  const other = checkOriginalIdentity(guest, original);
  if (other) return other;
  const clones = await findClonesOfOriginal({ client, signal }, guest);
  if (clones) return checkRemoval({ client, signal, guest, stop: false, clones });
  const message = `Original ${guest.address.vmid} stays: nobody can tell whether linked clones hang on it. Remove it yourself.`;
  return { code: 'CLONES_UNKNOWN', message };
}

/** Under its id there must be the very guest that was given up, and it must be an original still. Pure. */
export function checkOriginalIdentity(
  { address, config, marker }: Pick<PresentGuest, 'address' | 'config' | 'marker'>,
  { name, generation }: OriginalSearch['original'],
): (OriginalBlocker & { code: 'NOT_OURS' }) | undefined {
  const isSame =
    config.template &&
    marker === undefined &&
    config.name === name &&
    fingerprintGeneration(address.kind, config) === generation;
  if (isSame) return undefined;
  const message = `Guest ${address.vmid} stays: it is no longer the original ${name} that was to go.`;
  return { code: 'NOT_OURS', message };
}

/** What stands in the way of removing a guest, as words for programs. */
export type DeletionBlockerCode =
  | 'PROTECTED'
  | 'HA_MANAGED'
  | 'REPLICATION_JOB'
  | 'HAS_LINKED_CLONES'
  | 'RUNNING'
  | 'FORBIDDEN'
  | 'LOCKED';

/** Why a guest cannot be removed now, and what would have to be done so that it can. */
export interface DeletionBlocker {
  code: DeletionBlockerCode;
  message: string;
}

/** What decides whether a guest can be removed: read before anything is touched. */
export interface RemovalFacts {
  address: GuestAddress;
  /** Somebody has protected it against removal. */
  isProtected: boolean;
  haManaged: boolean;
  /** Jobs of Proxmox's storage replication. */
  jobs: readonly string[];
  /** Guests that hang on its disks. */
  clones: readonly number[];
  running: boolean;
  /** It may be stopped when it runs. */
  stop: boolean;
  /** Privileges that its removal needs and that the account does not hold. */
  missingPrivileges: readonly string[];
  lock?: LockFacts;
}

export interface LockFacts {
  /** Proxmox's word, for instance `backup`. */
  name: string;
  /** A task runs that will take it off. */
  held: boolean;
}

/**
 * The first thing that stands in the way of a removal. Pure. What a person decided comes first: protection, HA and
 * replication jobs are never taken off, they say that the guest is wanted.
 */
export function findDeletionBlocker(facts: RemovalFacts): DeletionBlocker | undefined {
  return findProtection(facts) ?? findUse(facts) ?? findPrivilegeBlocker(facts) ?? findLock(facts);
}

function findProtection({
  address,
  isProtected,
  haManaged,
  jobs,
}: RemovalFacts): DeletionBlocker | undefined {
  const { vmid, kind, node } = address;
  const [tool, type] = kind === 'qemu' ? ['qm', 'vm'] : ['pct', 'ct'];
  if (isProtected) {
    const message = `Guest ${vmid} on ${node} is protected against removal and stays. To let it go: ${tool} set ${vmid} --protection 0`;
    return { code: 'PROTECTED', message };
  }
  if (haManaged) {
    const message = `Guest ${vmid} on ${node} is managed by HA and stays as it is. To let it go: ha-manager remove ${type}:${vmid}`;
    return { code: 'HA_MANAGED', message };
  }
  if (jobs.length === 0) return undefined;
  const commands = jobs.map((job) => `pvesr delete ${job}`).join(' && ');
  const message = `Guest ${vmid} on ${node} has a replication job and stays as it is. To let it go: ${commands}`;
  return { code: 'REPLICATION_JOB', message };
}

function findUse({ address, clones, running, stop }: RemovalFacts): DeletionBlocker | undefined {
  const { vmid } = address;
  if (clones.length > 0) {
    const message = `Template ${vmid} stays: the linked clones ${clones.join(', ')} hang on it.`;
    return { code: 'HAS_LINKED_CLONES', message };
  }
  if (!running || stop) return undefined;
  return { code: 'RUNNING', message: `Guest ${vmid} is running; it is not removed.` };
}

function findPrivilegeBlocker({
  address,
  missingPrivileges,
  running,
}: RemovalFacts): DeletionBlocker | undefined {
  if (missingPrivileges.length === 0) return undefined;
  const { vmid, node } = address;
  const rights = missingPrivileges.join(' and ');
  const state = running ? ', which runs,' : '';
  const message = `Guest ${vmid} on ${node}${state} stays as it is: the account lacks ${rights} on /vms/${vmid}.`;
  return { code: 'FORBIDDEN', message };
}

/** A lock that no task holds stays for ever: only root takes it off. */
function findLock({ address, lock }: RemovalFacts): DeletionBlocker | undefined {
  if (lock === undefined) return undefined;
  const { vmid, node, kind } = address;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  const advice = lock.held
    ? ''
    : ` No task is seen that would take it off; if there is none, run "${command}" on ${node}.`;
  const message = `Guest ${vmid} on ${node} is locked (${lock.name}) and stays until the lock is off.${advice}`;
  return { code: 'LOCKED', message };
}
