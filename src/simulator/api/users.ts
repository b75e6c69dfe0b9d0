import { getRealm } from '../../domain/account.ts';
import type { AccessRegistry, Token } from '../access/registry.ts';
import { explainViolation, readTokenPolicy } from '../access/token-policy.ts';
import { parameterError, serverError } from '../errors.ts';
import type { WorldUser } from '../world/schema.ts';
import type { ApiCall, Handlers } from './call.ts';

/** Lists the built-in authentication realms and every other realm that has a user. */
export function listRealms({ users }: AccessRegistry): string[] {
  return [...new Set(['pam', 'pve', ...[...users.keys()].map(getRealm)])];
}

export const userHandlers: Handlers = {
  'GET /access/groups': listGroups,
  'POST /access/groups': createGroup,
  'GET /access/users': listUsers,
  'POST /access/users': createUser,
  'GET /access/users/{userid}': getUser,
  'PUT /access/users/{userid}': updateUser,
  'DELETE /access/users/{userid}': deleteUser,
};

function listGroups({ cluster: { access, permissions }, identity }: ApiCall): object[] {
  const privileges = ['User.Modify', 'Sys.Audit', 'Group.Allocate'];
  return [...access.groups.keys()]
    .filter((id) => privileges.some((name) => permissions.has(identity, `/access/groups/${id}`, name)))
    .map((groupid) => {
      const members = [...access.users.values()].filter(({ groups }) => groups.includes(groupid));
      return { groupid, users: members.map(({ id }) => id).join(',') };
    });
}

function createGroup({ cluster: { access }, parameters }: ApiCall): null {
  const id = parameters.require('groupid');
  if (access.groups.has(id)) throw serverError(`create group failed: group '${id}' already exists`);
  access.setGroup(id);
  return null;
}

function listUsers(call: ApiCall): object[] {
  const { cluster, identity, parameters } = call;
  const canViewAll = ['User.Modify', 'Sys.Audit'].some((privilege) =>
    cluster.permissions.has(identity, '/access/groups', privilege),
  );
  const enabled = parameters.flag('enabled');
  return [...cluster.access.users.values()]
    .filter((user) => canViewAll || (user.id === identity.user && identity.token === undefined))
    .filter((user) => enabled === undefined || user.enabled === enabled)
    .map((user) => ({
      ...describeUser(user),
      ...(parameters.flag('full') ? describeDetails(call, user) : {}),
    }));
}

function describeUser(user: WorldUser): Record<string, unknown> {
  return { userid: user.id, ...describePerson(user), 'realm-type': describeRealmType(getRealm(user.id)) };
}

/** Returns a user's profile. As in Proxmox, a user with a comment always has an `email` field. */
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
  const tokens = cluster.access
    .listTokens(user.id)
    .map((token) => ({ tokenid: token.id, ...describeToken(token) }));
  return { groups: user.groups.join(','), tokens };
}

function getUser({ cluster, parameters }: ApiCall): object {
  const user = cluster.access.users.get(parameters.require('userid'));
  if (!user) throw serverError(`no such user ('${parameters.require('userid')}')`);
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
  if (cluster.access.users.has(id)) throw serverError(`create user failed: user '${id}' already exists`);
  if (parameters.has('password')) requireRealm(call, id);
  cluster.access.setUser(readUser(call, { id, enabled: true, expire: 0, groups: [] }, 'create'));
  return null;
}

function updateUser(call: ApiCall): null {
  const { cluster, parameters } = call;
  const id = parameters.require('userid');
  const user = cluster.access.users.get(id);
  if (!user) throw serverError(`update user failed: no such user ('${id}')`);
  cluster.access.setUser(readUser(call, user, 'update'));
  return null;
}

/** Deletes a user if the user exists. `root@pam` is recreated immediately, without API tokens. */
function deleteUser({ cluster, parameters }: ApiCall): null {
  const id = parameters.require('userid');
  const user = cluster.access.users.get(id);
  cluster.access.removeUser(id);
  if (id === 'root@pam' && user) cluster.access.setUser({ ...user, enabled: true, expire: 0, groups: [] });
  return null;
}

