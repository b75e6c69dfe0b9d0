/** Runs the commands suggested by `template-hub doctor` against the simulator. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { Secret } from '../../../src/config/secret.ts';
import { diagnoseCluster } from '../../../src/features/doctor/diagnosis.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import type { WorldInput } from '../../../src/simulator/world/schema.ts';
import { createSimulatorTransport } from '../../proxmox/support/simulator-transport.ts';
import { Lab, createCluster } from '../../simulator/support.ts';
import { drive } from '../../support/manual-clock.ts';
import { propertyRuns } from '../../support/property-runs.ts';
import { runShell, type SendAsRoot } from '../../support/pveum.ts';

type Cluster = WorldInput['clusters'][number];
type Acl = NonNullable<Cluster['acl']>[number];

const user = 'jane@pve';
const tokenId = `${user}!hub`;
const token = `${tokenId}=secret`;
const readmeRole = {
  id: 'TemplateHub',
  privileges: [
    'VM.Audit',
    'VM.Clone',
    'VM.Allocate',
    'VM.Migrate',
    'VM.Config.Options',
    'VM.Config.CDROM',
    'VM.Config.Disk',
    'VM.Config.CPU',
    'VM.Config.HWType',
    'VM.Config.Memory',
    'Datastore.Audit',
    'Datastore.AllocateSpace',
    'SDN.Use',
    'Sys.Audit',
    'Pool.Audit',
  ],
};

/** Builds a cluster with user jane, her tokens and group, and an unrelated user john. */
function buildCluster(changes: Partial<Cluster>): Cluster {
  return createCluster({
    users: [{ id: 'root@pam', password: 'secret' }, { id: user, groups: ['admins'] }, { id: 'john@pve' }],
    groups: [{ id: 'admins' }],
    tokens: [
      { user: 'root@pam', id: 'full', secret: 'full-secret', privsep: false },
      { user, id: 'hub', secret: 'secret', privsep: true },
      { user, id: 'other', secret: 'secret', privsep: true },
    ],
    pools: [{ id: 'hub', guests: [9000] }],
    ...changes,
  });
}

const identities = [user, tokenId, `${user}!other`, 'john@pve'];
const permissionsSchema = z.record(z.string(), z.record(z.string(), z.number()));

/** Lists all privileges as `identity path privilege`. An asterisk marks those that propagate. */
async function listPrivileges(lab: Lab): Promise<Set<string>> {
  const found = new Set<string>();
  for (const identity of identities) {
    const { data } = await lab.call(
      'GET',
      `/access/permissions?${new URLSearchParams({ userid: identity })}`,
    );
    for (const [path, held] of Object.entries(permissionsSchema.parse(data))) {
      for (const [name, below] of Object.entries(held)) {
        found.add(`${identity} ${path} ${name}`);
        if (below) found.add(`${identity} ${path} ${name}*`);
      }
    }
  }
  return found;
}

function diagnose(lab: Lab, replication: object = {}) {
  const tls = { mode: 'system' } as const;
  const cluster = {
    id: 'lab',
    name: 'lab',
    host: 'pve1',
    port: 8006,
    token: new Secret(token),
    tls,
    replication,
  };
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: 'pve1', token, tls },
    clock: lab.clock,
    random: () => 0.5,
    attempts: 1,
    transport: createSimulatorTransport(lab.simulator),
  });
  return drive(lab.clock, diagnoseCluster(cluster, client));
}

describe('a storage that is marked as shared', () => {
  async function diagnoseStorage(
    type: 'dir' | 'lvm' | 'btrfs',
    mislabelled: boolean,
    role = 'Administrator',
  ) {
    const disks = [{ key: 'scsi0', storage: 'data', size: '1G' }];
    const cluster = buildCluster({
      storages: [{ id: 'data', type, shared: true, mislabelled }],
      guests: [{ vmid: 9000, node: 'pve1', template: true, disks }],
      volumes: [],
      acl: [
        { path: '/', type: 'user', id: user, role },
        { path: '/', type: 'token', id: tokenId, role },
      ],
    });
    const checks = await diagnose(new Lab(cluster));
    return checks.filter((check) => check.severity !== 'OK' && check.code === 'STORAGE_NOT_SHARED');
  }

  it.each(['dir', 'lvm', 'btrfs'] as const)('is reported only if each node has its own %s', async (type) => {
    expect(await diagnoseStorage(type, true)).toMatchObject([
      { severity: 'WARNING', commands: ['pvesm set data --shared 0'] },
    ]);
    expect(await diagnoseStorage(type, false)).toEqual([]);
  });

  it('is not reported because the account cannot see its volumes', async () => {
    expect(await diagnoseStorage('dir', false, 'PVEAuditor')).toEqual([]);
  });
});

