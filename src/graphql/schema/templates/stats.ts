import type { Template } from '../../../../prisma/types.ts';
import { getTemplateRole, type TemplateRole } from '../../../domain/template-role.ts';
import { whereCluster } from '../../../features/lookups/index.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { builder } from '../builder.ts';
import { clusterArguments } from '../clusters/arguments.ts';
import { TemplateState } from '../enums.ts';

interface TemplateCount {
  readonly count: number;
  /** Total disk size of the templates, in bytes. Unknown sizes count as 0. */
  readonly bytes: bigint;
}

/** The columns that templates are grouped by, in the order of the covering index. */
const groupColumns = ['clusterId', 'node', 'isReplica', 'isClassTemplate', 'state', 'clusterIp'] as const;

type TemplateGroup = TemplateCount & Pick<Template, (typeof groupColumns)[number]>;

interface TemplateCounts {
  readonly present: readonly TemplateGroup[];
  readonly missing: readonly TemplateGroup[];
}

const descriptions = {
  count: 'Number of templates.',
  bytes: 'Total disk size of the templates, in bytes. Templates of unknown size are not included.',
  thin: 'Thin-provisioned disks may occupy less space.',
};

const NodeCount = builder.objectRef<TemplateCount & Pick<Template, 'node'>>('NodeCount').implement({
  description:
    'Number and total size of the templates on a node. Nodes with the same name in different clusters are combined.',
  fields: (t) => ({
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node name. Null if unknown.',
    }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const ClusterCount = builder
  .objectRef<TemplateCount & Pick<Template, 'clusterId' | 'clusterIp'>>('ClusterCount')
  .implement({
    description: 'Number and total size of the templates in a cluster.',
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

const StateCount = builder.objectRef<TemplateCount & Pick<Template, 'state'>>('StateCount').implement({
  description: 'Number and total size of the templates in a given state.',
  fields: (t) => ({
    state: t.expose('state', { type: TemplateState, description: 'Template state.' }),
    count: t.exposeInt('count', { description: descriptions.count }),
    bytes: t.expose('bytes', { type: 'BigInt', description: descriptions.bytes }),
  }),
});

const Stats = builder.objectRef<TemplateCounts>('Stats').implement({
  description:
    'Template statistics. A template counts whether or not it is verified or can be cloned. Deleted templates count only in `missingTemplates` and `templatesByState`, and those of a removed cluster do not count at all.',
  fields: (t) => ({
    totalTemplates: t.int({
      description:
        'The sum of `originalTemplates`, `replicaTemplates` and `classTemplates`. Each copy counts, so an original with two replicas counts as three.',
      resolve: ({ present }) => sumCounts(present).count,
    }),
    originalTemplates: t.int({
      description:
        'Number of originals, including displaced ones, each version of a family, and the copies that links have transferred from other clusters.',
      resolve: ({ present }) => sumCounts(selectRole(present, 'original')).count,
    }),
    replicaTemplates: t.int({
      description:
        'Number of replicas, including outdated and orphaned ones and previous images. Unlike `Template.replicas`, it excludes class bases.',
      resolve: ({ present }) => sumCounts(selectRole(present, 'replica')).count,
    }),
    classTemplates: t.int({
      description: 'Number of class bases and their copies, including the kept copies of earlier content.',
      resolve: ({ present }) => sumCounts(selectRole(present, 'class-base')).count,
    }),
    missingTemplates: t.int({
      description:
        'Number of deleted originals, replicas and class bases that are still on record: those that a complete scan no longer found in Proxmox.',
      resolve: ({ missing }) => sumCounts(missing).count,
    }),
    totalBytes: t.field({
      type: 'BigInt',
      description:
        'Provisioned size of the templates in `totalTemplates`, in bytes. Unknown sizes count as 0.',
      resolve: ({ present }) => sumCounts(present).bytes,
    }),
    replicaBytes: t.field({
      type: 'BigInt',
      description: `Provisioned size of the replicas, in bytes, excluding previous images and class templates. ${descriptions.thin}`,
      resolve: ({ present }) =>
        sumCounts(selectRole(present, 'replica').filter(({ state }) => state !== 'PREVIOUS')).bytes,
    }),
    previousImageBytes: t.field({
      type: 'BigInt',
      description: `Provisioned size of the previous images that are kept after rebuilds, in bytes. ${descriptions.thin}`,
      resolve: ({ present }) => sumCounts(present.filter(({ state }) => state === 'PREVIOUS')).bytes,
    }),
    templatesByNode: t.field({
      type: [NodeCount],
      description:
        '`totalTemplates` and `totalBytes` for each node that has a template. Nodes with the same name in different clusters are combined.',
      resolve: ({ present }) =>
        sumCountsBy(present, ({ node }) => node ?? '').map((total) => ({
          ...total,
          node: total.node === '' ? null : total.node,
        })),
    }),
    templatesByCluster: t.field({
      type: [ClusterCount],
      description: '`totalTemplates` and `totalBytes` for each cluster that has a template.',
      resolve: ({ present }) =>
        sumCountsBy(present, ({ clusterId, clusterIp }) => `${clusterId ?? ''} ${clusterIp ?? ''}`),
    }),
    templatesByState: t.field({
      type: [StateCount],
      description:
        'Number and total size of the templates in each state, including templates that no longer exist in Proxmox.',
      resolve: ({ present, missing }) => sumCountsBy([...present, ...missing], ({ state }) => state),
    }),
  }),
});

function sumCounts(groups: readonly TemplateCount[]): TemplateCount {
  return {
    count: groups.reduce((sum, { count }) => sum + count, 0),
    bytes: groups.reduce((sum, { bytes }) => sum + bytes, 0n),
  };
}

/** Merges the groups that have the same key. The result is sorted by key. */
function sumCountsBy(
  groups: readonly TemplateGroup[],
  getKey: (group: TemplateGroup) => string,
): TemplateGroup[] {
  return [...Map.groupBy(groups, getKey)]
    .sort(([left], [right]) => compareStrings(left, right))
    .flatMap(([, members]) => (members[0] ? { ...members[0], ...sumCounts(members) } : []));
}

builder.queryField('stats', (t) =>
  t.field({
    type: Stats,
    args: clusterArguments,
    description: 'Returns template statistics for one or all clusters.',
    resolve: async (_parent, args, { prisma }) => {
      const rows = await prisma.template.groupBy({
        by: [...groupColumns],
        where: whereCluster(args),
        _count: true,
        _sum: { diskBytes: true },
      });
      const groups = rows.map(({ _count, _sum, ...group }) => ({
        ...group,
        count: _count,
        bytes: _sum.diskBytes ?? 0n,
      }));
      return {
        present: groups.filter(({ state }) => state !== 'MISSING'),
        missing: groups.filter(({ state }) => state === 'MISSING'),
      };
    },
  }),
);

/** Selects the templates that have a role. Link copies count as originals. */
function selectRole(
  groups: readonly TemplateGroup[],
  role: Exclude<TemplateRole, 'link-copy'>,
): TemplateGroup[] {
  return groups.filter((group) => getTemplateRole({ ...group, sourceClusterId: null }) === role);
}
