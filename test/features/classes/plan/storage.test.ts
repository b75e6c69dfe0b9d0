import { describe, expect, it } from 'vitest';
import type { ClassFacts, DriveUse } from '../../../../src/features/classes/plan/facts.ts';
import { computeStorageCapabilities } from '../../../../src/features/classes/plan/storage.ts';
import { createClassFacts, createStorageFacts } from '../support/facts.ts';

/** Creates class facts whose original has the given drives, as pairs of use and storage. */
function createCase(
  drives: readonly [DriveUse, string][],
  change: Partial<ClassFacts['source']> = {},
): ClassFacts {
  const facts = createClassFacts();
  const storages = [
    createStorageFacts({ name: 'dir', type: 'dir' }),
    createStorageFacts({ name: 'nas', type: 'nfs', shared: true }),
    createStorageFacts({ name: 'rbd', type: 'rbd', shared: true }),
    createStorageFacts({ name: 'thick', type: 'lvm' }),
    createStorageFacts({ name: 'other', type: 'linstor', shared: true }),
  ];
  const named = drives.map(([use, storage], index) => ({ drive: `scsi${index}`, use, storage }));
  return {
    ...facts,
    source: { ...facts.source, drives: named, ...change },
    nodes: facts.nodes.map((node) => ({ ...node, storages })),
  };
}

function compute({ spec, source, nodes }: ClassFacts, storage?: string) {
  return computeStorageCapabilities({ ...spec, storage }, source, nodes);
}

describe('computeStorageCapabilities', () => {
  it('allows cloning directly to the target node if every storage is shared', () => {
    expect(
      compute(
        createCase([
          ['DISK', 'nas'],
          ['CLOUDINIT', 'rbd'],
        ]),
      ),
    ).toEqual({
      storages: [
        { name: 'nas', shared: true },
        { name: 'rbd', shared: true },
      ],
      unlinkable: undefined,
      copyToTarget: true,
      linkToTarget: true,
      detach: [],
    });
  });

  it.each([
    [
      'a mix of local and shared disks',
      [
        ['DISK', 'nas'],
        ['DISK', 'dir'],
      ],
    ],
    [
      'a local cloud-init drive',
      [
        ['DISK', 'nas'],
        ['CLOUDINIT', 'dir'],
      ],
    ],
  ] as const)('does not allow cloning across nodes with %s', (_title, drives) => {
    const found = compute(createCase(drives.map(([use, storage]) => [use, storage])));
    expect(found).toMatchObject({ copyToTarget: false, linkToTarget: false });
  });

  it('ejects a shared ISO image only if a node of the class lacks its storage', () => {
    const facts = createCase([
      ['DISK', 'rbd'],
      ['CD', 'nas'],
    ]);
    const nodes = facts.nodes.map((node) => ({
      ...node,
      storages: node.storages.filter(({ name }) => name !== 'nas' || node.name === 'pve1'),
    }));
    expect(compute({ ...facts, nodes }).detach).toEqual(['scsi1']);
    expect(compute({ ...facts, nodes, spec: { ...facts.spec, nodes: ['pve1'] } }).detach).toEqual([]);
  });

  it('disallows full clones to other nodes if a local ISO image must be ejected', () => {
    const found = compute(
      createCase([
        ['DISK', 'nas'],
        ['CD', 'dir'],
      ]),
    );
    expect(found).toMatchObject({ copyToTarget: false, linkToTarget: true, detach: ['scsi1'] });
    expect(
      compute(
        createCase([
          ['DISK', 'nas'],
          ['CD', 'rbd'],
          ['CD', 'unknown-storage'],
        ]),
      ).detach,
    ).toEqual(['scsi2']);
  });

  it.each([
    ['the Proxmox feature check for base volumes', 'dir', { canLink: false }, 'dir'],
    [
      'storage type for non-base volumes on a directory',
      'dir',
      { canLink: false, baseVolumes: false },
      undefined,
    ],
    ['storage type for non-base volumes on LVM', 'thick', { canLink: true, baseVolumes: false }, 'thick'],
    [
      'a positive feature check for an unknown storage type',
      'other',
      { canLink: true, baseVolumes: false },
      undefined,
    ],
    [
      'a negative feature check for an unknown storage type',
      'other',
      { canLink: false, baseVolumes: false },
      'other',
    ],
    [
      'storage type for containers on a directory',
      'dir',
      { kind: 'lxc' as const, baseVolumes: false },
      'dir',
    ],
  ])('determines whether linked clones are supported based on %s', (_title, storage, change, unlinkable) => {
    expect(compute(createCase([['DISK', storage]], change)).unlinkable?.storage).toBe(unlinkable);
  });

  it('uses the storage configured for the class, if any', () => {
    const facts = createCase([['DISK', 'thick']], { canLink: false });
    expect(compute(facts, 'rbd')).toMatchObject({
      storages: [{ name: 'rbd', shared: true }],
      unlinkable: undefined,
      copyToTarget: false,
      linkToTarget: true,
    });
    expect(compute(createCase([['DISK', 'rbd']]), 'thick').unlinkable).toEqual({
      storage: 'thick',
      type: 'lvm',
    });
  });
});
