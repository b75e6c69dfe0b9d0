/** Defines the Proxmox endpoints that the bundled API schema omits, such as user management. */

import { z } from 'zod';
import { checksumAlgorithms } from '../images.ts';
import { haStateSchema } from '../world/schema.ts';
import { define, flag, needs, node, proxied, requiredText, text, unsigned, vmid } from './definitions.ts';
import { listFirewallEndpoints } from './firewall-endpoints.ts';

interface SchemaEndpoint {
  readonly id: string;
  readonly parameters: Readonly<Record<string, unknown>>;
}

const userid = { type: 'string', format: 'pve-userid', maxLength: 64 } as const;
const tokenid = { in: 'path', type: 'string', pattern: '(?:[A-Za-z][A-Za-z0-9.\\-_]+)' } as const;
const volume = {
  node,
  storage: { ...node, format: 'pve-storage-id' },
  volume: { in: 'path', type: 'string' },
};
const all = { user: 'all' };

/** Returns the definitions of the endpoints that are missing from the bundled API schema. */
export function supplement(bundled: readonly SchemaEndpoint[]): readonly unknown[] {
  return [
    ...listUsers(),
    ...listTokens(),
    ...listRoles(),
    createVm(bundled),
    createContainer(bundled),
    ...listDiskEndpoints(bundled),
    define(
      'POST /nodes/{node}/qemu/{vmid}/status/reboot',
      needs('/vms/{vmid}', 'VM.PowerMgmt'),
      { node, vmid: vmid('path'), timeout: unsigned },
      proxied,
    ),
    ...listFileEndpoints(),
    ...listLxcPower(),
    ...listSnapshots(),
    ...listGuestInterfaces(),
    ...listFirewallEndpoints('qemu'),
    ...listFirewallEndpoints('lxc'),
    define('GET /cluster/firewall/groups', all),
    define('GET /cluster/firewall/refs', needs('/', 'Sys.Audit')),
    define(
      'GET /nodes/{node}/qemu/{vmid}/cloudinit/dump',
      needs('/vms/{vmid}', 'VM.Audit'),
      { node, vmid: vmid('path'), type: { in: 'query', type: 'string', enum: ['user', 'network', 'meta'] } },
      proxied,
    ),
    ...listHa(),
    ...listNetworks(),
    defineOptionsUpdate(),
    define('GET /cluster/backup', needs('/', 'Sys.Audit')),
    define(
      'POST /nodes/{node}/vzdump',
      all,
      {
        node,
        vmid: vmid('body'),
        storage: { ...requiredText, format: 'pve-storage-id' },
        remove: flag,
        compress: text,
        mode: text,
        'notes-template': text,
      },
      proxied,
    ),
    define('POST /storage', needs('/storage', 'Datastore.Allocate'), {
      storage: { ...requiredText, format: 'pve-storage-id' },
      type: { ...requiredText, enum: ['dir'] },
      path: requiredText,
      content: text,
    }),
    define('PUT /storage/{storage}', needs('/storage', 'Datastore.Allocate'), {
      storage: volume.storage,
      content: text,
      disable: flag,
      nodes: text,
      preallocation: { ...text, enum: ['off', 'metadata', 'falloc', 'full'] },
      delete: text,
    }),
    define('DELETE /storage/{storage}', needs('/storage', 'Datastore.Allocate'), { storage: volume.storage }),
    define('GET /', all),
    define('GET /access/domains', { user: 'world' }),
    define('GET /nodes/{node}/time', needs('/nodes/{node}', 'Sys.Audit'), { node }, proxied),
    define('GET /nodes/{node}/certificates/info', all, { node }, proxied),
    define('GET /nodes/{node}/capabilities/qemu/machines', all, { node }, proxied),
    define('GET /nodes/{node}/disks/lvmthin', needs('/', 'Sys.Audit'), { node }, proxied),
    define('GET /nodes/{node}/storage/{storage}/content/{volume}', all, volume, {
      ...proxied,
      runsAsRoot: true,
    }),
    ...listRemoteEndpoints(bundled),
  ];
}

const newFlag = { ...flag, versions: ['9.3'] } as const;

