/** The data, writes and requests from which `cache-properties` builds its histories. */
import { getNamedType, isLeafType, isObjectType } from 'graphql';
import { createFamilyService } from '../../../src/features/families/index.ts';
import { storedFields } from '../../../src/graphql/cache/cacheable-fields.ts';
import { createSchema } from '../../../src/graphql/schema/index.ts';
import type { Clock } from '../../../src/lib/clock.ts';
import type { Database } from '../../../src/store/database.ts';
import type { Store } from '../../../src/store/store.ts';

const buildId = 'a'.repeat(16);
const east = { clusterId: 'east', clusterIp: 'east.test' };
const west = { clusterId: 'west', clusterIp: 'west.test' };

/** Creates two clusters with a replica, a link copy, a family, a class and a run. */
export async function createWorld(store: Store, clock: Clock): Promise<void> {
  const { prisma } = store;
  for (const id of ['east', 'west']) {
    const nodes = { create: ['pve1', 'pve2', 'pve3'].map((name) => ({ name, state: 'ONLINE' as const })) };
    const scan = { configured: true, quorate: true, lastScanAt: new Date(clock.now()) };
    await prisma.cluster.create({ data: { id, name: id, host: `${id}.test`, ...scan, nodes } });
  }
  const storage = { node: 'pve1', name: 'local', type: 'dir', content: 'images', shared: false };
  await prisma.storage.create({ data: { clusterId: 'east', ...storage, active: true, enabled: true } });
  const machines = { create: { role: 'STUDENT', number: 1 } } as const;
  await prisma.class.create({ data: { id: 1, clusterId: 'east', name: 'Linux', machines } });
  const replica = { isReplica: true, sourceVmid: 9000, sourceNode: 'pve1' };
  await prisma.template.createMany({
    data: [
      { ...east, node: 'pve1', vmid: 9000, name: 'debian', storageNames: 'local' },
      { ...east, node: 'pve2', vmid: 9100, name: 'debian-replica', ...replica },
      { ...east, node: 'pve1', vmid: 9001, name: 'web-1.0.0', buildId },
      { ...east, node: 'pve1', vmid: 500, name: 'base', ...replica, isClassTemplate: true, classId: 1 },
      { ...west, node: 'pve1', vmid: 9000, name: 'debian' },
      { ...west, node: 'pve2', vmid: 9002, name: 'sent', sourceClusterId: 'east', sourceVmid: 9001 },
    ],
  });
  const step = { sourceVmid: 9000, vmid: 9100, targetNode: 'pve2', method: 'test', name: 'copy', token: 'a' };
  const steps = { create: { clusterId: 'east', ...step } } as const;
  await prisma.replicationRun.create({ data: { clusterId: 'east', classId: 1, trigger: 'TIMER', steps } });
  const family = { name: 'web', originals: { names: ['web-*'] }, version: { pattern: 'web-(?<version>.+)' } };
  await createFamilyService({ store, clock }).save({ family });
}

/** The circumstances of a write. */
export interface Turn {
  /** How often this write has been made, including this time. */
  readonly count: number;
  /** A time that the next step of the clock passes. */
  readonly soon: Date;
  /** The IDs of the callers who can own a class. */
  readonly owners: readonly string[];
}

function alternate<const Value>({ count }: Turn, ...values: Value[]): Value | undefined {
  return values[count % values.length];
}

