import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';
import { adviceSchema, listOfferedCommands } from '../../support/remedies.ts';

type Scenario = Awaited<ReturnType<typeof openScenario>>;

const families = [familyOf('debian')];
const talos = {
  name: 'talos',
  originals: { tags: ['talos_version_*'] },
  version: { from: 'TAG', pattern: 'talos_version_(?<version>.+)' },
};

async function openReplicated(...args: Parameters<typeof openScenario>) {
  const scenario = await openScenario(...args);
  await scenario.run();
  return scenario;
}

async function resolveOnBothNodes({ resolve }: Scenario, name: string) {
  return [await resolve(name, 'pve1'), await resolve(name, 'pve2')];
}

async function cloneOriginal({ admin }: Scenario, vmid: number, name: string) {
  await admin('POST', '/nodes/pve1/qemu/9000/clone', { newid: String(vmid), name, full: '1' });
  await admin('POST', `/nodes/pve1/qemu/${vmid}/template`);
}

async function changeFamily({ hub }: Scenario, ...args: string[]) {
  expect(await hub('family', ...args)).toMatchObject({ code: 0 });
}

function revoke(scenario: Scenario, version: string) {
  return changeFamily(scenario, 'revoke', 'debian', version, '--reason', 'leaked key');
}

function withWarning(pattern: RegExp) {
  return { warnings: expect.arrayContaining([expect.stringMatching(pattern)]) };
}

describe('builds that claim the same version', () => {
  test('a clone that inherited a version tag is never assigned to that version', async () => {
    const scenario = await openReplicated('version-tags', { families: [talos] });
    await cloneOriginal(scenario, 500, 'team-database');
    await scenario.run();
    expect(await scenario.resolve('talos@latest', 'pve1')).toBe(9000);
    await scenario.delete(9000);
    await scenario.run();
    expect(await scenario.resolve('talos@v1.9.5', 'pve1')).toBeNull();
    expect(await scenario.hubJson('family', 'show', 'talos')).toMatchObject(withWarning(/team-database/));
  });
});

describe('a revoked build', () => {
  test('stays revoked after it is renamed or restored under another VMID', async () => {
    const scenario = await openScenario('one-template', { families });
    const config = { smbios1: 'uuid=00000000-0000-4000-8000-000000009001', meta: 'ctime=1790000000' };
    await scenario.add(9001, 'debian-1.1.0', { config });
    await scenario.run();
    await revoke(scenario, '1.1.0');
    await scenario.set(9001, { name: 'debian-1.1.0-broken' });
    await scenario.add(9002, 'debian-1.2.0', { config });
    await scenario.run();
    expect(await scenario.resolve('debian@latest', 'pve1')).toBe(9000);
  });

  test('includes a backup that was restored before, even if the former VMID has been reused', async () => {
    const scenario = await openScenario('one-template', { families });
    const config = { smbios1: 'uuid=00000000-0000-4000-8000-000000009001', meta: 'ctime=1790000000' };
    await scenario.add(9001, 'debian-1.1.0', { config });
    await scenario.run();
    await scenario.hub('family', 'promote', 'debian', '1.1.0', 'stable');
    await scenario.delete(9001);
    await scenario.add(9001, 'tools');
    await scenario.add(9002, 'debian-1.1.0', { config });
    await scenario.hub('scan');
    await revoke(scenario, '1.1.0');
    await scenario.run();
    expect(scenario.guests().find(({ vmid }) => vmid === 9002)?.config['tags']).toContain('revoked-');
  });

  test('is kept after its disk has changed, and status offers the deletion that ends the conflict', async () => {
    const scenario = await openReplicated('one-template', { families });
    const listProblems = async () =>
      z
        .array(adviceSchema)
        .parse(await scenario.hubJson('status'))
        .filter(({ code }) => code === 'VERSION_REVOKED' || code === 'FAMILY_WARNING');
    await revoke(scenario, '1.0.0');
    await scenario.run();
    expect(await listProblems()).toEqual([]);

    const disk = scenario.guests().find(({ vmid }) => vmid === 9000)?.config['scsi0'] ?? '';
    await scenario.set(9000, { scsi0: disk.replace(/size=\w+/, 'size=77G') });
    await scenario.run();
    const revoked = (await listProblems()).filter(({ code }) => code === 'VERSION_REVOKED');
    expect(revoked.map(listOfferedCommands)).toEqual([
      [expect.stringContaining('sha1sum -c && qm destroy 9000')],
    ]);
    expect(revoked).toMatchObject([{ commands: [] }]);
    // The first problem is the headline.
    expect(await listProblems()).toMatchObject([{ code: 'VERSION_REVOKED' }, { code: 'FAMILY_WARNING' }]);

    await scenario.delete(9000);
    await scenario.hub('scan');
    expect(await listProblems()).toEqual([]);
  });

  test('is no longer replicated or transferred to other clusters', async () => {
    const scenario = await openScenario('link', { families, links: [labToEdge] });
    await scenario.hub('scan');
    await revoke(scenario, '1.0.0');
    await scenario.run();
    expect([...scenario.guests(), ...scenario.guests('edge')].map(({ vmid }) => vmid)).toEqual([9000]);
  });
});

