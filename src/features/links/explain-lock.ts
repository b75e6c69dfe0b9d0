import type { ClusterObservation, ObservedGuest } from '../../inventory/observe/observation.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../proxmox/failures/proxmox-error.ts';
import type { Stock } from '../replication/order.ts';
import { lookAt, type Sight } from '../replication/step/look.ts';
import { cloneTypes } from '../replication/step/stub.ts';
import { isBusy, toClone } from './find-clones.ts';

/** Why a guest stays locked; NONE when it is none of ours, or will not; UNKNOWN when the server does not tell. */
export type Explanation = { reason: string } | 'NONE' | 'UNKNOWN';

/** Locks that copies and transfers hold. */
const locks: ReadonlySet<string | undefined> = new Set(['clone', 'create', 'migrate']);

export function hasCopyLock({ lock }: Pick<ObservedGuest, 'lock'>): boolean {
  return locks.has(lock);
}

/** Says why a guest with such a lock keeps it. */
export async function explainLock(stock: Stock, guest: ObservedGuest): Promise<Explanation> {
  try {
    return guest.lock === 'create' ? await explainStub(stock, guest) : await explainClone(stock, guest);
  } catch (error) {
    if (isProxmoxError(error)) return 'UNKNOWN';
    throw error;
  }
}

const tunnels: ReadonlySet<string> = new Set(['qmtunnel', 'vzmtunnel', 'vztunnel']);

/**
 * While a transfer runs its guest is nothing but a lock: no name, no notes, no marker. That a tunnel was the last that was
 * done for its id, beside vain removals, tells it from a guest that somebody makes or restores.
 */
async function explainStub(stock: Stock, guest: ObservedGuest): Promise<Explanation> {
  const { client, signal } = stock;
  const { vmid, node, kind } = guest;
  const tasks = await listNodeTasks(client, node, { source: 'all', vmid, signal });
  const own = tasks.filter(({ id, type }) => id === String(vmid) && !type.endsWith('destroy'));
  const [last] = own.toSorted((a, b) => b.startTime - a.startTime);
  // Clones bear the id of their source, and those of containers begin like this, too. Servers forget old tasks.
  if (last === undefined) return kind === 'lxc' ? explainClone(stock, guest) : 'UNKNOWN';
  if (!tunnels.has(last.type) || own.some(({ running }) => running)) return 'NONE';
  // Lists lag behind: it may have come meanwhile.
  const sight = await lookAt(client, vmid, signal);
  const isStub = sight.state === 'present' && sight.config.lock === 'create' && sight.marker === undefined;
  return isStub ? { reason: describeLeftover('A transfer from another cluster', guest) } : 'NONE';
}

/** A clone that was not finished, one that was sent and not removed, or a copy that has come and was not unlocked. */
async function explainClone(stock: Stock, guest: ObservedGuest): Promise<Explanation> {
  const { client, signal, observation } = stock;
  const sight = await lookAt(client, guest.vmid, signal);
  if (isBeginning(sight))
    return (await isCloning({ client, signal }, observation))
      ? 'NONE'
      : { reason: describeLeftover('A copy', guest) };
  const clone = toClone(sight);
  if (clone?.config.lock === undefined || (await isBusy({ client, signal }, clone))) return 'NONE';
  const { vmid, node, kind } = guest;
  const command = `${kind === 'qemu' ? 'qm' : 'pct'} unlock ${vmid}`;
  const reason = `A transfer between clusters broke off and left guest ${vmid} on ${node} locked. Only root can take that off: run "${command}" on ${node}; the next pass does the rest.`;
  return { reason };
}

/** A clone that does not say yet whose it is. */
function isBeginning(sight: Sight): boolean {
  if (sight.state !== 'present' || sight.marker !== undefined || sight.config.lock === undefined)
    return false;
  return sight.stub || sight.config.disks.length === 0;
}

/** Whether anything is cloned: the beginning of a clone does not say of what it is one. */
async function isCloning(
  { client, signal }: Pick<Stock, 'client' | 'signal'>,
  { nodes }: ClusterObservation,
): Promise<boolean> {
  const online = nodes.filter(({ state }) => state === 'ONLINE');
  const lists = online.map(({ name }) => listNodeTasks(client, name, { source: 'active', signal }));
  const tasks = (await Promise.all(lists)).flat();
  return tasks.some(({ running, type }) => running && cloneTypes.includes(type));
}

/** What an administrator has to run, and where, to remove what never was a whole guest. Pure. */
function describeLeftover(what: string, { vmid, node, kind }: ObservedGuest): string {
  const tool = kind === 'qemu' ? 'qm' : 'pct';
  const command = `${tool} unlock ${vmid} && ${tool} destroy ${vmid} --purge`;
  return `${what} broke off and left guest ${vmid} on ${node} locked. Only root can remove it: run "${command}" on ${node}, then look for volumes of ${vmid} with "pvesm list".`;
}
