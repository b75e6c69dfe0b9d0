import type { Behaviour } from '../behaviour.ts';
import type { WorldAcl, WorldRole, WorldToken, WorldUser } from '../world/schema.ts';

export interface Token extends WorldToken {
  readonly secret: string;
}

/** The users, tokens, roles, groups and ACL entries of a cluster. Every change increments `revision`. */
export class AccessRegistry {
  readonly users = new Map<string, WorldUser>();
  readonly groups = new Map<string, { readonly id: string; readonly comment?: string | undefined }>();
  readonly #tokens = new Map<string, Token>();
  #builtIn: ReadonlyMap<string, readonly string[]>;
  readonly #roles = new Map<string, readonly string[]>();
  #acl: readonly WorldAcl[] = [];
  #revision = 0;

  constructor(behaviour: Behaviour) {
    this.#builtIn = listBuiltInRoles(behaviour);
    this.users.set('root@pam', { id: 'root@pam', enabled: true, expire: 0, groups: [] });
  }

  /** Replaces the built-in roles with those of another version. */
  upgrade(behaviour: Behaviour): void {
    this.#builtIn = listBuiltInRoles(behaviour);
    this.#revision += 1;
  }

  get revision(): number {
    return this.#revision;
  }

  get acl(): readonly WorldAcl[] {
    return this.#acl;
  }

  setUser(user: WorldUser): void {
    this.#revision += 1;
    this.users.set(user.id, user);
  }

  /** Removes a user together with their tokens and ACL entries. */
  removeUser(id: string): void {
    this.#revision += 1;
    this.users.delete(id);
    for (const token of this.listTokens(id)) this.removeToken(id, token.id);
    this.#acl = this.#acl.filter((entry) => entry.type !== 'user' || entry.id !== id);
  }

  setGroup(id: string, comment?: string): void {
    this.#revision += 1;
    this.groups.set(id, { id, comment });
  }

  setToken(token: Token): void {
    this.#revision += 1;
    this.#tokens.set(`${token.user}!${token.id}`, token);
  }

  findToken(user: string, id: string): Token | undefined {
    return this.#tokens.get(`${user}!${id}`);
  }

  listTokens(user?: string): Token[] {
    return [...this.#tokens.values()].filter((token) => user === undefined || token.user === user);
  }

  removeToken(user: string, id: string): void {
    this.#revision += 1;
    this.#tokens.delete(`${user}!${id}`);
    this.#acl = this.#acl.filter((entry) => entry.type !== 'token' || entry.id !== `${user}!${id}`);
  }

  findRole(id: string): readonly string[] | undefined {
    return this.#builtIn.get(id) ?? this.#roles.get(id);
  }

  isBuiltIn(role: string): boolean {
    return this.#builtIn.has(role);
  }

  listRoles(): WorldRole[] {
    return [...this.#builtIn, ...this.#roles].map(([id, privileges]) => ({
      id,
      privileges: [...privileges],
    }));
  }

  /** Lists the roles that are not built in. */
  listOwnRoles(): WorldRole[] {
    return [...this.#roles].map(([id, privileges]) => ({ id, privileges: [...privileges] }));
  }

  setRole(role: WorldRole): void {
    this.#revision += 1;
    this.#roles.set(role.id, role.privileges);
  }

  removeRole(id: string): void {
    this.#revision += 1;
    this.#roles.delete(id);
    this.#acl = this.#acl.filter((entry) => entry.role !== id);
  }

  setAcl(entry: WorldAcl): void {
    this.removeAcl(entry);
    this.#acl = [...this.#acl, entry];
  }

  removeAcl(entry: Pick<WorldAcl, 'path' | 'type' | 'id' | 'role'>): void {
    this.#revision += 1;
    this.#acl = this.#acl.filter(
      (other) =>
        other.path !== entry.path ||
        other.type !== entry.type ||
        other.id !== entry.id ||
        other.role !== entry.role,
    );
  }

  /** Removes all ACL entries on a path, as Proxmox does when a guest is destroyed. */
  clearPath(path: string): void {
    this.#revision += 1;
    this.#acl = this.#acl.filter((entry) => entry.path !== path);
  }
}

type Level = 'root' | 'admin' | 'user' | 'audit';
type Group = Readonly<Partial<Record<Level, readonly string[]>>>;

