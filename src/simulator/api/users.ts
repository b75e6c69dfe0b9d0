import { realmOf } from '../../lib/account.ts';
import type { WorldUser } from '../world.ts';
import { refuse } from '../errors.ts';
import type { ApiCall, Handlers } from './call.ts';
import { listRealms } from './realms.ts';

/** Users of the cluster. */
export const userHandlers: Handlers = {
  'GET /access/users': listUsers,
  'POST /access/users': createUser,
  'GET /access/users/{userid}': getUser,
  'PUT /access/users/{userid}': updateUser,
  'DELETE /access/users/{userid}': deleteUser,
};

function listUsers(call: ApiCall): object[] {
  const { cluster, identity, parameters } = call;
  const seesAll = ['User.Modify', 'Sys.Audit'].some((privilege) =>
    cluster.permissions.has(identity, '/access/groups', privilege),
  );
  const enabled = parameters.flag('enabled');
  return [...cluster.access.users.values()]
    .filter((user) => seesAll || (user.id === identity.user && identity.token === undefined))
    .filter((user) => enabled === undefined || user.enabled === enabled)
    .map((user) => ({
      ...describeUser(user),
      ...(parameters.flag('full') ? describeDetails(call, user) : {}),
    }));
}

function describeUser(user: WorldUser): Record<string, unknown> {
  return { userid: user.id, ...describePerson(user), 'realm-type': describeRealmType(realmOf(user.id)) };
}

/** What is known of a user: in the file the address stands before the comment, so that it is not left out there. */
function describePerson({ enabled, expire, firstname, lastname, email, comment }: WorldUser): object {
  return {
    enable: enabled ? 1 : 0,
    expire,
    ...(firstname ? { firstname } : {}),
    ...(lastname ? { lastname } : {}),
    ...(email || comment ? { email: email ?? '' } : {}),
    ...(comment ? { comment } : {}),
  };
}

function describeDetails({ cluster }: ApiCall, user: WorldUser): object {
  const tokens = cluster.access.listTokens(user.id).map((token) => ({
    tokenid: token.id,
    expire: token.expire,
    privsep: token.privsep ? 1 : 0,
    ...(token.comment === undefined ? {} : { comment: token.comment }),
  }));
  return { groups: user.groups.join(','), tokens };
}

function getUser({ cluster, parameters }: ApiCall): object {
  const user = cluster.access.users.get(parameters.require('userid'));
  if (!user) throw refuse(`no such user ('${parameters.require('userid')}')`);
  const tokens = cluster.access
    .listTokens(user.id)
    .map((token) => [token.id, { expire: token.expire, privsep: token.privsep ? 1 : 0 }] as const);
  return {
    ...describePerson(user),
    groups: user.groups,
    tokens: tokens.length > 0 ? Object.fromEntries(tokens) : null,
  };
}

function createUser(call: ApiCall): null {
  const { cluster, parameters } = call;
  const id = parameters.require('userid');
  if (cluster.access.users.has(id)) throw refuse(`create user failed: user '${id}' already exists`);
  if (parameters.has('password')) requireRealm(call, id);
  cluster.access.setUser(readUser(call, { id, enabled: true, expire: 0, groups: [] }, 'create'));
  return null;
}

function updateUser(call: ApiCall): null {
  const { cluster, parameters } = call;
  const id = parameters.require('userid');
  const user = cluster.access.users.get(id);
  if (!user) throw refuse(`update user failed: no such user ('${id}')`);
  cluster.access.setUser(readUser(call, user, 'update'));
  return null;
}

/** Root itself may remove users that are not there; root comes back at once, without its tokens. */
function deleteUser({ cluster, parameters }: ApiCall): null {
  const id = parameters.require('userid');
  const user = cluster.access.users.get(id);
  cluster.access.removeUser(id);
  if (id === 'root@pam' && user) cluster.access.setUser({ ...user, enabled: true, expire: 0, groups: [] });
  return null;
}

function readUser({ cluster, parameters }: ApiCall, user: WorldUser, what: 'create' | 'update'): WorldUser {
  const missing = parameters.list('groups').find((group) => !cluster.access.groups.has(group));
  if (missing !== undefined) throw refuse(`${what} user failed: no such group '${missing}'`);
  return {
    id: user.id,
    password: parameters.text('password') ?? user.password,
    enabled: parameters.flag('enable') ?? user.enabled,
    expire: parameters.integer('expire') ?? user.expire,
    groups: parameters.has('groups')
      ? [...new Set([...(parameters.flag('append') ? user.groups : []), ...parameters.list('groups')])]
      : user.groups,
    firstname: parameters.text('firstname') ?? user.firstname,
    lastname: parameters.text('lastname') ?? user.lastname,
    email: parameters.text('email') ?? user.email,
    comment: parameters.text('comment') ?? user.comment,
  };
}

function describeRealmType(realm: string): string {
  return realm === 'pam' || realm === 'pve' ? realm : 'openid';
}

function requireRealm({ cluster }: ApiCall, id: string): void {
  const realm = realmOf(id);
  if (!listRealms(cluster.access).includes(realm))
    throw refuse(`create user failed: auth domain '${realm}' does not exist`);
}
