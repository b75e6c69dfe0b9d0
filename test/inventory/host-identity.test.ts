import { expect, it } from 'vitest';
import { areDifferentClusters, type HostIdentity } from '../../src/inventory/host-identity.ts';

/** Each member is `name` or `name@ip`. */
function host(authority: string | undefined, name: string | undefined, ...nodes: string[]): HostIdentity {
  const members = nodes.map((node) => ({ name: node.split('@')[0] ?? '', ip: node.split('@')[1] }));
  return { endpoint: 'pve:8006', authority, status: nodes.length > 0 ? { name, members } : undefined };
}

const lab = host('X', 'lab', 'pve1@1', 'pve2@2');
const alone = host('X', undefined, 'pve@1');

it.each([
  ['the same cluster', lab, lab, false],
  ['a cluster that has lost and gained nodes', lab, host('X', 'lab', 'pve2@2', 'pve3@3'), false],
  ['a node that knows no addresses', lab, host('X', 'lab', 'pve1', 'pve2'), false],
  ['an unreadable status', lab, host('X', undefined), false],
  ['an unreadable CA', lab, host(undefined, 'lab', 'pve1@1'), false],
  ['two addresses of a stand-alone host', alone, alone, false],
  ['another CA', lab, host('Y', 'lab', 'pve1@1', 'pve2@2'), true],
  ['another CA and an unreadable status', lab, host('Y', undefined), true],
  ['another cluster name', lab, host(undefined, 'edge', 'pve1', 'pve2'), true],
  ['a node that has left the cluster', lab, host('X', undefined, 'pve2@2'), true],
  ['stand-alone hosts from one disk image', alone, host('X', undefined, 'pve@2'), true],
])('areDifferentClusters compares %s', (_name, a, b, expected) => {
  expect([areDifferentClusters(a, b), areDifferentClusters(b, a)]).toEqual([expected, expected]);
});
