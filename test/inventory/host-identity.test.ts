import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  areDifferentClusters,
  chooseIdentity,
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

const left = host('X', undefined, 'pve1@1');
const renewed = host('Y', 'lab', 'pve1@1', 'pve2@2');
const elsewhere = (identity: HostIdentity) => ({ ...identity, endpoint: 'other:8006' });

it.each([
  ['follows a stand-alone host into a cluster', alone, [host('Y', 'lab', 'pve@1', 'pve2@2')], 0],
  ['follows a cluster that shrinks to one node', lab, [host('X', 'lab', 'pve1@1')], 0],
  ['follows a cluster to new addresses', lab, [host('X', 'lab', 'pve1@8', 'pve2@9')], 0],
  ['follows a cluster to a new CA', lab, [renewed, elsewhere(renewed)], 0],
  ['stays with the rest when a host leaves', lab, [left, elsewhere(host('X', 'lab', 'pve2@2'))], 1],
  ['prefers a match to a lookalike', lab, [renewed, elsewhere(lab)], 1],
  ['refuses a host that left while the rest is off', lab, [left], -1],
  ['refuses a host that joined another cluster', lab, [host('Y', 'edge', 'pve1@1', 'pve2@7')], -1],
  ['takes no change from another host', alone, [elsewhere(lab)], -1],
])('chooseIdentity %s', (_name, stored, answers, index) => {
  expect(chooseIdentity(stored, answers)).toBe(answers[index] ?? stored);
});

it('a running server refuses a host from the status that shows it has left, until it is back', async () => {
  const temp = createTempFolder();
  const store = await openTestStore({ url: await createTestDatabase(join(temp.folder, 'hub.db')) });
  onTestFinished(() => store.close().finally(() => temp.remove()));
  const entry = { id: 'lab', host: 'pve', port: 8006 };
  // Version 0.4.0 stored the identity in this form.
  const referenceHost = JSON.stringify(lab);
  await store.prisma.cluster.create({ data: { ...entry, name: 'lab', referenceHost } });
  const whole = [
    ...['pve1', 'pve2'].map((name) => ({ type: 'node', name })),
    { type: 'cluster', name: 'lab' },
  ];
  let data = whole;
  const send = createHostGuard(entry, { store, clock: { now: () => 0 } })('pve:8006', () =>
    Promise.resolve({ status: 200, reason: 'OK', body: JSON.stringify({ data }) }),
  );
  const get = (path: string) => send({ method: 'GET', path, headers: {} });
  await get(statusPath);
  data = whole.slice(0, 1);
  for (const path of [statusPath, '/api2/json/version'])
    await expect(get(path)).rejects.toMatchObject({ code: 'OTHER_CLUSTER' });
  data = whole;
  await get(statusPath);
  expect(await readReferenceHost(store, entry)).toMatchObject({ authority: 'X', foreign: [] });
});
