import { expect, it } from 'vitest';
import { buildGrant } from '../../../../src/features/doctor/checks/grants.ts';
import type { AclEntry } from '../../../../src/proxmox/endpoints/access.ts';
import { roles } from '../../../../src/proxmox/privileges.ts';

const user = 'hub@pve';
const known = [
  { id: 'TemplateHub', privileges: [...roles.TemplateHub] },
  { id: 'PVEAuditor', privileges: ['Sys.Audit', 'VM.Audit'] },
  { id: 'PVEDatastoreAdmin', privileges: ['Datastore.Allocate', 'Datastore.Audit'] },
  { id: 'Administrator', privileges: [...Object.values(roles).flat(), 'Datastore.Allocate'] },
];
const entry = (path: string, role: string, more?: Partial<AclEntry>): AclEntry => ({
  path,
  role,
  type: 'user',
  id: user,
  propagate: true,
  ...more,
});
const standard = entry('/', 'TemplateHub');
const token = { type: 'token', id: `${user}!a` } as const;
const snapshots = { path: '/vms', privileges: ['VM.Snapshot'], feature: 'classes' } as const;
const classRoles = 'TemplateHubClasses,TemplateHubStudent';

it.each([
  ['the root path', [standard], snapshots, [`/ -user 'hub@pve' -role ${classRoles}`]],
  [
    'a deeper path that already has a role',
    [standard, entry('/vms', 'PVEAuditor')],
    snapshots,
    [`/vms -user 'hub@pve' -role ${classRoles}`],
  ],
  [
    'the pool of a pool-scoped account',
    [entry('/', 'PVEAuditor'), entry('/pool/lab', 'TemplateHub')],
    { ...snapshots, path: '/pool/lab' },
    [`/pool/lab -user 'hub@pve' -role ${classRoles}`],
  ],
  [
    "the path of the group's role, which the user keeps",
    [entry('/', 'TemplateHub', { type: 'group', id: 'tools' })],
    snapshots,
    [`/ -user 'hub@pve' -role TemplateHub,${classRoles}`],
  ],
  [
    'the path of a privilege-separated token',
    [entry('/', 'Administrator'), entry('/', 'TemplateHub', token)],
    snapshots,
    [`/ -token 'hub@pve!a' -role ${classRoles}`],
  ],
  [
    'one storage only if the privilege allows deleting volumes',
    [standard],
    { path: '/storage/staging', privileges: ['Datastore.Allocate'] },
    ["/storage/staging -user 'hub@pve' -role TemplateHub,PVEDatastoreAdmin"],
  ],
  [
    'the storage that a pool-scoped account lacks',
    [entry('/', 'PVEAuditor'), entry('/pool/lab', 'TemplateHub')],
    { path: '/storage/tank', privileges: ['Datastore.AllocateSpace'] },
    ["/storage/tank -user 'hub@pve' -role PVEAuditor,TemplateHub"],
  ],
  [
    'the node that a pool-scoped account lacks',
    [entry('/', 'PVEAuditor'), entry('/pool/lab', 'TemplateHub')],
    { path: '/nodes/pve1', privileges: ['Sys.AccessNetwork'], feature: 'builds' as const },
    ["/nodes/pve1 -user 'hub@pve' -role PVEAuditor,TemplateHubBuilds"],
  ],
  [
    'an original, which a pool-scoped account may then clone but not delete',
    [entry('/', 'PVEAuditor'), entry('/pool/lab', 'TemplateHub')],
    { path: '/vms/100', privileges: ['VM.Clone'] },
    ["/vms/100 -user 'hub@pve' -role PVEAuditor,TemplateHub-VM.Clone"],
  ],
  [
    "the root path of a link's account",
    [entry('/', 'TemplateHubLink')],
    { path: '/storage/tank', privileges: ['Datastore.AllocateSpace'], feature: 'links' as const },
    ["/ -user 'hub@pve' -role TemplateHubLink"],
  ],
  [
    "the root path without widening a link's restricted account",
    [entry('/', 'PVEAuditor'), entry('/vms', 'TemplateHubLink')],
    { path: '/', privileges: ['Sys.Incoming'], feature: 'links' as const },
    ["/ -user 'hub@pve' -role TemplateHub-Sys.Incoming"],
  ],
  [
    'the root path without making the account an administrator',
    [standard],
    { path: '/', privileges: ['Sys.Modify'] },
    ["/ -user 'hub@pve' -role TemplateHub-Sys.Modify"],
  ],
])('grants the roles on %s', (_title, entries, need, expected) => {
  const isSeparated = entries.some(({ type }) => type === 'token');
  const acl = { entries, roles: known, groups: ['tools'], isSeparated };
  const { commands, cause } = buildGrant([need], { user, token: 'a', held: {}, acl }, '9');
  expect(commands.filter((command) => !command.startsWith('pveum role'))).toEqual(
    expected.map((rest) => `pveum acl modify ${rest}`),
  );
  expect(cause.includes('privilege separation')).toBe(isSeparated);
});
