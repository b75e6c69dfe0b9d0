import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { Lab, createCluster } from './support.ts';

type Acl = NonNullable<Parameters<typeof createCluster>[0]>['acl'];

async function getDenial(acl: Acl, overrides: Record<string, string> = {}): Promise<string> {
  const lab = new Lab(createCluster({ acl, pools: [{ id: 'p1' }] }));
  const headers = await lab.login('low@pve', 'low-secret');
  const reply = await lab.call('POST', '/nodes/pve1/qemu/9000/clone', {
    headers,
    body: { newid: '160', ...overrides },
  });
  return reply.reason;
}

describe('the permission check for cloning', () => {
  const grant = (path: string, role: string) => ({ path, id: 'low@pve', role });
  const source = grant('/vms/9000', 'PVETemplateUser');
  const copy = grant('/vms/160', 'PVEVMAdmin');
  const storage = grant('/storage/local', 'PVEDatastoreUser');
  const bridge = grant('/sdn/zones/localnetwork', 'PVESDNUser');

  test.each([
    ['nothing', [], 'Permission check failed (/vms/9000, VM.Clone)'],
    ['the source', [source], 'Permission check failed'],
    [
      'the source and new VMID',
      [source, copy],
      'Permission check failed (/storage/local, Datastore.AllocateSpace)',
    ],
    [
      'the source, new VMID and storage',
      [source, copy, storage],
      'Permission check failed (/sdn/zones/localnetwork/vmbr0, SDN.Use)',
    ],
    ['the source, new VMID, storage and bridge', [source, copy, storage, bridge], 'OK'],
  ])(
    'allows a clone only with all required privileges (user has access to %s)',
    async (_label, acl, reason) => {
      expect(await getDenial(acl)).toBe(reason);
    },
  );

  test('accepts privileges on the target pool instead of privileges on the new VMID', async () => {
    const acl = [source, storage, bridge, grant('/pool/p1', 'PVEVMAdmin')];
    expect(await getDenial(acl)).toBe('Permission check failed');
    expect(await getDenial(acl, { pool: 'p1' })).toBe('OK');
    expect(await getDenial(acl, { pool: 'p2' })).toBe('Permission check failed');
  });

  test('lets a role on a deeper ACL path, including NoAccess, override the inherited role', async () => {
    const wide = [grant('/', 'PVEAdmin'), bridge];
    expect(await getDenial(wide)).toBe('OK');
    expect(await getDenial([...wide, grant('/vms/9000', 'PVEAuditor')])).toBe(
      'Permission check failed (/vms/9000, VM.Clone)',
    );
    expect(await getDenial([...wide, grant('/vms', 'NoAccess')])).toBe(
      'Permission check failed (/vms/9000, VM.Clone)',
    );
  });

  test("lets NoAccess on a guest's pool cancel the roles on the guest", async () => {
    const acl = [grant('/', 'PVEAdmin'), grant('/pool/secret', 'NoAccess')];
    const pools = [{ id: 'secret', guests: [9000] }];
    const lab = new Lab(createCluster({ acl, pools }));
    const { data } = await lab.call('GET', '/access/permissions?userid=low@pve');
    expect(data).toHaveProperty(['/vms', 'VM.Clone']);
    expect(data).not.toHaveProperty(['/vms/9000', 'VM.Clone']);
  });

  test('does not apply a non-propagating ACL entry to child paths', async () => {
    const acl = [{ ...grant('/vms', 'PVEVMAdmin'), propagate: false }, storage, bridge];
    expect(await getDenial(acl)).toBe('Permission check failed (/vms/9000, VM.Clone)');
  });
});

