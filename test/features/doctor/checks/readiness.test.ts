import { describe, expect, it } from 'vitest';
import {
  findLowStorages,
  findMissingFeaturePrivileges,
} from '../../../../src/features/doctor/checks/readiness.ts';
import type { ScanFinding } from '../../../../src/features/doctor/scan-findings.ts';
import { replicationPolicySchema } from '../../../../src/features/placements/index.ts';
import type { ObservedStorage } from '../../../../src/inventory/observation.ts';
import { roles } from '../../../../src/proxmox/privileges.ts';

describe('findLowStorages', () => {
  const base = {
    node: 'pve1',
    name: 'fast',
    type: 'zfspool',
    shared: false,
    content: ['images'],
    active: true,
  };
  const find = (storages: Partial<ObservedStorage>[], policy: object = {}, earlier: ScanFinding[] = []) =>
    findLowStorages(
      { storages: storages.map((storage) => ({ ...base, total: 100, ...storage })), templates: [] },
      replicationPolicySchema.parse({ storage: { '*': 'fast' }, ...policy }),
      earlier,
    );

  it.each<[string, Partial<ObservedStorage>, object, string?]>([
    ['enough space', { available: 16 }, {}],
    ['near the reserve', { available: 15 }, {}, 'WARNING'],
    ['at the reserve', { available: 10 }, {}, 'ERROR'],
    ['a larger reserve', { available: 30 }, { reservePercent: 30 }, 'ERROR'],
    ['no reserve', { available: 6 }, { reservePercent: 0 }],
    ['a thin pool without a reserve', { available: 5, type: 'lvmthin' }, { reservePercent: 0 }, 'ERROR'],
    ['container disks', { available: 0, content: ['rootdir'] }, {}, 'ERROR'],
    ['no disks', { available: 0, content: ['backup'] }, {}],
    ['unused by replication', { available: 0, name: 'other' }, {}],
    ['an excluded node', { available: 0 }, { nodes: { exclude: ['pve1'] } }],
    ['inactive', { available: 0, active: false }, {}],
    ['no reported capacity', { available: 0, total: 0 }, {}],
    ['no reported free space', {}, {}],
  ])('%s', (...[, storage, policy, severity]) => {
    expect(find([storage], policy).map((finding) => finding.severity)).toEqual(severity ? [severity] : []);
  });

  it('reports a storage once, with its nodes and its worst level', () => {
    const storages = [14, 50, 3].map((available, index) => ({ node: `pve${index + 1}`, available }));
    expect(find(storages)).toMatchObject([{ severity: 'ERROR', nodes: ['pve1', 'pve3'] }]);
  });

  it.each([
    [10, 12],
    [15, 17],
  ])('at %i percent free, records that the level ends above %i', (available, neededPercent) => {
    expect(find([{ available }])).toMatchObject([{ cause: { neededPercent } }]);
  });

  it('leaves a level only after more space is free than on entering it', () => {
    let findings: ScanFinding[] = [];
    const levels = [16, 15, 17, 11, 10, 12, 13, 17, 18, 16].map((available) => {
      findings = find([{ available }], {}, findings);
      return findings[0]?.severity?.[0] ?? '-';
    });
    expect(levels.join('')).toBe('-WWWEEWW--');
  });
});

describe('findMissingFeaturePrivileges', () => {
  const unused = { replication: false, links: false, builds: false, classes: false };
  const grant = (...without: string[]) =>
    Object.fromEntries(roles.TemplateHub.flatMap((name) => (without.includes(name) ? [] : [[name, true]])));
  const standard = { '/': grant(), '/nodes': grant(), '/storage': grant(), '/vms': grant() };
  const noMigrate = { ...standard, '/vms': grant('VM.Migrate') };

  it.each([
    ['the standard role', { replication: true, links: true }, standard, []],
    ['no feature in use', {}, {}, []],
    [
      'an entry that replaces the inherited role',
      { replication: true },
      noMigrate,
      ['replication /vms VM.Migrate'],
    ],
    ['a link', { links: true }, noMigrate, ['links /vms VM.Migrate']],
    [
      'two features with one need',
      { replication: true, links: true },
      noMigrate,
      ['replication /vms VM.Migrate'],
    ],
    ['a grant on a pool', { replication: true }, { '/pool/hub': grant() }, []],
    ['a grant on one storage', { replication: true }, { '/vms': grant(), '/storage/fast': grant() }, []],
    [
      'no storage',
      { replication: true },
      { '/vms': grant() },
      ['replication /storage Datastore.AllocateSpace'],
    ],
    ['classes', { classes: true }, standard, ['classes /vms VM.PowerMgmt']],
    [
      'builds',
      { builds: true },
      standard,
      ['builds /storage Datastore.AllocateTemplate', 'builds /nodes Sys.AccessNetwork'],
    ],
  ])('%s', (...[, use, held, expected]) => {
    const missing = findMissingFeaturePrivileges({ ...unused, ...use }, held);
    expect(missing.map(({ purpose, path, privileges }) => `${purpose} ${path} ${privileges[0]}`)).toEqual(
      expected,
    );
  });

  it("limits the grant to the policy's pool", () => {
    const held = { '/pool/hub': grant('VM.Migrate') };
    expect(findMissingFeaturePrivileges({ ...unused, replication: true }, held, 'hub')).toMatchObject([
      { path: '/pool/hub', privileges: ['VM.Migrate'] },
    ]);
  });
});
