import { expect, test } from 'vitest';
import type { AclEntry, Permissions } from '../../src/proxmox/endpoints/access.ts';
import { createGuestAccess } from '../../src/proxmox/guest-access.ts';

const roles = [
  { id: 'Admin', privileges: ['VM.Audit', 'VM.Allocate'] },
  { id: 'Clone', privileges: ['VM.Audit', 'VM.Clone'] },
];
const users = [
  { id: 'ann@pve', groups: ['staff'], separatedTokens: ['ann@pve!ci'] },
  { id: 'left@pve', groups: [], separatedTokens: [], closed: ['left@pve'] },
  { id: 'root@pam', groups: [], separatedTokens: ['root@pam!ci'] },
];

/** Parses comma-separated entries of the form `path id role`. A fourth word turns propagation off. */
function toAccess(acl: string, ownAccount?: string) {
  const entries = acl.split(', ').map((line): AclEntry => {
    const [path = '', id = '', role = '', only] = line.split(' ');
    const account = id.includes('!') ? 'token' : 'user';
    return { path, id, role, type: id.includes('@') ? account : 'group', propagate: !only };
  });
  return createGuestAccess({ entries, roles, users, ownAccount });
}

test.each([
  ['/pool/lab/a ann@pve Admin', ['ann@pve']],
  ['/vms/100 ann@pve Admin only', ['ann@pve']],
  ['/pool/lab/a staff Admin', ['ann@pve']],
  ['/pool/lab ann@pve Admin', ['ann@pve']],
  ['/pool/lab ann@pve Admin only', []],
  ['/pool/lab/a ann@pve Clone', []],
  ['/pool/other ann@pve Admin', []],
  ['/pool/lab ann@pve Admin, /pool/lab/a ann@pve Clone', []],
  ['/pool/lab/a staff Admin, /pool/lab/a ann@pve Clone', []],
  ['/pool/lab/a ann@pve Admin, /vms/100 ann@pve NoAccess', []],
  ['/vms/100 ann@pve Admin, /pool/lab/a ann@pve NoAccess', []],
  ['/pool/lab/a ann@pve Admin, /vms staff Admin', []],
  ['/pool/lab/a ann@pve Admin, / ann@pve Admin', []],
  ['/pool/lab/a ann@pve Admin, /vms ann@pve Admin only', ['ann@pve']],
  ['/ ann@pve Admin, /vms ann@pve Clone', ['ann@pve']],
  ['/ ann@pve Admin, /pool/lab/a ann@pve!ci Admin', ['ann@pve!ci']],
  ['/pool/lab/a ann@pve!ci Admin', []],
  ['/pool/lab/a ann@pve Admin, / ann@pve!ci Admin', ['ann@pve', 'ann@pve!ci']],
  ['/pool/lab/a root@pam!ci Admin', ['root@pam!ci']],
  ['/pool/lab/a root@pam!unseparated Admin, /pool/lab/a root@pam Admin', []],
])('with the ACL "%s", the limited accounts of a guest in a nested pool are %j', (acl, accounts) => {
  const limited = toAccess(acl).listLimitedAccounts({ vmid: 100, pool: 'lab/a' });
  expect(limited.map(({ id }) => id)).toEqual(accounts);
});

test('an account that is denied a pool is limited beside its guests', () => {
  const access = toAccess('/vms staff Admin, /pool/golden staff NoAccess');
  expect(access.listLimitedAccounts({ vmid: 100 })).toEqual([]);
  expect(access.listLimitedAccounts({ vmid: 100 }, { pool: 'golden' })).toMatchObject([{ id: 'ann@pve' }]);
});

test('a closed account is limited, but nothing is exposed to it', () => {
  const access = toAccess('/pool/lab left@pve Admin');
  expect(access.listLimitedAccounts({ pool: 'lab' })).toEqual([{ id: 'left@pve', isClosed: true }]);
  expect(access.listExcess({ pool: 'lab' }, {})).toEqual([]);
});

test('a group without members counts like a user who is only in that group', () => {
  const access = toAccess('/pool/lab builders Admin');
  expect(access.listLimitedAccounts({ pool: 'lab' })).toHaveLength(1);
  expect(access.listExcess({ pool: 'lab' }, {})).toMatchObject([
    { isEmptyGroup: true },
    { isEmptyGroup: true },
  ]);
});

test.each([
  [undefined, ['ann@pve', 'ann@pve!ci']],
  ['root@pam!ci', ['ann@pve', 'ann@pve!ci']],
  ['ann@pve', ['ann@pve!ci']],
  ['ann@pve!ci', []],
])('if Template Hub uses the account %s, a copy is exposed to %j', (ownAccount, accounts) => {
  const access = toAccess('/ ann@pve Clone, / ann@pve!ci Clone, /vms/100 ann@pve NoAccess', ownAccount);
  const exposed = access.listExcess({ vmid: 200 }, { vmid: 100 }).map(({ account }) => account);
  expect([...new Set(exposed)]).toEqual(accounts);
});

const audit = { 'Pool.Audit': true };

test.each<[string, Permissions, string[]]>([
  ['/ ann@pve Clone, /pool/a staff Clone', { '/pool': audit, '/pool/a': audit }, []],
  ['/ ann@pve Clone, /pool/a staff Clone', { '/pool': audit }, ['a', 'a/*']],
  ['/ ann@pve Clone, /pool/a ann@pve NoAccess', { '/pool': audit }, []],
  ['/vms ann@pve Clone', {}, ['*']],
])('with the ACL "%s" and the permissions %j, the hidden pools are %j', (acl, held, pools) => {
  expect(toAccess(acl).listHiddenPools('ann@pve', held)).toEqual(pools);
});
