import type { ReplicationRun, ReplicationStep } from '../../../../prisma/generated/sqlite/client.ts';
import type { RunWait } from '../../../features/replication/index.ts';
import { estimateEnd, estimateRunEnd, measureRate, measureRun, measureStep } from '../../../jobs/index.ts';
import { isUnchanged, type TableVersions } from '../../../store/revision.ts';
import { readTimeUncached, type GraphqlContext } from '../../context.ts';
import { parseId } from '../../ids.ts';
import { computed } from '../../sql/fields.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { runTables } from '../../subscriptions/shared-reads.ts';
import { watch } from '../../subscriptions/watch.ts';
import { builder } from '../builder.ts';
import { toDate } from '../conversions.ts';

/** Columns of runs and steps that their pace and their end are worked out from. */
const rateColumns = {
  bytesDone: true,
  bytesTotal: true,
  bytesPerSecond: true,
  progressAt: true,
} as const;

/** Columns that a run's share is worked out from. */
const completionColumns = {
  status: true,
  outcome: true,
  bytesDone: true,
  bytesTotal: true,
  stepsDone: true,
  stepsTotal: true,
} as const;

type RateRow = Pick<ReplicationStep, keyof typeof rateColumns>;
type CompletionRow = Pick<ReplicationRun, keyof typeof completionColumns>;

builder.prismaObjectFields('ReplicationRun', (t) => ({
  bytesTotal: t.expose('bytesTotal', {
    type: 'BigInt',
    description: 'Bytes to be copied: the sizes of the guests of its steps.',
  }),
  bytesDone: t.expose('bytesDone', {
    type: 'BigInt',
    description: 'Bytes done so far, those of steps under way included.',
  }),
  percent: t.float({
    description: 'How much is done, 0 to 100: by bytes where they are known, else by steps.',
    ...computed<CompletionRow, number>(completionColumns, measureRun),
  }),
  bytesPerSecond: t.float({
    nullable: true,
    description:
      'How fast the bytes of all its copies come; null when none is under way, or nothing was heard of them for 30 s.',
    ...computed<RateRow & Pick<ReplicationRun, 'status'>, number | null>(
      { ...rateColumns, status: true },
      (run, now) => (run.status === 'RUNNING' ? measureRate(run, now()) : undefined) ?? null,
    ),
  }),
  estimatedEndAt: t.field({
    type: 'DateTime',
    nullable: true,
    description:
      'When it will be finished at that pace, or at that since it began; null when nobody can tell.',
    ...computed<RateRow & CompletionRow & Pick<ReplicationRun, 'startedAt'>, Date | null>(
      { ...rateColumns, ...completionColumns, startedAt: true },
      (run, now) => (run.status === 'RUNNING' ? toDate(estimateRunEnd(run, now())) : null),
    ),
  }),
}));

builder.prismaObjectFields('ReplicationStep', (t) => ({
  percent: t.float({
    description:
      'Share of its bytes that is done, 0 to 100; of a step that copies nothing, 100 once it is done.',
    ...computed<Pick<ReplicationStep, 'phase' | 'bytesDone' | 'bytesTotal'>, number>(
      { phase: true, bytesDone: true, bytesTotal: true },
      measureStep,
    ),
  }),
  bytesTotal: t.expose('bytesTotal', {
    type: 'BigInt',
    description: 'Bytes to be copied: the size of the guest, as the plan says it.',
  }),
  bytesDone: t.expose('bytesDone', {
    type: 'BigInt',
    description: 'Bytes done so far. Of a guest that is cloned and then migrated each copy counts for half.',
  }),
  bytesPerSecond: t.float({
    nullable: true,
    description: 'How fast its bytes come; null when nothing is copied, or nothing was heard of it for 30 s.',
    ...computed<RateRow, number | null>(rateColumns, (step, now) =>
      step.bytesPerSecond === null ? null : (measureRate(step, now()) ?? null),
    ),
  }),
  estimatedEndAt: t.field({
    type: 'DateTime',
    nullable: true,
    description: 'When all its bytes will be there at that pace; null when nobody can tell.',
    ...computed<RateRow, Date | null>(rateColumns, (step, now) =>
      step.bytesPerSecond === null ? null : toDate(estimateEnd(step, now())),
    ),
  }),
}));

