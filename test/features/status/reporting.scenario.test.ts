/** Tests that every command reports what is blocked, lost or left out. */
import { cpSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createTempFolder } from '../../cli/support.ts';
import { familyOf, labToEdge, openScenario } from '../../support/environment/scenario.ts';

const including = (...items: object[]) =>
  expect.arrayContaining(items.map((item) => expect.objectContaining(item)));

describe('status reporting', () => {
  it('lists blocked copies and warnings at the end of a run', async () => {
    const lab = await openScenario('sdn');
    const { code, stdout } = await lab.run();
    expect(code).toBe(1);
    expect(stdout).toMatch(/^! Privilege missing .*\n.*\(9001\)/m);
    expect(await lab.hubJson('status')).toEqual(
      including(
        { kind: 'BLOCKED', vmid: 9001 },
        { code: 'BRIDGE_MISSING', nodes: expect.arrayContaining(['pve3']) },
      ),
    );
  });

  it.each([{ mode: 'ON_DEMAND' }, { templates: { exclude: { vmids: [9000] } } }])(
    'plans no pending replica for a new template under the policy %j',
    async (policy) => {
      const lab = await openScenario('one-template', { policy });
      expect((await lab.hub('replicate', 'plan')).stdout).not.toContain('pending');
    },
  );

  it('names the template in the command that replaces an outdated on-demand replica', async () => {
    const lab = await openScenario('one-template', { policy: { mode: 'ON_DEMAND' } });
    await lab.hub('replicate', 'run', '--vmid', '9000');
    await lab.delete(9000);
    await lab.add(9000, 'debian-1.0.0');
    await lab.hub('scan');
    expect((await lab.hub('status')).stdout).toContain(
      'template-hub replicate run --cluster lab --vmid 9000',
    );
  });

  it('counts blocked transfers until their link is removed', async () => {
    const lab = await openScenario('link-options', { links: [labToEdge] });
    await lab.delete(9002);
    expect((await lab.hub('link', 'plan')).stdout).toMatch(/^lab → edge: 2 blocked$/m);
    const { stdout } = await lab.run();
    expect(stdout).toMatch(/^lab: 2 blocked$/m);
    expect(stdout).not.toContain('everything is synced');
    lab.configure({}, { links: [] });
    expect(await lab.hubJson('replicate', 'run')).toMatchObject([{ problems: [] }, { problems: [] }]);
  });

  it('prints the VMID of a removed template and the reason for the removal', async () => {
    const lab = await openScenario('one-template', { policy: { keepPreviousDays: 0 } });
    await lab.run();
    await lab.delete(9000);
    await lab.add(9000, 'debian-1.0.0');
    expect((await lab.run()).stdout).toMatch(
      /^removed +100% +outdated-100-debian-1.0.0-replica \(100\) from pve2: replaced$/m,
    );
    expect(await lab.hub('status')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^1 template on 2 nodes\nNo server is scanning lab.*\n$/),
    });
  });

  it.each(['8G', '2G'])(
    'gives every node the new image after one of several merged originals is rebuilt with a %s disk',
    async (size) => {
      const lab = await openScenario('hand-made-copies', { policy: { sameName: 'merge' } });
      expect(await lab.hubJson('replicate', 'run')).toMatchObject([{ problems: [] }]);
      const { name, node } = lab.guests().find(({ vmid }) => vmid === 9001) ?? {};
      await lab.delete(9001);
      await lab.add(9001, name ?? '', { node, disks: [{ key: 'scsi0', storage: 'local-lvm', size }] });
      expect(await lab.run()).toMatchObject({ code: 0 });
      lab.clock.skip(2 * 3_600_000);
      expect((await lab.run()).stdout).toMatch(/^lab: 1 note$/m);
      const vmid = await lab.resolve(name ?? '', 'pve1');
      expect(await lab.hubJson('template', 'show', String(vmid))).toMatchObject([
        { node: 'pve1', sourceVmid: 9001 },
      ]);
    },
  );

  it('reports that the original of a promoted version was deleted', async () => {
    const lab = await openScenario('one-template', { families: [familyOf('debian')] });
    await lab.run();
    await lab.hub('family', 'promote', 'debian', '1.0.0', 'stable');
    await lab.delete(9000);
    const lost = expect.stringContaining('debian-1.0.0 (9000) was deleted');
    expect(await lab.run()).toMatchObject({ stdout: lost });
    expect(await lab.hub('doctor')).toMatchObject({ code: 1, stdout: lost });
    expect(await lab.hub('status')).toMatchObject({ code: 1, stdout: lost });
  });

  it('reports the extra replica that a second installation created, and removes it once it is adopted', async () => {
    const lab = await openScenario('one-template');
    const other = createTempFolder();
    onTestFinished(() => other.remove());
    cpSync(lab.folder, other.folder, { recursive: true });
    await lab.hubIn(other.folder, 'scan');
    await lab.run();
    await lab.hubIn(other.folder, 'replicate', 'run');

    // The other installation signs its markers with another key.
    expect(await lab.hubJson('replicate', 'run')).toMatchObject([
      { problems: [{ kind: 'UNVERIFIED', vmid: 101 }] },
    ]);
    await lab.hub('template', 'adopt', '101', '--as-copy', '--yes');
    expect(await lab.hubJson('replicate', 'run')).toMatchObject([{ problems: [] }]);
    expect(lab.guests().map(({ vmid }) => vmid)).not.toContain(101);
  });

  it('fails `template-hub doctor` while the disk of a replica is missing', async () => {
    const lab = await openScenario('one-template');
    await lab.run();
    await lab.apply({ do: 'remove-volume', storage: 'local-lvm', node: 'pve2', name: 'base-100-disk-0' });
    await lab.hub('scan');
    expect(await lab.hub('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining('scsi0') });
  });

  it('repairs a damaged link copy with its remedy, whatever the schedule and `outdated` say', async () => {
    const lab = await openScenario('link', { links: [labToEdge] });
    await lab.run();
    lab.configure({}, { links: [{ ...labToEdge, outdated: 'keep', schedule: '0 0 29 2 *' }] });
    const { vmid = 0, name = '' } = lab.guests('edge').find(({ node }) => node === 'edge1') ?? {};
    const volume = { storage: 'local-lvm', node: 'edge1', name: `base-${vmid}-disk-0` };
    await lab.apply({ do: 'remove-volume', cluster: 'edge', ...volume });
    await lab.hub('scan');
    const command = 'template-hub replicate run --cluster lab --vmid 9000';
    expect(await lab.hubJson('status')).toMatchObject([{ code: 'DISK_MISSING', vmid, commands: [command] }]);
    expect(await lab.hub(...command.split(' ').slice(1))).toMatchObject({ code: 0 });
    expect([null, vmid]).not.toContain(await lab.resolve(name, 'edge1'));
    expect(await lab.hubJson('status')).toEqual([]);
  });

  it('does not show a cluster as synced if the cluster has no quorum', async () => {
    const lab = await openScenario('one-template');
    await lab.run();
    await lab.apply({ do: 'fault-on', fault: { kind: 'no-quorum' } });
    expect(await lab.hub('replicate', 'plan')).toMatchObject({
      code: 1,
      stdout: expect.stringMatching(/^lab: blocked$/m),
    });
  });

  it('warns if the account has no permission to start a student VM', async () => {
    const lab = await openScenario('one-template');
    await lab.hub('scan');
    await lab.hub(
      'class',
      'create',
      'Rust',
      '--cluster',
      'lab',
      '--source',
      '9000',
      '--students',
      '1',
      '--start',
    );
    expect((await lab.hub('class', 'deploy', '1', '--dry-run')).stdout).toContain('VM.PowerMgmt');
    expect((await lab.hub('class', 'deploy', '1')).stdout).toContain('could not be started');
    expect(lab.guests()).toEqual(including({ name: 'Rust-1', running: false }));
  });
});
