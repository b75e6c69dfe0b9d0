import { describe, expect, test } from 'vitest';
import type { ProxmoxClient } from '../../src/proxmox/client.ts';
import { getPermissions, listPools } from '../../src/proxmox/endpoints/access.ts';
import { listClusterResources } from '../../src/proxmox/endpoints/cluster-resources.ts';
import { getClusterStatus } from '../../src/proxmox/endpoints/cluster.ts';
import {
  getGuestConfig,
  hasCloneFeature,
  updateGuestConfig,
} from '../../src/proxmox/endpoints/guest-config.ts';
import * as guestTasks from '../../src/proxmox/endpoints/guest-tasks.ts';
import { getGuestStatus, listGuests } from '../../src/proxmox/endpoints/guests.ts';
import { getNodeVersion, getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { listStorageContent, listStorageDefinitions } from '../../src/proxmox/endpoints/storages.ts';
import * as tasks from '../../src/proxmox/endpoints/tasks.ts';
import { getVmidRule, probeVmid } from '../../src/proxmox/endpoints/vmids.ts';
import { findSchemaViolations } from './support/api-schema.ts';
import { createTestClient } from './support/recorded.ts';

const vm = { kind: 'qemu', node: 'pve1', vmid: 100 } as const;
const ct = { kind: 'lxc', node: 'pve1', vmid: 200 } as const;
const upid = 'UPID:pve1:0035D677:03AB00C3:66DC5987:vzclone:200:hub@pve!t:';
const full = {
  newid: 300,
  name: 'n',
  description: 'd',
  full: true,
  target: 'b',
  storage: 's',
  pool: 'p',
  bwlimit: 9,
};

/** Every endpoint with every parameter it can send. */
const calls: Readonly<Record<string, (client: ProxmoxClient) => Promise<unknown>>> = {
  getVersion: (client) => getVersion(client),
  getNodeVersion: (client) => getNodeVersion(client, 'pve1'),
  getClusterStatus: (client) => getClusterStatus(client),
  'listClusterResources without a filter': (client) => listClusterResources(client),
  'listClusterResources with a type filter': (client) => listClusterResources(client, { type: 'vm' }),
  probeVmid: (client) => probeVmid(client, 300),
  getVmidRule: (client) => getVmidRule(client),
  'listGuests of VMs': (client) => listGuests(client, vm),
  'listGuests of containers': (client) => listGuests(client, ct),
  'getGuestStatus of a VM': (client) => getGuestStatus(client, vm),
  'getGuestStatus of a container': (client) => getGuestStatus(client, ct),
  'getGuestConfig of a VM': (client) => getGuestConfig(client, vm),
  'getGuestConfig of a container': (client) => getGuestConfig(client, ct),
  'updateGuestConfig of a VM': (client) =>
    updateGuestConfig(client, vm, {
      set: { description: 'd', protection: false },
      remove: ['tags'],
      digest: 'ab',
    }),
  'updateGuestConfig of a container': (client) =>
    updateGuestConfig(client, ct, { remove: ['tags'], digest: 'ab' }),
  'hasCloneFeature of a VM': (client) => hasCloneFeature(client, vm),
  'hasCloneFeature of a container': (client) => hasCloneFeature(client, ct),
  'cloneGuest of a VM': (client) => guestTasks.cloneGuest(client, vm, { ...full, format: 'qcow2' }),
  'cloneGuest of a container': (client) => guestTasks.cloneGuest(client, ct, { ...full, format: 'qcow2' }),
  'migrateGuest of a VM': (client) =>
    guestTasks.migrateGuest(client, vm, {
      target: 'b',
      targetStorage: 's',
      bwlimit: 9,
    }),
  'migrateGuest of a container': (client) =>
    guestTasks.migrateGuest(client, ct, { target: 'b', targetStorage: 's', bwlimit: 9 }),
  'convertToTemplate of a VM': (client) => guestTasks.convertToTemplate(client, vm),
  'convertToTemplate of a container': (client) => guestTasks.convertToTemplate(client, ct),
  'deleteGuest of a VM': (client) => guestTasks.deleteGuest(client, vm),
  'deleteGuest of a container': (client) => guestTasks.deleteGuest(client, ct),
  startGuest: (client) => guestTasks.startGuest(client, vm),
  stopGuest: (client) => guestTasks.stopGuest(client, vm),
  listStorageContent: (client) =>
    listStorageContent(client, { node: 'pve1', storage: 's' }, { content: 'images', vmid: 100 }),
  listStorageDefinitions: (client) => listStorageDefinitions(client),
  listNodeTasks: (client) =>
    tasks.listNodeTasks(client, 'pve1', {
      source: 'all',
      vmid: 100,
      typefilter: 'qmclone',
      since: 1,
    }),
  getTaskStatus: (client) => tasks.getTaskStatus(client, upid),
  getTaskLog: (client) => tasks.getTaskLog(client, upid, { start: 0, limit: 0 }),
  stopTask: (client) => tasks.stopTask(client, upid),
  getPermissions: (client) => getPermissions(client, { path: '/vms/100' }),
  listPools: (client) => listPools(client),
};

test.each(Object.entries(calls))(
  '%s sends a request that conforms to the Proxmox API schema',
  async (_name, call) => {
    const { client, requests } = createTestClient(async () => okResponse(null));
    // Only the request matters here, so response validation errors are ignored.
    await Promise.allSettled([call(client)]);
    expect(requests.flatMap(findSchemaViolations)).toEqual([]);
    expect(requests).toHaveLength(1);
  },
);

test('validation against the Proxmox API schema detects invalid requests', () => {
  const request = {
    method: 'POST',
    path: '/api2/json/nodes/a/lxc/200/clone',
    headers: {},
    body: 'name=x',
  } as const;
  expect(findSchemaViolations(request)).toEqual(['name is not a parameter', 'newid is missing']);
  expect(findSchemaViolations({ ...request, method: 'PUT' })).toHaveLength(1);
});

describe('the Proxmox client', () => {
  test('uses the hostname and target-storage parameters to clone and migrate a container', async () => {
    const { client, requests } = createTestClient(async () => okResponse(upid));
    await guestTasks.cloneGuest(client, ct, { newid: 300, name: 'web' });
    await guestTasks.migrateGuest(client, ct, { target: 'b', targetStorage: 's' });
    expect(requests.map(({ body }) => body)).toEqual(['newid=300&hostname=web', 'target=b&target-storage=s']);
  });

  test('returns no UPID when it converts a container to a template', async () => {
    const { client } = createTestClient(async () => okResponse(null));
    expect(await guestTasks.convertToTemplate(client, ct)).toBeNull();
  });

  test("parses a container's mount points as disks", async () => {
    const config = {
      hostname: 'web',
      template: '1',
      digest: 'ab',
      memory: '512',
      rootfs: 'zfs:basevol-200-disk-0,size=8G',
      mp0: 'zfs:subvol-200-disk-1,mp=/srv,size=1G',
      lxc: [['lxc.apparmor.profile', 'unconfined']],
    };
    const { client } = createTestClient(async () => okResponse(config));
    const found = await getGuestConfig(client, ct);
    expect(found).toMatchObject({ name: 'web', template: true, memory: 512, tags: [], protection: false });
    expect(found.rawLxcLines).toEqual(config.lxc);
    expect(Object.keys(found.options).filter((key) => key.startsWith('lxc'))).toEqual([]);
    expect(found.disks.map(({ drive, base }) => [drive, base])).toEqual([
      ['mp0', false],
      ['rootfs', true],
    ]);
  });

  test('accepts the string VMIDs that older Proxmox versions return for containers', async () => {
    const { client } = createTestClient(async () =>
      okResponse([{ vmid: '200', name: 'web', status: 'stopped', template: '' }]),
    );
    expect(await listGuests(client, ct)).toMatchObject([{ vmid: 200, template: false, tags: [] }]);
  });
});

describe('the response parser', () => {
  test('treats a standalone node as having quorum', async () => {
    const row = { type: 'node', id: 'node/pve3', name: 'pve3', nodeid: 0, local: 1, online: '1', level: '' };
    const { client } = createTestClient(async () => okResponse([row]));
    expect(await getClusterStatus(client)).toEqual({
      name: undefined,
      quorate: true,
      members: [{ name: 'pve3', nodeId: 0, ip: undefined, online: true, local: true }],
    });
  });

  test('extracts only guests, nodes and storages from the resource list', async () => {
    const rows = [
      {
        id: 'qemu/9000',
        type: 'qemu',
        vmid: '9000',
        node: 'pve1',
        status: 'stopped',
        name: 'deb12',
        template: 1,
        tags: 'gold;linux',
      },
      { id: 'lxc/105', type: 'lxc', vmid: 105, node: 'pve3', status: 'unknown' },
      { id: 'node/pve1', type: 'node', node: 'pve1', status: 'online', maxcpu: 2, cpu: '0.5' },
      {
        id: 'storage/pve1/nfs',
        type: 'storage',
        storage: 'nfs',
        node: 'pve1',
        status: 'available',
        shared: '1',
        content: 'images,iso',
        plugintype: 'nfs',
      },
      { id: 'sdn/pve1/localnetwork', type: 'sdn', node: 'pve1', sdn: 'localnetwork', status: 'ok' },
      { id: 'network/pve1/zone/x', type: 'network', network: 'x', node: 'pve1', status: 'ok' },
    ];
    const { client } = createTestClient(async () => okResponse(rows));
    const { guests, nodes, storages } = await listClusterResources(client);
    expect(guests).toMatchObject([
      { kind: 'qemu', vmid: 9000, node: 'pve1', template: true, tags: ['gold', 'linux'] },
      { kind: 'lxc', vmid: 105, node: 'pve3', template: undefined, name: undefined },
    ]);
    expect(nodes).toMatchObject([{ node: 'pve1', status: 'online', cores: 2 }]);
    expect(storages).toMatchObject([
      { storage: 'nfs', available: true, shared: true, content: ['images', 'iso'] },
    ]);
  });

  test('parses the responses of the guest feature and storage content endpoints', async () => {
    const feature = createTestClient(async () => okResponse({ hasFeature: '1', nodes: ['a', 'b'] }));
    expect(await hasCloneFeature(feature.client, vm)).toBe(true);
    const content = createTestClient(async () =>
      okResponse([{ volid: 'l:base-1-disk-0', vmid: '100', size: '1024', format: 'raw', parent: null }]),
    );
    expect(await listStorageContent(content.client, { node: 'a', storage: 'l' })).toEqual([
      { volume: 'l:base-1-disk-0', vmid: 100, size: 1024 },
    ]);
  });

  test('parses the list of nodes that a storage is restricted to', async () => {
    const { client } = createTestClient(async () =>
      okResponse([
        { storage: 'l', type: 'lvmthin', content: 'images', nodes: 'a,b', disable: 1 },
        { storage: 'n', type: 'nfs', content: 'images', shared: 1 },
      ]),
    );
    expect(await listStorageDefinitions(client)).toMatchObject([
      { storage: 'l', nodes: ['a', 'b'], disabled: true, shared: false },
      { storage: 'n', nodes: undefined, disabled: false, shared: true },
    ]);
  });

  test('treats a listed task as running if its status is RUNNING or absent', async () => {
    const row = { upid, node: 'pve1', type: 'vzclone', id: '200', user: 'hub@pve', starttime: 1 };
    const { client } = createTestClient(async () =>
      okResponse([{ ...row, status: 'RUNNING' }, row, { ...row, id: '', endtime: 2, status: 'OK' }]),
    );
    const rows = await tasks.listNodeTasks(client, 'pve1');
    expect(rows.map(({ running, exitStatus, id }) => [running, exitStatus, id])).toEqual([
      [true, undefined, '200'],
      [true, undefined, '200'],
      [false, 'OK', undefined],
    ]);
  });

  test('returns no lines for an empty task log', async () => {
    const empty = createTestClient(async () => okResponse([{ n: 1, t: 'no content' }]));
    expect(await tasks.getTaskLog(empty.client, upid)).toEqual([]);
    const gone = createTestClient(async () => okResponse({ n: 1, t: 'unable to open file' }));
    expect(await tasks.getTaskLog(gone.client, upid)).toEqual(['unable to open file']);
  });
});

function okResponse(data: unknown) {
  return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
}
