import type { World } from '../../../src/simulator/world/schema.ts';
import type { RecordedRequest } from './line-formats.ts';
import type { Series } from './recording.ts';

/** IDs of the resources that a series creates. */
export interface CreatedResources {
  readonly guests: ReadonlySet<string>;
  readonly users: ReadonlySet<string>;
  readonly tokens: ReadonlySet<string>;
  readonly roles: ReadonlySet<string>;
  readonly pools: ReadonlySet<string>;
  /** Guests that the series uses without creating them first. */
  readonly others: ReadonlySet<string>;
}

/** Finds the resources that the successful requests of a series create. */
export function findCreatedResources(series: Series): CreatedResources {
  const created = {
    guests: new Set<string>(),
    users: new Set<string>(),
    tokens: new Set<string>(),
    roles: new Set<string>(),
    pools: new Set<string>(),
  };
  const others = new Set<string>();
  for (const { request, response } of series.exchanges) {
    if (response.status !== 200) continue;
    const path = request.path.replace(/^\/api2\/\w+/, '').replace(/\?.*/, '');
    const used = /\/qemu\/(\d+)/.exec(path)?.[1];
    if (used !== undefined && !created.guests.has(used)) others.add(used);
    if (request.method !== 'POST') continue;
    const guest = /\/qemu(?:\/\d+\/clone)?$/.test(path) ? readParameter(request, 'newid|vmid') : undefined;
    if (guest !== undefined && !others.has(guest)) created.guests.add(guest);
    if (path === '/access/users') add(created.users, readParameter(request, 'userid'));
    if (path === '/access/roles') add(created.roles, readParameter(request, 'roleid'));
    if (path === '/pools') add(created.pools, readParameter(request, 'poolid'));
    const [, user, token] = /^\/access\/users\/([^/]+)\/token\/([^/]+)$/.exec(path) ?? [];
    if (user !== undefined && token !== undefined) created.tokens.add(`${decodeURIComponent(user)}!${token}`);
  }
  return { ...created, others };
}

/** Returns the world without the resources that a series creates. */
export function removeCreatedResources(world: World, created: CreatedResources): World {
  const clusters = world.clusters.map((cluster) => ({
    ...cluster,
    guests: cluster.guests.filter((guest) => !created.guests.has(String(guest.vmid))),
    users: cluster.users.filter((user) => !created.users.has(user.id)),
    tokens: cluster.tokens.filter((token) => !created.tokens.has(`${token.user}!${token.id}`)),
    roles: cluster.roles.filter((role) => !created.roles.has(role.id)),
    acl: cluster.acl.filter((entry) => !created.roles.has(entry.role) && !created.users.has(entry.id)),
    pools: cluster.pools.filter((pool) => !created.pools.has(pool.id)),
  }));
  return { clusters };
}

function add(names: Set<string>, name: string | undefined): void {
  if (name !== undefined) names.add(name);
}

/** Reads a parameter from a form or JSON body. `name` may list alternatives as `a|b`. */
function readParameter({ body }: RecordedRequest, name: string): string | undefined {
  const value = new RegExp(`(?:^|&|")(?:${name})(?:=|"\\s*:\\s*"?)([^&",}]+)`).exec(body ?? '')?.[1];
  return value === undefined ? undefined : decodeURIComponent(value.trim());
}
