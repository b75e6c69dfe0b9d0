import { isUnmatchedCluster } from '../../../domain/unmatched-records.ts';
import { computeHeadline, type Headline } from '../../../features/status/index.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { builder, defineEnum } from '../builder.ts';

const HeadlineState = defineEnum('HeadlineState', {
  description: 'What a headline is about.',
  values: {
    ERROR: 'An error that nobody has acknowledged.',
    WARNING: 'A warning that nobody has acknowledged.',
    COPYING: 'Copies that are in progress.',
    PLANNED: 'Copies that have yet to start.',
    INFO: 'The inventory, which is empty, lacks something or has an acknowledged problem, or a recently deleted original.',
    OK: 'The inventory, which lacks nothing.',
  },
});

const HeadlineRef = builder.objectRef<Headline>('Headline').implement({
  description: 'The status in one sentence.',
  fields: (t) => ({
    state: t.expose('state', { type: HeadlineState, description: 'What the sentence is about.' }),
    text: t.exposeString('text', { description: 'The sentence, such as `32 templates on 7 nodes`.' }),
    percent: t.exposeFloat('percent', {
      nullable: true,
      description: 'Progress of the slowest run, from 0 to 100. Null unless the state is COPYING.',
    }),
    estimatedEndAt: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'Estimated time at which the copies in progress end. Null if unknown.',
      resolve: ({ estimatedEndAt }) => (estimatedEndAt === undefined ? null : new Date(estimatedEndAt)),
    }),
    startsAt: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When the first planned copy starts. Null if unknown, or unless the state is PLANNED.',
      resolve: ({ startsAt }) => (startsAt === undefined ? null : new Date(startsAt)),
    }),
  }),
});

builder.queryField('headline', (t) =>
  t.field({
    type: HeadlineRef,
    args: { clusterId: t.arg.string({ description: 'Filter by cluster ID.' }) },
    description:
      'Sums up the status: the worst open problem, or else the copies that are in progress or planned, or else the inventory.',
    complexity: expensiveFieldCost,
    resolve: async (_parent, args, context) => {
      const { prisma, clock, loaders } = context;
      const [status, runs, rows] = await Promise.all([
        loaders.status.load(args.clusterId ?? ''),
        prisma.replicationRun.findMany({ where: { kind: 'REPLICATION', status: 'RUNNING' } }),
        prisma.cluster.findMany({ select: { id: true, configured: true, lastScanAt: true } }),
      ]);
      // The headline counts what the matrix shows.
      const unmatched = new Set(rows.filter(isUnmatchedCluster).map(({ id }) => id));
      const { clusters = [], links } = status?.evaluation ?? {};
      return computeHeadline({
        problems: status?.problems ?? [],
        links,
        clusters: clusters.filter(({ id }) => id === (args.clusterId ?? id) && !unmatched.has(id)),
        runs: await Promise.all(
          runs.map(async (run) => ({ ...run, wait: await loaders.runWait.load(run.id) })),
        ),
        now: clock.now(),
      });
    },
  }),
);