describe('API token authorization', () => {
  const tokens = [
    { user: 'root@pam', id: 'full', secret: 'full-secret', privsep: false },
    { user: 'root@pam', id: 'sep', secret: 'sep-secret' },
  ];
  const headers = { authorization: 'PVEAPIToken=root@pam!sep=sep-secret' };

  test('limits a privilege-separated token to the privileges that are granted to the token itself', async () => {
    const lab = new Lab(
      createCluster({
        tokens,
        acl: [{ path: '/vms/100', type: 'token', id: 'root@pam!sep', role: 'PVEAuditor' }],
      }),
    );
    expect((await lab.call('GET', '/nodes/pve1/qemu/100/config', { headers })).status).toBe(200);
    expect((await lab.call('GET', '/nodes/pve1/qemu/9000/config', { headers })).reason).toBe(
      'Permission check failed (/vms/9000, VM.Audit)',
    );
    expect((await lab.call('GET', '/nodes/pve1/storage', { headers })).data).toEqual([]);
    expect((await lab.call('GET', '/cluster/status', { headers })).reason).toBe(
      'Permission check failed (/, Sys.Audit)',
    );
  });

  test('does not let an API token use root-only options, even if the token belongs to root@pam', async () => {
    const lab = new Lab();
    const { errors } = await lab.call('DELETE', '/nodes/pve1/qemu/100?skiplock=1');
    expect(errors).toEqual({ skiplock: 'Only root may use this option.' });
    const locked = await lab.call('PUT', '/nodes/pve1/qemu/100/config', { body: { lock: 'backup' } });
    expect(locked.reason).toBe("only root can set 'lock' config");
  });

  test("requires node privileges to access another token's tasks", async () => {
    const lab = new Lab(createCluster({ tokens }));
    const { data: upid } = await lab.call('POST', '/nodes/pve1/qemu/100/status/start');
    expect((await lab.call('GET', '/nodes/pve1/tasks?source=all', { headers })).data).toEqual([]);
    const status = await lab.call('GET', `/nodes/pve1/tasks/${String(upid)}/status`, { headers });
    expect(status.reason).toBe('Permission check failed (/nodes/pve1, Sys.Audit)');
    const stop = await lab.call('DELETE', `/nodes/pve1/tasks/${String(upid)}`, { headers });
    expect(stop.reason).toBe('Permission check failed (/nodes/pve1, Sys.Modify)');
  });
});

describe('the access control API', () => {
  test('grants a custom role to a new user', async () => {
    const lab = new Lab();
    const post = (path: string, body: Record<string, string>) => lab.call('POST', path, { body });
    expect((await post('/access/users', { userid: 'new@pve', password: 'long-enough' })).data).toBeNull();
    expect((await post('/access/users', { userid: 'new@pve' })).reason).toBe(
      "create user failed: user 'new@pve' already exists",
    );
    expect((await post('/access/roles', { roleid: 'Cloner', privs: 'VM.Clone,VM.Audit' })).data).toBeNull();
    const acl = { path: '/vms/9000', roles: 'Cloner', users: 'new@pve' };
    expect((await lab.call('PUT', '/access/acl', { body: acl })).data).toBeNull();
    const headers = await lab.login('new@pve', 'long-enough');
    expect((await lab.call('GET', '/access/permissions', { headers })).data).toEqual({
      '/vms/9000': { 'VM.Audit': 1, 'VM.Clone': 1 },
    });
    expect((await lab.call('GET', '/access/permissions?path=/vms/100', { headers })).data).toEqual({
      '/vms/100': {},
    });
    await lab.call('PUT', '/access/acl', { body: { ...acl, delete: '1' } });
    expect((await lab.call('GET', '/access/acl')).data).toEqual([]);
    expect((await lab.call('DELETE', '/access/users/new@pve')).data).toBeNull();
    expect((await lab.call('GET', '/access/users')).data).not.toContainEqual(
      expect.objectContaining({ userid: 'new@pve' }),
    );
  });

  test('lists the effective permissions at every level of the ACL tree', async () => {
    const acl = [
      { path: '/', id: 'low@pve', role: 'PVEPoolUser' },
      { path: '/sdn/zones/localnetwork', id: 'root@pam', role: 'PVESDNUser' },
    ];
    const tokens = [
      { user: 'root@pam', id: 'full', secret: 'full-secret', privsep: false },
      { user: 'low@pve', id: 't1', secret: 'low-token' },
    ];
    const pools = [{ id: 'p1', guests: [100], storages: ['tank'] }];
    const lab = new Lab(createCluster({ acl, tokens, pools }));
    const headers = await lab.login('low@pve', 'low-secret');
    const { data } = await lab.call('GET', '/access/permissions', { headers });
    expect(Object.keys(Object(data)).toSorted()).toEqual(
      [
        '/',
        '/access',
        '/access/groups',
        '/nodes',
        '/pool',
        '/sdn',
        '/sdn/zones',
        '/sdn/zones/localnetwork',
      ].concat(['/storage', '/storage/tank', '/vms', '/vms/100']),
    );
    const request = (userid: string) => lab.call('GET', `/access/permissions?userid=${userid}`, { headers });
    expect((await request('low@pve!t1')).data).toEqual({});
    expect((await request('root@pam')).reason).toBe('Permission check failed (/access, Sys.Audit)');
  });

  test('replaces VM.Monitor with guest agent privileges in Proxmox VE 9', async () => {
    const privileges = async (version: string) =>
      Object.keys(
        (await new Lab(createCluster({ version })).call('GET', '/access/roles/PVEVMAdmin')).data ?? {},
      );
    expect(await privileges('8.4.21')).toContain('VM.Monitor');
    expect(await privileges('9.2.11')).not.toContain('VM.Monitor');
    expect(await privileges('9.2.11')).toContain('VM.GuestAgent.Audit');
  });

  test("gives PVEVMUser the guest agent's file privileges in Proxmox VE 9", async () => {
    const { data } = await new Lab(createCluster({ version: '9.2.11' })).call(
      'GET',
      '/access/roles/PVEVMUser',
    );
    expect(
      Object.keys(data ?? {})
        .filter((name) => name.includes('.File'))
        .toSorted(),
    ).toEqual(['VM.GuestAgent.FileRead', 'VM.GuestAgent.FileSystemMgmt', 'VM.GuestAgent.FileWrite']);
  });
});