describe('a promoted build', () => {
  async function openPromoted() {
    const scenario = await openReplicated('one-template', {
      families: [familyOf('debian', { channels: 'tags' })],
    });
    await changeFamily(scenario, 'promote', 'debian', '1.0.0', 'stable');
    return scenario;
  }

  test('remains available through its replicas while the original template is being rebuilt', async () => {
    const scenario = await openPromoted();
    await scenario.delete(9000);
    await scenario.add(9000, 'debian-1.0.0', { template: false });
    await scenario.run();
    expect(await resolveOnBothNodes(scenario, 'debian@stable')).toEqual([null, 100]);
    expect(await scenario.admin('GET', '/nodes/pve2/qemu/100/config')).toMatchObject({
      tags: expect.stringContaining('channel-stable'),
    });
  });

  test('is replaced by a rebuild with the same name only if the promotion is repeated', async () => {
    const scenario = await openPromoted();
    await scenario.delete(9000);
    await scenario.add(9000, 'debian-1.0.0');
    await scenario.run();
    expect(await resolveOnBothNodes(scenario, 'debian@stable')).toEqual([null, 100]);
    await changeFamily(scenario, 'promote', 'debian', '1.0.0', 'stable', '--force');
    expect(await resolveOnBothNodes(scenario, 'debian@stable')).toEqual([9000, 101]);
  });

  test('is not replaced by a rebuild when the channel is rolled back', async () => {
    const scenario = await openPromoted();
    await scenario.delete(9000);
    await scenario.add(9000, 'debian-1.0.0');
    await scenario.add(9001, 'debian-2.0.0');
    await scenario.run();
    await changeFamily(scenario, 'promote', 'debian', '2.0.0', 'stable');
    await scenario.run();
    expect(await scenario.resolve('debian@1.0.0', 'pve1')).toBe(9000);
    expect(await scenario.hub('family', 'rollback', 'debian', 'stable')).toMatchObject({ code: 1 });
    expect(await scenario.resolve('debian@stable', 'pve1')).toBe(9001);
  });
});

describe('an unrelated template that reuses a VMID', () => {
  test('is not deployed for a class that was created from the previous template', async () => {
    const scenario = await openScenario('one-template');
    await scenario.hub('scan');
    expect(
      await scenario.hub(
        'class',
        'create',
        'math',
        '--cluster',
        'lab',
        '--source',
        '9000',
        '--students',
        '1',
      ),
    ).toMatchObject({ code: 0 });
    await scenario.delete(9000);
    await scenario.add(9000, 'windows-2025');
    expect(await scenario.hub('class', 'deploy', '1')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('windows-2025'),
    });
    expect(scenario.guests()).toHaveLength(1);
  });
});

test('the replica of a container without network interfaces is replaced after a rebuild', async () => {
  const scenario = await openScenario('one-template', { families: [familyOf('alpine')] });
  const disks = [{ key: 'rootfs', storage: 'local-lvm', size: '1G' }];
  const rebuild = async () => {
    await scenario.delete(9000);
    await scenario.apply({
      do: 'add-guest',
      guest: { vmid: 9000, type: 'lxc', name: 'alpine-3', node: 'pve1', template: true, disks },
    });
    await scenario.run();
    return scenario.resolve('alpine@latest', 'pve2');
  };
  expect(await rebuild()).toBe(100);
  expect(await rebuild()).toBe(101);
});
