import { describe, expect, it } from 'vitest';
import { listRequirements } from '../../../../src/features/doctor/checks/privilege-requirements.ts';
import { findMissingPrivileges } from '../../../../src/features/doctor/checks/privileges.ts';

const version = '8.4.21';
const demand = { version, storages: ['local-lvm', 'tank'], storagesHidden: false, templates: [] };
const requirements = listRequirements(demand);

describe('listRequirements', () => {
  it('lists each required path, with one entry per storage', () => {
    expect(requirements.map(({ path }) => path)).toEqual([
      '/',
      '/vms',
      '/storage/local-lvm',
      '/storage/tank',
      '/sdn/zones/localnetwork',
      '/pool',
      '/vms',
      '/vms',
    ]);
  });

  it('omits SDN.Use on Proxmox VE 7', () => {
    const old = listRequirements({ ...demand, version: '7.4-17' });
    expect(old.flatMap((requirement) => requirement.privileges)).not.toContain('SDN.Use');
  });

  it('requires privileges on all storages if the Proxmox account cannot list every storage', () => {
    const hidden = listRequirements({ ...demand, storages: [], storagesHidden: true });
    expect(hidden).toContainEqual(
      expect.objectContaining({
        path: '/storage',
        below: true,
        privileges: ['Datastore.Audit', 'Datastore.AllocateSpace'],
      }),
    );
  });

  it('requires guest privileges on the replica pool if the policy specifies a pool', () => {
    const pooled = listRequirements({ ...demand, pool: 'copies', templates: [{ vmid: 9000 }] });
    const guests = pooled.filter(({ optional, path }) => !optional && /^\/(vms|pool)/.test(path));
    expect(guests).toMatchObject([
      { path: '/vms/9000', privileges: ['VM.Audit', 'VM.Clone'] },
      { path: '/pool/copies', privileges: expect.arrayContaining(['VM.Allocate', 'VM.Migrate']) },
    ]);
    const blind = listRequirements({ ...demand, pool: 'copies' });
    expect(blind).toContainEqual(expect.objectContaining({ path: '/vms', below: true }));
  });
});

it('treats a privilege on /vms as missing if it does not propagate to child paths', () => {
  const held = { '/vms': { 'VM.Audit': true, 'VM.Clone': false }, '/vms/999999999': { 'VM.Audit': true } };
  const requirement = { path: '/vms', privileges: ['VM.Audit', 'VM.Clone'] };
  expect(findMissingPrivileges({ ...requirement, below: true }, held)).toEqual(['VM.Clone']);
  expect(findMissingPrivileges({ ...requirement, below: false }, held)).toEqual([]);
});
