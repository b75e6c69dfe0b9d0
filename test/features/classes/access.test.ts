import { expect, test } from 'vitest';
import { listAdministrators } from '../../../src/features/classes/access.ts';
import type { AclEntry } from '../../../src/proxmox/endpoints/access.ts';

const roles = [
  { id: 'Admin', privileges: ['VM.Allocate', 'VM.Console'] },
  { id: 'Creator', privileges: ['VM.Allocate'] },
  { id: 'Grants', privileges: ['Permissions.Modify'] },
  { id: 'Auditor', privileges: ['VM.Audit', 'Sys.Audit'] },
];
const groups = [{ groupid: 'ops', users: ['bob@pve', 'root@pam'] }];
const entry = { path: '/', type: 'user', id: 'ada@pve', role: 'Admin', propagate: true } as const;

test.each<[Partial<AclEntry>, string[]]>([
  [{}, ['ada@pve']],
  [{ path: '/vms', role: 'Grants' }, ['ada@pve']],
  [{ type: 'group', id: 'ops' }, ['bob@pve', 'root@pam']],
  [{ type: 'token', id: 'ada@pve!ci' }, []],
  [{ role: 'Auditor' }, []],
  [{ role: 'Creator' }, []],
  [{ propagate: false }, []],
  [{ path: '/pool/lab' }, []],
  [{ path: '/vms/100' }, []],
])('the entry %j makes %j administrators of all guests', (change, users) => {
  expect(listAdministrators([{ ...entry, ...change }], roles, groups)).toEqual(users);
});
