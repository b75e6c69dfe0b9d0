import { afterEach, beforeEach, expect, test } from 'vitest';
import { z } from 'zod';
import { createFamilyService } from '../../../src/features/families/service.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

let hub: StartedHub;
beforeEach(async () => {
  hub = await startHub({
    createServices: (store) => ({ families: createFamilyService({ store, clock: systemClock }) }),
  });
  const { prisma } = hub.store;
  const state = 'ONLINE' as const;
  for (const [clusterId, name] of [
    ['cluster1', 'pve1'],
    ['cluster1', 'pve2'],
    ['cluster2', 'pve1'],
  ] as const)
    await prisma.node.upsert({
      where: { clusterId_name: { clusterId, name } },
      create: { clusterId, name, state },
      update: { state },
    });
  const place = { clusterId: 'cluster1', clusterIp: '10.220.15.249' };
  await prisma.template.createMany({
    data: [
      { ...place, vmid: 7001, name: 'alpine-1.0', node: 'pve1' },
      { ...place, vmid: 7002, name: 'alpine-1.1', node: 'pve1', buildId: 'b' },
      { ...place, vmid: 7102, name: 'copy', node: 'pve2', isReplica: true, sourceVmid: 7002, buildId: 'b' },
      { ...place, vmid: 7003, name: 'kali', node: 'pve1' },
      { ...place, vmid: 7103, name: 'kali-replica', node: 'pve2', isReplica: true, sourceVmid: 7003 },
      { ...place, vmid: 7004, name: 'alpine', node: 'pve2' },
      { ...place, vmid: 7005, name: 'twin', node: 'pve1' },
      { ...place, vmid: 7006, name: 'twin', node: 'pve2' },
      { ...place, vmid: 7105, name: 'twin-replica', node: 'pve2', isReplica: true, sourceVmid: 7005 },
      { ...place, vmid: 7008, name: 'double', node: 'pve2' },
      { ...place, vmid: 7009, name: 'double', node: 'pve2' },
      { ...place, vmid: 7010, name: 'both-types', node: 'pve2' },
      { ...place, vmid: 7011, name: 'both-types', node: 'pve2', kind: 'LXC' },
      { ...place, vmid: 7007, name: 'edited', node: 'pve2', integrity: 'MODIFIED' },
    ],
  });
});
afterEach(() => hub.close());

const definition = {
  name: 'alpine',
  originals: { names: ['alpine-*'] },
  version: { pattern: 'alpine-(?<version>.+)' },
};
const saveDocument =
  'mutation ($input: SaveFamilyInput!) { saveFamily(input: $input) { members { vmid version } userErrors { code field } } }';
const members = [
  { vmid: 7002, version: '1.1' },
  { vmid: 7001, version: '1.0' },
];

const saveFamily = () => hub.query(saveDocument, { input: { definition } });
const move = (mutation: string) => hub.query(`mutation { ${mutation} { userErrors { code } } }`);
const revokeNewest = () =>
  move('revokeVersion(input: { family: "alpine", version: "1.1", reason: "a key leaked" })');

async function get(path: string, headers: Record<string, string> = {}) {
  const response = await fetch(`${hub.url}/api/families/${path}`, { headers });
  return { status: response.status, etag: response.headers.get('etag') ?? '', text: await response.text() };
}

test('a saveFamily dry run lists the matching templates without saving the family', async () => {
  const { data } = await hub.query(saveDocument, { input: { definition, dryRun: true } });
  expect(data).toEqual({ saveFamily: { members, userErrors: [] } });
  expect(await hub.query('{ families { name } }')).toEqual({ data: { families: [] } });
  const wrong = await hub.query(saveDocument, { input: { definition: { ...definition, name: '{' } } });
  const userErrors = [{ code: 'INVALID_INPUT', field: ['input', 'definition', 'name'] }];
  expect(wrong.data).toEqual({ saveFamily: { members: null, userErrors } });
});

test('the API reports the alias of a channel, and rejects it for another family', async () => {
  const aliased = { ...definition, aliases: [{ channel: 'latest', name: 'base' }] };
  await hub.query(saveDocument, { input: { definition: aliased } });
  const { data } = await hub.query('{ families { channels { alias } } }');
  expect(data).toEqual({ families: [{ channels: [{ alias: 'base' }] }] });
  const other = await hub.query(saveDocument, {
    input: { definition: { ...aliased, name: 'other' } },
  });
  expect(other.data).toMatchObject({ saveFamily: { userErrors: [{ code: 'INVALID_INPUT' }] } });
});

test('the API reports the newest fully replicated version of a family as "latest"', async () => {
  await saveFamily();
  const { data } = await hub.query(
    '{ family(name: "alpine") { managedByConfig warnings channels { name version } versions { name state originals { vmid } } moves { channel actor toVersion } } }',
  );
  expect(data).toEqual({
    family: {
      managedByConfig: false,
      warnings: [],
      channels: [{ name: 'latest', version: '1.1' }],
      versions: [
        { name: '1.1', state: 'READY', originals: [{ vmid: 7002 }] },
        { name: '1.0', state: 'REPLICATING', originals: [{ vmid: 7001 }] },
      ],
      moves: [{ channel: 'latest', actor: null, toVersion: '1.1' }],
    },
  });
});

