import { expect, it } from 'vitest';
import { readClusterFacts } from '../../src/inventory/cluster-facts.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';
import { parseHostRequirements } from '../../src/proxmox/guests/host-requirements.ts';
import { createTestClient } from '../proxmox/support/recorded.ts';

const config = {
  hostpci0: 'mapping=gpu',
  net0: 'virtio,bridge=vmbr0',
  hookscript: 'local:snippets/a.pl',
  ide2: 'gone:iso/a.iso,media=cdrom',
  ide3: 'hidden:iso/a.iso,media=cdrom',
  sata0: 'defined:iso/a.iso,media=cdrom',
};
const local = { node: 'pve1', name: 'local', type: 'dir', shared: false, content: [], active: true };

/** Reads facts from a cluster with the given responses by path. Other paths return HTTP 403. */
async function read(responses: Record<string, unknown>, signal?: AbortSignal) {
  const { client } = createTestClient(async ({ path }) => {
    const data = responses[path.replace('/api2/json', '')];
    if (data === undefined) return { status: 403, reason: 'Permission check failed', body: '' };
    return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
  });
  const guest = { needs: parseHostRequirements('qemu', config), disks: parseDisks(config) };
  return readClusterFacts({ client, guests: [guest], nodes: ['pve1'], storages: [local], signal });
}

const responses = {
  '/nodes/pve1/network?type=any_bridge': [{ iface: 'vmbr0' }],
  '/nodes/pve1/storage/local/content?content=snippets': [{ volid: 'local:snippets/a.pl' }],
  '/nodes/pve1/version': { version: '9.3.1', release: '9.3', repoid: 'a' },
  '/storage': [{ storage: 'defined', type: 'dir' }],
  '/cluster/mapping/pci': [{ id: 'gpu', map: ['node=pve1,path=0000:01:00'] }],
  '/access/permissions': { '/': { 'Sys.Audit': 1 } },
  '/access/permissions?path=%2Fmapping%2Fpci%2Fgpu': { '/mapping/pci/gpu': { 'Mapping.Use': 1 } },
  '/access/permissions?path=%2Fstorage%2Fgone': { '/storage/gone': { 'Datastore.Audit': 1 } },
  '/access/permissions?path=%2Fstorage%2Flocal': { '/storage/local': { 'Datastore.Allocate': 1 } },
  '/access/permissions?path=%2Fstorage%2Fhidden': {},
  '/cluster/ha/status/current': [{ type: 'lrm', node: 'pve2', status: 'pve2 (maintenance mode, Fri)' }],
};

it('readClusterFacts reports an unlisted storage as missing only if the account has permission to list that storage', async () => {
  expect(await read(responses)).toEqual({
    bridges: new Map([['pve1', new Set(['vmbr0'])]]),
    pendingBridges: new Set(),
    hiddenBridges: new Set(),
    files: new Map([['pve1/local', new Set(['local:snippets/a.pl'])]]),
    machines: new Map(),
    isos: new Map(),
    cpuFlags: new Map(),
    versions: new Map([['pve1', '9.3.1']]),
    missingStorages: new Set(['gone']),
    mappings: new Map([['pci/gpu', new Set(['pve1'])]]),
    privileges: new Map([['/mapping/pci/gpu', new Set(['Mapping.Use'])]]),
    permissions: { '/': { 'Sys.Audit': true } },
    isRoot: false,
    maintenance: new Set(['pve2']),
  });
});

it.each([
  ['has no nodes if the account could see it', {}, new Map([['pci/gpu', new Set()]])],
  ['is unknown if it may be hidden', { '/access/permissions?path=%2Fmapping%2Fpci%2Fgpu': {} }, new Map()],
  ['is unknown if the list cannot be read', { '/cluster/mapping/pci': undefined }, new Map()],
])('readClusterFacts: an unlisted mapping %s', async (_title, changes, expected) => {
  const { mappings } = await read({ ...responses, '/cluster/mapping/pci': [], ...changes });
  expect(mappings).toEqual(expected);
});

it.each([
  [['/sdn/zones', '/sdn/zones/localnetwork/vmbr0'], []],
  [['/sdn/zones/localnetwork/vmbr0'], ['vmbr0']],
  [['/sdn/zones'], ['vmbr0']],
])('readClusterFacts: with SDN.Use on %j, the unlisted bridges %j may be hidden', async (paths, hidden) => {
  const grants = paths.map(
    (path) => [`/access/permissions?path=${encodeURIComponent(path)}`, { [path]: { 'SDN.Use': 1 } }] as const,
  );
  const { hiddenBridges } = await read({
    '/nodes/pve1/network?type=any_bridge': [{ iface: 'vmbr1' }],
    '/access/acl': [],
    ...Object.fromEntries(grants),
  });
  expect([...hiddenBridges]).toEqual(hidden);
});

it('readClusterFacts takes only a Linux bridge without "active" for pending, and still lists it', async () => {
  const { bridges, pendingBridges } = await read({
    '/nodes/pve1/network?type=any_bridge': [
      { iface: 'vmbr0', type: 'bridge', autostart: 1 },
      { iface: 'vmbr1', type: 'bridge', autostart: 1, active: 1 },
      { iface: 'vmbr2', type: 'OVSBridge' },
      { iface: 'lab10', type: 'vnet', active: '0' },
    ],
  });
  expect([...pendingBridges]).toEqual(['pve1/vmbr0']);
  expect(bridges.get('pve1')?.size).toBe(4);
});

const empty = {
  bridges: new Map(),
  pendingBridges: new Set(),
  hiddenBridges: new Set(),
  files: new Map(),
  machines: new Map(),
  isos: new Map(),
  cpuFlags: new Map(),
  mappings: new Map(),
  privileges: new Map(),
  versions: new Map(),
  missingStorages: new Set(),
  maintenance: new Set(),
  permissions: undefined,
  isRoot: false,
};

it('readClusterFacts returns empty results if Proxmox denies every request', async () => {
  expect(await read({})).toEqual(empty);
});

it('readClusterFacts keeps an empty bridge list, and treats an empty storage list as unknown', async () => {
  const partial = { '/nodes/pve1/network?type=any_bridge': [], '/storage': [] };
  expect(await read(partial)).toEqual({
    ...empty,
    bridges: new Map([['pve1', new Set()]]),
    hiddenBridges: new Set(['vmbr0']),
  });
});

it('readClusterFacts rejects with the abort reason if its signal is aborted', async () => {
  await expect(read(responses, AbortSignal.abort(new Error('enough')))).rejects.toThrow('enough');
});
