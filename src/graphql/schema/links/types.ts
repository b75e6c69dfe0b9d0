import { mapName, type Link } from '../../../features/links/index.ts';
import { finalPhases } from '../../../jobs/index.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { OutdatedRule, policyFields, QuietHours, TemplateSelection } from '../replication/policy.ts';

const NameMapping = builder
  .objectRef<{ readonly source: string; readonly target: string }>('LinkNameChoice')
  .implement({
    description: 'What a storage or bridge of the source is at the target.',
    fields: (t) => ({
      source: t.exposeString('source', { description: 'Name at the source; `*` for all others.' }),
      target: t.exposeString('target', { description: 'Name at the target.' }),
    }),
  });

export const LinkRef = builder.objectRef<Link>('ClusterLink').implement({
  description: 'Brings templates of one cluster to another.',
  fields: (t) => ({
    fromClusterId: t.exposeString('from', { description: 'Id of the cluster that the originals are in.' }),
    toClusterId: t.exposeString('to', { description: 'Id of the cluster that gets copies.' }),
    storedAt: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When `setLinkRules` set its rules; null while those of the clusters file hold.',
      resolve: ({ storedAt }) => storedAt,
    }),
    paused: t.exposeBoolean('paused', { description: 'Nothing is sent while true.' }),
    templates: t.field({
      type: TemplateSelection.output,
      description: 'Which originals go over it.',
      resolve: ({ templates }) => templates,
    }),
    storage: t.field({
      type: [NameMapping],
      description: 'Where disks lie at the target; without a word about it a storage of the same name.',
      resolve: ({ storage }) => listMappings(storage),
    }),
    bridge: t.field({
      type: [NameMapping],
      description: 'Which bridges cards are on; without a word about it one of the same name.',
      resolve: ({ bridge }) => listMappings(bridge),
    }),
    entries: t.stringList({
      description: 'Where nodes of the source reach nodes of the target.',
      resolve: ({ entries }) => entries.map(({ host, port }) => `${host}:${port}`),
    }),
    bandwidthLimit: t.int({
      nullable: true,
      description: "KiB/s of one copy; null for Proxmox's own limits.",
      resolve: ({ bandwidthLimit }) => bandwidthLimit,
    }),
    atOnce: t.exposeInt('atOnce', { description: 'So many copies are under way at a time.' }),
    schedule: t.string({
      nullable: true,
      description:
        'Cron expression: the first run of the source after such a moment begins what there is to send. Null: each run.',
      resolve: ({ schedule }) => schedule,
    }),
    quietHours: t.field({
      type: [QuietHours.output],
      description: policyFields.quietHours.description,
      resolve: ({ quietHours }) => [...quietHours],
    }),
    timezone: t.exposeString('timezone', { description: policyFields.timezone.description }),
    outdated: t.field({
      type: OutdatedRule.output,
      description: 'What becomes of copies of an older generation.',
      resolve: ({ outdated }) => outdated,
    }),
  }),
});

/** What there is of it: copies, transfers, and what is left over. */
builder.objectFields(LinkRef, (t) => ({
  copies: t.prismaField({
    type: ['Template'],
    extensions: alsoReads('Template'),
    description: 'What has come over it and is there, by VMID.',
    resolve: (query, { from, to }, _args, { prisma }) =>
      prisma.template.findMany({
        ...query,
        where: { clusterId: to, sourceClusterId: from, state: { not: 'MISSING' } },
        orderBy: { vmid: 'asc' },
      }),
  }),
  transfers: t.prismaField({
    type: ['ReplicationStep'],
    extensions: alsoReads('ReplicationStep/still'),
    description: 'What is to come, or is on its way.',
    resolve: (query, { from, to }, _args, { prisma }) =>
      prisma.replicationStep.findMany({
        ...query,
        where: { clusterId: from, remoteClusterId: to, phase: { notIn: [...finalPhases] } },
        orderBy: { id: 'asc' },
      }),
  }),
  leftovers: t.prismaField({
    type: ['LooseGuest'],
    extensions: alsoReads('LooseGuest'),
    description: 'What broken transfers left at the target, with what an administrator has to run.',
    resolve: (query, { to }, _args, { prisma }) =>
      prisma.looseGuest.findMany({
        ...query,
        where: { clusterId: to, role: 'TRANSFER' },
        orderBy: { vmid: 'asc' },
      }),
  }),
}));

function listMappings(map: Link['storage']): { source: string; target: string }[] {
  return Object.keys(map).map((source) => ({ source, target: mapName(map, source) }));
}

builder.queryField('links', (t) =>
  t.field({
    type: [LinkRef],
    description:
      'The links between clusters, in the order of the clusters file; none on a server that runs offline.',
    extensions: alsoReads('LinkState'),
    resolve: async (_parent, _args, { services }) => [...((await services.links?.list()) ?? [])],
  }),
);
