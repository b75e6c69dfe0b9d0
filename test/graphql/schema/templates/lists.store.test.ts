/** Checks every list and filter of templates in the schema against deleted and withdrawn templates. */
import {
  assertEnumType,
  getNamedType,
  getNullableType,
  isInputObjectType,
  isListType,
  isObjectType,
  type GraphQLNamedType,
} from 'graphql';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Prisma } from '../../../../prisma/types.ts';
import { whereAnyName } from '../../../../src/domain/name-search.ts';
import { linkRulesSchema } from '../../../../src/features/links/index.ts';
import { createSchema } from '../../../../src/graphql/schema/index.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

const schema = createSchema();
const clusterId = 'lab';
const deleted = { state: 'MISSING', missingSince: new Date(0) } as const;
let hub: StartedHub;

/** The replicas of `noble` that were renamed, each with the reason in its name. */
const withdrawn = [
  { vmid: 11, reason: 'previous', state: 'PREVIOUS', integrity: 'VERIFIED' },
  { vmid: 12, reason: 'modified', state: 'PRESENT', integrity: 'MODIFIED' },
  { vmid: 13, reason: 'outdated', state: 'OUTDATED', integrity: 'VERIFIED' },
  { vmid: 14, reason: 'revoked', state: 'OUTDATED', integrity: 'VERIFIED' },
  { vmid: 15, reason: 'damaged', state: 'PRESENT', integrity: 'DISK_MISSING' },
  { vmid: 16, reason: 'restored', state: 'PRESENT', integrity: 'UNVERIFIED' },
  { vmid: 17, reason: 'namesake', state: 'ORPHANED', integrity: 'VERIFIED' },
  { vmid: 18, reason: 'untrusted', state: 'PRESENT', integrity: 'UNTRUSTED' },
] as const;
const withdrawnVmids = withdrawn.map(({ vmid }) => vmid);

beforeAll(async () => {
  const link = {
    ...linkRulesSchema.parse({}),
    from: clusterId,
    to: 'edge',
    token: { reveal: () => '' },
    endpoints: [],
  };
  const links = { list: async () => [link], plan: vi.fn(), setPaused: vi.fn() };
  hub = await startHub({ empty: true, services: { links } });
  const { prisma } = hub.store;
  await prisma.cluster.createMany({
    data: [clusterId, 'edge'].map((id) => ({ id, name: id, host: `${id}.test` })),
  });
  await prisma.node.createMany({
    data: ['pve1', 'pve2', 'pve3'].map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
  });
  const { id: classId } = await prisma.class.create({ data: { clusterId, name: 'Networks' } });
  const spec = JSON.stringify({ name: 'os', originals: { names: ['os-1'] } });
  const { id: familyId } = await prisma.family.create({ data: { name: 'os', spec } });
  const { id: versionId } = await prisma.familyVersion.create({
    data: { familyId, name: '1', firstSeenAt: new Date(0) },
  });
  const original = { clusterId, node: 'pve1', buildId: 'b' };
  const replica = { ...original, node: 'pve2', name: 'noble', isReplica: true, sourceVmid: 1 };
  const linkCopy = {
    clusterId: 'edge',
    node: 'edge1',
    name: 'far',
    buildId: 'b',
    sourceClusterId: clusterId,
    sourceVmid: 1,
  };
  const base = { clusterId, node: 'pve1', name: 'base', isClassTemplate: true, classId };
  const member = { clusterId, node: 'pve1', name: 'os-1', versionId };
  const data: Prisma.TemplateCreateManyInput[] = [
    { ...original, vmid: 1, name: 'noble' },
    { ...replica, vmid: 2, node: 'pve3', name: 'noble-replica' },
    // An alias may start like a withdrawn name.
    { ...member, vmid: 3, assignedName: 'previous-os' },
    { ...base, vmid: 4 },
    { ...linkCopy, vmid: 5 },
    { ...linkCopy, vmid: 6, sourceVmid: 99, name: 'bad', assignedName: 'revoked-6-bad' },
    { clusterId: 'edge', node: 'edge2', vmid: 7, name: 'copy', isReplica: true, sourceVmid: 6 },
    ...withdrawn.map(({ reason, ...row }) => ({
      ...replica,
      ...row,
      assignedName: `${reason}-${row.vmid}-noble`,
    })),
    ...[replica, member, base, linkCopy].map((row, index) => ({ ...row, ...deleted, vmid: 21 + index })),
  ];
  await prisma.template.createMany({ data });
});
afterAll(() => hub.close());

