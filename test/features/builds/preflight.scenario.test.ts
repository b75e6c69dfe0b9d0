import { expect, test } from 'vitest';
import { roles } from '../../../src/proxmox/privileges.ts';
import { logIn, runShell } from '../../support/pveum.ts';
import { buildCluster, buildPrivileges, openBuildLab } from './support/build-lab.ts';

const withoutPrivilege = (missing: string) => ({
  roles: [{ id: 'Builder', privileges: buildPrivileges.filter((name) => name !== missing) }],
});
const disks = { id: 'local-lvm', type: 'lvmthin' as const };

test.each([
  { code: 'VERSION_UNSUPPORTED', cluster: { version: '8.3.5' } },
  {
    code: 'IMPORT_STORAGE_MISSING',
    cluster: { storages: [disks, { id: 'local', type: 'dir' as const, content: ['iso' as const] }] },
    command: 'pvesm set local --content iso,import',
  },
  { code: 'IMPORT_STORAGE_MISSING', source: { importStorage: 'other' }, command: 'pvesm add dir other' },
  { code: 'STORAGE_UNAVAILABLE', source: { storage: 'staging' } },
  { code: 'NODE_UNAVAILABLE', source: { node: 'pve9' } },
  {
    code: 'NO_SPACE',
    cluster: {
      storages: [
        { id: 'staging', type: 'dir' as const, content: ['import' as const, 'iso' as const] },
        { id: 'thick', type: 'lvm' as const, total: '15G' },
      ],
    },
  },
  {
    code: 'PRIVILEGE_MISSING',
    cluster: withoutPrivilege('Sys.AccessNetwork'),
    command: '-role TemplateHubBuilds',
  },
  { code: 'PRIVILEGE_MISSING', cluster: withoutPrivilege('VM.PowerMgmt'), command: 'pveum acl modify / ' },
  { code: 'KVM_UNAVAILABLE', cluster: { nodes: [{ name: 'pve1', kvm: false }] } },
  { code: 'POOL_NOT_FOUND', source: { pool: 'images' }, command: 'pveum pool add images' },
  { code: 'BRIDGE_MISSING', source: { options: { net0: 'virtio,bridge=vmbr7' } } },
])(
  'the plan and the doctor report $code before anything is downloaded',
  async ({ code, cluster, source, command = '' }) => {
    const lab = await openBuildLab({ clusters: [buildCluster(cluster)], source });

    expect(await lab.build()).toMatchObject({
      outcome: 'FAILED',
      errorCode: code,
    });
    expect(lab.countTasks('download')).toBe(0);
    const [check, ...others] = await lab.drive(lab.builds().diagnose('lab'));
    expect([check?.severity, others]).toEqual(['ERROR', []]);
    expect(check?.commands.join('\n') ?? '').toContain(command);
  },
);

test('one check reports a missing import storage and all privileges, which its commands grant', async () => {
  const cluster = buildCluster({
    storages: [disks],
    roles: [{ id: 'Builder', privileges: roles.TemplateHub }],
  });
  const lab = await openBuildLab({ clusters: [cluster] });
  const diagnose = () => lab.drive(lab.builds().diagnose('lab'));
  const checks = await diagnose();
  expect(checks).toMatchObject([{ code: 'IMPORT_STORAGE_MISSING' }, { code: 'PRIVILEGE_MISSING' }]);

  await lab.environment.simulator.control({ do: 'set-user', user: { id: 'root@pam', password: 'secret' } });
  const asRoot = await lab.drive(logIn(lab.environment));
  const commands = checks[1]?.commands ?? [];
  expect(commands).toHaveLength(2);
  for (const command of commands)
    expect(await lab.drive(runShell(command, asRoot))).toMatchObject({ code: 0 });
  expect(await diagnose()).toMatchObject([{ code: 'IMPORT_STORAGE_MISSING' }]);
});

test('a stored family with a refused cloud-config is blocked before anything is downloaded', async () => {
  const lab = await openBuildLab();
  const spec = JSON.stringify(lab.define({ cloudConfig: { runcmd: ['reboot'] } }));
  await lab.environment.store.prisma.family.update({ where: { name: 'linux' }, data: { spec } });

  expect(await lab.build()).toMatchObject({ outcome: 'FAILED', errorCode: 'INVALID_CLOUD_CONFIG' });
  expect(lab.countTasks('download')).toBe(0);
});

test('checking an unsaved definition reports the image and the placement without building', async () => {
  const lab = await openBuildLab({ layout: 'rocky-9' });

  const check = await lab.drive(
    lab.builds().check({ definition: { ...lab.define({ node: 'pve2' }), name: 'trial' } }),
  );

  expect(check).toMatchObject({
    release: { url: lab.first.url, verification: 'SIGNATURE' },
    decision: { action: 'BUILD' },
    placement: { node: 'pve2', disks: { name: 'local-lvm' }, imports: { name: 'staging' } },
    checks: [],
  });
  expect(lab.state().tasks).toEqual([]);
  expect(await lab.environment.store.prisma.family.count({ where: { name: 'trial' } })).toBe(0);
});

test('the guests of a build that was lost with the database are reported and kept', async () => {
  const lab = await openBuildLab();
  await lab.buildUntil(() => lab.running() !== undefined);

  await lab.restart({ loseDatabase: true });
  await lab.settle();

  expect(await lab.served()).toEqual(['first', 'first']);
  expect((await lab.check()).checks.map(({ code }) => code)).toEqual(['LEFTOVER_GUEST', 'LEFTOVER_GUEST']);
});

test('the doctor only warns if the space suffices for a small image', async () => {
  const staging = { id: 'staging', type: 'dir' as const, content: ['import' as const, 'iso' as const] };
  const lab = await openBuildLab({
    clusters: [buildCluster({ nodes: [{ name: 'pve1' }], storages: [staging, { ...disks, total: '4G' }] })],
  });
  expect(await lab.drive(lab.builds().diagnose('lab'))).toMatchObject([
    { code: 'NO_SPACE', severity: 'WARNING', commands: ['template-hub family check linux'] },
  ]);
});
