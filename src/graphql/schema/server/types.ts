import manifest from '../../../../package.json' with { type: 'json' };
import type { Schedule } from '../../../features/replication/index.ts';
import { readServers, type ServerInstance } from '../../../jobs/index.ts';
import { readTimeUncached, type GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import type { SettingView } from '../../server-state.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { toDate } from '../conversions.ts';

const ServerMode = builder.enumType('ServerMode', {
  description: 'Whether a server works with the clusters.',
  values: {
    ONLINE: { description: 'It scans and replicates.' },
    OFFLINE: {
      description: 'It serves what is stored: it contacts no cluster and changes nothing there.',
    },
  } as const,
});

const DatabaseKind = builder.enumType('DatabaseKind', {
  description: 'What a server keeps its data in.',
  values: {
    SQLITE: { description: 'A file.' },
    POSTGRESQL: { description: 'A PostgreSQL server, which several servers may share.' },
  } as const,
});

const ServerSetting = builder.objectRef<SettingView>('ServerSetting').implement({
  description: 'A setting as it is in force.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of its variable in the environment.' }),
    value: t.exposeString('value', {
      description: 'Its value; of a secret only `set`. `not set` where there is none.',
    }),
  }),
});

/** A server at a moment; without a schedule it is offline. */
interface ServerSnapshot {
  /** Epoch milliseconds. */
  readonly now: number;
  readonly schedule: Schedule | undefined;
}

const ServerRef = builder.objectRef<ServerSnapshot>('Server').implement({
  description: 'The server that answers.',
  fields: (t) => ({
    version: t.string({
      description: 'Version of Template Hub.',
      resolve: () => manifest.version,
    }),
    mode: t.field({
      type: ServerMode,
      description: 'Whether it works with the clusters.',
      resolve: ({ schedule }) => (schedule ? 'ONLINE' : 'OFFLINE'),
    }),
    database: t.field({
      type: DatabaseKind,
      description: 'What it keeps its data in.',
      resolve: (_server, _args, { store }) => (store.provider === 'sqlite' ? 'SQLITE' : 'POSTGRESQL'),
    }),
    graphiql: t.boolean({
      description: 'Whether GraphiQL is there, at `/graphiql`.',
      resolve: (_server, _args, { server }) => server.graphiql,
    }),
    startedAt: t.field({
      type: 'DateTime',
      description: 'Since when it runs.',
      resolve: (_server, _args, { server }) => server.startedAt,
    }),
    now: t.field({
      type: 'DateTime',
      description: 'What its clock says: other times of the API are told by it.',
      resolve: ({ now }) => new Date(now),
    }),
    scanInterval: t.int({
      nullable: true,
      description: 'Seconds between two scans of a cluster; null when it never scans by itself.',
      resolve: ({ schedule }) => toSeconds(schedule?.scanMs),
    }),
    replicationInterval: t.int({
      nullable: true,
      description:
        'Seconds between two runs on a cluster whose policy has no schedule; null when it never replicates by itself there.',
      resolve: ({ schedule }) => toSeconds(schedule?.runMs),
    }),
    nextScanAt: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When the next cluster is scanned by itself; null when none is.',
      resolve: ({ schedule }) => toDate(schedule?.nextScanAt),
    }),
    nextRunAt: t.field({
      type: 'DateTime',
      nullable: true,
      description:
        'When the next run begins by itself, by intervals, schedules, pauses and quiet hours; null when none does.',
      resolve: ({ schedule }) => toDate(schedule?.nextRunAt),
    }),
    settings: t.field({
      type: [ServerSetting],
      authScopes: { hubAdmin: true },
      description: 'The configuration as it is in force, without secrets.',
      resolve: (_server, _args, { server }) => requireSettings(server.settings),
    }),
  }),
});

builder.queryField('server', (t) =>
  t.field({
    type: ServerRef,
    extensions: alsoReads('Cluster', 'ReplicationPolicy', 'ReplicationRun/still'),
    description: 'The server that answers.',
    resolve: async (_parent, _args, context) => ({
      now: readTimeUncached(context),
      schedule: await readSchedule(context),
    }),
  }),
);

/** Of the clusters that there are for the caller; undefined offline. */
async function readSchedule({ prisma, services }: GraphqlContext): Promise<Schedule | undefined> {
  if (!services.replicator) return undefined;
  const clusters = await prisma.cluster.findMany({ where: { configured: true }, select: { id: true } });
  return services.replicator.readSchedule(clusters.map(({ id }) => id));
}

function toSeconds(milliseconds = 0): number | null {
  return milliseconds === 0 ? null : Math.round(milliseconds / 1000);
}

/** @throws {RequestError} NOT_AVAILABLE */
function requireSettings(settings: readonly SettingView[] | undefined): SettingView[] {
  if (settings) return [...settings];
  throw new RequestError('NOT_AVAILABLE', 'The settings are told by a server alone.');
}

const ServerInstanceRef = builder.objectRef<ServerInstance>('WorkingServer').implement({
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
    type: [ServerInstanceRef],
    extensions: alsoReads('Server'),
    description:
      'The servers that share the clusters of this database, the oldest first. One that died is gone from here after 25 s.',
    resolve: (_parent, _args, context) => readServers(context.prisma, readTimeUncached(context)),
  }),
);