/** The parameters that Proxmox VE 9.3 has added, by endpoint. */
export const newParameters: Readonly<Record<string, object>> = {
  'POST /nodes/{node}/qemu': { 'allow-identity-mismatch': newFlag },
  'POST /nodes/{node}/lxc': { 'allow-identity-mismatch': newFlag },
  'POST /nodes/{node}/qemu/{vmid}/remote_migrate': { 'allow-new-uid': newFlag },
  'POST /nodes/{node}/lxc/{vmid}/remote_migrate': { 'allow-new-uid': newFlag },
};

function defineOptionsUpdate(): object {
  return define('PUT /cluster/options', needs('/', 'Sys.Modify'), {
    'next-id': {
      ...text,
      propertyString: { lower: unsigned, upper: unsigned, enforce: newFlag, unique: newFlag },
    },
    'token-policy': {
      ...text,
      versions: ['9.3'],
      propertyString: {
        'require-expiry': flag,
        'require-privilege-separation': flag,
        'max-lifetime': { ...unsigned, minimum: 1 },
        'default-to-max-lifetime': flag,
        'disallow-expiry-extension': flag,
      },
    },
    delete: text,
  });
}

function listUsers(): object[] {
  const path = { userid: { ...userid, in: 'path' } };
  const details = {
    comment: text,
    email: text,
    firstname: text,
    lastname: text,
    groups: { ...text, format: 'pve-groupid-list' },
    keys: text,
    enable: flag,
    expire: unsigned,
  };
  const permission = { check: ['userid-group', ['User.Modify']] };
  const updatePermission = { check: ['userid-group', ['User.Modify'], 'groups_param', 'update'] };
  return [
    define('GET /access/groups', all, {}),
    define('POST /access/groups', needs('/access/groups', 'Group.Allocate'), { groupid: requiredText }),
    define('GET /access/users', all, { enabled: { ...flag, in: 'query' }, full: { ...flag, in: 'query' } }),
    define(
      'POST /access/users',
      {
        check: [
          'and',
          ['userid-param', 'Realm.AllocateUser'],
          ['userid-group', ['User.Modify'], 'groups_param', 'create'],
        ],
      },
      { userid: { ...userid, in: 'body' }, password: { ...text, minLength: 5, maxLength: 64 }, ...details },
    ),
    define('GET /access/users/{userid}', { check: ['userid-group', ['User.Modify', 'Sys.Audit']] }, path),
    define('PUT /access/users/{userid}', updatePermission, {
      ...path,
      append: { ...flag, requires: 'groups' },
      ...details,
    }),
    define('DELETE /access/users/{userid}', permission, path),
  ];
}

function listTokens(): object[] {
  const path = { userid: { ...userid, in: 'path' } };
  const tokenPath = { ...path, tokenid };
  const details = { comment: text, expire: unsigned, privsep: flag };
  const permission = { check: ['or', ['userid-param', 'self'], ['userid-group', ['User.Modify']]] };
  const base = '/access/users/{userid}/token';
  return [
    define(`GET ${base}`, permission, path),
    define(`POST ${base}/{tokenid}`, permission, { ...tokenPath, ...details }),
    define(`PUT ${base}/{tokenid}`, permission, { ...tokenPath, ...details }),
    define(`DELETE ${base}/{tokenid}`, permission, tokenPath),
  ];
}

function listRoles(): object[] {
  const path = { roleid: { in: 'path', type: 'string', format: 'pve-roleid' } };
  const permission = needs('/access', 'Sys.Modify');
  const list = (format: string): object => ({ ...text, format });
  return [
    define('GET /access/roles', all),
    define('GET /access/roles/{roleid}', all, path),
    define('POST /access/roles', permission, {
      roleid: { ...requiredText, format: 'pve-roleid' },
      privs: list('pve-priv-list'),
    }),
    define('PUT /access/roles/{roleid}', permission, {
      ...path,
      privs: list('pve-priv-list'),
      append: { ...flag, requires: 'privs' },
    }),
    define('DELETE /access/roles/{roleid}', permission, path),
    define('GET /access/acl', all),
    define(
      'PUT /access/acl',
      { check: ['perm-modify', '{path}'] },
      {
        path: requiredText,
        roles: { ...requiredText, format: 'pve-roleid-list' },
        users: list('pve-userid-list'),
        groups: list('pve-groupid-list'),
        tokens: list('pve-tokenid-list'),
        propagate: flag,
        delete: flag,
      },
    ),
  ];
}

