/** The sample database was imported without its clusters, and a cluster at another address was connected later. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { recordConfiguredClusters } from '../../../src/store/clusters.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';
import { findSample, runImport } from '../legacy-import/support.ts';

const name = 'ubuntu-22.04-template';
const oldCluster = { id: 'old', name: 'Old', host: '10.220.15.249', port: 8006 };

describe.each([
  ['without a cluster', []],
  ['of a cluster that is not configured', [oldCluster]],
])('imported rows %s', (_title, clusters) => {
  let hub: StartedHub;
  const get = async (path: string) => (await fetch(`${hub.url}/api/templates${path}`)).json();

  beforeAll(async () => {
    hub = await startHub({ empty: true });
    await runImport(hub.store, findSample('lab_portal'), { clusters });
    await recordConfiguredClusters(hub.store, [{ id: 'lab', name: 'Lab', host: '127.0.0.1', port: 8006 }]);
    const row = { clusterId: 'lab', clusterIp: '127.0.0.1', name, node: 'pve1' };
    await hub.store.prisma.template.createMany({
      data: [
        { ...row, vmid: 111 },
        { ...row, vmid: 113, node: 'pve2', isReplica: true, sourceVmid: 111 },
        { ...row, vmid: 117, name: 'untrusted', integrity: 'UNTRUSTED' },
      ],
    });
  });
  afterAll(() => hub.close());

  test('do not answer for a VMID or name of a configured cluster', async () => {
    expect(await get('/nodes?vmid=111')).toMatchObject({ nodes: { pve2: { vmid: 113 } } });
    expect(await get(`/by-name/${name}`)).toMatchObject([{ proxmox_vmid: 111 }, { proxmox_vmid: 113 }]);
    const { data } = await hub.query(`{
      template(vmid: 111) { clusterId }
      nodeDistribution(vmid: 113) { clusterId }
      currentOriginals(name: "${name}") { original { clusterId } }
    }`);
    const lab = { clusterId: 'lab' };
    expect(data).toEqual({ template: lab, nodeDistribution: lab, currentOriginals: [{ original: lab }] });
  });

  test('do not stand in for a template that must not be cloned', async () => {
    const { data } = await hub.query('{ nodeDistribution(vmid: 117) { clusterId } }');
    expect(data).toEqual({ nodeDistribution: null });
  });

  test('lead from a class base to its copy', async () => {
    const { data } = await hub.query('{ nearestTemplate(vmid: 401, node: "pve2") { vmid } }');
    expect(data).toEqual({ nearestTemplate: { vmid: 402 } });
  });

  test('answer for their own address, and for what only they have', async () => {
    const old = { cluster_ip: oldCluster.host };
    expect(await get(`/nodes?vmid=111&cluster_ip=${oldCluster.host}`)).toMatchObject(old);
    expect(await get('/by-name/Windows%2011%20Pro')).toContainEqual(expect.objectContaining(old));
  });
});
