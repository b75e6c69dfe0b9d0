import { z } from 'zod';
import type { GuestType } from '../engine/guests.ts';
import { parseIdMap } from '../engine/id-map.ts';
import { listBridges } from '../engine/networks.ts';
import { ApiError, parameterError, serverError } from '../errors.ts';
import { requireGuest, requireUnlocked } from '../guests/guest-lock.ts';
import { injectVmidConflict } from '../guests/identity.ts';
import { requirePrivilege } from '../guests/privileges.ts';
import { reserveVmid } from '../guests/vmids.ts';
import { parseRemoteEndpoint, RemoteClient } from '../remote/client.ts';
import { requireIncomingStorage } from '../remote/import.ts';
import { migrateRemotely } from '../remote/migration.ts';
import type { Network } from '../remote/network.ts';
import { Tunnel } from '../remote/tunnel.ts';
import { forkWorker, type ApiCall, type Handlers } from './call.ts';

const statusSchema = z.array(
  z.looseObject({ type: z.string(), name: z.string(), local: z.number().optional() }),
);

/** Creates the handlers for cross-cluster migration. */
export function createRemoteHandlers(network: Network): Handlers {
  const handlersFor = (type: GuestType): Handlers => ({
    [`POST /nodes/{node}/${type}/{vmid}/remote_migrate`]: (call) => migrate(call, network, type),
    [`POST /nodes/{node}/${type}/{vmid}/mtunnel`]: (call) => openTunnel(call, network, type),
  });
  return { ...handlersFor('qemu'), ...handlersFor('lxc') };
}

async function migrate(call: ApiCall, network: Network, type: GuestType): Promise<string> {
  const { cluster, node, parameters } = call;
  cluster.requireQuorum(node);
  const guest = requireGuest(cluster, type, { node, vmid: parameters.requireInteger('vmid') });
  const hasCredentials = guest.config.has('cicustom') || guest.config.has('cipassword');
  if (hasCredentials && cluster.behaviourOn(node).guardsCloudinitTransfer)
    requirePrivilege(cluster, call.identity, `/vms/${guest.vmid}`, 'VM.Config.Cloudinit');
  requireUnlocked(guest);
  const kind = type === 'qemu' ? 'VM' : 'CT';
  const allowsRunning = parameters.flag('online') || (type === 'lxc' && parameters.flag('restart'));
  if (type === 'lxc' && guest.running && !allowsRunning)
    throw serverError(`can't migrate running container without --online or --restart`);
  if (guest.ha !== undefined)
    throw parameterError({ vmid: `cannot remote-migrate ${kind} that is configured for HA` });
  const client = new RemoteClient(
    network,
    cluster,
    parseRemoteEndpoint(parameters.require('target-endpoint')),
  );
  // Without a fingerprint, Proxmox first fetches the target's certificate.
  if (client.endpoint.fingerprint === undefined) await client.connect();
  if (type === 'qemu' && guest.running && !allowsRunning)
    throw serverError(`can't migrate running VM without --online`);
  const storages = parseIdMap(parameters.require('target-storage'), 'target-storage');
  const bridges = parseIdMap(parameters.require('target-bridge'), 'target-bridge');
  if (storages.isIdentity) throw serverError('remote migration requires explicit storage mapping!');
  if (guest.running)
    throw new ApiError(501, 'Remote migration of a running guest is not simulated. Stop the guest first.');
  const limit = parameters.integer('bwlimit');
  const migration = {
    guest,
    client,
    target: await findTarget(client),
    vmid: parameters.integer('target-vmid') ?? guest.vmid,
    storages,
    bridges,
    allowsNewUid: parameters.flag('allow-new-uid') ?? false,
    deletes: parameters.flag('delete') ?? false,
    limit: limit === undefined || limit === 0 ? undefined : limit * 1024,
  };
  const task = { type: type === 'qemu' ? 'qmigrate' : 'vzmigrate', id: guest.vmid };
  return forkWorker(call, task, (work) => migrateRemotely(work, migration));
}

/** Returns the name of the remote node that the client is connected to. */
async function findTarget(client: RemoteClient): Promise<string> {
  const rows = statusSchema.parse(await client.call('GET', '/cluster/status'));
  const local = rows.find((row) => row.type === 'node' && row.local === 1);
  if (!local) throw serverError(`couldn't determine endpoint's node name`);
  return local.name;
}

/** Handles `POST …/mtunnel`: reserves the VMID and starts a worker that receives the incoming guest. */
async function openTunnel(call: ApiCall, network: Network, type: GuestType): Promise<object> {
  const { cluster, identity, node, parameters } = call;
  if (!['localhost', node].includes(parameters.require('node')))
    throw parameterError({ node: `node needs to be 'localhost' or local hostname '${node}'` });
  const vmid = parameters.requireInteger('vmid');
  const guest = { vmid, type, identity };
  for (const storage of parameters.list('storages')) requireIncomingStorage(call, guest, storage);
  for (const bridge of parameters.list('bridges')) {
    if (!listBridges(cluster, node).includes(bridge)) throw serverError(`bridge '${bridge}' does not exist`);
  }
  cluster.requireQuorum(node);
  injectVmidConflict(cluster, vmid, node);
  reserve(call, vmid, type);
  const tunnel = new Tunnel(guest);
  const task = { type: type === 'qemu' ? 'qmtunnel' : 'vzmtunnel', id: vmid };
  const upid = await forkWorker(call, task, (work) => tunnel.run(work));
  network.tunnels.set(upid, tunnel);
  void cluster.tasks.find(upid)?.ended.then(() => network.tunnels.delete(upid));
  const socket = type === 'qemu' ? `/run/qemu-server/${vmid}.mtunnel` : `/run/pve/ct-${vmid}.mtunnel`;
  return { upid, socket, ticket: `PVETUNNEL:${cluster.randomHex(40)}` };
}

/** Reserves a VMID for an incoming guest by creating an empty, locked configuration. */
function reserve({ cluster, node }: ApiCall, vmid: number, type: GuestType): void {
  const prefix = `unable to create empty ${type === 'qemu' ? 'VM' : 'CT'} config`;
  const refuse = (reason: string) => parameterError({ vmid: `${prefix} - ${reason}\n` });
  reserveVmid(cluster, { vmid, type, node }, { refuse });
}