test.each([
  ['name: "alpine", node: "pve2"', { vmid: 7102, node: 'pve2', reasonCode: null }],
  ['name: "alpine", clusterId: "cluster1"', { vmid: 7002, node: 'pve1', reasonCode: null }],
  ['name: "alpine", channel: "1.0", node: "pve2"', { reasonCode: 'NOT_ON_NODE' }],
  ['name: "alpine", clusterId: "cluster2"', { reasonCode: 'NOT_IN_CLUSTER' }],
  ['name: "alpine", node: "pve1"', { reasonCode: 'NODE_AMBIGUOUS' }],
  ['name: "alpine", node: "pve9"', { reasonCode: 'NODE_NOT_FOUND' }],
  ['name: "alpine", channel: "stable", node: "pve2"', { reasonCode: 'CHANNEL_NOT_FOUND' }],
  ['name: "arch", node: "pve2"', { reasonCode: 'TEMPLATE_NOT_FOUND' }],
  ['name: "kali", node: "pve2"', { vmid: 7103, node: 'pve2', reasonCode: null }],
  ['name: "kali", clusterId: "cluster1"', { vmid: 7003, node: 'pve1', reasonCode: null }],
  ['name: "kali", clusterId: "cluster2"', { reasonCode: 'NOT_IN_CLUSTER' }],
  ['name: "kali", node: "pve1"', { reasonCode: 'NODE_AMBIGUOUS' }],
  ['name: "kali", node: "pve9"', { reasonCode: 'NODE_NOT_FOUND' }],
  ['name: "kali", channel: "stable", node: "pve2"', { reasonCode: 'FAMILY_NOT_FOUND' }],
  ['name: "twin", clusterId: "cluster1", node: "pve1"', { vmid: 7005, node: 'pve1', reasonCode: null }],
  ['name: "edited", node: "pve2"', { reasonCode: 'NOT_ON_NODE' }],
])(
  'resolveTemplate(%s) returns the matching template or the reason why none matches',
  async (args, expected) => {
    await saveFamily();
    const { data } = await hub.query(`{ resolveTemplate(${args}) { vmid node reasonCode reason } }`);
    const nothing = { vmid: null, node: null };
    const reason = expected.reasonCode === null ? null : expect.stringMatching(/\.$/);
    expect(data).toEqual({ resolveTemplate: { ...nothing, ...expected, reason } });
  },
);

test('resolveTemplate fails if neither a cluster nor a node is specified', async () => {
  await saveFamily();
  const { errors } = await hub.query('{ resolveTemplate(name: "alpine") { vmid } }');
  expect(errors?.[0]?.extensions).toMatchObject({ code: 'BAD_USER_INPUT' });
  expect((await get('alpine/channels/latest')).status).toBe(400);
});

test("the REST endpoint for a channel returns the channel's current template", async () => {
  await saveFamily();
  const stable = 'alpine/channels/stable?node=pve2';
  expect(await get(stable)).toMatchObject({
    status: 404,
    text: expect.stringContaining('no channel or version named stable'),
  });
  const promoted = await move(
    'promoteVersion(input: { family: "alpine", version: "1.1", channel: "stable" })',
  );
  expect(promoted.data).toEqual({ promoteVersion: { userErrors: [] } });

  const { status, etag, text } = await get(stable);
  expect([status, JSON.parse(text)]).toEqual([
    200,
    {
      family: 'alpine',
      version: '1.1',
      vmid: 7102,
      name: 'copy',
      node: 'pve2',
      cluster_id: 'cluster1',
      is_replica: true,
      linked_clones: null,
    },
  ]);
  expect((await get(stable, { 'if-none-match': etag })).status).toBe(304);
  expect(await get(stable, { accept: 'text/plain' })).toMatchObject({ status: 200, text: '7102\n' });

  await revokeNewest();
  expect(await get(stable, { accept: 'text/plain' })).toMatchObject({
    status: 410,
    text: 'Version 1.1 of alpine was revoked: a key leaked\n',
  });
});

test.each([
  ['kali', 200, { vmid: 7103, version: null }],
  ['arch', 404, { code: 'FAMILY_NOT_FOUND' }],
  ['alpine-1.0', 404, { code: 'NOT_ON_NODE' }],
  ['twin', 200, { vmid: 7105 }],
  ['double', 200, { vmid: 7008 }],
  ['both-types', 409, { code: 'NAME_AMBIGUOUS' }],
  ['alpine-1.1', 410, { code: 'REVOKED' }],
  ['copy', 410, { code: 'REVOKED' }],
])('the REST lookup of the template name %s returns status %i', async (name, status, body) => {
  await saveFamily();
  await revokeNewest();
  const response = await get(`${name}/channels/latest?node=pve2`);
  expect([response.status, JSON.parse(response.text)]).toMatchObject([status, body]);
});

