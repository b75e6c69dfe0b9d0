import { resolveAggregate } from '../../sql/aggregates.ts';
import { describeRoot, plainType } from '../../sql/descriptors.ts';
import {
  sumCounts,
  sumCountsBy,
  templateCounts,
  type TemplateCounts,
  type TemplateCount,
  type TemplateGroup,
} from '../../sql/reads/template-counts.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { clusterArguments, requireCluster } from '../clusters/arguments.ts';
import { TemplateState } from '../enums.ts';

interface NodeCountShape extends TemplateCount {
  readonly node: string | null;
}

interface ClusterCountShape extends TemplateCount {
  readonly clusterId: string | null;
  readonly clusterIp: string | null;
}

interface StateCountShape extends TemplateCount {
  readonly state: typeof TemplateState.$inferType;
}

const descriptions = {
  count: 'How many templates.',
  bytes: 'Sum of their disks as far as known, bytes.',
};

const NodeCount = builder.objectRef<NodeCountShape>('NodeCount').implement({
  description: 'How many templates are on nodes of a name.',
  extensions: plainType,
  fields: (t) => ({
    node: t.exposeString('node', {
      nullable: true,
      description: 'Name of the node; null where it is not known.',
    }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const ClusterCount = builder.objectRef<ClusterCountShape>('ClusterCount').implement({
  description: 'How many templates are in a cluster.',
  extensions: plainType,
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description: 'Id of the clusters file; null while unknown.',
    }),
    clusterIp: t.exposeString('clusterIp', { nullable: true, description: 'Its address, without a port.' }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const StateCount = builder.objectRef<StateCountShape>('StateCount').implement({
  description: 'How many templates are in a state.',
  extensions: plainType,
  fields: (t) => ({
    state: t.expose('state', { type: TemplateState, description: 'The state.' }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const Stats = builder.objectRef<TemplateCounts>('Stats').implement({
  description:
    'How many templates there are. Each is counted once: as a class template, else as a replica, else as an original. Missing ones are counted apart.',
  extensions: plainType,
  fields: (t) => ({
    totalTemplates: t.int({
      description: 'All that are there.',
      resolve: ({ present }) => sumCounts(present).count,
    }),
    originalTemplates: t.int({
      description: 'Neither class templates nor replicas.',
      resolve: ({ present }) =>
        sumCounts(present.filter((one) => !one.isClassTemplate && !one.isReplica)).count,
    }),
    replicaTemplates: t.int({
      description: 'Replicas that are no class templates.',
      resolve: ({ present }) =>
        sumCounts(present.filter((one) => !one.isClassTemplate && one.isReplica)).count,
    }),
    classTemplates: t.int({
      description: 'Base templates of classes, and their replicas.',
      resolve: ({ present }) => sumCounts(present.filter((one) => one.isClassTemplate)).count,
    }),
    missingTemplates: t.int({
      description: 'Those that complete scans no longer find.',
      resolve: ({ missing }) => sumCounts(missing).count,
    }),
    totalBytes: t.field({
      type: 'BigInt',
      description: descriptions.bytes,
      resolve: ({ present }) => sumCounts(present).bytes,
    }),
    templatesByNode: t.field({
      type: [NodeCount],
      description: 'By name of the node; nodes of one name in several clusters are counted together.',
      resolve: ({ present }) => countByNode(present),
    }),
    templatesByCluster: t.field({
      type: [ClusterCount],
      description: 'By cluster.',
      resolve: ({ present }) => countByCluster(present),
    }),
    templatesByState: t.field({
      type: [StateCount],
      description: 'By state, missing ones among them.',
      resolve: ({ present, missing }) => countByState([...present, ...missing]),
    }),
  }),
});

function countByNode(groups: readonly TemplateGroup[]): NodeCountShape[] {
  const byName = sumCountsBy(groups, ({ node }) => node ?? '');
  return byName.map(({ heading, total }) => ({ node: heading === '' ? null : heading, ...total }));
}

function countByCluster(groups: readonly TemplateGroup[]): ClusterCountShape[] {
  const byCluster = sumCountsBy(
    groups,
    ({ clusterId, clusterIp }) => `${clusterId ?? ''} ${clusterIp ?? ''}`,
  );
  return byCluster.map(({ groups: [first], total }) => ({
    clusterId: first.clusterId,
    clusterIp: first.clusterIp,
    ...total,
  }));
}

function countByState(groups: readonly TemplateGroup[]): StateCountShape[] {
  return sumCountsBy(groups, ({ state }) => state).map(({ groups: [first], total }) => ({
    state: first.state,
    ...total,
  }));
}

builder.queryField('stats', (t) =>
  t.field({
    type: Stats,
    args: clusterArguments,
    description: 'How many templates there are, in a cluster or in all.',
    extensions: { ...alsoReads('Template'), ...describeRoot(templateCounts) },
    resolve: async (_parent, args, { prisma, store }) => {
      await requireCluster(prisma, args);
      return (await resolveAggregate(templateCounts, args, store)) ?? { present: [], missing: [] };
    },
  }),
);
