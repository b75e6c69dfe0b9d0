import { AccessRole } from '../../prisma/types.ts';
import type { AccessScope } from '../store/access-scope.ts';

/** Roles in order of precedence. Each includes the preceding ones, except that TEACHER does not include VIEWER. */
export const roles = [AccessRole.VIEWER, AccessRole.TEACHER, AccessRole.OPERATOR, AccessRole.ADMIN] as const;
export type Role = (typeof roles)[number];

/** The identity and permissions of a client, independent of how it authenticated. */
export interface Caller {
  /** Name shown in logs, such as the token name. */
  readonly name: string;
  readonly role: Role;
  /** IDs of the accessible clusters, or null for all clusters. */
  readonly clusters: readonly string[] | null;
  /** ID of the stored API token, or null for other credentials. */
  readonly tokenId: number | null;
  /** The `sub` claim of a user who signed in with OIDC. */
  readonly subject?: string;
}

/** The identity of a client that authenticates with `API_TOKEN`. */
export const bootstrapAdmin: Caller = { name: 'API_TOKEN', role: 'ADMIN', clusters: null, tokenId: null };

/** The identity of the server's own user and root while authentication is off. */
export const localAdmin: Caller = { name: 'anonymous', role: 'ADMIN', clusters: null, tokenId: null };

/** The identity of a local client whose user is not known, while authentication is off. */
export const localViewer: Caller = { ...localAdmin, role: 'VIEWER' };

/** The command that turns authentication on. The error for a missing token names it. */
export const createTokenCommand = 'template-hub token create <name> --role admin';

/** The identity used by the server itself and by CLI commands that open the database directly. */
export const systemCaller: Caller = { name: 'command line', role: 'ADMIN', clusters: null, tokenId: null };

/** Returns whether the caller has access without credentials, because authentication is off. */
export function isLocalCaller(caller: Caller): boolean {
  return caller === localAdmin || caller === localViewer;
}

/** Returns the caller's name for recording who performed an action, or undefined if authentication is off. */
export function getActorName(caller: Caller): string | undefined {
  return isLocalCaller(caller) ? undefined : caller.name;
}

/**
 * Returns an identity that survives token rotation and changes of the display name. Returns undefined for the
 * built-in administrators, which do not represent one person.
 */
export function getCallerId({ tokenId, subject }: Pick<Caller, 'tokenId' | 'subject'>): string | undefined {
  if (tokenId !== null) return `token:${tokenId}`;
  return subject === undefined ? undefined : `oidc:${subject}`;
}

/** Checks whether the caller is an administrator, or a teacher or operator who owns the resource. */
export function canManage(caller: Caller, { ownerId }: { ownerId: string | null }): boolean {
  return hasRole(caller, ownerId === getCallerId(caller) ? 'TEACHER' : 'ADMIN');
}

/** Checks whether the caller has the required role or one that includes it. */
export function hasRole({ role }: Pick<Caller, 'role'>, needed: Role): boolean {
  return role === 'TEACHER' ? needed === role : roles.indexOf(role) >= roles.indexOf(needed);
}

/** Describes a caller's permissions for error messages, for example `the role VIEWER`. */
export function describeCaller({ role, clusters }: Pick<Caller, 'role' | 'clusters'>): string {
  return clusters === null ? `the role ${role}` : `the role ${role} restricted to specific clusters`;
}

/**
 * Checks whether the caller is an administrator of all clusters. Only such callers may manage global
 * resources, such as tokens.
 */
export function isHubAdmin(caller: Pick<Caller, 'role' | 'clusters'>): boolean {
  return caller.clusters === null && hasRole(caller, 'ADMIN');
}

/** Returns a cache key shared by all callers with the same permissions. */
export function accessScopeKey(caller: Omit<Caller, 'name'>): string {
  const { clusters, ownerId } = getAccessScope(caller);
  return JSON.stringify([caller.role, clusters?.toSorted(), ownerId]);
}

/** The identity used on public routes. It has no access to any cluster. */
export const anonymousCaller: Caller = { name: 'nobody', role: 'VIEWER', clusters: [], tokenId: null };

export function canAccessCluster({ clusters }: Pick<Caller, 'clusters'>, clusterId: string): boolean {
  return clusters === null || clusters.includes(clusterId);
}

/** Returns the clusters, classes and global resources that a caller may read. */
export function getAccessScope(caller: Omit<Caller, 'name'>): AccessScope {
  const ownerId = caller.role === 'TEACHER' ? (getCallerId(caller) ?? 'nobody') : undefined;
  return { clusters: caller.clusters, hub: isHubAdmin(caller), ownerId };
}
