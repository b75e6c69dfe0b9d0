import { describe, expect, it } from 'vitest';
import type { ClassFacts, DriveUse } from '../../../../src/features/classes/plan/facts.ts';
import {
  findNodeBlocker,
  computeStorageCapabilities,
} from '../../../../src/features/classes/plan/storage.ts';
import { createClassFacts, createNodeFacts, createStorageFacts } from '../support/facts.ts';

/** A class whose original has these drives, on storages of these types. */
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

function compute({ order, source, nodes }: ClassFacts, storage?: string) {
  return computeStorageCapabilities({ ...order, storage }, source, nodes);
}

describe('fitStorage', () => {
  it('hands copies and clones over where every storage is shared', () => {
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
      'a local disk beside a shared one',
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
  ] as const)('keeps everything on its node for %s', (_what, drives) => {
    const found = compute(createCase(drives.map(([use, storage]) => [use, storage])));
    expect(found).toMatchObject({ copyToTarget: false, linkToTarget: false });
  });

  it('leaves an image out that only one node reaches: then the bases can be shared, but not the way to them', () => {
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
          ['CD', 'of a node that is gone'],
        ]),
      ).detach,
    ).toEqual(['scsi2']);
  });

  it.each([
    ['what Proxmox says of proper bases, whatever the type', 'dir', { canLink: false }, 'dir'],
    ['the type, where the volumes are no bases', 'dir', { canLink: false, baseVolumes: false }, undefined],
    ['the type, where the volumes are no bases', 'thick', { canLink: true, baseVolumes: false }, 'thick'],
    ['Proxmox, where the type is not known', 'other', { canLink: true, baseVolumes: false }, undefined],
    ['Proxmox, where the type is not known', 'other', { canLink: false, baseVolumes: false }, 'other'],
    ['the type, for containers on files', 'dir', { kind: 'lxc' as const, baseVolumes: false }, 'dir'],
  ])('decides about linked clones by %s', (_how, storage, change, unlinkable) => {
    expect(compute(createCase([['DISK', storage]], change)).unlinkable?.storage).toBe(unlinkable);
  });

  it('looks at the storage of the class where it has its own', () => {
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

describe('findNodeFault', () => {
  const found = compute(createCase([['DISK', 'dir']]));

  it.each([
    [createNodeFacts('pve1', { online: false }), 'node pve1 is not online'],
    [createNodeFacts('pve1', { storages: [] }), 'storage dir does not exist on node pve1'],
    [
      createNodeFacts('pve1', { storages: [createStorageFacts({ name: 'dir', usable: false })] }),
      'is not reachable or not meant',
    ],
  ])('says why a node cannot hold machines', (node, reason) => {
    expect(findNodeBlocker(node, found)).toContain(reason);
  });

  it('has nothing against a node that can', () => {
    expect(
      findNodeBlocker(createNodeFacts('pve1', { storages: [createStorageFacts({ name: 'dir' })] }), found),
    ).toBeUndefined();
  });
});
