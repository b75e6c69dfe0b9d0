import type { Cause, Reason } from '../../../domain/reason.ts';
import {
  canCloneInPlace,
  canMigrateVolume,
  findConversion,
  findStorageBlockers,
  isLinkedCloneIndependent,
  listDestinations,
  listSpaceUses,
  type CopiedDisk,
  type CopySource,
  type SpaceDemand,
  type StorageMap,
} from '../../../guests/index.ts';
import type { ObservedNode, ObservedStorage } from '../../../inventory/observation.ts';
import type { CloneParameters, CopyMethod, MigrateParameters } from './types.ts';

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
  /**
   * The nodes' Proxmox versions, which decide whether a linked clone can be migrated (see
   * `isLinkedCloneIndependent`).
   */
  nodes?: readonly Pick<ObservedNode, 'name' | 'version'>[];
  /** Whether to allow storages that do not support linked clones. */
  fullCloneOnly: boolean;
}

/** Finds the cheapest way to copy a guest to a node, or returns the reason why it is impossible. */
export function findRoute(request: RouteRequest): RouteResult {
  const { policyStorage, source, nodes = [] } = request;
  const sameNodeRoute = source.node === request.target ? routeInPlace(request) : undefined;
  if (sameNodeRoute) return sameNodeRoute;
  const result =
    policyStorage === undefined
      ? findRouteByNames(request)
      : (checkStorages(request, [policyStorage]) ?? routeToAnyStorage(request));
  if ('reason' in result) return result;
  const { route } = result;
  const canLink =
    route.migrate && route.clone.storage === undefined && isLinkedCloneIndependent(source, nodes);
  return canLink ? { route: { ...route, method: 'LINKED_MIGRATE', temporary: [] } } : result;
}

/** Returns a route as a step stores it. */
export function toRouteOptions({ method, clone, migrate }: CopyRoute) {
  return {
    method,
    cloneTarget: clone.target !== undefined,
    cloneStorage: clone.storage,
    cloneFormat: clone.format,
    migrateStorage: migrate?.targetStorage,
  };
}

/** Finds a route to the source's own node that keeps each disk on its storage, if the policy allows that. */
function routeInPlace(request: RouteRequest): RouteResult | undefined {
  const { source, target, policyStorage, nodes = [] } = request;
  const names = source.disks.map(({ storage }) => storage.name);
  if (names.some((name) => name !== (policyStorage ?? name)) || checkStorages(request, names))
    return undefined;
  const isLinked = isLinkedCloneIndependent(source, nodes);
  const permanent = isLinked ? [] : listSpaceUses(source.disks, { target });
  return { route: { method: isLinked ? 'LINKED_COPY' : 'FULL_CLONE', clone: {}, permanent, temporary: [] } };
}

/**
 * Finds a route when the policy specifies no storage. Prefers target storages that have the same names as the
 * source storages.
 */
function findRouteByNames(request: RouteRequest): RouteResult {
  const { source, target, storages } = request;
  const blocked = checkStorages(
    request,
    source.disks.map(({ storage }) => storage.name),
  );
  if (blocked?.reason.code === 'STORAGE_UNAVAILABLE' || !canCloneInPlace(source))
    return routeToAnyStorage(request, blocked?.reason.cause);
  if (blocked) {
    const fallback = routeToAnyStorage(request);
    return 'route' in fallback ? fallback : blocked;
  }
  if (isFullyShared(request)) return routeToSameStorages(request, 'SHARED_TARGET');
  const canMigrateAll = source.disks.every((disk) =>
    canMigrateDisk(disk, storages.find(target, disk.storage.name)),
  );
  return canMigrateAll ? routeToSameStorages(request, 'LOCAL_MIGRATE') : routeToAnyStorage(request);
}

/**
 * Finds a way to copy a guest to any target storage that the policy allows, avoiding disk conversion if possible.
 *
 * @param cause - Why the preferred storage cannot be used. It is reported if the node has no other.
 */
function routeToAnyStorage(request: RouteRequest, cause?: Cause): RouteResult {
  const { storages, source, target, policyStorage } = request;
  const usable = listDestinations(storages, target, source.kind, policyStorage);
  const results = usable
    .filter(({ name }) => !checkStorages(request, [name]))
    .map((storage) => routeToStorage(request, storage));
  const routes = results.flatMap((result) => ('route' in result ? [result.route] : []));
  const best = routes.find(({ method }) => method !== 'CONVERTING_CLONE') ?? routes[0];
  if (best) return { route: best };
  return (
    results[0] ??
    checkStorages(
      request,
      usable.map(({ name }) => name),
    ) ?? {
      reason: {
        code: 'NO_STORAGE',
        message: `No storage on node ${target} accepts the template's disks`,
        cause,
      },
    }
  );
}

/** Finds a way to copy all disks of a guest to a single target storage. */
function routeToStorage(request: RouteRequest, storage: ObservedStorage): RouteResult {
  const { source, target } = request;
  const permanent = listSpaceUses(source.disks, { target: request.target, storage });
  if (source.node === target) {
    const clone = { storage: storage.name };
    return { route: { method: 'FULL_CLONE', clone, targetStorage: storage.name, permanent, temporary: [] } };
  }
  const onSource = request.storages.find(source.node, storage.name);
  if (storage.shared && onSource?.active && canCloneToTarget(request)) {
    const clone = { target, storage: storage.name };
    return {
      route: { method: 'SHARED_TARGET', clone, targetStorage: storage.name, permanent, temporary: [] },
    };
  }
  const direct = source.disks.every((disk) => canMigrateDisk(disk, storage) && !disk.storage.shared);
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
 * Returns whether a guest can be cloned directly to another node. For a VM, all of its storages must be shared. For
 * a container, only the target storage matters.
 *
 * @see `check_storage_access_clone` in qemu-server, `src/PVE/API2/Qemu.pm`, and `clone_vm` in pve-container,
 *   `src/PVE/API2/LXC.pm`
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
  const permanent = source.disks.flatMap((disk) =>
    listSpaceUses([disk], { target, storage: storages.find(target, disk.storage.name) }),
  );
  if (method === 'SHARED_TARGET') return { route: { method, clone: { target }, permanent, temporary: [] } };
  const temporary = listSpaceUses(
    source.disks.filter(({ storage }) => !storage.shared),
    { target },
  );
  return { route: { method, clone: {}, migrate: { target }, permanent, temporary } };
}

/**
 * Returns whether a disk can be migrated to a storage. Shared disks stay in place, and local disks are transferred
 * without conversion.
 *
 * @see `volume_transfer_formats` in pve-storage, `src/PVE/Storage.pm`
 */
function canMigrateDisk({ storage, format }: CopiedDisk, to: ObservedStorage | undefined): boolean {
  if (!to) return false;
  if (storage.shared && to.shared && storage.name === to.name) return true;
  return canMigrateVolume({ from: storage.type, format, to: to.type });
}

function checkStorages(
  { storages, target, source: { kind }, fullCloneOnly }: RouteRequest,
  names: readonly string[],
): { reason: Reason } | undefined {
  const [blocker] = findStorageBlockers(storages, target, {
    kind,
    storages: names,
    linkedClones: !fullCloneOnly,
  });
  if (!blocker) return undefined;
  const otherwise = blocker.code === 'STORAGE_CANNOT_HOLD_BASES' ? ', or set fullCloneOnly: replicate' : '';
  return {
    reason: { ...blocker, message: `${blocker.message}. Choose another storage in the policy${otherwise}` },
  };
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
