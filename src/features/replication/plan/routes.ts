import {
  acceptsDisks,
  blockedBy,
  canCloneInPlace,
  canMigrateVolume,
  findConversion,
  getStorageKey,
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

/** The clone and migration operations that copy a guest to a node, and the space that they need. */
export interface CopyRoute extends SpaceDemand {
  method: CopyMethod;
  clone: CloneParameters;
  migrate?: MigrateParameters;
  /** The destination storage. If undefined, each disk keeps its source storage name. */
  targetStorage?: string;
}

export type RouteResult = { route: CopyRoute } | { reason: Reason };

export interface RouteRequest {
  source: CopySource;
  target: string;
  /** The storage that the policy specifies for the target node. */
  policyStorage?: string;
  storages: StorageMap;
  /** Whether to allow storages that do not support linked clones. */
  fullCloneOnly: boolean;
}

/** Finds the cheapest way to copy a guest to another node, or returns the reason why it is impossible. */
export function findRoute(request: RouteRequest): RouteResult {
  const { policyStorage, target } = request;
  if (policyStorage === undefined) return findRouteByNames(request);
  const storage = findUsableStorage(request, policyStorage);
  if (!storage) {
    return blockedBy(
      'STORAGE_UNAVAILABLE',
      `Storage ${policyStorage} from the policy is unavailable on node ${target} or does not accept guest disks`,
    );
  }
  return checkLinkedCloneSupport(request, [storage]) ?? routeToStorage(request, storage);
}

/**
 * Finds a route when the policy specifies no storage. Prefers target storages that have the same names as the
 * source storages.
 */
function findRouteByNames(request: RouteRequest): RouteResult {
  const { source, target } = request;
  const same = source.disks.map(({ storage }) => findUsableStorage(request, storage.name));
  if (!same.every((storage) => storage !== undefined)) {
    return routeToAnyStorage(request, `No storage on node ${target} accepts the template's disks`);
  }
  if (!canCloneInPlace(source)) return routeToAnyStorage(request, '');
  const blocked = checkLinkedCloneSupport(request, same);
  if (blocked) {
    const fallback = routeToAnyStorage(request, '');
    return 'route' in fallback ? fallback : blocked;
  }
  if (isFullyShared(request)) return routeToSameStorages(request, 'SHARED_TARGET');
  const moves = source.disks.every((disk, index) => canMove(disk, same[index]));
  return moves ? routeToSameStorages(request, 'LOCAL_MIGRATE') : routeToAnyStorage(request, '');
}

/** Finds a way to copy a guest to any usable target storage, avoiding disk conversion if possible. */
function routeToAnyStorage(request: RouteRequest, message: string): RouteResult {
  const usable = request.storages.usable(request.target, request.source.kind);
  const candidates = usable.filter(({ type }) => supportsLinkedClones(type) || request.fullCloneOnly);
  const results = candidates.map((storage) => routeToStorage(request, storage));
  const routes = results.flatMap((result) => ('route' in result ? [result.route] : []));
  const best = routes.find(({ method }) => method !== 'CONVERTING_CLONE') ?? routes[0];
  if (best) return { route: best };
  return results[0] ?? checkLinkedCloneSupport(request, usable) ?? blockedBy('NO_STORAGE', message);
}

/** Finds a way to copy all disks of a guest to a single target storage. */
function routeToStorage(request: RouteRequest, storage: ObservedStorage): RouteResult {
  const { source, target } = request;
  const permanent = listSpaceUses(source.disks, { target: request.target, storage });
  const onSource = request.storages.find(source.node, storage.name);
  if (storage.shared && onSource?.active && canCloneToTarget(request)) {
    const clone = { target, storage: storage.name };
    return {
      route: { method: 'SHARED_TARGET', clone, targetStorage: storage.name, permanent, temporary: [] },
    };
  }
  const direct = source.disks.every((disk) => canMove(disk, storage) && !disk.storage.shared);
  if (direct && !storage.shared && canCloneInPlace(source)) {
    const migrate = { target, targetStorage: storage.name };
    const temporary = listSpaceUses(source.disks, { target });
    return {
      route: {
        method: 'LOCAL_MIGRATE_STORAGE',
        clone: {},
        migrate,
        targetStorage: storage.name,
        permanent,
        temporary,
      },
    };
  }
  return findConvertingRoute(request, storage);
}

/**
 * Returns whether a guest can be cloned directly to another node. For a VM, all of its storages must be
 * shared. For a container, only the target storage matters.
 */
function canCloneToTarget(request: RouteRequest): boolean {
  return request.source.kind === 'lxc' || isFullyShared(request);
}

function isFullyShared({ source, storages }: RouteRequest): boolean {
  const cds = source.cds.every(({ storage }) => storages.find(source.node, storage)?.shared === true);
  return cds && source.disks.every(({ storage }) => storage.shared);
}

function routeToSameStorages(
  { source, target, storages }: RouteRequest,
  method: 'SHARED_TARGET' | 'LOCAL_MIGRATE',
): RouteResult {
  const permanent = source.disks.flatMap(({ storage, size }) => {
    const onTarget = storages.find(target, storage.name);
    return onTarget
      ? [{ key: getStorageKey(onTarget), bytes: size, from: getStorageKey(storage), target }]
      : [];
  });
  if (method === 'SHARED_TARGET') return { route: { method, clone: { target }, permanent, temporary: [] } };
  const temporary = listSpaceUses(
    source.disks.filter(({ storage }) => !storage.shared),
    { target },
  );
  return { route: { method, clone: {}, migrate: { target }, permanent, temporary } };
}

/**
 * Returns whether a disk can be migrated to a storage. Shared disks stay in place, and local disks are
 * transferred without conversion.
 */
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
  destinations: readonly ObservedStorage[],
): RouteResult | undefined {
  const unsupported = fullCloneOnly
    ? undefined
    : destinations.find(({ type }) => !supportsLinkedClones(type));
  if (!unsupported) return undefined;
  const message = `Storage ${unsupported.name} (${unsupported.type}) does not support linked clones. Choose another storage in the policy, or set fullCloneOnly: replicate`;
  return blockedBy('STORAGE_CANNOT_HOLD_BASES', message);
}

/**
 * Finds a copy route that converts the disks during cloning. If the destination storage is shared, the clone
 * is created there directly.
 */
function findConvertingRoute(
  { source, target, storages }: RouteRequest,
  storage: ObservedStorage,
): RouteResult {
  const candidates = storages
    .usable(source.node, source.kind)
    .filter(({ shared, name }) => (storage.shared ? shared && name === storage.name : !shared));
  const conversion = findConversion(source, candidates, storage);
  if ('reason' in conversion) return conversion;
  const { via, format } = conversion;
  const renamed = via.name !== storage.name;
  const route: CopyRoute = {
    method: 'CONVERTING_CLONE',
    clone: { storage: via.name, format },
    migrate: { target, targetStorage: renamed ? storage.name : undefined },
    targetStorage: storage.name,
    permanent: listSpaceUses(source.disks, { target, storage }),
    temporary: via.shared ? [] : listSpaceUses(source.disks, { target, storage: via }),
  };
  return { route };
}