function createVm(bundled: readonly SchemaEndpoint[]): object {
  const config = bundled.find((endpoint) => endpoint.id === 'POST /nodes/{node}/qemu/{vmid}/config');
  const { delete: _delete, revert: _revert, digest: _digest, ...options } = config?.parameters ?? {};
  return define(
    'POST /nodes/{node}/qemu',
    all,
    {
      ...options,
      node,
      vmid: vmid('body'),
      pool: { ...text, format: 'pve-poolid' },
      storage: { ...text, format: 'pve-storage-id' },
      start: flag,
      archive: { ...text, maxLength: 255 },
      force: { ...flag, requires: 'archive' },
      unique: { ...flag, requires: 'archive' },
      bwlimit: unsigned,
    },
    proxied,
  );
}

function createContainer(bundled: readonly SchemaEndpoint[]): object {
  const config = bundled.find((endpoint) => endpoint.id === 'PUT /nodes/{node}/lxc/{vmid}/config');
  const { delete: _delete, revert: _revert, digest: _digest, ...options } = config?.parameters ?? {};
  const parameters = {
    ...options,
    node,
    vmid: vmid('body'),
    ostemplate: requiredText,
    rootfs: text,
    restore: flag,
    force: flag,
    storage: { ...text, format: 'pve-storage-id' },
  };
  return define('POST /nodes/{node}/lxc', all, parameters, proxied);
}

function listDiskEndpoints(bundled: readonly SchemaEndpoint[]): object[] {
  const template = bundled.find((endpoint) => endpoint.id === 'POST /nodes/{node}/qemu/{vmid}/template');
  const disk = z.looseObject({}).catch({}).parse(template?.parameters['disk']);
  const size = { ...requiredText, pattern: '\\+?\\d+(\\.\\d+)?[KMGT]?' };
  const common = { node, vmid: vmid('path'), digest: { ...text, maxLength: 40 } };
  const endpoint = (id: string, parameters: object) =>
    define(id, needs('/vms/{vmid}', 'VM.Config.Disk'), { ...common, ...parameters }, proxied);
  return [
    endpoint('PUT /nodes/{node}/qemu/{vmid}/resize', {
      disk: { ...disk, in: 'body', optional: false },
      size,
      skiplock: flag,
    }),
    endpoint('PUT /nodes/{node}/lxc/{vmid}/resize', { disk: requiredText, size }),
    endpoint('POST /nodes/{node}/lxc/{vmid}/move_volume', {
      volume: requiredText,
      storage: { ...text, format: 'pve-storage-id' },
      delete: flag,
      bwlimit: unsigned,
    }),
  ];
}

function listFileEndpoints(): object[] {
  const base = 'POST /nodes/{node}/storage/{storage}';
  const store = ['perm', '/storage/{storage}', ['Datastore.AllocateTemplate']];
  const connect = [
    'or',
    ['perm', '/', ['Sys.Audit', 'Sys.Modify']],
    ['perm', '/nodes/{node}', ['Sys.AccessNetwork']],
  ];
  const source = { node, url: { ...requiredText, pattern: 'https?://.*' }, 'verify-certificates': flag };
  const file = {
    node,
    storage: { in: 'path', type: 'string', format: 'pve-storage-id' },
    content: {
      ...requiredText,
      enum: ['iso', 'vztmpl', 'import'],
      was: { '7.4': { enum: ['iso', 'vztmpl'] } },
    },
    filename: { ...requiredText, maxLength: 255 },
    checksum: { ...text, requires: 'checksum-algorithm' },
    'checksum-algorithm': { ...text, enum: checksumAlgorithms, requires: 'checksum' },
  };
  return [
    define('GET /nodes/{node}/query-url-metadata', { check: connect }, source, proxied),
    define(
      `${base}/download-url`,
      { check: ['and', store, connect] },
      { ...file, ...source, compression: text },
      proxied,
    ),
    define(`${base}/upload`, { check: store }, file),
  ];
}