test.each([
  ['kali', 'kali/channels/latest', 'node=pve2', 200],
  ['alpine@1.0', 'alpine/channels/1.0', 'cluster_id=cluster1', 200],
  ['alpine%401.1', 'alpine/channels/1.1', 'node=pve2', 410],
  ['arch', 'arch/channels/latest', 'node=pve2', 404],
  ['both-types', 'both-types/channels/latest', 'node=pve2', 409],
  ['kali', 'kali/channels/latest', '', 400],
])('/api/templates/resolve/%s answers like /api/families/%s?%s', async (name, channel, query, status) => {
  await saveFamily();
  await revokeNewest();
  for (const accept of ['application/json', 'text/plain']) {
    const response = await fetch(`${hub.url}/api/templates/resolve/${name}?${query}`, {
      headers: { accept },
    });
    const { text } = await get(`${channel}?${query}`, { accept });
    expect([response.status, await response.text()]).toEqual([status, text]);
  }
});

test('a channel lookup does not return a template from a cluster that was removed from the configuration', async () => {
  await saveFamily();
  const document =
    '{ resolveTemplate(name: "alpine", channel: "1.0", clusterId: "cluster1", node: "pve1") { vmid reasonCode } }';
  const before = await hub.query(document);
  expect(before.data).toEqual({ resolveTemplate: { vmid: 7001, reasonCode: null } });
  await hub.store.prisma.cluster.updateMany({ data: { configured: false } });
  const { data } = await hub.query(document);
  expect(data).toEqual({ resolveTemplate: { vmid: null, reasonCode: 'NODE_NOT_FOUND' } });
});

test.each([
  { minutes: 1, accept: 'application/json', status: 503, retryAfter: '15' },
  { minutes: 1, accept: 'text/plain', status: 503, retryAfter: '15' },
  { minutes: 121, accept: 'text/plain', status: 404, retryAfter: null },
])(
  '$minutes minutes after the loss of an original, a lookup as $accept answers $status',
  async ({ minutes, accept, status, retryAfter }) => {
    const { template } = hub.store.prisma;
    const orphanedAt = new Date(systemClock.now() - minutes * 60_000);
    await template.updateMany({ where: { vmid: 7003 }, data: { state: 'MISSING' } });
    await template.updateMany({ where: { vmid: 7103 }, data: { state: 'ORPHANED', orphanedAt } });
    const response = await fetch(`${hub.url}/api/families/kali/channels/latest?node=pve2`, {
      headers: { accept },
    });
    expect([response.status, response.headers.get('retry-after')]).toEqual([status, retryAfter]);
  },
);

const promoteTo = (channel: string) =>
  move(`promoteVersion(input: { family: "alpine", version: "1.1", channel: "${channel}" })`);
const refusedName = { data: { promoteVersion: { userErrors: [{ code: 'INVALID_INPUT' }] } } };

async function addOriginal(name: string): Promise<void> {
  await hub.store.prisma.template.create({ data: { clusterId: 'cluster1', vmid: 7020, name, node: 'pve1' } });
  await saveFamily();
}

test.each(['1.0', '2.0.0', 'beta', 'BETA'])(
  'a channel cannot be named %s, like a version',
  async (channel) => {
    await addOriginal('alpine-beta');
    expect(await promoteTo(channel)).toEqual(refusedName);
  },
);

test('a later version does not take the name of a channel', async () => {
  await saveFamily();
  await promoteTo('stable');
  await addOriginal('alpine-stable');
  expect((await get('alpine/channels/stable?node=pve2')).text).toContain('7102');
  expect(await promoteTo('stable')).toEqual({ data: { promoteVersion: { userErrors: [] } } });
});

test('a stored channel that is named like a version serves no other image, and can be removed', async () => {
  await saveFamily();
  await promoteTo('stable');
  await hub.store.prisma.familyChannel.updateMany({ where: { name: 'stable' }, data: { name: '1.0' } });
  await saveFamily();
  const path = 'alpine/channels/1.0?cluster_id=cluster1';
  expect(await get(path)).toMatchObject({ status: 409, text: expect.stringContaining('remove') });
  const { data } = await hub.query('{ family(name: "alpine") { warnings } }');
  expect(data).toEqual({ family: { warnings: [expect.stringContaining('remove-channel alpine 1.0')] } });
  expect(await promoteTo('1.0')).toEqual(refusedName);
  await move('removeChannel(input: { family: "alpine", channel: "1.0" })');
  expect(await get(path)).toMatchObject({ status: 200, text: expect.stringContaining('7001') });
});

test('a family is saved only over the definition that the user saw', async () => {
  const save = async (expectedDigest: string, graceDays: number) =>
    (await hub.query(saveDocument, { input: { definition: { ...definition, graceDays }, expectedDigest } }))
      .data;
  const [saved, refused] = [[], [{ code: 'STATE_CHANGED' }]].map((userErrors) => ({
    saveFamily: { userErrors },
  }));
  expect([await save('', 1), await save('', 2)]).toMatchObject([saved, refused]);
  const { data } = await hub.query('{ family(name: "alpine") { digest } }');
  const { digest } = z.object({ digest: z.string() }).parse(data?.['family']);
  expect([await save(digest, 3), await save(digest, 4)]).toMatchObject([saved, refused]);
});