it.each(['storage-full', 'metadata-full'] as const)('reports a thin pool with the fault %s', async (kind) => {
  const { storages = [] } = createCluster();
  const thin = { id: 'thin', type: 'lvmthin', options: { vgname: 'pve', thinpool: 'data' } } as const;
  const acl: Acl[] = [
    { path: '/', type: 'user', id: user, role: 'Administrator' },
    { path: '/', type: 'token', id: tokenId, role: 'Administrator' },
  ];
  const lab = new Lab(buildCluster({ storages: [...storages, thin], acl }));
  const readLevels = async () =>
    (await diagnose(lab)).filter(({ subject }) => subject === 'storages').map(({ severity }) => severity);
  expect(await readLevels()).toEqual(['OK']);
  await lab.fault({ kind, storage: 'thin', node: 'pve2' });
  expect(await readLevels()).toEqual(['ERROR']);
});

it('names the privileges that the student role has on the installed version', async () => {
  const acl = [grant('/', 'TemplateHub'), grantToken('/', 'TemplateHub')];
  const lab = new Lab(buildCluster({ version: '9.2.11', roles: [readmeRole], acl }));
  expect(await diagnose(lab)).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining('VM.GuestAgent.Audit'), commands: [] }),
  );
});

it('has no warning for a healthy cluster with the documented role and no trust rule', async () => {
  const acl = [grant('/', 'TemplateHub'), grantToken('/', 'TemplateHub')];
  const checks = await diagnose(new Lab(buildCluster({ roles: [readmeRole], acl })));
  expect(checks.filter(({ severity }) => severity !== 'OK')).toEqual([]);
});

/** Runs every suggested `pveum` command verbatim. */
async function followAdvice(lab: Lab, replication?: object): Promise<number> {
  const send: SendAsRoot = async (method, path, parameters) => {
    const query = method === 'GET' ? `?${new URLSearchParams(parameters)}` : '';
    return lab.call(method, `${path}${query}`, method === 'GET' ? {} : { body: parameters });
  };
  const checks = await diagnose(lab, replication);
  const commands = new Set(checks.flatMap((check) => check.commands));
  const pveum = [...commands].filter((command) => command.startsWith('pveum'));
  for (const command of pveum) expect(await runShell(command, send), command).toMatchObject({ code: 0 });
  return pveum.length;
}

async function listFailed(lab: Lab, replication?: object): Promise<string[]> {
  const checks = await diagnose(lab, replication);
  return checks
    .filter(
      ({ severity, subject }) =>
        severity === 'ERROR' && ['privileges', 'storages', 'nodes'].includes(subject),
    )
    .map(({ message }) => message);
}

/** Runs the suggested commands until no check fails, asserting that no privilege is lost. */
async function followAll(lab: Lab, replication?: object, rounds = 4): Promise<string[]> {
  for (let round = 0; round < rounds; round += 1) {
    const before = await listPrivileges(lab);
    await followAdvice(lab, replication);
    const after = await listPrivileges(lab);
    expect([...before].filter((privilege) => !after.has(privilege))).toEqual([]);
    if ((await listFailed(lab, replication)).length === 0) return [];
  }
  return listFailed(lab, replication);
}

const grant = (path: string, role: string, more: Partial<Acl> = {}): Acl => ({
  path,
  role,
  id: user,
  ...more,
});
const grantToken = (path: string, role: string): Acl => grant(path, role, { id: tokenId, type: 'token' });