/** Returns every `vmid` in the response, sorted. */
async function listVmids(document: string, variables?: Record<string, unknown>): Promise<number[]> {
  const { data, errors } = await hub.query(document, variables);
  expect(errors).toBeUndefined();
  const vmids = [...JSON.stringify(data).matchAll(/"vmid":(\d+)/g)].map(([, vmid]) => Number(vmid));
  return vmids.sort((a, b) => a - b);
}

const inLab = [1, 2, 3, 4, ...withdrawnVmids];
const existing = [1, 2, 3, 4, 5, 6, 7, ...withdrawnVmids];

const lists: Record<string, [string, number[]]> = {
  'TemplateConnection.nodes': ['templates { nodes { vmid } }', existing],
  'TemplateConnection.edges': ['templates { edges { node { vmid } } }', existing],
  'Query.templatesByName': ['templatesByName(name: "noble") { vmid }', [1, 2]],
  // An orphan does not belong to an existing original.
  'Template.replicas': ['template(vmid: 1) { replicas { vmid } }', [2, 11, 12, 13, 14, 15, 16, 18]],
  'Cluster.templates': ['cluster(clusterId: "lab") { templates { vmid } }', inLab],
  'ClusterNode.templates': ['cluster(clusterId: "lab") { nodes { templates { vmid } } }', inLab],
  'Class.baseTemplates': ['classes { nodes { baseTemplates { vmid } } }', [4]],
  'ClusterLink.copies': ['links { copies { vmid } }', [5, 6]],
  'FamilyVersion.originals': ['family(name: "os") { versions { originals { vmid } } }', [3]],
  'NodeDistribution.nodes': ['nodeDistribution(vmid: 1) { nodes { template { vmid } } }', [1, 2]],
  'NodeDistribution.remoteCopies': ['nodeDistribution(vmid: 1) { remoteCopies { vmid } }', [5]],
};

const exceptions = {
  'Activity.templates': 'Reports changes, including deletions.',
  'Query.currentOriginals': 'Finds a deleted original, so that it can be recovered.',
  'Query.keptImages': 'Lists previous images on purpose, under the name of their original.',
  'TemplateClones.images': 'Clones outlive the image that they were made from.',
};

const noble = { name: { eq: 'noble' } };
const previous = { state: { eq: 'PREVIOUS' } };
const onPve2 = { node: { eq: 'pve2' } };

const filters: Record<string, [object, number[]][]> = {
  'Query.templates(where)': [
    [{ ...noble, ...onPve2 }, []],
    [noble, [1]],
    [{ name: { in: ['noble', 'bad'] } }, [1]],
    [{ name: { startsWith: 'NOB' } }, [1, 2]],
    [{ name: { contains: 'noble' }, ...onPve2 }, withdrawnVmids],
    [{ name: { ne: 'noble' }, ...onPve2 }, withdrawnVmids],
    [
      { name: { notIn: ['noble', 'modified-12-noble'] }, ...onPve2 },
      withdrawnVmids.filter((vmid) => vmid !== 12),
    ],
    [{ name: { eq: 'previous-11-noble' } }, [11]],
    [{ name: { eq: 'previous-os' } }, [3]],
    [{ name: { eq: 'os-1' } }, [3]],
    [{ ...noble, ...previous }, [11]],
    [{ name: { ne: 'noble' }, ...previous }, []],
    [{ ...noble, state: { in: ['OUTDATED', 'ORPHANED'] } }, [13, 14, 17]],
    [{ ...noble, integrity: { eq: 'MODIFIED' } }, [12]],
    [{ ...noble, state: { ne: 'MISSING' }, integrity: { notIn: ['UNTRUSTED'] } }, [1]],
    [{ ...noble, state: { eq: null } }, [1]],
    [{ ...noble, state: { eq: 'MISSING' } }, [21]],
    [whereAnyName({ eq: 'noble' }), [1, ...withdrawnVmids]],
  ],
  'TemplateWhere.AND': [
    [{ AND: [noble, onPve2] }, []],
    [{ AND: [noble, previous] }, [11]],
    [
      {
        AND: [
          {
            OR: [
              { ...noble, ...onPve2 },
              { ...previous, vmid: { eq: 1 } },
            ],
          },
        ],
      },
      [],
    ],
  ],
  'TemplateWhere.OR': [
    [{ ...noble, OR: [previous, { integrity: { eq: 'MODIFIED' } }] }, [11, 12]],
    [{ ...previous, OR: [noble, { vmid: { eq: 1 } }] }, [11]],
    [{ OR: [noble, { ...previous, node: { eq: 'pve3' } }] }, [1]],
  ],
  'TemplateWhere.NOT': [
    [{ ...onPve2, NOT: noble }, withdrawnVmids],
    [{ ...previous, NOT: noble }, []],
    [{ ...onPve2, NOT: { ...noble, ...previous } }, withdrawnVmids.slice(1)],
    [{ ...noble, NOT: previous }, [1]],
    [{ ...noble, NOT: { state: { ne: 'PREVIOUS' } } }, [11]],
  ],
  'TemplateWhere.source': [
    [{ source: { name: { eq: 'bad' } } }, []],
    [{ source: { name: { eq: 'bad' } }, state: { eq: 'PRESENT' } }, []],
    [{ source: { name: { eq: 'bad' }, state: { eq: 'PRESENT' } } }, [7]],
    [{ source: { name: { eq: 'revoked-6-bad' } } }, [7]],
    [{ ...noble, source: { state: { eq: 'PRESENT' } } }, []],
    [{ source: { vmid: { eq: 1 } }, state: { eq: 'MISSING' } }, [21]],
  ],
};