const RunWaitReasonRef = builder.enumType('RunHoldReason', {
  description: 'What a run waits for.',
  values: {
    PAUSED: { description: 'The replication of its cluster is paused, or its policy says so.' },
    QUIET_HOURS: { description: 'The policy of its cluster lets no copy begin at this hour.' },
    OTHER_RUN: { description: 'Another run of its cluster: there is one at a time.' },
    OTHER_SERVER: { description: 'Another server has the right to work on its cluster.' },
    NO_SERVER: { description: 'It was begun, and no server works on its cluster any more.' },
    NOT_CONFIGURED: { description: 'This server does not work on its cluster.' },
    NEXT_TRY: { description: 'What is left of it failed, and is tried again after a pause.' },
  } as const,
});

const RunWaitRef = builder.objectRef<RunWait>('RunHold').implement({
  description: 'Why nothing of a run is done at the moment.',
  fields: (t) => ({
    reason: t.expose('reason', { type: RunWaitReasonRef, description: 'What it waits for.' }),
    since: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'Since when; null where nobody wrote it down.',
      resolve: ({ since }) => toDate(since),
    }),
    until: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When that is over by itself; null where it is not known.',
      resolve: ({ until }) => toDate(until),
    }),
    message: t.exposeString('message', {
      description: 'One sentence, with the command that ends it where there is one.',
    }),
  }),
});

builder.prismaObjectField('ReplicationRun', 'waitingFor', (t) =>
  t.field({
    type: RunWaitRef,
    nullable: true,
    extensions: alsoReads('Cluster', 'Lease', 'ReplicationPolicy', 'ReplicationRun', 'ReplicationStep'),
    select: { id: true, status: true },
    description: 'What holds it; null when it is over, under way, or about to begin.',
    resolve: ({ id, status }, _args, context) => {
      if (status === 'FINISHED') return null;
      readTimeUncached(context);
      return context.loaders.hold.load(id);
    },
  }),
);

/** How often the store is looked at for what other servers did, milliseconds. */
const pollIntervalMs = 1000;

/** Between two messages to the same subscriber: each holds the whole run, which changes with each of its steps. */
const throttleMs = 1000;

builder.subscriptionField('replicationRun', (t) =>
  t.prismaField({
    type: 'ReplicationRun',
    nullable: true,
    args: {
      id: t.arg.id({ required: true, description: 'Global id of the run, or its number.' }),
    },
    description:
      'A run as it is now, and then whenever it or one of its steps changes, once a second at most, until it is finished.',
    subscribe: (_root, { id }, context) => watchRun(parseId('ReplicationRun', id), context),
    resolve: (query, _run, { id }, { prisma }) =>
      prisma.replicationRun.findUnique({ ...query, where: { id: parseId('ReplicationRun', id) } }),
  }),
);

/** Tells when a run has another state, at once for the present one. Ends after the final one. */
async function* watchRun(runId: number, context: GraphqlContext): AsyncGenerator<number> {
  const { clock, signal, prisma } = context;
  const { runStates } = context.server;
  // The states are shared by all who watch: whether there is such a run for this caller is asked first.
  if (!(await prisma.replicationRun.findUnique({ where: { id: runId }, select: { id: true } }))) {
    yield runId;
    return;
  }
  const wake = watch({
    clock,
    interval: pollIntervalMs,
    throttle: throttleMs,
    signal,
    listen: (notify) => listenToRun(runId, context, notify),
  });
  let revision: TableVersions | undefined;
  let told = '';
  for await (const _ of wake) {
    const now = runStates.revision.current();
    if (revision && isUnchanged(runTables, revision, now)) continue;
    const { versions, value } = runStates.read(runId);
    revision = versions;
    const state = await value;
    if (state.fingerprint !== told) yield runId;
    told = state.fingerprint;
    if (state.final) return;
  }
}

function listenToRun(runId: number, { services }: GraphqlContext, notify: () => void): () => void {
  const events = services.replicator?.events;
  if (!events) return () => undefined;
  const stopRun = events.on('run', ({ id }) => {
    if (id === runId) notify();
  });
  const stopStep = events.on('step', (step) => {
    if (step.runId === runId) notify();
  });
  return () => {
    stopRun();
    stopStep();
  };
}