describe('running the commands that doctor suggests', () => {
  it.each<[string, Acl[], Partial<Cluster>?]>([
    ['neither the token nor its user has privileges', []],
    ['only the user has the role', [grant('/', 'TemplateHub')]],
    ['only the token has the role', [grantToken('/', 'TemplateHub')]],
    ['the token has no privileges and its user is an administrator', [grant('/', 'Administrator')]],
    [
      'the token is an auditor and its user is in an administrator group',
      [grant('/', 'Administrator', { id: 'admins', type: 'group' }), grantToken('/', 'PVEAuditor')],
    ],
    [
      'separate roles per path leave one privilege missing',
      [
        grant('/', 'PVEAuditor'),
        grantToken('/', 'PVEAuditor'),
        grant('/vms', 'PVEVMAdmin'),
        grantToken('/vms', 'PVEVMAdmin'),
        grant('/storage', 'PVEDatastoreUser'),
        grantToken('/storage', 'PVEDatastoreUser'),
      ],
    ],
    [
      'the role does not propagate',
      [grant('/', 'TemplateHub', { propagate: false }), grantToken('/', 'TemplateHub')],
    ],
    [
      'another account uses a different role with the same name',
      [grant('/', 'TemplateHub', { id: 'john@pve' })],
      { roles: [{ id: 'TemplateHub', privileges: ['VM.Console', 'VM.Audit'] }] },
    ],
    [
      'the role was created for an older version',
      [grant('/', 'TemplateHub'), grantToken('/', 'TemplateHub')],
      { roles: [{ id: 'TemplateHub', privileges: ['VM.Audit', 'VM.Clone', 'Sys.Audit'] }] },
    ],
    [
      'the account has privileges on a pool only',
      [grant('/pool/hub', 'TemplateHub'), grantToken('/pool/hub', 'TemplateHub')],
    ],
  ])('grants the missing privileges if %s', async (_title, acl, changes = {}) => {
    const lab = new Lab(buildCluster({ roles: [readmeRole], acl, ...changes }));
    expect(await listFailed(lab)).not.toEqual([]);
    expect(await followAll(lab)).toEqual([]);
  });

  const listAdvice = async (acl: Acl[]) => {
    const checks = await diagnose(new Lab(buildCluster({ roles: [readmeRole], acl })));
    return checks.filter(({ subject, severity }) => subject === 'privileges' && severity !== 'OK');
  };

  it('names privilege separation as the only problem of a token without roles, and fixes it at once', async () => {
    const acl = [grant('/', 'TemplateHub')];
    expect(await listAdvice(acl)).toMatchObject([
      {
        message: expect.stringContaining('privilege separation'),
        commands: expect.arrayContaining([expect.stringContaining(`token modify '${user}' hub --privsep 0`)]),
      },
    ]);
    expect(await followAll(new Lab(buildCluster({ roles: [readmeRole], acl })), {}, 1)).toEqual([]);
  });

  it('reports exactly the missing privileges, and only warns about an optional one', async () => {
    const privileges = readmeRole.privileges.filter((name) => !['VM.Clone', 'Pool.Audit'].includes(name));
    const acl = [grant('/', 'TemplateHub'), grantToken('/', 'TemplateHub')];
    const checks = await diagnose(new Lab(buildCluster({ roles: [{ ...readmeRole, privileges }], acl })));
    expect(
      checks.filter(({ subject, commands }) => subject === 'privileges' && commands.length > 0),
    ).toMatchObject([
      { severity: 'ERROR', message: expect.stringMatching(/^VM\.Clone missing/) },
      { severity: 'WARNING', message: expect.stringMatching(/^Pool\.Audit missing/) },
    ]);
  });

  it('grants nothing on a pool that does not exist', async () => {
    const acl = [grant('/', 'PVEAuditor'), grantToken('/', 'PVEAuditor')];
    const checks = await diagnose(new Lab(buildCluster({ roles: [readmeRole], acl })), { pool: 'hbu' });
    expect(checks.flatMap(({ commands }) => commands).filter((command) => command.includes('hbu'))).toEqual([
      'pveum pool add hbu',
    ]);
  });

  it('grants the missing privileges if the policy creates replicas in a pool', async () => {
    const acl = [grant('/pool/hub', 'PVEAuditor'), grantToken('/pool/hub', 'PVEAuditor')];
    const lab = new Lab(buildCluster({ roles: [readmeRole], acl }));
    expect(await followAll(lab, { pool: 'hub' })).toEqual([]);
  });

  it.each<[string, Acl[]]>([
    ['on a pool only', [grant('/pool/hub', 'TemplateHub'), grantToken('/pool/hub', 'TemplateHub')]],
    ['through its user only', [grant('/pool/hub', 'TemplateHub')]],
    [
      'on a pool, and is an auditor',
      ['/', '/pool/hub'].flatMap((path) => [grant(path, 'PVEAuditor'), grantToken(path, 'PVEAuditor')]),
    ],
    [
      'on a pool, and its user is an administrator',
      [grant('/', 'Administrator'), grantToken('/pool/hub', 'TemplateHub')],
    ],
    [
      "through a group's roles",
      [grant('/', 'PVEPoolUser', { id: 'admins', type: 'group' }), grantToken('/pool/hub', 'TemplateHub')],
    ],
  ])('keeps a token inside its pool if it has privileges %s', async (_title, acl) => {
    const lab = new Lab(buildCluster({ roles: [readmeRole], acl }));
    expect(await followAll(lab, { pool: 'hub' })).toEqual([]);
    for (const path of ['/vms/555', '/pool/other']) {
      const { data } = await lab.call(
        'GET',
        `/access/permissions?${new URLSearchParams({ userid: tokenId, path })}`,
      );
      expect(permissionsSchema.parse(data)[path] ?? {}).not.toHaveProperty(['VM.Allocate']);
    }
  });

  it("does not pass an administrator's privileges on to a token", async () => {
    const lab = new Lab(buildCluster({ roles: [readmeRole], acl: [grant('/', 'Administrator')] }));
    expect(await followAll(lab, {}, 1)).toEqual([]);
    expect(await listPrivileges(lab)).not.toContain(`${tokenId} / Permissions.Modify`);
  });

  it('grants the missing privileges for randomly generated ACLs', async () => {
    const roles = [
      'TemplateHub',
      'PVEAuditor',
      'PVEVMUser',
      'PVEDatastoreUser',
      'Administrator',
      'PVEPoolUser',
    ];
    const entry = fc.record({
      path: fc.constantFrom(
        '/',
        '/vms',
        '/vms/9000',
        '/storage',
        '/storage/local',
        '/sdn/zones',
        '/pool/hub',
      ),
      role: fc.constantFrom(...roles),
      propagate: fc.boolean(),
      who: fc.constantFrom('user', 'token', 'group', 'john'),
    });
    await fc.assert(
      fc.property(fc.array(entry, { maxLength: 6 }), async (entries) => {
        const acl = entries.map(({ who: identity, ...rest }): Acl => {
          if (identity === 'token') return { ...rest, id: tokenId, type: 'token' };
          if (identity === 'group') return { ...rest, id: 'admins', type: 'group' };
          return { ...rest, id: identity === 'john' ? 'john@pve' : user };
        });
        const lab = new Lab(buildCluster({ roles: [readmeRole], acl }));
        expect(await followAll(lab)).toEqual([]);
      }),
      { numRuns: propertyRuns(25) },
    );
  });
});

