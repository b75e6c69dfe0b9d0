import type { Cluster } from '../../../../prisma/generated/sqlite/client.ts';
import { getActorName } from '../../../access/caller.ts';
import type { DoctorCheck } from '../../../features/doctor/index.ts';
import { builder } from '../builder.ts';
import { definePayload, requireService, runMutation } from '../payloads.ts';
import { defineClusterInput, readCluster } from './arguments.ts';
import { ClusterRef } from './types.ts';

/** Makes the payload type of a mutation that answers a cluster. */
function defineClusterPayload(name: string, description: string) {
  return definePayload<Cluster>(name, {
    description,
    fields: (t) => ({
      cluster: t.field({
        type: ClusterRef,
        nullable: true,
        description: 'The cluster; null when there are errors.',
        resolve: ({ result }) => result,
      }),
    }),
  });
}

const PausePayload = defineClusterPayload('PauseReplicationPayload', 'The cluster that is held.');
const ResumePayload = defineClusterPayload('ResumeReplicationPayload', 'The cluster that goes on.');
const ScanPayload = defineClusterPayload('ScanClusterPayload', 'The cluster as the scan left it.');
const PauseInput = defineClusterInput('PauseReplicationInput', 'Which cluster is to be held.');
const ResumeInput = defineClusterInput('ResumeReplicationInput', 'Which cluster is to go on.');
const ScanInput = defineClusterInput('ScanClusterInput', 'Which cluster is to be scanned.');

builder.mutationFields((t) => ({
  pauseReplication: t.field({
    type: PausePayload,
    args: { input: t.arg({ type: PauseInput, required: true, description: 'Which cluster.' }) },
    description:
      'Holds the replication of a cluster: steps under way are finished, no other begins. It survives restarts.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => {
        await requireService(context, 'replicator').pause(input.clusterId, getActorName(context.caller));
        return readCluster(input.clusterId, context);
      }),
  }),
  resumeReplication: t.field({
    type: ResumePayload,
    args: { input: t.arg({ type: ResumeInput, required: true, description: 'Which cluster.' }) },
    description: 'Lets the replication of a cluster go on.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => {
        await requireService(context, 'replicator').resume(input.clusterId);
        return readCluster(input.clusterId, context);
      }),
  }),
  scanCluster: t.field({
    type: ScanPayload,
    args: { input: t.arg({ type: ScanInput, required: true, description: 'Which cluster.' }) },
    description:
      'Observes a cluster now and records what is there; replicates nothing. What failed is on the cluster.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => {
        await requireService(context, 'replicator').scan(input.clusterId);
        return readCluster(input.clusterId, context);
      }),
  }),
}));

const FindingLevel = builder.enumType('FindingLevel', {
  description: 'How much a finding matters.',
  values: {
    OK: { description: 'It is as it should be.' },
    WARNING: { description: 'It works, but deserves a look.' },
    FAILURE: { description: 'Something does not work.' },
  } as const,
});

const levels = { ok: 'OK', warn: 'WARNING', fail: 'FAILURE' } as const;

const ClusterFinding = builder.objectRef<DoctorCheck>('ClusterFinding').implement({
  description: 'What one look at a cluster came to.',
  fields: (t) => ({
    level: t.field({
      type: FindingLevel,
      description: 'How much it matters.',
      resolve: ({ level }) => levels[level],
    }),
    subject: t.exposeString('subject', {
      description: 'What was looked at, a word: `connection`, `rights`, `storages`…',
    }),
    message: t.exposeString('message', { description: 'What was found, in words.' }),
    commands: t.stringList({
      description:
        'Commands that put it right: `pveum …` on a node of the cluster, `hub …` where this server runs.',
      resolve: ({ commands }) => [...(commands ?? [])],
    }),
  }),
});

const DiagnosePayload = definePayload<readonly DoctorCheck[]>('ExamineClusterPayload', {
  description: 'What was found of the cluster.',
  fields: (t) => ({
    findings: t.field({
      type: [ClusterFinding],
      description: 'One of each look at least; empty when there are errors.',
      resolve: ({ result }) => [...(result ?? [])],
    }),
  }),
});

const DiagnoseInput = defineClusterInput('ExamineClusterInput', 'Which cluster is to be examined.');

builder.mutationField('examineCluster', (t) =>
  t.field({
    type: DiagnosePayload,
    args: { input: t.arg({ type: DiagnoseInput, required: true, description: 'Which cluster.' }) },
    description:
      'Looks at a cluster from all sides, as `hub doctor` does: what keeps replication from working, and the commands that put it right. It changes nothing. A cluster that does not answer is a finding.',
    resolve: (_parent, { input }, context) =>
      runMutation(() => requireService(context, 'doctor').diagnose(input.clusterId)),
  }),
);
