/** Tests the removal of class containers that are blocked or hidden from the account. */
import { afterEach, describe, expect, it } from 'vitest';
import { guestSchema, type WorldCluster } from '../../../src/simulator/world/schema.ts';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

let scenario: CliEnvironment;
afterEach(() => scenario.close());

/** Replaces the original with a container template. */
function toContainer(cluster: WorldCluster): WorldCluster {
  const container = guestSchema.parse({
    vmid: 9000,
    type: 'lxc',
    node: 'pve1',
    name: 'debian-12',
    template: true,
    config: { ostype: 'debian', net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:01' },
    disks: [{ key: 'rootfs', storage: 'local-lvm', size: '2G', data: '100M' }],
  });
  return { ...cluster, guests: [container] };
}

/** Deploys a class with one student and returns the student's VMID. */
async function openClass(): Promise<number> {
  scenario = await openCliEnvironment('class-privileges', { change: toContainer });
  await scenario.hub('scan');
  await scenario.hub('class', 'create', 'Rust', '--cluster', 'lab', '--source', '9000', '--students', '1');
  expect(await scenario.hub('class', 'deploy', '1')).toMatchObject({ code: 0, stderr: '' });
  return find('Rust-1')[0]?.vmid ?? 0;
}

function find(name: string) {
  return scenario.state().guests.filter((guest) => guest.name === name);
}

function stops(): number {
  return scenario.state().tasks.filter(({ type }) => /^(?:qm|vz|ha)stop$/.test(type)).length;
}

const change = (vmid: number, config: Record<string, string | null> = {}) =>
  scenario.control({ do: 'set-guest', vmid, running: true, config });

/** Overrides the account's inherited privileges on one guest. */
async function restrict(vmid: number, privileges: string): Promise<void> {
  await scenario.control({
    do: 'set-role',
    cluster: 'lab',
    role: { id: 'Restricted', privileges: privileges.split(' ') },
  });
  const acl = { path: `/vms/${vmid}`, type: 'user', id: 'hub@pve', role: 'Restricted' } as const;
  await scenario.control({ do: 'set-acl', cluster: 'lab', acl });
}

const all =
  'VM.Audit VM.Clone VM.Allocate VM.Migrate VM.Config.Options VM.Config.CDROM VM.Config.Disk VM.PowerMgmt VM.Snapshot';

function allow(vmid: number): Promise<void> {
  return restrict(vmid, all);
}

const show = () => scenario.hubJson('class', 'show', '1');

describe('the cleanup of a class of containers', () => {
  it('keeps a protected guest until protection is disabled', async () => {
    const old = await openClass();
    await change(old, { protection: '1' });
    const kept = new RegExp(`^  keep +${old} Rust-1 on pve\\d: PROTECTED: .*--protection 0`, 'm');
    expect((await scenario.hub('class', 'delete', '1', '--dry-run')).stdout).toMatch(kept);
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true, config: { protection: '1' } }]);
    expect(stops()).toBe(0);
    await scenario.control({ do: 'set-guest', vmid: old, config: { protection: null } });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(0);
    expect(scenario.state().guests.map(({ vmid }) => vmid)).toEqual([9000]);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });

  it.each(['started', 'ignored'] as const)('leaves an HA resource in state %s running', async (ha) => {
    const old = await openClass();
    await scenario.control({ do: 'set-guest', vmid: old, running: true, ha });
    const dry = await scenario.hub('class', 'delete', '1', '--dry-run');
    expect(dry.stdout).toMatch(new RegExp(`HA_MANAGED: .*ha-manager remove ct:${old}`));
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    expect(stops()).toBe(0);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: [{ role: 'BASE' }, { vmid: old, reasonCode: 'HA_MANAGED' }],
    });
    await scenario.control({ do: 'set-guest', vmid: old, ha: null });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(0);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });

  it.each(['start', 'shutdown'])('reports the %s of an HA resource as pending', async (action) => {
    const vmid = await openClass();
    const running = action !== 'start';
    await scenario.control({ do: 'set-guest', vmid, running, ha: running ? 'started' : 'stopped' });
    const results = await scenario.hubJson('class', action, '1', '--no-teacher');
    expect(results).toMatchObject([{ outcome: 'PENDING' }]);
    expect(find('Rust-1')).toMatchObject([{ running }]);
  });

  it('postpones removing a guest until its backup lock is released', async () => {
    const old = await openClass();
    await change(old, { lock: 'backup' });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    expect(stops()).toBe(0);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: [{ role: 'BASE' }, { vmid: old, reasonCode: 'LOCKED' }],
    });
    await scenario.control({ do: 'set-guest', vmid: old, config: { lock: null } });
    expect((await scenario.hub('replicate', 'run')).code).toBe(0);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });

  it('removes a guest only after the VM.Allocate privilege is granted', async () => {
    const old = await openClass();
    await change(old);
    await restrict(old, all.replace(' VM.Allocate', ''));
    const kept = new RegExp(`^  keep +${old} Rust-1 on pve\\d: FORBIDDEN: .*VM\\.Allocate`, 'm');
    expect((await scenario.hub('class', 'delete', '1', '--dry-run')).stdout).toMatch(kept);
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    expect(stops()).toBe(0);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true }]);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: [{ role: 'BASE' }, { vmid: old, reasonCode: 'FORBIDDEN' }],
    });
    expect((await scenario.hub('doctor')).stdout).toMatch(
      new RegExp(
        `^!  leftovers +${old} Rust-1 on pve\\d \\(student 1 of class 1\\) is pending removal: FORBIDDEN`,
        'm',
      ),
    );
    await allow(old);
    expect((await scenario.hub('replicate', 'run')).code).toBe(0);
    expect(find('Rust-1')).not.toContainEqual(expect.objectContaining({ vmid: old }));
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
    expect((await scenario.hub('doctor')).stdout).not.toContain('leftovers');
  });

  it('keeps tracking a guest even if the Proxmox account has no VM.Audit privilege on it', async () => {
    const old = await openClass();
    await restrict(old, 'VM.PowerMgmt');
    const reset = await scenario.hub('class', 'reset', '1', '1', '--yes');
    await scenario.hub('class', 'delete', '1', '--yes');
    expect(reset.code).toBe(1);
    expect(find('Rust-1')).toContainEqual(expect.objectContaining({ vmid: old }));
    expect(JSON.stringify(await show())).toContain(String(old));
    await allow(old);
    await scenario.hub('class', 'delete', '1', '--yes');
    expect(scenario.state().guests.map(({ vmid }) => vmid)).toEqual([9000]);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });

  it('the "replicate remove" command refuses to remove a class base template', async () => {
    await openClass();
    const base = scenario.state().guests.find(({ template, vmid }) => template && vmid !== 9000)?.vmid ?? 0;
    for (const more of [['--dry-run'], ['--yes']]) {
      const { code, stderr } = await scenario.hub('replicate', 'remove', String(base), ...more);
      expect(stderr).toMatch(/is a base template of class 1, .*template-hub class delete/);
      expect(code).toBe(1);
    }
  });
});
