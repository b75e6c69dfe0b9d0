import { expect, test } from 'vitest';
import { planDeployment } from '../../../../src/features/classes/plan/deployment.ts';
import type { ClassFacts } from '../../../../src/features/classes/plan/facts.ts';
import { buildGuestConfig } from '../../replication/support/inspections.ts';
import { createClassFacts, createNodeFacts, createStorageFacts, gib } from '../support/facts.ts';

interface Variant {
  version?: string;
  type?: string;
  storage?: string;
  source?: Partial<ClassFacts['source']>;
  /** Free bytes on pve1 and pve2. */
  free?: readonly [number, number];
}

/** Plans a teacher and a base on the original's node, and a base on pve2. */
function plan({ version = '9.2.11', type = 'lvmthin', storage, source, free }: Variant) {
  const facts = createClassFacts();
  const { disks } = buildGuestConfig({ scsi0: 'local-lvm:base-9000-disk-0,size=8G' });
  const nodes = ['pve1', 'pve2'].map((name, index) => {
    const available = free?.[index] ?? 500 * gib;
    const storages = [createStorageFacts({ type, available }), createStorageFacts({ name: 'other' })];
    return createNodeFacts(name, { version, storages });
  });
  const { create } = planDeployment(
    {
      ...facts,
      nodes,
      spec: { ...facts.spec, storage },
      source: { ...facts.source, guest: { ...facts.source.guest, disks }, ...source },
    },
    { students: 2, teacher: true },
  );
  return create
    .filter(({ viaLink }) => viaLink)
    .map(({ key }) => key)
    .sort();
}

const all = ['base-pve1', 'base-pve2', 'teacher'];
const replica = (storageNames: string) => ({ replicas: [{ vmid: 100, node: 'pve2', storageNames }] });

test.each<[string, Variant, string[]]>([
  ['LVM-thin on Proxmox VE 9', {}, all],
  ["the original's storage named explicitly", { storage: 'local-lvm' }, all],
  ['another storage', { storage: 'other' }, []],
  ["only a replica on the class's storage", { storage: 'other', source: replica('other') }, ['base-pve2']],
  ['Proxmox VE 8', { version: '8.4.21' }, []],
  ['ZFS', { type: 'zfspool' }, []],
  ['a container', { source: { kind: 'lxc' } }, []],
])('linked clones replace the full clones of a class with %s', (_, variant, expected) => {
  expect(plan(variant)).toEqual(expected);
});

test.each<[Variant, string[]]>([
  [{}, ['base-pve2']],
  [{ storage: 'other' }, ['base-pve2']],
  [{ version: '8.4.21' }, []],
  [{ type: 'zfspool' }, []],
])('a publication with %j copies %j through a linked clone of its first base', (variant, expected) => {
  const { disks } = buildGuestConfig({ scsi0: 'local-lvm:vm-10050-disk-0,size=8G' });
  const guest = { ...createClassFacts().source.guest, disks };
  const source = { guest, substitute: { vmid: 10_050, node: 'pve1' }, publication: 'NEW' } as const;
  expect(plan({ ...variant, source })).toEqual(expected);
});

test("linked clones need space on other nodes but not on the source's", () => {
  const noSpace = expect.objectContaining({ code: 'NO_SPACE' });
  expect(plan({ free: [gib, 500 * gib] })).toEqual(all);
  expect(() => plan({ free: [gib, 500 * gib], version: '8.4.21' })).toThrow(noSpace);
  expect(() => plan({ free: [500 * gib, gib] })).toThrow(noSpace);
});
