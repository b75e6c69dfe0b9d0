import { expect, test } from 'vitest';
import {
  choosePool,
  findExposureBlocker,
  listAccessWarnings,
} from '../../../src/guests/preconditions/exposure.ts';
import { locateOriginal } from '../../../src/inventory/exposure.ts';
import type { AclEntry } from '../../../src/proxmox/endpoints/access.ts';
import { createGuestAccess } from '../../../src/proxmox/guest-access.ts';

const original = { vmid: 100, name: 'exam', pool: 'lab/gold' };
const roles = [
  { id: 'Clone', privileges: ['VM.Audit', 'VM.Clone'] },
  { id: 'Look', privileges: ['VM.Audit'] },
  { id: 'Backup', privileges: ['VM.Backup'] },
];
const users = [
  { id: 'ann@pve', groups: ['staff', 'pupils'], separatedTokens: ['ann@pve!ci'] },
  { id: 'root@pam', groups: [], separatedTokens: ['root@pam!ci'] },
];

/** Parses comma-separated entries of the form `path id role`. A fourth word turns propagation off. */
function toFacts(acl: string) {
  const entries = acl.split(', ').map((line): AclEntry => {
    const [path = '', id = '', role = '', only] = line.split(' ');
    const account = id.includes('!') ? 'token' : 'user';
    return { path, id, role, type: id.includes('@') ? account : 'group', propagate: !only };
  });
  return { access: createGuestAccess({ entries, roles, users }), isRoot: false };
}

const warnings = [expect.objectContaining({ code: 'POOL_UNSAFE' })];

test.each([
  '/pool/lab/gold ann@pve Clone, /vms/100 ann@pve NoAccess',
  '/pool/lab/gold ann@pve Backup, /vms/100 ann@pve NoAccess',
  '/pool/lab/gold staff Clone, /vms/100 pupils NoAccess',
  '/pool/lab staff Clone, /vms/100 ann@pve NoAccess',
  '/ ann@pve Clone, /pool ann@pve!ci Clone, /vms/100 ann@pve!ci NoAccess',
  '/pool root@pam!ci Clone, /vms/100 root@pam!ci NoAccess',
])("a replica stays outside its original's pool with %s", (acl) => {
  expect(choosePool(toFacts(acl), original, {})).toEqual({ pool: undefined, warnings });
});

test.each([
  '/pool/lab/gold ann@pve Clone, /vms/101 ann@pve NoAccess',
  // The pool's role adds to the weaker one, so the original is not denied.
  '/pool/lab/gold ann@pve Clone, /vms/100 ann@pve Look',
  '/pool/lab ann@pve Clone only, /vms/100 ann@pve NoAccess',
  '/pool/lab staff Clone, /vms/100 staff NoAccess, /vms/100 ann@pve Look',
  '/pool ann@pve!ci Clone, /vms/100 ann@pve!ci NoAccess',
  '/pool root@pam Clone, /vms/100 root@pam NoAccess',
])("a replica joins its original's pool with %s", (acl) => {
  expect(choosePool(toFacts(acl), original, {})).toEqual({ pool: original.pool, warnings: [] });
});

test.each([
  ['/pool/copies staff Clone, /vms/100 ann@pve Clone', 'copies'],
  ['/pool/copies staff Clone, /vms/100 ann@pve Look', original.pool],
  ['/pool/copies staff Clone', original.pool],
  ['/pool staff Clone, /pool/lab staff Look', original.pool],
  ['/vms staff Clone, /pool/lab staff NoAccess', original.pool],
  ['/pool staff Clone, /vms/100 staff NoAccess', undefined],
])('with a pool in the policy and %s, a replica joins %s', (acl, pool) => {
  const expected = { pool, warnings: pool === 'copies' ? [] : warnings };
  expect(choosePool(toFacts(acl), original, { pool: 'copies' })).toEqual(expected);
});

test("a replica joins no other pool than its original's if that cannot be checked", () => {
  const blocked = { reason: { code: 'POOL_UNSAFE' } };
  const forbidden = { access: 'forbidden', isRoot: false } as const;
  const unavailable = { access: 'unavailable', isRoot: false } as const;
  const permissions = { '/pool/copies': { 'VM.Allocate': true } };
  expect(choosePool(forbidden, original, {})).toEqual({ pool: undefined, warnings });
  expect(choosePool({ ...forbidden, permissions }, original, { pool: 'copies' })).toMatchObject(blocked);
  expect(choosePool({ ...forbidden, permissions }, { ...original, pool: 'copies' }, {})).toEqual({
    pool: 'copies',
    warnings: [],
  });
  expect(choosePool(unavailable, original, {})).toEqual({ pool: original.pool, warnings: [] });
  expect(choosePool(unavailable, original, { pool: 'copies' })).toEqual({ pool: original.pool, warnings });
  expect(choosePool(unavailable, { ...original, pool: undefined }, {})).toEqual({ warnings: [] });
});

test.each([
  ['/vms staff Clone, /vms/100 ann@pve NoAccess', 'POOL_UNSAFE'],
  ['/vms staff Backup, /vms/100 staff Look', 'POOL_UNSAFE'],
  ['/vms staff Clone, /pool/lab/gold ann@pve NoAccess', undefined],
  ['/vms staff Backup, /vms/100 staff Clone', undefined],
])("with %s, a replica in its original's pool is refused with %s", (acl, code) => {
  expect(findExposureBlocker(toFacts(acl), original, { pool: original.pool, warnings: [] })?.code).toBe(code);
});

test.each([
  ['/vms/100 staff Clone', ['GRANT_NOT_INHERITED']],
  ['/pool/lab staff Clone', ['GRANT_NOT_INHERITED']],
  ['/vms/100 staff Clone, /vms/200 ann@pve Clone', ['REPLICA_GRANT']],
  ['/vms/200 ann@pve Clone', ['REPLICA_GRANT']],
  ['/ ann@pve!ci Clone, /vms/200 ann@pve Clone', ['REPLICA_GRANT']],
  ['/vms staff Backup, /vms/100 staff NoAccess, /vms/200 ann@pve Clone', ['REPLICA_GRANT']],
  ['/vms staff Clone, /vms/100 staff NoAccess, /vms/200 staff NoAccess', []],
  ['/vms guests Clone, /vms/100 guests NoAccess', ['REPLICA_EXPOSED']],
  ['/vms/100 staff Clone, / staff Clone', []],
  ['/vms staff Clone, /vms/100 ann@pve Look', ['REPLICA_EXPOSED']],
])('with %s, a replica without a pool has the warnings %j', (acl, codes) => {
  expect(listAccessWarnings(toFacts(acl), original, { vmid: 200 }).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ["a build in the policy's pool", { pool: 'copies' }, 101, 'copies'],
  ['a link copy in no pool', { sourceClusterId: 'lab' }, 101, 'copies'],
  ['a denied link copy', { sourceClusterId: 'lab' }, 100, undefined],
  ['a link copy that was moved to another pool', { sourceClusterId: 'lab', pool: 'exams' }, 101, 'exams'],
  ['a hand-made original in no pool', { sourceClusterId: null }, 101, undefined],
])("with a grant on the policy's pool, chooses the pool for replicas of %s", (_, row, vmid, pool) => {
  const facts = toFacts('/pool/copies ann@pve Clone, /vms/100 ann@pve NoAccess');
  const policy = { pool: 'copies' };
  const located = locateOriginal({ vmid, name: 'debian', ...row }, policy);
  expect(choosePool(facts, located, policy)).toMatchObject({ pool });
});
