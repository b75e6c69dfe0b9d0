import {
  estimateEnd,
  estimateRunEnd,
  measureRate,
  measureRun,
  measureStep,
  type RunWait,
} from '../../../jobs/index.ts';
import { isUnchanged, type TableVersions } from '../../../store/revision.ts';
import type { GraphqlContext } from '../../context.ts';
import { parseId } from '../../ids.ts';
import { retryDuringOutage } from '../../subscriptions/outages.ts';
import { runTables, type RunState } from '../../subscriptions/shared-reads.ts';
import { watch } from '../../subscriptions/watch.ts';
import { builder, defineEnum } from '../builder.ts';
import { toDate } from '../conversions.ts';

/** Columns needed to compute the copy rate and estimated completion time. */
const rateColumns = {
  bytesDone: true,
  bytesTotal: true,
  bytesPerSecond: true,
  progressAt: true,
} as const;

/** Columns needed to compute a run's completion percentage. */
const completionColumns = {
  status: true,
  outcome: true,
  bytesDone: true,
  bytesTotal: true,
  stepsDone: true,
  stepsTotal: true,
} as const;

builder.prismaObjectFields('ReplicationRun', (t) => ({
  bytesTotal: t.expose('bytesTotal', {
    type: 'BigInt',
    description: 'Total bytes to copy across all steps.',
  }),
  bytesDone: t.expose('bytesDone', {
    type: 'BigInt',
    description: 'Bytes copied so far, including running steps.',
  }),
  percent: t.float({
    description:
      'Progress of the run as a percentage from 0 to 100, based on the bytes copied or, if sizes are unknown, on the number of steps.',
    select: completionColumns,
    resolve: (run) => measureRun(run),
  }),
  bytesPerSecond: t.float({
    nullable: true,
    description:
      'Combined transfer rate of all running copy operations. Null if nothing is being copied or no progress was reported for 30 seconds.',
    select: { ...rateColumns, status: true },
    resolve: (run, _args, { clock }) => (run.status === 'RUNNING' ? measureRate(run, clock.now()) : null),
  }),
  estimatedEndAt: t.field({
    type: 'DateTime',
    nullable: true,
    description:
      'Estimated time at which the run will finish, based on the current or average transfer rate. Null if unknown.',
    select: { ...rateColumns, ...completionColumns, startedAt: true, overlapBytes: true },
    resolve: (run, _args, { clock }) =>
      run.status === 'RUNNING' ? toDate(estimateRunEnd(run, clock.now())) : null,
  }),
}));

builder.prismaObjectFields('ReplicationStep', (t) => ({
  percent: t.float({
    description:
      'Percentage of bytes copied, from 0 to 100. A step that copies nothing reports 100 when it is done.',
    resolve: (step) => measureStep(step),
  }),
  bytesTotal: t.expose('bytesTotal', {
    type: 'BigInt',
    description:
      'Number of bytes that the step must copy, based on the size of the guest when the step was planned.',
  }),
  bytesDone: t.expose('bytesDone', {
    type: 'BigInt',
    description:
      'Bytes copied so far. If the guest is cloned and then migrated, each of the two stages accounts for half of `bytesTotal`.',
  }),
  bytesPerSecond: t.float({
    nullable: true,
    description:
      'Current copy rate. Null if the step is not copying or no progress was reported for 30 seconds.',
    resolve: (step, _args, { clock }) =>
      step.bytesPerSecond === null ? null : measureRate(step, clock.now()),
  }),
  estimatedEndAt: t.field({
    type: 'DateTime',
    nullable: true,
    description: 'Estimated time at which the copy completes at the current rate. Null if unknown.',
    resolve: (step, _args, { clock }) =>
      step.bytesPerSecond === null ? null : toDate(estimateEnd(step, clock.now())),
  }),
}));

