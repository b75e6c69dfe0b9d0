import type { WorldAcl } from '../world/schema.ts';
import type { AccessRegistry } from './registry.ts';

/** The authenticated user, and the token ID if an API token was used. */
export interface Identity {
  readonly user: string;
  readonly token?: string;
}

/** Maps each granted privilege to whether it propagates to child paths. */
export type Privileges = ReadonlyMap<string, boolean>;

/** Returns the pool that contains the guest or storage at an ACL path. Members inherit pool privileges. */
export type FindPool = (path: string) => string | undefined;

const noPrivileges: Privileges = new Map();

/** Computes effective privileges. Results are cached until users, roles or ACLs change. */
export class Permissions {
  readonly #access: AccessRegistry;
  readonly #findPool: FindPool;
  readonly #cache = new Map<string, Privileges>();
  #cached = -1;

  constructor(access: AccessRegistry, findPool: FindPool) {
    this.#access = access;
    this.#findPool = findPool;
  }

  find(identity: Identity, path: string): Privileges {
    if (this.#cached !== this.#access.revision) {
      this.#cache.clear();
      this.#cached = this.#access.revision;
    }
    const pool = this.#findPool(path);
    const key = `${identity.user}!${identity.token ?? ''} ${path} ${pool ?? ''}`;
    const found = this.#cache.get(key) ?? this.#compute(identity, path, pool);
    this.#cache.set(key, found);
    return found;
  }

  has(identity: Identity, path: string, privilege: string): boolean {
    return this.find(identity, path).has(privilege);
  }

  #compute(identity: Identity, path: string, pool: string | undefined): Privileges {
    const userPrivileges = this.#computeOne(identity.user, 'user', path, pool);
    if (identity.token === undefined) return userPrivileges;
    const token = this.#access.findToken(identity.user, identity.token);
    if (!token) return noPrivileges;
    if (!token.privsep) return userPrivileges;
    const tokenPrivileges = this.#computeOne(`${identity.user}!${identity.token}`, 'token', path, pool);
    return new Map([...tokenPrivileges].filter(([privilege]) => userPrivileges.has(privilege)));
  }

  #computeOne(id: string, type: 'user' | 'token', path: string, pool: string | undefined): Privileges {
    if (id === 'root@pam') return this.#expand(new Map([['Administrator', true]]));
    const roles = this.#findRoles(id, type, path);
    if (roles.has('NoAccess')) return noPrivileges;
    const privileges = new Map(this.#expand(roles));
    if (pool === undefined) return privileges;
    const poolRoles = this.#findRoles(id, type, `/pool/${pool}`);
    if (poolRoles.has('NoAccess')) return noPrivileges;
    for (const [privilege, propagate] of this.#expand(poolRoles)) privileges.set(privilege, propagate);
    return privileges;
  }

  /** Finds the roles that apply at an ACL path. Entries on deeper paths replace inherited roles. */
  #findRoles(id: string, type: 'user' | 'token', path: string): Map<string, boolean> {
    const parts = path.split('/').filter((part) => part !== '');
    const groups = type === 'user' ? (this.#access.users.get(id)?.groups ?? []) : [];
    let roles = new Map<string, boolean>();
    for (let depth = 0; depth <= parts.length; depth += 1) {
      const level = `/${parts.slice(0, depth).join('/')}`;
      const entries = this.#access.acl.filter(
        (entry) => entry.path === level && (entry.propagate || depth === parts.length),
      );
      const own = entries.filter((entry) => entry.type === type && entry.id === id);
      const groupEntries = entries.filter((entry) => entry.type === 'group' && groups.includes(entry.id));
      const chosen = own.length > 0 ? own : groupEntries;
      if (chosen.length > 0) roles = collectRoles(chosen);
    }
    return roles;
  }

  #expand(roles: ReadonlyMap<string, boolean>): Privileges {
    return new Map(
      [...roles].flatMap(([role, propagate]) =>
        (this.#access.findRole(role) ?? []).map((privilege) => [privilege, propagate] as const),
      ),
    );
  }
}

function collectRoles(entries: readonly WorldAcl[]): Map<string, boolean> {
  if (entries.some((entry) => entry.role === 'NoAccess')) return new Map([['NoAccess', true]]);
  return new Map(entries.map((entry) => [entry.role, entry.propagate]));
}