function readUser({ cluster, parameters }: ApiCall, user: WorldUser, action: 'create' | 'update'): WorldUser {
  const missing = parameters.list('groups').find((group) => !cluster.access.groups.has(group));
  if (missing !== undefined) throw serverError(`${action} user failed: no such group '${missing}'`);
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
  const realm = getRealm(id);
  if (!listRealms(cluster.access).includes(realm))
    throw serverError(`create user failed: auth domain '${realm}' does not exist`);
}

const tokensPath = '/access/users/{userid}/token';

/** API token handlers. The secret is returned only on creation. */
export const tokenHandlers: Handlers = {
  [`GET ${tokensPath}`]: ({ cluster, parameters }) =>
    cluster.access
      .listTokens(parameters.require('userid'))
      .map((token) => ({ tokenid: token.id, ...describeToken(token) })),
  [`GET ${tokensPath}/{tokenid}`]: (call) => describeToken(requireToken(call)),
  [`POST ${tokensPath}/{tokenid}`]: createToken,
  [`PUT ${tokensPath}/{tokenid}`]: updateToken,
  [`DELETE ${tokensPath}/{tokenid}`]: (call) => {
    const token = requireToken(call);
    call.cluster.access.removeToken(token.user, token.id);
    return null;
  },
};

function describeToken(token: Token): object {
  return {
    expire: token.expire,
    privsep: token.privsep ? 1 : 0,
    ...(token.comment === undefined ? {} : { comment: token.comment }),
  };
}

function requireToken({ cluster, parameters }: ApiCall): Token {
  const [user, id] = [parameters.require('userid'), parameters.require('tokenid')];
  const token = cluster.access.findToken(user, id);
  if (!token) throw serverError(`no such token '${id}' for user '${user}'`);
  return token;
}

function createToken({ cluster, node, parameters }: ApiCall): object {
  const [user, id] = [parameters.require('userid'), parameters.require('tokenid')];
  if (!cluster.access.users.has(user)) throw serverError(`no such user ('${user}')`);
  if (cluster.access.findToken(user, id)) throw parameterError({ tokenid: 'Token already exists.' });
  const secret = cluster.randomUuid();
  const policy = readTokenPolicy(cluster, node);
  const requested = readToken(parameters, { user, id, secret, privsep: true, expire: 0 });
  const token = { ...requested, expire: requested.expire || policy.defaultExpiry };
  const violation = explainViolation(policy, token);
  if (violation !== undefined) throw serverError(`generating token failed: ${violation}`);
  cluster.access.setToken(token);
  // Proxmox echoes numeric parameters as strings.
  const sent = ['comment', 'expire', 'privsep'].filter((name) => parameters.has(name));
  const info = Object.fromEntries(sent.map((name) => [name, parameters.text(name)]));
  const tokenInfo = {
    ...info,
    ...(parameters.has('privsep') ? {} : { privsep: 1 }),
    ...(token.expire !== requested.expire && { expire: token.expire }),
  };
  return { 'full-tokenid': `${user}!${id}`, info: tokenInfo, value: secret };
}

function updateToken(call: ApiCall): object {
  const before = requireToken(call);
  const token = readToken(call.parameters, before);
  const violation = explainViolation(readTokenPolicy(call.cluster, call.node), token, before);
  if (violation !== undefined) throw serverError(`updating token info failed: ${violation}`);
  call.cluster.access.setToken(token);
  return describeToken(token);
}

function readToken(parameters: ApiCall['parameters'], token: Token): Token {
  return {
    ...token,
    privsep: parameters.flag('privsep') ?? token.privsep,
    expire: parameters.integer('expire') ?? token.expire,
    comment: parameters.text('comment') ?? token.comment,
  };
}