const RunWaitReasonRef = defineEnum('RunWaitReason', {
  description: 'Reason why a run is waiting.',
  values: {
    PAUSED: 'Replication on the cluster is paused, manually or by policy.',
    QUIET_HOURS: "The cluster's quiet hours are in effect.",
    OTHER_RUN: 'Another run is active. A cluster executes one run at a time.',
    OTHER_SERVER:
      'Another Template Hub server holds the lease (an exclusive, time-limited lock) required to execute runs on the cluster.',
    NO_SERVER: 'The run has started, but no server currently manages its cluster.',
    NOT_CONFIGURED: 'The cluster is not configured on this server.',
    PROXMOX: 'The active steps are waiting for a lock, a guest or a silent task in Proxmox.',
    RETRY_BACKOFF: 'The remaining steps failed and will be retried after a delay.',
  },
});

const RunWaitRef = builder.objectRef<RunWait>('RunWait').implement({
  description: 'Details of why a run is waiting.',
  fields: (t) => ({
    reason: t.expose('reason', { type: RunWaitReasonRef, description: 'Reason why the run is waiting.' }),
    since: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When the run started waiting. Null if unknown.',
      resolve: ({ since }) => toDate(since),
    }),
    until: t.field({
      type: 'DateTime',
      nullable: true,
      description: 'When the run is expected to stop waiting. Null if unknown.',
      resolve: ({ until }) => toDate(until),
    }),
    message: t.exposeString('message', {
      description:
        'Explanation of why the run is waiting, including the command that unblocks the run if there is one.',
    }),
  }),
});

builder.prismaObjectField('ReplicationRun', 'waitingFor', (t) =>
  t.field({
    type: RunWaitRef,
    nullable: true,
    select: { id: true, status: true },
    description:
      'The reason why the run is waiting. Null if the run has finished, is executing or is about to start.',
    resolve: async ({ id, status }, _args, { loaders, caller }) => {
      const wait = status === 'FINISHED' ? null : await loaders.runWait.load(id);
      if (caller.role !== 'TEACHER' || wait?.reason !== 'OTHER_RUN') return wait;
      return { reason: wait.reason, message: 'The cluster is busy. This run starts when it is free' };
    },
  }),
);

/** How often to poll for changes made by other servers. */
const pollIntervalMs = 1000;

/**
 * Minimum interval between subscription messages. Without this limit, every step update would resend the
 * whole run.
 */
const throttleMs = 1000;

builder.subscriptionField('replicationRun', (t) =>
  t.prismaField({
    type: 'ReplicationRun',
    nullable: true,
    args: {
      id: t.arg.id({ required: true, description: 'Global ID or database ID of the run.' }),
    },
    description:
      'Emits the current state of a run, then an update whenever the run or a step changes (at most once per second), until the run finishes.',
    subscribe: (_root, { id }, context) => watchRun(parseId('ReplicationRun', id), context),
    resolve: (query, _run, { id }, { prisma }) =>
      prisma.replicationRun.findUnique({ ...query, where: { id: parseId('ReplicationRun', id) } }),
  }),
);

/**
 * Yields an event at the start and after each change, until the run finishes. Updates are shared `RunState`
 * objects, so the event executor queries the run once for all subscribers. The first event is the run ID,
 * which is never shared: a result cached for the current state may have outdated rates and estimates.
 */
async function* watchRun(runId: number, context: GraphqlContext): AsyncGenerator<number | RunState> {
  const { clock, signal, prisma, store, server } = context;
  // Run states are shared by all subscribers, so first check that this caller can access the run.
  const findRun = () => prisma.replicationRun.findUnique({ where: { id: runId }, select: { id: true } });
  if (!(await retryDuringOutage(context, findRun))) {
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
  let lastFingerprint = '';
  for await (const _ of wake) {
    const now = store.revision.current();
    if (revision && isUnchanged(runTables, revision, now)) continue;
    const state = await retryDuringOutage(context, () => {
      const { versions, value } = server.readRunState(runId);
      revision = versions;
      return value;
    });
    if (state.fingerprint !== lastFingerprint) yield lastFingerprint === '' ? runId : state;
    lastFingerprint = state.fingerprint;
    if (state.final) return;
  }
}

function listenToRun(runId: number, { services }: GraphqlContext, notify: () => void): () => void {
  const events = services.jobs?.events;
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
