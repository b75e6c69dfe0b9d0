import { expect, test } from 'vitest';
import {
  buildContentCommand,
  expandContent,
  holdsDisks,
  listConfiguredContent,
} from '../../src/proxmox/storage-types.ts';

test.each([
  [['vm-vol'], ['images']],
  [['ct-vol', 'iso'], ['rootdir']],
  [
    ['ct-vol', 'vm-state', 'vm-vol'],
    ['images', 'rootdir'],
  ],
  [
    ['images', 'rootdir'],
    ['images', 'rootdir'],
  ],
  [['vm-state'], []],
])('a storage with the content %j accepts %j', (configured, accepted) => {
  const content = expandContent(configured);
  expect(['images', 'rootdir'].filter((type) => content.includes(type))).toEqual(accepted);
  expect(holdsDisks(content)).toBe(accepted.length > 0);
  expect(listConfiguredContent(content)).toEqual(configured);
});

test.each([
  [['ct-vol', 'iso'], ['images'], 'ct-vol,iso,images'],
  [['vm-vol'], ['import'], 'vm-vol,import'],
  [['iso', 'vm-vol'], ['import', 'iso', 'images'], 'iso,vm-vol,import'],
  [['none'], ['images'], 'images'],
])('the command for a storage with %j that adds %j sets %s', (configured, added, expected) => {
  expect(buildContentCommand('nas', expandContent(configured), added).replaceAll("'", '')).toBe(
    `pvesm set nas --content ${expected}`,
  );
});