test.each([
  [['Datastore.Audit'], ['iso']],
  [['Datastore.Audit', 'Datastore.AllocateSpace'], ['iso']],
  [
    ['Datastore.AllocateSpace', 'VM.Backup'],
    ['backup', 'iso'],
  ],
  [
    ['Datastore.Audit', 'Datastore.Allocate'],
    ['backup', 'iso', 'snippets'],
  ],
])('an account with %j sees the storage content %j', async (privileges, visible) => {
  const file = { storage: 'local', node: 'pve1', format: 'raw', size: 64 } as const;
  const lab = new Lab(
    createCluster({
      guests: [],
      storages: [{ id: 'local', type: 'dir', content: ['backup', 'iso', 'snippets'] }],
      roles: [{ id: 'Reader', privileges }],
      acl: [{ path: '/', id: 'low@pve', role: 'Reader' }],
      volumes: [
        { ...file, name: 'backup/vzdump-lxc-100-2026_01_01-00_00_00.tar', content: 'backup' },
        { ...file, name: 'iso/a.iso', content: 'iso' },
        { ...file, name: 'snippets/a.yaml', content: 'snippets' },
      ],
    }),
  );
  const headers = await lab.login('low@pve', 'low-secret');
  const { data } = await lab.call('GET', '/nodes/pve1/storage/local/content', { headers });
  expect(data).toMatchObject(visible.map((content) => ({ content })));
});

test("a registered tag needs Sys.Modify, and its refusal leaves a VM's other options pending", async () => {
  const acl = [{ path: '/vms', id: 'low@pve', role: 'PVEVMAdmin' }];
  const lab = new Lab(createCluster({ acl, options: { 'registered-tags': 'gold;prod' } }));
  const headers = await lab.login('low@pve', 'low-secret');
  const path = '/nodes/pve1/qemu/9000/config';
  const put = async (body: Record<string, string>) => (await lab.call('PUT', path, { headers, body })).status;
  const { digest } = z.object({ digest: z.string() }).parse((await lab.call('GET', path)).data);

  expect(await put({ delete: 'tags' })).toBe(403);
  expect(await put({ tags: 'gold;prod', name: 'renamed', digest })).toBe(403);
  expect(lab.guest(9000)?.config).toMatchObject({ name: 'golden', tags: 'gold' });
  expect(await put({ name: 'renamed', digest })).toBe(500);
  expect(await put({ tags: 'gold;web' })).toBe(200);
  expect(lab.guest(9000)?.config).toMatchObject({ name: 'renamed', tags: 'gold;web' });
  expect((await lab.call('PUT', path, { body: { tags: 'prod' } })).status).toBe(200);
});