function listLxcPower(): object[] {
  const permission = needs('/vms/{vmid}', 'VM.PowerMgmt');
  const base = 'POST /nodes/{node}/lxc/{vmid}/status';
  const parameters = { node, vmid: vmid('path') };
  return [
    define(`${base}/start`, permission, { ...parameters, skiplock: flag, debug: flag }, proxied),
    define(`${base}/stop`, permission, { ...parameters, skiplock: flag }, proxied),
    define(`${base}/shutdown`, permission, { ...parameters, timeout: unsigned, forceStop: flag }, proxied),
  ];
}

function listGuestInterfaces(): object[] {
  const endpoint = (path: string, privilege: string, availability: string[]) =>
    define(
      `GET /nodes/{node}/${path}`,
      needs('/vms/{vmid}', privilege),
      { node, vmid: vmid('path') },
      { ...proxied, availability },
    );
  const agent = 'qemu/{vmid}/agent/network-get-interfaces';
  return [
    endpoint(agent, 'VM.Monitor', ['7.4', '8.4']),
    endpoint(agent, 'VM.GuestAgent.Audit', ['9.1', '9.2']),
    endpoint('lxc/{vmid}/interfaces', 'VM.Audit', ['8.4', '9.1', '9.2']),
  ];
}

function listSnapshots(): object[] {
  const parameters = { node, vmid: vmid('path') };
  const createParameters = {
    ...parameters,
    snapname: { ...requiredText, format: 'pve-configid', maxLength: 40 },
    description: text,
  };
  const permission = needs('/vms/{vmid}', 'VM.Snapshot');
  return [
    define(
      'POST /nodes/{node}/qemu/{vmid}/snapshot',
      permission,
      { ...createParameters, vmstate: flag },
      proxied,
    ),
    define('POST /nodes/{node}/lxc/{vmid}/snapshot', permission, createParameters, proxied),
    define('GET /nodes/{node}/lxc/{vmid}/snapshot', needs('/vms/{vmid}', 'VM.Audit'), parameters, proxied),
  ];
}

function listHa(): object[] {
  const permission = needs('/', 'Sys.Console');
  const auditPermission = needs('/', 'Sys.Audit');
  const sid = { type: 'string' } as const;
  const details = {
    state: { ...text, enum: haStateSchema.options },
    comment: text,
    group: text,
    max_restart: unsigned,
    max_relocate: unsigned,
  };
  return [
    define('POST /cluster/ha/resources', permission, { sid: { ...sid, in: 'body' }, type: text, ...details }),
    define('PUT /cluster/ha/resources/{sid}', permission, {
      sid: { ...sid, in: 'path' },
      digest: text,
      ...details,
    }),
    define('GET /cluster/ha/status/manager_status', auditPermission),
  ];
}

function listNetworks(): object[] {
  const type = { in: 'query', type: 'string', optional: true } as const;
  return [
    define('GET /nodes/{node}/network', all, { node, type }, proxied),
    define('GET /cluster/sdn/vnets', all),
    ...['pci', 'usb', 'dir'].map((kind) => define(`GET /cluster/mapping/${kind}`, all)),
  ];
}

const incoming = {
  check: ['and', ['perm', '/vms/{vmid}', ['VM.Allocate']], ['perm', '/', ['Sys.Incoming']]],
};

function listRemoteEndpoints(bundled: readonly SchemaEndpoint[]): object[] {
  const vmParameters =
    bundled.find(({ id }) => id === 'POST /nodes/{node}/qemu/{vmid}/remote_migrate')?.parameters ?? {};
  const { node, vmid } = vmParameters;
  const tunnel = {
    node,
    vmid,
    storages: { ...text, format: 'pve-storage-id-list' },
    bridges: { ...text, format: 'pve-bridge-id-list' },
  };
  const restart = { restart: flag, timeout: { in: 'body', type: 'integer', optional: true } };
  return [
    define(
      'POST /nodes/{node}/lxc/{vmid}/remote_migrate',
      needs('/vms/{vmid}', 'VM.Migrate'),
      { ...vmParameters, ...restart },
      proxied,
    ),
    define('POST /nodes/{node}/qemu/{vmid}/mtunnel', incoming, tunnel),
    define('POST /nodes/{node}/lxc/{vmid}/mtunnel', incoming, tunnel),
  ];
}
