import {
  acceptsDisks,
  blockedBy,
  canMigrateVolume,
  getStorageKey,
  isFileStorage,
  listSpaceUses,
  supportsLinkedClones,
  type CopiedDisk,
  type CopySource,
  type Reason,
  type SpaceDemand,
  type StorageMap,
} from '../../../guests/index.ts';
import type { ObservedStorage } from '../../../inventory/observation.ts';
import type { CloneParameters, MigrateParameters, CopyMethod } from './types.ts';

/** A way from one guest to one node that the storages allow. */
export interface CopyRoute extends SpaceDemand {
  way: CopyMethod;
  clone: CloneParameters;
  migrate?: MigrateParameters;
  /** Where the disks will lie; undefined when they keep the names of their storages. */
  targetStorage?: string;
}

/** A route, or why there is none. */
export type RouteResult = { route: CopyRoute } | { reason: Reason };

export interface RouteRequest {
  source: CopySource;
  target: string;
  /** The storage the policy names for the target node. */
  wanted?: string;
  storages: StorageMap;
  /** Also storage on which no linked clones are possible. */
  fullCloneOnly: boolean;
}

/** The cheapest way from a guest to another node that the storages allow, or the reason why there is none. */
export function findRoute(request: RouteRequest): RouteResult {
  const { wanted, target } = request;
  if (wanted === undefined) return findRouteByNames(request);
  const storage = findUsableStorage(request, wanted);
  if (!storage) {
    return blockedBy(
      'STORAGE_UNAVAILABLE',
      `Storage ${wanted}, which the policy names, takes no disks on node ${target} now`,
    );
  }
  return checkLinkedCloneSupport(request, [storage]) ?? routeToStorage(request, storage);
}

/** Without a word of the policy, disks go to storages of the same names where the target has them. */
function findRouteByNames(request: RouteRequest): RouteResult {
  const { source, target } = request;
  const same = source.disks.map(({ storage }) => findUsableStorage(request, storage.name));
  if (!same.every((storage) => storage !== undefined)) {
    return routeToAnyStorage(request, `No storage on node ${target} can take the disks of the template`);
  }
  if (!canCloneInPlace(request)) return routeToAnyStorage(request, '');
  const refused = checkLinkedCloneSupport(request, same);
  if (refused) {
    const elsewhere = routeToAnyStorage(request, '');
    return 'route' in elsewhere ? elsewhere : refused;
  }
  if (isFullyShared(request)) return routeToSameStorages(request, 'SHARED_TARGET');
  const moves = source.disks.every((disk, index) => canMove(disk, same[index]));
  return moves ? routeToSameStorages(request, 'LOCAL_MIGRATE') : routeToAnyStorage(request, '');
}

/** The target lacks a name: the roomiest storage that a way leads to. */
function routeToAnyStorage(request: RouteRequest, message: string): RouteResult {
  const usable = request.storages.usable(request.target, request.source.kind);
  const candidates = usable.filter(({ type }) => supportsLinkedClones(type) || request.fullCloneOnly);
  const results = candidates.map((storage) => routeToStorage(request, storage));
  const routes = results.flatMap((result) => ('route' in result ? [result.route] : []));
  const best = routes.find(({ way }) => way !== 'CONVERTING_CLONE') ?? routes[0];
  if (best) return { route: best };
  return results[0] ?? checkLinkedCloneSupport(request, usable) ?? blockedBy('NO_STORAGE', message);
}

/** All disks to one storage of the target. */
function routeToStorage(request: RouteRequest, storage: ObservedStorage): RouteResult {
  const { source, target } = request;
  const permanent = listSpaceUses(source.disks, { target: request.target, storage });
  const near = request.storages.find(source.node, storage.name);
  if (storage.shared && near?.active && canCloneToTarget(request)) {
    const clone = { target, storage: storage.name };
    return { route: { way: 'SHARED_TARGET', clone, targetStorage: storage.name, permanent, temporary: [] } };
  }
  const direct = source.disks.every((disk) => canMove(disk, storage) && !disk.storage.shared);
  if (direct && !storage.shared && canCloneInPlace(request)) {
    const migrate = { target, targetStorage: storage.name };
    const temporary = listSpaceUses(source.disks, { target });
    return {
      route: {
        way: 'LOCAL_MIGRATE_STORAGE',
        clone: {},
        migrate,
        targetStorage: storage.name,
        permanent,
        temporary,
      },
    };
  }
  return findConvertingRoute({ source, target, storage, storages: request.storages });
}

