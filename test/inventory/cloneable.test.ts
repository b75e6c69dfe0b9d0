import { expect, test } from 'vitest';
import { findCloneBlocker, type Availability, type TemplateLocation } from '../../src/inventory/cloneable.ts';

interface Situation {
  /** The node that has not been upgraded. */
  old?: string;
  readonly quorate?: boolean | null;
  /** The nodes that are not online. */
  readonly states?: Readonly<Record<string, 'OFFLINE' | 'UNKNOWN'>>;
  /** A storage on a node, as `<node> <storage>`. */
  readonly inactive?: string;
  readonly disabled?: string;
}

function describeCluster({ quorate = true, states = {}, inactive, disabled, old }: Situation): Availability {
  const nodes = ['a', 'b', 'c'];
  return {
    quorate,
    nodes: nodes.map((name) => ({
      name,
      state: states[name] ?? 'ONLINE',
      version: name === old ? '9.2.11' : '9.3.1',
    })),
    storages: nodes.flatMap((node) =>
      ['lvm', 'nas'].map((name) => {
        const key = `${node} ${name}`;
        const enabled = key !== disabled;
        return { node, name, shared: name === 'nas', enabled, active: enabled && key !== inactive };
      }),
    ),
  };
}

const local = { node: 'a', storageNames: 'lvm', cloneStorageNames: 'lvm' };
const shared = { node: 'a', storageNames: 'nas', cloneStorageNames: 'nas' };
const withLocalIso = { ...shared, cloneStorageNames: 'lvm,nas' };
const withHostDisk = { ...local, cloneStorageNames: '' };
const unseen = { ...local, cloneStorageNames: 'hidden' };

test.each<[string, TemplateLocation, target: string, Situation, code: string | undefined]>([
  ['its own node', local, 'a', {}, undefined],
  ['another node', local, 'b', {}, 'NOT_SHARED'],
  ['shared storage', shared, 'b', {}, undefined],
  ['shared disks and a local ISO', withLocalIso, 'b', {}, 'NOT_SHARED'],
  ['a target without the shared storage', shared, 'b', { disabled: 'b nas' }, 'NOT_SHARED'],
  ['a disk of the host', withHostDisk, 'a', {}, 'HOST_DISK'],
  ['a target that is too old', shared, 'b', { old: 'b' }, 'NODE_TOO_OLD'],
  ['an old host of a shared template', shared, 'b', { old: 'a' }, undefined],
  ['no quorum', local, 'a', { quorate: false }, 'NO_QUORUM'],
  ['an unknown quorum', local, 'a', { quorate: null }, undefined],
  ['an offline node', local, 'a', { states: { a: 'OFFLINE' }, inactive: 'a lvm' }, 'NODE_OFFLINE'],
  ['an offline target', shared, 'b', { states: { b: 'OFFLINE' } }, 'NODE_OFFLINE'],
  ['an offline host of a shared template', shared, 'b', { states: { a: 'OFFLINE' } }, 'NODE_OFFLINE'],
  ['a third node that is offline', shared, 'b', { states: { c: 'OFFLINE' } }, undefined],
  ['a node that reports nothing', local, 'a', { states: { a: 'UNKNOWN' }, inactive: 'a lvm' }, undefined],
  ['an inactive storage', local, 'a', { inactive: 'a lvm' }, 'STORAGE_INACTIVE'],
  ['a disabled storage', local, 'a', { disabled: 'a lvm' }, 'STORAGE_INACTIVE'],
  ['a storage that no scan has seen', unseen, 'a', {}, undefined],
  ['another inactive storage', local, 'a', { inactive: 'a nas' }, undefined],
  ['shared storage that is inactive on the host', shared, 'b', { inactive: 'a nas' }, 'STORAGE_INACTIVE'],
  ['shared storage that is inactive on the target', shared, 'b', { inactive: 'b nas' }, 'STORAGE_INACTIVE'],
  ['shared storage that is inactive on a third node', shared, 'b', { inactive: 'c nas' }, undefined],
])('the blocker to a clone is correct for %s', (_name, ...[template, target, situation, code]) => {
  expect(findCloneBlocker(template, target, describeCluster(situation))?.code).toBe(code);
});
