/** REST's answers to unknown names are older than GraphQL's conventions, and clients depend on them. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../server/start-hub.ts';

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub();
  const { prisma } = hub.store;
  await prisma.template.create({ data: { name: 'noble', vmid: 7000, clusterId: 'cluster1', node: 'pve1' } });
  const spec = JSON.stringify({ name: 'debian', originals: { vmids: [7001] }, version: { from: 'CREATED' } });
  const versions = { create: { name: '13', firstSeenAt: new Date(0) } };
  await prisma.family.create({ data: { name: 'debian', spec, versions } });
});
afterAll(() => hub.close());

async function get(path: string) {
  const response = await fetch(hub.url + path);
  return [response.status, await response.json()];
}

const noTemplates = {
  total_templates: 0,
  original_templates: 0,
  replica_templates: 0,
  class_templates: 0,
  templates_by_node: {},
};

test.each([
  ['/api/templates?cluster_id=moon', 200, []],
  ['/api/templates/by-name/noble?cluster_id=moon', 200, []],
  ['/api/templates/by-name/unknown', 200, []],
  ['/api/templates/nodes?vmid=7000&cluster_id=moon', 404, { error: 'Original template not found' }],
  ['/api/templates/stats?cluster_id=moon', 200, noTemplates],
])('GET %s answers %i', async (path, status, body) => {
  expect(await get(path)).toEqual([status, body]);
});

const noName = 'No family or template is named unknown.';

test.each([
  ['unknown', 'latest?cluster_id=cluster1', 'FAMILY_NOT_FOUND', noName],
  ['unknown', 'latest?node=pve1', 'FAMILY_NOT_FOUND', noName],
  ['unknown', 'latest?cluster_id=moon', 'FAMILY_NOT_FOUND', noName],
  ['unknown', 'stable?cluster_id=cluster1', 'FAMILY_NOT_FOUND', 'No family is named unknown.'],
  ['noble', 'stable?cluster_id=cluster1', 'FAMILY_NOT_FOUND', 'No family is named noble.'],
  ['noble', 'latest?cluster_id=moon', 'CLUSTER_NOT_FOUND', 'Cluster moon does not exist.'],
  [
    'noble',
    'latest?cluster_id=moon&node=pve1',
    'NODE_NOT_FOUND',
    'Node pve1 does not exist in cluster moon.',
  ],
  ['debian', '13?cluster_id=moon', 'CLUSTER_NOT_FOUND', 'Cluster moon does not exist.'],
  ['debian', '13?cluster_id=moon&node=pve1', 'NODE_NOT_FOUND', 'Node pve1 does not exist in cluster moon.'],
  ['debian', '7?cluster_id=moon', 'CHANNEL_NOT_FOUND', 'Family debian has no channel or version named 7.'],
])('GET /api/families/%s/channels/%s answers 404 with %s', async (family, channel, code, error) => {
  expect(await get(`/api/families/${family}/channels/${channel}`)).toEqual([404, { error, code }]);
});
