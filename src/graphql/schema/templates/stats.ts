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
  count: 'Number of templates.',
  bytes: 'Total disk size of the templates, in bytes. Templates of unknown size are not included.',
};

const NodeCount = builder.objectRef<NodeCountShape>('NodeCount').implement({
  description:
    'Number and total size of the templates on a node. Nodes with the same name in different clusters are combined.',
  extensions: plainType,
  fields: (t) => ({
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node name. Null if unknown.',
    }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const ClusterCount = builder.objectRef<ClusterCountShape>('ClusterCount').implement({
  description: 'Number and total size of the templates in a cluster.',
  extensions: plainType,
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description: 'Cluster ID. Null if unknown.',
    }),
    clusterIp: t.exposeString('clusterIp', {
      nullable: true,
      description: 'Cluster address, without the port.',
    }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const StateCount = builder.objectRef<StateCountShape>('StateCount').implement({
  description: 'Number and total size of the templates in a given state.',
  extensions: plainType,
  fields: (t) => ({
    state: t.expose('state', { type: TemplateState, description: 'Template state.' }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const Stats = builder.objectRef<TemplateCounts>('Stats').implement({
  description:
    'Template statistics. Each template is counted in only one category, so a replica of a class template counts as a class template. Missing templates are counted separately.',
  extensions: plainType,
  fields: (t) => ({
    totalTemplates: t.int({
      description: 'Number of templates, excluding templates that no longer exist in Proxmox.',
      resolve: ({ present }) => sumCounts(present).count,
    }),
    originalTemplates: t.int({
      description: 'Number of templates that are neither class templates nor replicas.',
      resolve: ({ present }) =>
        sumCounts(present.filter((group) => !group.isClassTemplate && !group.isReplica)).count,
    }),
    replicaTemplates: t.int({
      description: 'Number of replicas, excluding class templates.',
      resolve: ({ present }) =>
        sumCounts(present.filter((group) => !group.isClassTemplate && group.isReplica)).count,
    }),
    classTemplates: t.int({
      description: 'Number of class base templates, including their replicas.',
      resolve: ({ present }) => sumCounts(present.filter((group) => group.isClassTemplate)).count,
    }),
    missingTemplates: t.int({
      description:
        'Number of templates that were marked as missing because a complete scan did not find them in Proxmox.',
      resolve: ({ missing }) => sumCounts(missing).count,
    }),
    totalBytes: t.field({
      type: 'BigInt',
      description: descriptions.bytes,
      resolve: ({ present }) => sumCounts(present).bytes,
    }),
    templatesByNode: t.field({
      type: [NodeCount],
      description:
        'Number and total size of the templates on each node. Nodes with the same name in different clusters are combined.',
      resolve: ({ present }) => countByNode(present),
    }),
    templatesByCluster: t.field({
      type: [ClusterCount],
      description: 'Totals per cluster.',
      resolve: ({ present }) => countByCluster(present),
    }),
    templatesByState: t.field({
      type: [StateCount],
      description:
        'Number and total size of the templates in each state, including templates that no longer exist in Proxmox.',
      resolve: ({ present, missing }) => countByState([...present, ...missing]),
    }),
  }),
});

function countByNode(groups: readonly TemplateGroup[]): NodeCountShape[] {
  const byName = sumCountsBy(groups, ({ node }) => node ?? '');
  return byName.map(({ key, total }) => ({ node: key === '' ? null : key, ...total }));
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
    description: 'Returns template statistics for one or all clusters.',
    extensions: describeRoot(templateCounts),
    resolve: async (_parent, args, { prisma, store }) => {
      await requireCluster(prisma, args);
      return (await resolveAggregate(templateCounts, args, store)) ?? { present: [], missing: [] };
    },
  }),
);
