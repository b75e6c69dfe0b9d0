/** Reads the power state and IP address of class guests from Proxmox. These values are never stored. */
import { isIP, isIPv4 } from 'node:net';
import { withDeadline, createLimiter } from '../../lib/concurrency.ts';
import { formatEndpoint, type Endpoint } from '../../lib/endpoint.ts';
import { createExpiringCache } from '../../lib/expiring-cache.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { listGuestInterfaces, type GuestInterface } from '../../proxmox/endpoints/guest-network.ts';
import { listGuests } from '../../proxmox/endpoints/guests.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { ClassServiceOptions } from './context.ts';
import { isCreatedGuest, readMachines } from './machines.ts';
import type { MachineRow } from './model.ts';

interface MachineStatus {
  power: 'RUNNING' | 'STOPPED';
  node: string;
  ipAddress?: string;
  /** Why there is no IP address. */
  noAddress?: { reason: string; remedy?: string };
  consoleUrl: string;
}

/** The status of a class's guests by row ID. Guests that are missing or unreachable have no entry. */
export type ClassStatus = ReadonlyMap<number, MachineStatus>;

export interface LocatedMachine {
  address: GuestAddress;
  isRunning: boolean;
}

export interface StatusReader {
  read(classId: number): Promise<ClassStatus>;
  /** Discards the cached status of every class. */
  invalidate(): void;
}

export const noAddress = {
  stopped: { reason: 'VM is off' },
  noAgent: {
    reason: 'No guest agent',
    remedy:
      'A VM reports its IP address once qemu-guest-agent runs in it. Install that package in the template or the teacher VM, and have an administrator enable its QEMU Guest Agent option in Proxmox. For a cloud image, add it to the packages of the family.',
  },
  forbidden: {
    reason: 'Privilege missing',
    remedy: `To read IP addresses, Template Hub's Proxmox account needs ${requiredTo.readAddresses} (VM.Monitor before Proxmox VE 9).`,
  },
  noAnswer: {
    reason: 'No answer',
    remedy: 'If the IP address does not appear after the VM has booted, check that its guest agent runs.',
  },
  unassigned: {
    reason: 'None assigned',
    remedy:
      'If the IP address does not appear after the VM has booted, check its network and the DHCP server.',
  },
} as const;

const cacheMs = 2000;
/** The timeout for status requests. It applies separately to the nodes and to the guest agents. */
const responseLimitMs = 4000;
/**
 * Maximum number of concurrent guest agent requests. Each request occupies one of a node's few API workers.
 */
const agentConcurrency = 3;

/** Creates a reader that shares lookups between callers, so that polling clients cannot overload Proxmox. */
export function createStatusReader(context: ClassServiceOptions): StatusReader {
  const cache = createExpiringCache<ClassStatus>(context.clock, cacheMs);
  return {
    invalidate: () => cache.clear(),
    read: async (classId) => {
      const machines = await readMachines(context.store.prisma, classId);
      cache.purgeStale();
      // The rows are the key, because a run on any server may have created or replaced guests since the last lookup.
      return cache.forceFetch(JSON.stringify(machines), { context: () => readStatus(context, machines) });
    },
  };
}

async function readStatus(
  context: ClassServiceOptions,
  machines: readonly MachineRow[],
): Promise<ClassStatus> {
  const status = new Map<number, MachineStatus>();
  const clusterId = machines.find(({ vmid }) => vmid !== null)?.clusterId;
  const client = clusterId && context.replicator && context.clients.get(clusterId);
  if (!client) return status;
  const cluster = await context.store.prisma.cluster.findUniqueOrThrow({ where: { id: client.clusterId } });
  const located = await locateMachines(context, client, machines);
  const limiter = createLimiter(agentConcurrency);
  await withDeadline(context.clock, responseLimitMs, (signal) =>
    Promise.all(
      [...located].map(async ([id, { address, isRunning }]) => {
        const read = () => listGuestInterfaces(client, address, { signal });
        status.set(id, {
          power: isRunning ? 'RUNNING' : 'STOPPED',
          node: address.node,
          ...(isRunning
            ? await readAddress(address, limiter.run(read, signal), signal)
            : { noAddress: noAddress.stopped }),
          consoleUrl: formatConsoleUrl(cluster, address),
        });
      }),
    ),
  );
  return status;
}