describe('a malformed Proxmox response to one doctor check', () => {
  it('does not prevent the other checks from running', async () => {
    const lab = new Lab(
      buildCluster({ roles: [readmeRole], acl: [grant('/', 'TemplateHub'), grantToken('/', 'TemplateHub')] }),
    );
    for (const path of [
      '/storage',
      '/cluster/status',
      '/cluster/resources',
      '/access/permissions',
      '/time',
    ]) {
      const odd = createSimulatorTransport(lab.simulator);
      const client = createProxmoxClient({
        connection: { clusterId: 'lab', host: 'pve1', token, tls: { mode: 'system' } },
        clock: lab.clock,
        random: () => 0.5,
        attempts: 1,
        transport: async (request) => {
          const isOdd = new URL(request.path, 'https://any').pathname.endsWith(path);
          return isOdd ? { status: 200, reason: 'OK', body: '{"data":"odd"}' } : odd(request);
        },
      });
      const tls = { mode: 'system' } as const;
      const cluster = { id: 'lab', name: 'lab', host: 'pve1', port: 8006, token: new Secret(token), tls };
      const checks = await drive(lab.clock, diagnoseCluster(cluster, client));
      const subjects = new Set(checks.map(({ subject }) => subject));
      for (const subject of ['connection', 'nodes', 'privileges', 'time', 'storages'])
        expect(subjects, `${subject} with a malformed response from ${path}`).toContain(subject);
    }
  });
});