/** Whether a clone that names no storage is accepted: the template's own must be meant for disks, too. */
function canCloneInPlace({ source }: RouteRequest): boolean {
  return source.disks.every(({ storage }) => acceptsDisks(storage, source.kind));
}

/** A clone may be handed to another node when every storage of the source is shared; a container's target alone counts. */
function canCloneToTarget(request: RouteRequest): boolean {
  return request.source.kind === 'lxc' || isFullyShared(request);
}

function isFullyShared({ source, storages }: RouteRequest): boolean {
  const cds = source.cds.every(({ storage }) => storages.find(source.node, storage)?.shared === true);
  return cds && source.disks.every(({ storage }) => storage.shared);
}

function routeToSameStorages(
  { source, target, storages }: RouteRequest,
  way: 'SHARED_TARGET' | 'LOCAL_MIGRATE',
): RouteResult {
  const permanent = source.disks.flatMap(({ storage, size }) => {
    const there = storages.find(target, storage.name);
    return there ? [{ key: getStorageKey(there), bytes: size, from: getStorageKey(storage), target }] : [];
  });
  if (way === 'SHARED_TARGET') return { route: { way, clone: { target }, permanent, temporary: [] } };
  const temporary = listSpaceUses(
    source.disks.filter(({ storage }) => !storage.shared),
    { target },
  );
  return { route: { way, clone: {}, migrate: { target }, permanent, temporary } };
}

/** A shared disk does not move at all; a local one is carried as it is. */
function canMove({ storage, format }: CopiedDisk, to: ObservedStorage | undefined): boolean {
  if (!to) return false;
  if (storage.shared && to.shared && storage.name === to.name) return true;
  return canMigrateVolume({ from: storage.type, format, to: to.type });
}

function findUsableStorage(
  { storages, target, source }: RouteRequest,
  name: string,
): ObservedStorage | undefined {
  const storage = storages.find(target, name);
  return storage && acceptsDisks(storage, source.kind) ? storage : undefined;
}

function checkLinkedCloneSupport(
  { fullCloneOnly }: RouteRequest,
  finals: readonly ObservedStorage[],
): RouteResult | undefined {
  const unfit = fullCloneOnly ? undefined : finals.find(({ type }) => !supportsLinkedClones(type));
  if (!unfit) return undefined;
  const message = `Storage ${unfit.name} (${unfit.type}) cannot hold the bases of linked clones; name another one in the policy's storage, or set fullCloneOnly`;
  return blockedBy('STORAGE_CANNOT_HOLD_BASES', message);
}

export interface ConvertingRequest {
  source: CopySource;
  target: string;
  /** Where the disks are to lie in the end. */
  storage: ObservedStorage;
  storages: StorageMap;
}

/**
 * A full clone converts anything to anything on its own node, a migration nothing: so the copy is cloned to a storage
 * there whose volumes can be carried to the target's. Where the target's storage is shared, that storage is it.
 */
function findConvertingRoute(request: ConvertingRequest): RouteResult {
  const { source, target, storage, storages } = request;
  const ways = storages.usable(source.node, source.kind).filter((one) => canMigrateVia(one, request));
  // A storage of the same name needs no mapping; otherwise the roomiest comes first.
  const via = ways.find(({ name }) => name === storage.name) ?? ways[0];
  if (!via) {
    const message = `Nothing on node ${source.node} converts the template's disks for storage ${storage.name} (${storage.type}) of node ${target}; give both nodes a storage of the same type`;
    return blockedBy('FORMAT_NOT_CONVERTIBLE', message);
  }
  const renamed = via.name !== storage.name;
  const route: CopyRoute = {
    way: 'CONVERTING_CLONE',
    clone: { storage: via.name, format: needsRaw(via, request) ? 'raw' : undefined },
    migrate: { target, targetStorage: renamed ? storage.name : undefined },
    targetStorage: storage.name,
    permanent: listSpaceUses(source.disks, { target, storage }),
    temporary: via.shared ? [] : listSpaceUses(source.disks, { target, storage: via }),
  };
  return { route };
}

function canMigrateVia(via: ObservedStorage, { storage }: ConvertingRequest): boolean {
  if (storage.shared) return via.shared && via.name === storage.name;
  if (via.shared) return false;
  return canMigrateVolume({ from: via.type, format: 'raw', to: storage.type });
}

/** Storages of files keep the source's format unless told otherwise, and then only files can take it. */
function needsRaw(via: ObservedStorage, { storage, source }: ConvertingRequest): boolean {
  const foreign = source.disks.some(({ format }) => format !== 'raw');
  return source.kind === 'qemu' && isFileStorage(via.type) && !isFileStorage(storage.type) && foreign;
}
