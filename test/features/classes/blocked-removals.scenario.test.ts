/** Tests that class VMs that cannot be removed stay unchanged and remain tracked. */
import { afterEach, describe, expect, it } from 'vitest';
import { openCliEnvironment, type CliEnvironment } from '../../support/environment/cli-environment.ts';

let scenario: CliEnvironment;
afterEach(() => scenario.close());

/** Deploys a class with one student and returns the student's VMID. */
async function openClass(world: 'no-power-privileges' | 'class-privileges'): Promise<number> {
  scenario = await openCliEnvironment(world);
  await scenario.hub('scan');
  await scenario.hub('class', 'create', 'Rust', '--cluster', 'lab', '--source', '9000', '--students', '1');
  expect(await scenario.hub('class', 'deploy', '1')).toMatchObject({ code: 0, stderr: '' });
  return find('Rust-1')[0]?.vmid ?? 0;
}

function find(name: string) {
  return scenario.state().guests.filter((guest) => guest.name === name);
}

async function grant(privilege: string): Promise<void> {
  const held = 'VM.Audit VM.Clone VM.Allocate VM.Migrate VM.Config.Options VM.Config.CDROM VM.Config.Disk';
  const others = 'Datastore.Audit Datastore.AllocateSpace SDN.Use Sys.Audit Pool.Audit';
  const privileges = `${held} ${others} ${privilege}`.split(' ');
  await scenario.control({ do: 'set-role', role: { id: 'TemplateHub', privileges } });
}

const run = (vmid: number) => scenario.control({ do: 'set-guest', vmid, running: true });

function show() {
  return scenario.hubJson('class', 'show', '1');
}

describe('a running VM without VM.PowerMgmt', () => {
  it('cannot be reset', async () => {
    const old = await openClass('no-power-privileges');
    await run(old);
    const { code, stderr } = await scenario.hub('class', 'reset', '1', '1', '--yes');
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /VM\.PowerMgmt.*\n.*\n +pveum role add TemplateHub .*\n +pveum role add TemplateHubClasses .*\n +pveum role add TemplateHubStudent .*\n +pveum acl modify \/ -user 'hub@pve' -role TemplateHub,TemplateHubClasses,TemplateHubStudent$/m,
    );
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true }]);
    await grant('VM.PowerMgmt VM.Config.Network');
    expect((await scenario.hub('class', 'reset', '1', '1', '--yes')).code).toBe(0);
    expect(find('Rust-1')).toMatchObject([{ vmid: old, running: true }]);
  });

  it('keeps a deleted class in the DEGRADED state until its guests are removed', async () => {
    const old = await openClass('no-power-privileges');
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

describe('an HA-managed VM', () => {
  it('remains pending removal if its HA status is discovered only when Proxmox returns an error', async () => {
    const old = await openClass('class-privileges');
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

describe('a VM that Proxmox refuses to delete', () => {
  it.each([
    ['reset 1 1', []],
    ['delete 1', [{ code: 0 }]],
  ])('`class %s` prints only a retry that works', async (command, results) => {
    await openClass('class-privileges');
    await grant('VM.PowerMgmt VM.Config.Network');
    const fault = { kind: 'refuse', method: 'DELETE', status: 500, reason: 'unknown' } as const;
    await scenario.control({ do: 'fault-on', fault });
    const { code, stdout, stderr } = await scenario.hub('class', ...command.split(' '), '--yes');
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining('replicate status 2') });
    await scenario.control({ do: 'fault-off' });
    const retries = (stdout + stderr).match(/replicate retry \d+/g) ?? [];
    expect(await Promise.all(retries.map((retry) => scenario.hub(...retry.split(' '))))).toMatchObject(
      results,
    );
  });
});

describe('protected class guests', () => {
  it('a protected teacher VM and base template are kept when the class is deleted', async () => {
    await openClass('class-privileges');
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
