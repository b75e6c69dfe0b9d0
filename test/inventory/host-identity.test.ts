import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  areDifferentClusters,
  createHostGuard,
  readReferenceHost,
  type HostIdentity,
} from '../../src/inventory/host-identity.ts';
import { statusPath } from '../../src/proxmox/http/failover.ts';
import { createTempFolder } from '../cli/support.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';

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

it('the stored identity follows a host that becomes a cluster, at the next status request', async () => {
  const temp = createTempFolder();
  const store = await openTestStore({ url: await createTestDatabase(join(temp.folder, 'hub.db')) });
  onTestFinished(() => store.close().finally(() => temp.remove()));
  const entry = { id: 'lab', host: 'pve', port: 8006 };
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'pve' } });
  const data: object[] = [{ type: 'node', name: 'pve', online: 1, local: 1 }];
  const send = createHostGuard(entry, { store, clock: { now: () => 0 } })('pve:8006', () =>
    Promise.resolve({ status: 200, reason: 'OK', body: JSON.stringify({ data }) }),
  );
  await send({ method: 'GET', path: statusPath, headers: {} });
  data.push({ type: 'cluster', name: 'lab', quorate: 1 });
  await send({ method: 'GET', path: statusPath, headers: {} });
  expect((await readReferenceHost(store, entry))?.status?.name).toBe('lab');
});