async function readAddress(
  { kind }: GuestAddress,
  request: Promise<GuestInterface[]>,
  deadline: AbortSignal,
): Promise<Pick<MachineStatus, 'ipAddress' | 'noAddress'>> {
  try {
    const ipAddress = chooseAddress(await request);
    return ipAddress === undefined ? { noAddress: noAddress.unassigned } : { ipAddress };
  } catch (error) {
    if (deadline.aborted) return { noAddress: noAddress.noAnswer };
    if (!isProxmoxError(error)) throw error;
    if (error.code === 'FORBIDDEN') return { noAddress: noAddress.forbidden };
    // Proxmox responds with 500 whether the agent is disabled or not running.
    return { noAddress: kind === 'qemu' && error.status === 500 ? noAddress.noAgent : noAddress.noAnswer };
  }
}

/**
 * Finds the current node and power state of each guest, by row ID. Omits guests that are missing or
 * unreachable, and VMIDs that now belong to another guest.
 */
export function locateMachines(
  { store, clock }: ClassServiceOptions,
  client: ProxmoxClient,
  machines: readonly MachineRow[],
): Promise<Map<number, LocatedMachine>> {
  return withDeadline(clock, responseLimitMs, async (signal) => {
    const located = new Map<number, LocatedMachine>();
    const resources = await ifAvailable(listClusterResources(client, { type: 'vm', signal }), signal);
    const hosts = new Map(
      resources?.guests
        .filter(({ vmid }) => machines.some((machine) => machine.vmid === vmid))
        .map(({ kind, node }) => [`${node}/${kind}`, { kind, node }]),
    );
    // The power state in the cluster's resource list lags by up to 10 seconds, so each node is queried.
    const readHost = async (host: Omit<GuestAddress, 'vmid'>) => {
      for (const { vmid, name, status } of await listGuests(client, host, { signal })) {
        const machine = machines.find((row) => row.vmid === vmid);
        if (machine && (machine.name === name || (await isCreatedGuest(store, client, machine, signal))))
          located.set(machine.id, { address: { ...host, vmid }, isRunning: status === 'running' });
      }
    };
    await Promise.all([...hosts.values()].map((host) => ifAvailable(readHost(host), signal)));
    return located;
  });
}

/** Returns the response, or undefined if Proxmox reports an error or the deadline passes. */
export async function ifAvailable<Result>(
  request: Promise<Result>,
  deadline: AbortSignal,
): Promise<Result | undefined> {
  try {
    return await request;
  } catch (error) {
    if (deadline.aborted || isProxmoxError(error)) return undefined;
    throw error;
  }
}

/** Chooses the address to show: IPv4 if possible, and never loopback, link-local or an internal bridge. */
export function chooseAddress(interfaces: readonly GuestInterface[]): string | undefined {
  const addresses = interfaces
    .filter(({ name }) => !/^(docker|br-|virbr|veth|cni|podman)/.test(name))
    .flatMap((item) => item.addresses)
    .filter((address) => isIP(address) !== 0 && !/^(127\.|169\.254\.|::1$|fe80:)/i.test(address));
  return addresses.find((address) => isIPv4(address)) ?? addresses[0];
}

function formatConsoleUrl(endpoint: Endpoint, { kind, node, vmid }: GuestAddress): string {
  const viewer = kind === 'qemu' ? 'console=kvm&novnc=1' : 'console=lxc&xtermjs=1';
  return `https://${formatEndpoint(endpoint)}/?${viewer}&vmid=${vmid}&node=${encodeURIComponent(node)}`;
}
