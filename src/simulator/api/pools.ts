import type { Pool } from '../engine/cluster.ts';
import { ApiError, serverError } from '../errors.ts';
import type { ApiCall, Handlers } from './call.ts';
import { describeMember, describeStorage } from './resources.ts';

/** Handlers for the pool endpoints, including the legacy `/pools/{poolid}` form. */
export const poolHandlers: Handlers = {
  'GET /pools': listPools,
  'POST /pools': createPool,
  'PUT /pools': updatePool,
  'DELETE /pools': deletePool,
  'GET /pools/{poolid}': (call) => describePool(call, requirePool(call)),
  'PUT /pools/{poolid}': updatePool,
  'DELETE /pools/{poolid}': deletePool,
};

/** Lists the pools that the caller may view. If `poolid` is set, returns that pool without this check. */
function listPools(call: ApiCall): object[] {
  const { cluster, identity, parameters } = call;
  if (parameters.has('poolid')) return [describePool(call, requirePool(call))];
  return [...cluster.pools.values()]
    .filter((pool) => cluster.permissions.has(identity, `/pool/${pool.id}`, 'Pool.Audit'))
    .toSorted((left, right) => (left.id < right.id ? -1 : 1))
    .map(({ id, comment }) => ({ poolid: id, ...(comment === undefined ? {} : { comment }) }));
}

function describePool(call: ApiCall, pool: Pool): object {
  const { id, comment } = pool;
  // The response includes the pool ID since Proxmox VE 8.1.
  const name = call.cluster.behaviourOn(call.node).nestedPools ? { poolid: id } : {};
  return { ...(comment === undefined ? {} : { comment }), ...name, members: listMembers(call, pool) };
}

/** Lists a pool's guests and storages. A storage appears once, even if several nodes use it. */
function listMembers(call: ApiCall, pool: Pool): object[] {
  const { cluster, contacted, parameters } = call;
  const type = parameters.text('type');
  const guests = listPoolGuests(pool)
    .flatMap((vmid) => cluster.guests.get(vmid) ?? [])
    .filter((guest) => type === undefined || guest.type === type)
    .map((guest) => describeMember(call, guest));
  if (type !== undefined && type !== 'storage') return guests;
  const storages = [...pool.storages].toSorted().flatMap((id) => cluster.storages.get(id) ?? []);
  const rows = storages.map((storage) => {
    const { nodes } = storage;
    const isLocal = nodes === undefined || nodes.includes(contacted);
    return describeStorage(call, storage, isLocal ? contacted : (nodes.toSorted()[0] ?? contacted));
  });
  return [...guests, ...rows];
}

/** Lists the pool's VMIDs in lexicographic order. */
function listPoolGuests({ guests }: Pool): number[] {
  return [...guests].toSorted((left, right) => (String(left) < String(right) ? -1 : 1));
}

function createPool(call: ApiCall): null {
  const { cluster, parameters } = call;
  const id = parameters.require('poolid');
  if (cluster.pools.has(id)) throw new ApiError(500, `create pool failed: pool '${id}' already exists`);
  const parent = /^(.*)\/[^/]+$/.exec(id)?.[1];
  if (parent !== undefined && !cluster.pools.has(parent))
    throw serverError(`create pool failed: parent '${parent}' of pool '${id}' does not exist`);
  requireWritable(call);
  cluster.pools.set(id, { id, comment: parameters.text('comment'), guests: new Set(), storages: new Set() });
  return null;
}

function updatePool(call: ApiCall): null {
  const { cluster, parameters } = call;
  const pool = requirePool(call, 'update pools failed: ');
  requireWritable(call);
  const isRemoval = parameters.flag('delete') ?? false;
  if (parameters.has('comment')) pool.comment = parameters.text('comment');
  for (const vmid of parameters.list('vms').map(Number)) {
    const other = cluster.findPool(`/vms/${vmid}`);
    if (isRemoval && other !== pool.id)
      throw serverError(`update pools failed: VM ${vmid} is not a pool member`);
    if (isRemoval) pool.guests.delete(vmid);
    else if (other === pool.id) throw serverError(`update pools failed: VM ${vmid} is already a pool member`);
    else if (other !== undefined && !parameters.flag('allow-move')) {
      throw serverError(
        `update pools failed: VM ${vmid} belongs already to pool '${other}' and 'allow-move' is not set`,
      );
    } else {
      if (other !== undefined) cluster.pools.get(other)?.guests.delete(vmid);
      pool.guests.add(vmid);
    }
  }
  for (const storage of parameters.list('storage')) {
    const isMember = pool.storages.has(storage);
    if (isMember !== isRemoval) {
      const reason = isMember ? 'is already a pool member' : 'is not a pool member';
      throw serverError(`update pools failed: Storage '${storage}' ${reason}`);
    }
    if (isRemoval) pool.storages.delete(storage);
    else pool.storages.add(storage);
  }
  return null;
}

function deletePool(call: ApiCall): null {
  const pool = requirePool(call, 'delete pool failed: ');
  requireWritable(call);
  const { cluster } = call;
  const child = [...cluster.pools.keys()].find((id) => id.startsWith(`${pool.id}/`));
  // Ignore guests that no longer exist.
  const guest = listPoolGuests(pool).find((vmid) => cluster.guests.get(vmid));
  const [storage] = pool.storages;
  if (child !== undefined)
    throw serverError(`delete pool failed: pool '${pool.id}' is not empty (contains pool '${child}')`);
  if (guest !== undefined)
    throw serverError(`delete pool failed: pool '${pool.id}' is not empty (contains VM ${guest})`);
  if (storage !== undefined) {
    throw serverError(`delete pool failed: pool '${pool.id}' is not empty (contains storage '${storage}')`);
  }
  cluster.pools.delete(pool.id);
  return null;
}

/** Returns the requested pool. If it does not exist, throws an error that starts with `prefix`. */
function requirePool({ cluster, parameters }: ApiCall, prefix = ''): Pool {
  const id = parameters.require('poolid');
  const pool = cluster.pools.get(id);
  if (!pool) throw serverError(`${prefix}pool '${id}' does not exist`);
  return pool;
}

function requireWritable({ cluster, node }: ApiCall): void {
  if (!cluster.isQuorate(node)) throw serverError(`cfs-lock 'file-user_cfg' error: no quorum!`);
}
