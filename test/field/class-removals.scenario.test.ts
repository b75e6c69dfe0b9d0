/** Tests that class VMs that cannot be removed stay unchanged and remain tracked. */
import { afterEach, describe, expect, it } from 'vitest';
import { openCliEnvironment, type CliEnvironment } from './support/cli-environment.ts';

let scenario: CliEnvironment;
afterEach(() => scenario.close());

/** Deploys a class with one student and returns the student's VMID. */
async function openClass(world: 'pm' | 'ha' | 'prot'): Promise<number> {
  scenario = await openCliEnvironment(world);
  await scenario.hub('scan');
  await scenario.hub('class', 'create', 'Rust', '--cluster', 'lab', '--source', '9000', '--students', '1');
  expect(await scenario.hub('class', 'deploy', '1')).toMatchObject({ code: 0, stderr: '' });
  return find('Rust-1')[0]?.vmid ?? 0;
}

function find(name: string) {
  return scenario.state().guests.filter((guest) => guest.name === name);
}

function tasks(type: string): number {
  return scenario.state().tasks.filter((task) => task.type === type).length;
}

async function grant(privilege: string): Promise<void> {
  const held = 'VM.Audit VM.Clone VM.Allocate VM.Migrate VM.Config.Options VM.Config.CDROM VM.Config.Disk';
  const others = 'Datastore.Audit Datastore.AllocateSpace SDN.Use Sys.Audit Pool.Audit';
  const privileges = `${held} ${others} ${privilege}`.split(' ');
  await scenario.control({ do: 'set-role', role: { id: 'TemplateHub', privileges } });
}

const run = (vmid: number, config: Record<string, string | null> = {}) =>
  scenario.control({ do: 'set-guest', vmid, running: true, config });

function show() {
  return scenario.hubJson('class', 'show', '1');
}

describe('a running VM without VM.PowerMgmt', { timeout: 120_000 }, () => {
  it('cannot be reset', async () => {
    const old = await openClass('pm');
    await run(old);
    const { code, stderr } = await scenario.hub('class', 'reset', '1', '1', '--yes');
    expect(code).toBe(1);
    expect(stderr).toMatch(/^pveum role add .*VM\.PowerMgmt.*\npveum acl modify \/vms -user 'hub@pve'/m);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true }]);
    await grant('VM.PowerMgmt VM.Config.Network');
    expect((await scenario.hub('class', 'reset', '1', '1', '--yes')).code).toBe(0);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: false }]);
  });

  it('keeps a deleted class in the DEGRADED state until its guests are removed', async () => {
    const old = await openClass('pm');
    await run(old);
    const deletion = await scenario.hub('class', 'delete', '1', '--yes');
    expect(deletion.code).toBe(1);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      machines: [],
      pendingRemovals: expect.arrayContaining([
        expect.objectContaining({ vmid: old, reasonCode: 'FORBIDDEN' }),
      ]),
    });
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true }]);
    expect((await scenario.hub('class', 'show', '1')).stdout).toMatch(
      new RegExp(`^! ${old} is pending removal: FORBIDDEN`, 'm'),
    );
    await grant('VM.PowerMgmt');
    expect((await scenario.hub('replicate', 'run')).code).toBe(0);
    expect(scenario.state().guests.filter(({ vmid }) => vmid >= 10_000)).toEqual([]);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });
});

describe('an HA-managed VM', { timeout: 120_000 }, () => {
  it('is not stopped or removed until its HA resource is deleted', async () => {
    const old = await openClass('ha');
    await scenario.control({ do: 'set-guest', vmid: old, running: true, ha: 'started' });
    const dry = await scenario.hub('class', 'delete', '1', '--dry-run');
    expect(dry.stdout).toMatch(
      new RegExp(`^  keep +${old} .*HA_MANAGED: .*ha-manager remove vm:${old}`, 'm'),
    );
    const deletion = await scenario.hub('class', 'delete', '1', '--yes');
    expect(deletion.code).toBe(1);
    expect([tasks('qmstop'), tasks('hastop')]).toEqual([0, 0]);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true }]);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: [{ role: 'BASE' }, { reasonCode: 'HA_MANAGED' }],
    });
    await scenario.control({ do: 'set-guest', vmid: old, ha: null });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(0);
    expect(find('Rust-1')).not.toContainEqual(expect.objectContaining({ vmid: old }));
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });

  it('remains pending removal if its HA status is discovered only when Proxmox returns an error', async () => {
    const old = await openClass('ha');
    const reason = `unable to remove VM ${old} - used in HA resources and purge parameter not set.`;
    const fault = { kind: 'refuse', method: 'DELETE', status: 500, reason } as const;
    await scenario.control({ do: 'fault-on', fault });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: expect.arrayContaining([
        expect.objectContaining({ vmid: old, reasonCode: 'HA_MANAGED' }),
      ]),
    });
    await scenario.control({ do: 'fault-off' });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(0);
    expect(scenario.state().guests.map(({ vmid }) => vmid)).toEqual([9000]);
  });
});

describe('protected class guests', { timeout: 120_000 }, () => {
  it('a protected student VM is kept when its class is deleted', async () => {
    const old = await openClass('prot');
    await run(old, { protection: '1' });
    const kept = new RegExp(`^  keep +${old} Rust-1 on pve\\d: PROTECTED: .*--protection 0`, 'm');
    for (const flag of ['--dry-run', '--yes'])
      expect((await scenario.hub('class', 'delete', '1', flag)).stdout).toMatch(kept);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true, config: { protection: '1' } }]);
    expect(tasks('qmstop')).toBe(0);
    expect(await show()).toMatchObject({ state: 'DEGRADED' });
    await scenario.control({ do: 'set-guest', vmid: old, config: { protection: null } });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(0);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });

  it('a protected teacher VM and base template are kept when the class is deleted', async () => {
    await openClass('prot');
    const [teacher] = find('Rust-teacher');
    const base = scenario.state().guests.find(({ name }) => name?.startsWith('Rust-base'));
    for (const vmid of [teacher?.vmid ?? 0, base?.vmid ?? 0])
      await scenario.control({ do: 'set-guest', vmid, config: { protection: '1' } });
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    const left = scenario.state().guests.filter(({ vmid }) => vmid >= 10_000);
    expect(new Set(left.map(({ vmid }) => vmid))).toEqual(new Set([teacher?.vmid, base?.vmid]));
    expect(left).toHaveLength(2);
    expect(left.every(({ config }) => config['protection'] === '1')).toBe(true);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: [
        { role: 'BASE', reasonCode: 'PROTECTED' },
        { role: 'TEACHER', reasonCode: 'PROTECTED' },
      ],
    });
  });
});

describe('a VM locked by a backup', { timeout: 120_000 }, () => {
  it('is removed by the first run after the backup finishes', async () => {
    const old = await openClass('prot');
    await run(old, { lock: 'backup' });
    expect((await scenario.hub('class', 'delete', '1', '--dry-run')).stdout).toMatch(/LOCKED: .*\(backup\)/);
    expect((await scenario.hub('class', 'delete', '1', '--yes')).code).toBe(1);
    expect(tasks('qmstop')).toBe(0);
    expect(await show()).toMatchObject({
      state: 'DEGRADED',
      pendingRemovals: [{ role: 'BASE' }, { vmid: old, reasonCode: 'LOCKED' }],
    });
    await scenario.control({ do: 'set-guest', vmid: old, config: { lock: null } });
    expect((await scenario.hub('replicate', 'run')).code).toBe(0);
    expect(await show()).toMatchObject({ state: 'DELETED', pendingRemovals: [] });
  });
});
