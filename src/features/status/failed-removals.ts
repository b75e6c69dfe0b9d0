import { createProblem } from '../../domain/problem.ts';
import { createRemedy, mutationStep } from '../../domain/remedy.ts';
import { readRemoveOptions } from '../../guests/index.ts';
import { readLastCopiesCaution } from '../../inventory/image-losses.ts';
import type { StepRow } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';
import { markDestructive } from './causes.ts';
import { addCause, requireFix } from './explanations.ts';
import type { ProblemSource } from './problem.ts';
import { quoteProxmox } from './proxmox-errors.ts';

/** Reports each requested removal that has failed, for as long as one of its replicas remains. A retry takes its steps. */
export const readFailedRemovals: ProblemSource = async ({ prisma }, clusterIds) => {
  const steps = await prisma.replicationStep.findMany({
    where: { clusterId: { in: clusterIds }, phase: 'FAILED', run: { kind: 'REMOVAL', status: 'FINISHED' } },
    orderBy: { id: 'asc' },
  });
  const runs = Map.groupBy(await keepRemaining(prisma, steps), ({ runId }) => runId);
  const cautions = new Map<number, string | undefined>();
  for (const runId of runs.keys()) cautions.set(runId, await readRetryCaution(prisma, runId));
  return [...runs].flatMap(([runId, failed]) => {
    const [first] = failed;
    if (!first) return [];
    const { clusterId, errorCode: code, errorMessage } = first;
    const subject = failed.length === 1 ? `${first.name} (${first.vmid})` : `${failed.length} replicas`;
    const statement = `Run ${runId} could not remove ${subject}`;
    const retry = createRemedy('Retry', mutationStep('retryReplicationRun', { id: String(runId) }));
    const caution = cautions.get(runId);
    const remedy = caution
      ? { ...markDestructive(retry, caution), deletesLastCopies: true }
      : markDestructive(retry, 'This deletes the templates that the run was to remove');
    return createProblem(
      { clusterId, nodes: [...new Set(failed.map(({ targetNode }) => targetNode))].sort() },
      {
        kind: 'FAILED',
        code: 'RUN_FAILED',
        severity: 'WARNING',
        subject: 'removals',
        discriminator: runId,
        title: 'Removal failed',
        summary: addCause(statement, { code }),
        proxmoxError: quoteProxmox(errorMessage),
        message: errorMessage === null ? statement : `${statement}: ${errorMessage}`,
        remedies: [requireFix(remedy, { code }, clusterId)],
      },
    );
  });
};

/** Returns the caution for retrying a requested removal, if that deletes the last copies of an image. */
export async function readRetryCaution(prisma: Database, runId: number): Promise<string | undefined> {
  const steps = await prisma.replicationStep.findMany({
    where: { runId, kind: 'REMOVE', phase: { in: ['FAILED', 'CANCELLED'] }, run: { kind: 'REMOVAL' } },
  });
  const unguarded = steps.filter((step) => !readRemoveOptions(step).keepsLastCopy);
  return readLastCopiesCaution(prisma, await keepRemaining(prisma, unguarded));
}

/** Returns the last step of each replica that still exists. */
async function keepRemaining(prisma: Database, steps: readonly StepRow[]) {
  if (steps.length === 0) return [];
  const replicas = await prisma.template.findMany({
    where: {
      clusterId: { in: [...new Set(steps.map(({ clusterId }) => clusterId))] },
      vmid: { in: steps.flatMap(({ vmid }) => vmid ?? []) },
      state: { not: 'MISSING' },
    },
  });
  return replicas.flatMap((row) => {
    // A template that was discovered after the request only has the same VMID.
    const step = steps.findLast(
      ({ clusterId, vmid, createdAt }) =>
        clusterId === row.clusterId && vmid === row.vmid && (row.discoveredAt ?? row.createdAt) <= createdAt,
    );
    return step ? { ...step, vmid: row.vmid } : [];
  });
}
