import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Role } from '../../../../src/access/caller.ts';
import { createTokenService } from '../../../../src/access/token-service.ts';
import { createCloneService } from '../../../../src/features/clones/index.ts';
import { loadFamilyLookup } from '../../../../src/features/families/index.ts';
import { createTemplateCache } from '../../../../src/inventory/scan/cache.ts';
import { systemClock as clock } from '../../../../src/lib/clock.ts';
import type { ProxmoxClient } from '../../../../src/proxmox/client.ts';
import { recordConfiguredClusters } from '../../../../src/store/clusters.ts';
import { FakeCluster, fakeTemplate } from '../../../inventory/support/fake-cluster.ts';
import { scanCluster } from '../../../inventory/support/scan.ts';
import { apiToken } from '../../../server/access/callers.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

let hub: StartedHub;
let cluster: FakeCluster;
let acl: object[];

beforeEach(async () => {
  acl = [];
  cluster = new FakeCluster();
  const config = { scsi0: 'local:900/base-900-disk-0.qcow2/100/vm-100-disk-0.qcow2' };
  cluster.guests = [
    fakeTemplate(900, 'pve1'),
    { vmid: 100, node: 'pve1', name: 'dns', config, stale: { name: undefined } },
    { vmid: 101, node: 'pve2' },
  ];
  const client: ProxmoxClient = {
    ...cluster.client,
    call: async (call) => (call.path === '/access/acl' ? call.schema.parse(acl) : cluster.client.call(call)),
  };
  hub = await startHub({
    empty: true,
    settings: { apiToken },
    createServices: (store) => ({
      clones: createCloneService({
        store,
        clock,
        clients: new Map([['lab', client]]),
        loadFamilyLookup: (clusterId) => loadFamilyLookup(store.prisma, clusterId),
      }),
    }),
  });
  const lab = { id: 'lab', name: 'Lab', host: '127.0.0.1', port: 8006 };
  await recordConfiguredClusters(hub.store, [lab, { ...lab, id: 'edge', host: '127.0.0.2' }]);
  await scanCluster(
    { ...lab, client, cache: createTemplateCache() },
    { store: hub.store, clock: cluster.clock },
  );
  cluster.takeCalls();
});
afterEach(() => hub.close());

/** Returns the answer, or the code of the error. */
async function ask(args = 'vmid: 900', token = apiToken): Promise<unknown> {
  const document = `{ templateClones(${args}) {
    images { kind template { vmid } clones { vmid name node status evidence baseVmid } }
    possiblyRelated { vmid } offlineNodes unreadableGuests seesAllGuests isComplete
  } }`;
  const { data, errors } = await hub.query(document, {}, { authorization: `Bearer ${token}` });
  return errors?.[0]?.extensions['code'] ?? data?.['templateClones'];
}

const dns = { vmid: 100, name: 'dns', node: 'pve1', status: 'stopped', evidence: 'LINKED', baseVmid: 900 };
const complete = {
  images: [{ kind: 'CURRENT', template: { vmid: 900 }, clones: [dns] }],
  possiblyRelated: [],
  offlineNodes: [],
  unreadableGuests: 0,
  seesAllGuests: true,
  isComplete: true,
};

test('only an operator of the cluster makes the server read it, and only for a template', async () => {
  const tokens = createTokenService({ store: hub.store, clock });
  const create = async (role: Role, id: string) =>
    (
      await tokens.create({
        name: `${role} ${id}`,
        role,
        clusterIds: [id],
        expiresAt: new Date(Date.now() + 3_600_000),
      })
    ).text;
  expect(await ask('vmid: 900', await create('VIEWER', 'lab'))).toBe('FORBIDDEN');
  expect(await ask('vmid: 900', await create('TEACHER', 'lab'))).toBe('FORBIDDEN');
  const stranger = await create('OPERATOR', 'edge');
  expect(await ask('vmid: 900', stranger)).toBe('TEMPLATE_NOT_FOUND');
  expect(await ask('vmid: 900, clusterId: "lab"', stranger)).toBe('CLUSTER_NOT_FOUND');
  expect(await ask('vmid: 100, clusterId: "lab"')).toBe('TEMPLATE_NOT_FOUND');
  expect(cluster.takeCalls()).toEqual([]);
  expect(await ask('vmid: 900', await create('OPERATOR', 'lab'))).toEqual(complete);
});

test('a second request reuses the reading', async () => {
  await ask();
  cluster.takeCalls();
  expect(await ask()).toEqual(complete);
  expect(cluster.takeCalls()).toEqual([]);
});

test.each(['/cluster', '/nodes/pve2'])('an outage at %s is an error, which is not reused', async (path) => {
  cluster.faults.set(path, 'UNREACHABLE');
  expect(await ask()).toBe('CLUSTER_UNREACHABLE');
  cluster.faults.clear();
  expect(await ask()).toEqual(complete);
});

const offline = { offlineNodes: ['pve2'], unreadableGuests: 1 };
const hidden = { seesAllGuests: false };
const deny = (path: string) => acl.push({ path, type: 'user', ugid: 'hub@pve', roleid: 'NoAccess' });

test.each<[string, () => unknown, object]>([
  ['a node that is off', () => (cluster.nodes[1] = { name: 'pve2', online: false }), offline],
  ['a node that has just failed', () => cluster.faults.set('/nodes/pve2', 'NODE_UNREACHABLE'), offline],
  [
    'a guest that has just moved',
    () => cluster.faults.set('/nodes/pve2', 'GUEST_NOT_FOUND'),
    { unreadableGuests: 1 },
  ],
  ['an account for one pool', () => (cluster.permissions = { '/pool/a': { 'VM.Audit': 1 } }), hidden],
  ['a weaker role on a guest', () => (cluster.permissions['/vms/102'] = { 'VM.Console': 1 }), hidden],
  ['NoAccess on a guest', () => deny('/vms/102'), hidden],
  ['NoAccess on a pool', () => deny('/pool/secret'), hidden],
])('%s makes the answer incomplete', async (_name, arrange, gap) => {
  arrange();
  expect(await ask()).toEqual({ ...complete, ...gap, isComplete: false });
});
