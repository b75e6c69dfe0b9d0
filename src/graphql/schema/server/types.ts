import manifest from '../../../../package.json' with { type: 'json' };
import type { Schedule } from '../../../features/replication/index.ts';
import { readServers, type ServerInstance } from '../../../jobs/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { RequestError } from '../../errors.ts';
import type { SettingView } from '../../server-state.ts';
import { builder, defineEnum } from '../builder.ts';
import { toDate } from '../conversions.ts';

const ServerMode = defineEnum('ServerMode', {
  description: 'Operating mode of a server.',
  values: {
    ONLINE: 'The server scans clusters and replicates templates.',
    OFFLINE: 'The server serves stored data without contacting any cluster.',
  },
});

const DatabaseKind = defineEnum('DatabaseKind', {
  description: 'Database engine.',
  values: {
    SQLITE: 'A SQLite file.',
    POSTGRESQL: 'A PostgreSQL database, which several Template Hub servers may share.',
  },
});

const ServerSetting = builder.objectRef<SettingView>('ServerSetting').implement({
  description: 'A server setting and the value that is currently in effect.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the environment variable.' }),
    value: t.exposeString('value', {
      description:
        'Value of the setting, or the string `not set` if the setting has no value. Secret values are hidden and reported as `set`.',
    }),
  }),
});

/** The server's time and schedule. The schedule is undefined in offline mode. */
interface ServerSnapshot {
  /** The current time, in epoch milliseconds. */
  readonly now: number;
  readonly schedule: Schedule | undefined;
}

const ServerRef = builder.objectRef<ServerSnapshot>('Server').implement({
  description: 'Information about the Template Hub server that is handling the current request.',
  fields: (t) => ({
    version: t.string({
      description: 'Version of Template Hub.',
      resolve: () => manifest.version,
    }),
    mode: t.field({
      type: ServerMode,
      description: 'Operating mode of the server.',
      resolve: ({ schedule }) => (schedule ? 'ONLINE' : 'OFFLINE'),
    }),
    database: t.field({
      type: DatabaseKind,
      description: 'Database engine in use.',
      resolve: (_server, _args, { store }) => (store.provider === 'sqlite' ? 'SQLITE' : 'POSTGRESQL'),
    }),
    graphiql: t.boolean({
      description: 'Whether GraphiQL is available at `/graphiql`.',
      resolve: (_server, _args, { server }) => server.graphiql,
    }),
    isDemo: t.boolean({
      description: 'Whether this is `template-hub demo`, whose clusters are simulated.',
      resolve: (_server, _args, { server }) => server.isDemo,
    }),
    startedAt: t.field({
      type: 'DateTime',
      description: 'When the server started.',
      resolve: (_server, _args, { server }) => server.startedAt,
    }),
    now: t.field({
      type: 'DateTime',
      description: 'Current server time, for comparison with other timestamps in the API.',
      resolve: ({ now }) => new Date(now),
    }),
    scanInterval: t.int({
      nullable: true,
      description: 'Seconds between scans of a cluster. Null if automatic scans are disabled.',
      resolve: ({ schedule }) => toSeconds(schedule?.scanMs),
    }),
    replicationInterval: t.int({
      nullable: true,
      description:
        'Interval between automatic runs, in seconds. Applies to clusters whose policy has no schedule. Null if interval-based runs are disabled.',
      resolve: ({ schedule }) => toSeconds(schedule?.runMs),
    }),
    nextScanAt: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'Time of the next automatic scan, if any.',
      resolve: ({ schedule }) => toDate(schedule?.nextScanAt),
    }),
    nextRunAt: t.field({
      type: 'DateTime',
      nullable: true,
      description:
        'Time of the next automatic replication run, if any, taking intervals, schedules, pauses and quiet hours into account.',
      resolve: ({ schedule }) => toDate(schedule?.nextRunAt),
    }),
    settings: t.field({
      type: [ServerSetting],
      authScopes: { hubAdmin: true },
      description: 'The effective configuration, without secrets.',
      resolve: (_server, _args, { server }) => requireSettings(server.settings),
    }),
  }),
});

builder.queryField('server', (t) =>
  t.field({
    type: ServerRef,
    description: 'Returns information about the Template Hub server that is handling the current request.',
    resolve: async (_parent, _args, context) => ({
      now: context.clock.now(),
      schedule: await readSchedule(context),
    }),
  }),
);

/** Returns the scan and run schedule of the clusters the caller can access, or undefined if offline. */
async function readSchedule({ prisma, services }: GraphqlContext): Promise<Schedule | undefined> {
  if (!services.replicator) return undefined;
  const clusters = await prisma.cluster.findMany({ where: { configured: true }, select: { id: true } });
  return services.replicator.readSchedule(clusters.map(({ id }) => id));
}

function toSeconds(milliseconds = 0): number | null {
  return milliseconds === 0 ? null : Math.round(milliseconds / 1000);
}

function requireSettings(settings: readonly SettingView[] | undefined): SettingView[] {
  if (settings) return [...settings];
  throw new RequestError('NOT_AVAILABLE', 'Settings are available only from a running server.');
}

const ServerInstanceRef = builder.objectRef<ServerInstance>('ServerInstance').implement({
  description: 'A Template Hub server instance that uses this database and manages clusters.',
  fields: (t) => ({
    host: t.string({
      description: 'Host name.',
      resolve: ({ owner }) => owner.split('/')[0] ?? owner,
    }),
    pid: t.int({
      nullable: true,
      description: 'Process ID.',
      resolve: ({ owner }) => Number(owner.split('/')[1]) || null,
    }),
    startedAt: t.expose('startedAt', {
      type: 'DateTime',
      description: 'When the instance started or its configuration last changed.',
    }),
    clusters: t.prismaField({
      type: ['Cluster'],
      description: 'The clusters that this instance scans and replicates.',
      resolve: (query, { assignedClusterIds }, _args, { prisma }) =>
        prisma.cluster.findMany({
          ...query,
          where: { id: { in: [...assignedClusterIds] } },
          orderBy: { id: 'asc' },
        }),
    }),
  }),
});

builder.queryField('servers', (t) =>
  t.field({
    type: [ServerInstanceRef],
    description:
      'Lists the server instances that share this database, oldest first. A crashed instance is dropped from the list after 25 seconds.',
    resolve: (_parent, _args, context) => readServers(context.prisma, context.clock.now()),
  }),
);