/** Groups privileges by area and level. The built-in roles are derived from these groups. */
function listGroups(behaviour: Behaviour): Readonly<Record<string, Group>> {
  const { major } = behaviour;
  return {
    VM: {
      admin: [
        'VM.Allocate',
        'VM.Clone',
        'VM.Config.CPU',
        'VM.Config.Disk',
        'VM.Config.HWType',
        'VM.Config.Memory',
        'VM.Config.Network',
        'VM.Config.Options',
        'VM.Migrate',
        'VM.Snapshot',
        'VM.Snapshot.Rollback',
        ...(major < 9 ? ['VM.Monitor'] : ['VM.GuestAgent.Unrestricted', 'VM.Replicate']),
      ],
      user: [
        'VM.Backup',
        'VM.Config.CDROM',
        'VM.Config.Cloudinit',
        'VM.Console',
        'VM.PowerMgmt',
        ...(major < 9
          ? []
          : ['VM.GuestAgent.FileRead', 'VM.GuestAgent.FileSystemMgmt', 'VM.GuestAgent.FileWrite']),
      ],
      audit: ['VM.Audit', ...(major < 9 ? [] : ['VM.GuestAgent.Audit'])],
    },
    Sys: {
      root: ['Sys.Modify', 'Sys.PowerMgmt', ...(major < 8 ? [] : ['Sys.AccessNetwork'])],
      admin: ['Sys.Console', 'Sys.Incoming', 'Sys.Syslog'],
      audit: ['Sys.Audit'],
    },
    Datastore: {
      admin: ['Datastore.Allocate', 'Datastore.AllocateTemplate'],
      user: ['Datastore.AllocateSpace'],
      audit: ['Datastore.Audit'],
    },
    SDN: { admin: ['SDN.Allocate'], user: major < 8 ? [] : ['SDN.Use'], audit: ['SDN.Audit'] },
    User: { root: ['Realm.Allocate'], admin: ['Group.Allocate', 'Realm.AllocateUser', 'User.Modify'] },
    Pool: { admin: ['Pool.Allocate'], audit: ['Pool.Audit'] },
    ...(major < 8
      ? {}
      : { Mapping: { admin: ['Mapping.Modify'], user: ['Mapping.Use'], audit: ['Mapping.Audit'] } }),
  };
}

/** Lists all privileges that exist in the Proxmox version. */
export function listPrivileges(behaviour: Behaviour): string[] {
  return [
    ...pick(behaviour, () => true, ['root', 'admin', 'user', 'audit']),
    'Permissions.Modify',
  ].toSorted();
}

function listBuiltInRoles(behaviour: Behaviour): Map<string, readonly string[]> {
  const area = (name: string, levels: readonly Level[]): string[] =>
    pick(behaviour, (group) => group === name, levels).toSorted();
  const admin = ['admin', 'user', 'audit'] as const;
  const user = ['user', 'audit'] as const;
  const roles = new Map<string, readonly string[]>([
    ['Administrator', listPrivileges(behaviour)],
    ['NoAccess', []],
    ['PVEAdmin', pick(behaviour, () => true, admin).toSorted()],
    ['PVEAuditor', pick(behaviour, () => true, ['audit']).toSorted()],
    ['PVEDatastoreAdmin', area('Datastore', admin)],
    ['PVEDatastoreUser', area('Datastore', user)],
    ['PVEPoolAdmin', area('Pool', admin)],
    ['PVEPoolUser', area('Pool', user)],
    ['PVESDNAdmin', area('SDN', admin)],
    ['PVESDNUser', area('SDN', user)],
    ['PVESysAdmin', area('Sys', admin)],
    ['PVETemplateUser', ['VM.Audit', 'VM.Clone']],
    ['PVEUserAdmin', area('User', admin)],
    ['PVEVMAdmin', area('VM', admin)],
    ['PVEVMUser', area('VM', user)],
  ]);
  if (behaviour.major >= 8) {
    roles.set('PVEMappingAdmin', area('Mapping', admin));
    roles.set('PVEMappingAuditor', area('Mapping', ['audit']));
    roles.set('PVEMappingUser', area('Mapping', user));
  }
  return roles;
}

function pick(
  behaviour: Behaviour,
  includesGroup: (group: string) => boolean,
  levels: readonly Level[],
): string[] {
  return Object.entries(listGroups(behaviour))
    .filter(([name]) => includesGroup(name))
    .flatMap(([, group]) => levels.flatMap((level) => group[level] ?? []));
}