/** Each write changes one table, and differs from its previous turn. */
export const writes: Readonly<Record<string, (prisma: Database, turn: Turn) => Promise<unknown>>> = {
  template: ({ template }, { count, soon }) =>
    template.updateMany({ data: { cores: count, diskBytes: count, lastVerifiedAt: soon } }),
  replica: ({ template }, turn) =>
    template.updateMany({ where: { vmid: 9100 }, data: { node: alternate(turn, 'pve2', 'pve3') } }),
  cluster: ({ cluster }, turn) =>
    cluster.update({
      where: { id: 'west' },
      data: { name: `West ${turn.count}`, removed: alternate(turn, false, true) },
    }),
  node: ({ node }, turn) =>
    node.updateMany({ where: { name: 'pve2' }, data: { state: alternate(turn, 'ONLINE', 'OFFLINE') } }),
  storage: ({ storage }, turn) => storage.updateMany({ data: { active: alternate(turn, true, false) } }),
  class: (prisma, turn) =>
    prisma.class.updateMany({
      data: { name: `Linux ${turn.count}`, ownerId: alternate(turn, ...turn.owners) },
    }),
  step: ({ replicationStep }, turn) =>
    replicationStep.updateMany({ data: { phase: alternate(turn, 'DONE', 'REMOVING') } }),
  version: ({ familyVersion }, turn) =>
    familyVersion.updateMany({ data: { revokedFrom: alternate(turn, null, turn.soon, turn.soon) } }),
  revocation: ({ revokedBuild }, turn) => {
    const row = { buildId, revokedFrom: alternate(turn, null, turn.soon), revokesLater: true };
    return revokedBuild.upsert({ where: { buildId }, create: row, update: row });
  },
  'policy, with raw SQL': (prisma, turn) =>
    prisma.$executeRaw`INSERT INTO replication_policies (cluster_id, policy, updated_at)
      SELECT id, ${JSON.stringify({ nodes: { exclude: alternate(turn, [], ['pve3']) } })}, updated_at
      FROM clusters WHERE id = 'east' ON CONFLICT (cluster_id) DO UPDATE SET policy = excluded.policy`,
};

/** Selects all scalar fields of a type that are declared cacheable, so that a wrong declaration shows. */
function selectDeclared(name: string): string {
  const type = createSchema().getType(name);
  const declared = storedFields[name]?.split(/\s+/) ?? [];
  const fields = isObjectType(type) ? Object.values(type.getFields()) : [];
  const leaves = fields.filter(
    (field) => declared.includes(field.name) && isLeafType(getNamedType(field.type)),
  );
  return leaves.map((field) => field.name).join(' ');
}

/** A path to get, or the parameters of a GraphQL request. */
export type Request =
  | string
  | { readonly query: string; readonly variables?: object; readonly operationName?: string };

const byNode =
  'query ($node: String) { templates(where: { node: { eq: $node } }) { nodes { vmid sourceVmid } } }';
const twoOperations = 'query Count { stats { totalBytes } } query Names { clusters { name } }';

/** The requests in a group differ in one part of the cache key. */
export const requestGroups: readonly (readonly Request[])[] = [
  ['/api/templates', '/api/templates?node=pve2', '/api/templates/stats'],
  ['/api/templates/nodes?vmid=9000', '/api/templates/by-name/debian'],
  ['/api/families/web/channels/1.0.0?cluster_id=east'],
  ['pve1', 'pve2'].map((node) => ({ query: byNode, variables: { node } })),
  ['Count', 'Names'].map((operationName) => ({ query: twoOperations, operationName })),
  ['{ class(id: 1) { name } }', '{ viewer { name } }'].map((query) => `/graphql?query=${encodeURI(query)}`),
  ...[
    '{ nearestTemplate(vmid: 9000, node: "pve2", clusterId: "east") { vmid cores } }',
    '{ placementCounts { clusterId status count } }',
    '{ templates(where: { needsReplica: { eq: true } }) { nodes { vmid } } }',
    '{ classes { nodes { canManage } } families { versions { state } } }',
    `{ templates(first: 9) { nodes { ${selectDeclared('Template')} placements { ${selectDeclared('Placement')} } } } }`,
    `{ clusters { ${selectDeclared('Cluster')} nodes { ${selectDeclared('ClusterNode')} }
      storages { ${selectDeclared('ClusterStorage')} } } }`,
    `{ classes { nodes { ${selectDeclared('Class')} machines { ${selectDeclared('ClassMachine')} } } }
      replicationRuns { nodes { ${selectDeclared('ReplicationRun')} steps { ${selectDeclared('ReplicationStep')} } } } }`,
    `{ families { ${selectDeclared('Family')} versions { ${selectDeclared('FamilyVersion')} } } }`,
  ].map((query) => [{ query }]),
];
