import { readServers, type LivingServer } from '../features/replication/servers/read-servers.ts';
import { alsoReads } from './also-reads.ts';
import { builder } from './builder.ts';
import { askTime } from './context.ts';

const WorkingServer = builder.objectRef<LivingServer>('WorkingServer').implement({
  description: 'A server that works with the clusters of this database.',
  fields: (t) => ({
    host: t.string({
      description: 'Name of its machine.',
      resolve: ({ owner }) => owner.split('/')[0] ?? owner,
    }),
    process: t.int({
      nullable: true,
      description: 'Number of its process there.',
      resolve: ({ owner }) => Number(owner.split('/')[1]) || null,
    }),
    startedAt: t.expose('startedAt', {
      type: 'DateTime',
      description: 'Since when it works with them: its start, or when its configuration last changed.',
    }),
    clusters: t.prismaField({
      type: ['Cluster'],
      extensions: alsoReads('Cluster'),
      description: 'Those that it scans and replicates; the others on the database have the rest.',
      resolve: (query, { holds }, _args, { prisma }) =>
        prisma.cluster.findMany({ ...query, where: { id: { in: [...holds] } }, orderBy: { id: 'asc' } }),
    }),
  }),
});

builder.queryField('servers', (t) =>
  t.field({
    type: [WorkingServer],
    extensions: alsoReads('Server'),
    description:
      'The servers that share the clusters of this database, the oldest first. One that died is gone from here after 25 s.',
    resolve: (_parent, _args, context) => readServers(context.prisma, askTime(context)),
  }),
);
