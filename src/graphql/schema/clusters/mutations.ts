import type { Cluster } from '../../../../prisma/types.ts';
import { getActorName } from '../../../access/caller.ts';
import type { CheckResult } from '../../../features/doctor/index.ts';
import { builder, defineEnum } from '../builder.ts';
import { inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, requireService } from '../payloads.ts';
import { defineClusterInput, readCluster } from './arguments.ts';
import { ClusterRef } from './types.ts';

function defineClusterPayload(name: string) {
  return definePayload<Cluster>(name, {
    fields: exposeResult('cluster', ClusterRef, 'The cluster. Null on error.'),
  });
}

const PausePayload = defineClusterPayload('PauseReplicationPayload');
const ResumePayload = defineClusterPayload('ResumeReplicationPayload');
const ScanPayload = defineClusterPayload('ScanClusterPayload');
const PauseInput = defineClusterInput('pauseReplication');
const ResumeInput = defineClusterInput('resumeReplication');
const ScanInput = defineClusterInput('scanCluster');

defineMutation('pauseReplication', {
  type: PausePayload,
  args: inputArgument(PauseInput, 'The cluster on which to pause replication.'),
  description:
    'Pauses replication on a cluster. Running steps finish, but no new steps start. The pause persists across restarts.',
  run: async ({ input }, context) => {
    await requireService(context, 'replicator').pause(input.clusterId, getActorName(context.caller));
    return readCluster(input.clusterId, context);
  },
});

defineMutation('resumeReplication', {
  type: ResumePayload,
  args: inputArgument(ResumeInput, 'The cluster on which to resume replication.'),
  description: 'Resumes replication on a paused cluster.',
  run: async ({ input }, context) => {
    await requireService(context, 'replicator').resume(input.clusterId);
    return readCluster(input.clusterId, context);
  },
});

defineMutation('scanCluster', {
  type: ScanPayload,
  args: inputArgument(ScanInput, 'The cluster to scan.'),
  description:
    "Scans a cluster and updates the inventory without starting replication. Scan failures are reported in the cluster's error fields.",
  findFailure: ({ lastErrorCode }) => lastErrorCode ?? undefined,
  run: async ({ input }, context) => {
    await requireService(context, 'replicator').scan(input.clusterId);
    return readCluster(input.clusterId, context);
  },
});

const FindingLevel = defineEnum('FindingLevel', {
  description: 'Severity of a diagnostic finding.',
  values: {
    OK: 'The check passed.',
    WARNING: 'The check found a potential problem.',
    FAILURE: 'The check failed.',
  },
});

const levels = { OK: 'OK', INFO: 'OK', WARNING: 'WARNING', ERROR: 'FAILURE' } as const;

const ClusterFinding = builder.objectRef<CheckResult>('ClusterFinding').implement({
  description: 'The result of one diagnostic check.',
  fields: (t) => ({
    level: t.field({
      type: FindingLevel,
      description: 'Severity of the finding.',
      resolve: ({ severity }) => levels[severity],
    }),
    subject: t.exposeString('subject', {
      description: 'Area that was checked, such as `connection` or `storages`.',
    }),
    message: t.exposeString('message', { description: 'Description of the finding.' }),
    commands: t.stringList({
      description:
        'Commands that fix the problem. Run `pveum` commands on a cluster node and `template-hub` commands on the Template Hub host.',
      resolve: ({ commands }) => commands,
    }),
  }),
});

const DiagnosePayload = definePayload<readonly CheckResult[]>('DiagnoseClusterPayload', {
  fields: (t) => ({
    findings: t.field({
      type: [ClusterFinding],
      description:
        'The results of the diagnostic checks, with at least one finding per check. Empty if the mutation failed.',
      resolve: ({ result }) => [...(result ?? [])],
    }),
  }),
});

const DiagnoseInput = defineClusterInput('diagnoseCluster');

defineMutation('diagnoseCluster', {
  type: DiagnosePayload,
  args: inputArgument(DiagnoseInput, 'The cluster to diagnose.'),
  description:
    'Runs the read-only checks of `template-hub doctor` and returns problems that affect replication, with commands to fix them. An unreachable cluster is reported as a finding.',
  run: ({ input }, context) => requireService(context, 'doctor').diagnose(input.clusterId),
});