/** Returns whether a type is `Template`, or always has one, as an edge does. */
function holdsTemplate(type: GraphQLNamedType): boolean {
  const fields = isObjectType(type) ? Object.values(type.getFields()) : [];
  return type.name === 'Template' || fields.some((field) => String(field.type) === 'Template!');
}

test('every list of templates is covered or is an exception', () => {
  const found = Object.values(schema.getTypeMap())
    .filter(isObjectType)
    .flatMap((parent) =>
      Object.values(parent.getFields())
        .filter(({ type }) => isListType(getNullableType(type)) && holdsTemplate(getNamedType(type)))
        .map(({ name }) => `${parent.name}.${name}`),
    );
  expect(found.sort()).toEqual(Object.keys({ ...lists, ...exceptions }).sort());
});

test('every filter of templates is covered', () => {
  const types = Object.values(schema.getTypeMap());
  const fields = types
    .filter(isObjectType)
    .flatMap((parent) =>
      Object.values(parent.getFields()).map((field) => ({ field, path: `${parent.name}.${field.name}` })),
    );
  const inputs = [
    ...fields.flatMap(({ field, path }) =>
      field.args.map(({ name, type }) => ({ type, path: `${path}(${name})` })),
    ),
    ...types
      .filter(isInputObjectType)
      .flatMap((parent) =>
        Object.values(parent.getFields()).map(({ name, type }) => ({ type, path: `${parent.name}.${name}` })),
      ),
  ];
  const found = inputs
    .filter(({ type }) => getNamedType(type).name === 'TemplateWhere')
    .map(({ path }) => path);
  expect(found.sort()).toEqual(Object.keys(filters).sort());
  const connections = fields.filter(({ field }) => getNamedType(field.type).name === 'TemplateConnection');
  expect(connections.map(({ path }) => path)).toEqual(['Query.templates']);
});

test.each(Object.entries(lists))('%s omits deleted templates', async (_field, [selection, expected]) => {
  expect(await listVmids(`{ ${selection} }`)).toEqual(expected);
});

test.each(Object.values(filters).flat())('the filter %j matches %j', async (where, expected) => {
  const document = 'query ($where: TemplateWhere) { templates(where: $where) { nodes { vmid } } }';
  expect(await listVmids(document, { where })).toEqual(expected);
});

test('a deleted replica can still be read by itself, and stays in the history of its original', async () => {
  const {
    id: templateId,
    vmid,
    name,
  } = await hub.store.prisma.template.findFirstOrThrow({ where: { vmid: 21 } });
  await hub.store.prisma.templateChange.create({
    data: { templateId, clusterId, vmid, name, at: new Date(0), kind: 'DISCOVERED' },
  });
  expect(await listVmids('{ template(vmid: 21) { vmid source { vmid } } }')).toEqual([1, 21]);
  expect(await listVmids('{ template(vmid: 1) { changes { vmid } } }')).toEqual([21]);
});

test('a search asks for every integrity', () => {
  const values = assertEnumType(schema.getType('Integrity')).getValues();
  expect(whereAnyName({ eq: 'noble' }).integrity.in.toSorted()).toEqual(
    values.map(({ name }) => name).sort(),
  );
});
