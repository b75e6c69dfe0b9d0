/** Problems that scans, runs and reconcilers have recorded. */
import { z } from 'zod';
import type { Cluster, LeftoverGuest, Node } from '../../../prisma/generated/sqlite/client.ts';
import { createProblem, type Problem } from '../../lib/problem.ts';
import { parsePlanFindings } from '../replication/index.ts';
import { readClassFailures } from './class-failures.ts';
import { formatGuest, type ProblemSource } from './problem.ts';

/** Reports unavailable clusters and nodes, and the findings of each cluster's last run, including its links. */
export const readClusterProblems: ProblemSource = async ({ prisma, scope }, clusterIds) => {
  const clusters = await prisma.cluster.findMany({
    where: { id: { in: clusterIds } },
    include: { nodes: true },
  });
  return clusters.flatMap((cluster) => [
    ...describeAvailability(cluster),
    ...parsePlanFindings(cluster.planFindings)
      .filter(({ linkTo }) => linkTo === undefined || (scope?.clusters?.includes(linkTo) ?? true))
      .map(({ linkTo, ...finding }) =>
        createProblem(
          { ...finding, clusterId: cluster.id },
          {
            ...finding,
            subject: linkTo === undefined ? 'plan' : 'link',
            remedy:
              linkTo === undefined
                ? null
                : { commands: [`hub link plan --from ${cluster.id} --to ${linkTo}`] },
          },
        ),
      ),
  ]);
};

function describeAvailability(cluster: Cluster & { nodes: Node[] }): Problem[] {
  const { id: clusterId, status, lastErrorCode, lastErrorMessage } = cluster;
  const report = (code: string, message: string, details: Partial<Problem> = {}) =>
    createProblem(
      { clusterId, nodes: details.nodes },
      { kind: 'UNAVAILABLE', code, subject: 'cluster', message, ...details },
    );
  if (status === 'NEVER_SCANNED')
    return [
      report(status, `Cluster ${clusterId} has not been scanned yet`, { remedy: { commands: ['hub scan'] } }),
    ];
  const scanError = `The last scan of cluster ${clusterId} failed: ${lastErrorMessage ?? status}`;
  const remedy = { commands: [`hub doctor --cluster ${clusterId}`] };
  if (status === 'UNREACHABLE')
    return [report(lastErrorCode ?? status, scanError, { severity: 'ERROR', remedy })];

  const problems = cluster.nodes
    .filter(({ state }) => state !== 'ONLINE')
    .map(({ name: node, state }) =>
      report(`NODE_${state}`, `Node ${node} is ${state === 'OFFLINE' ? 'offline' : 'in an unknown state'}`, {
        nodes: [node],
      }),
    );
  if (lastErrorCode !== null) problems.push(report(lastErrorCode, scanError, { remedy }));
  if (cluster.quorate === false)
    problems.push(
      report('NO_QUORUM', `Cluster ${clusterId} has no quorum and rejects all changes`, {
        severity: 'ERROR',
      }),
    );
  if (cluster.paused)
    problems.push(
      report('PAUSED', `Replication of cluster ${clusterId} is paused`, {
        kind: 'BLOCKED',
        remedy: { commands: [`hub replicate resume ${clusterId}`] },
      }),
    );
  return problems;
}

/** Reports family warnings. They can mention any cluster, so callers with restricted access do not see them. */
export const readFamilyProblems: ProblemSource = async ({ prisma, scope }) => {
  if (scope?.clusters) return [];
  const families = await prisma.family.findMany({ where: { dormant: false } });
  return families.flatMap(({ name, warnings }) =>
    z
      .array(z.string())
      .parse(JSON.parse(warnings))
      .map((message) =>
        createProblem({}, { kind: 'CONFLICT', code: 'FAMILY_WARNING', subject: `family ${name}`, message }),
      ),
  );
};

/** Reasons for deferring a removal that are part of routine retention. */
const routineDeferrals: ReadonlySet<string> = new Set(['IN_GRACE_PERIOD', 'HAS_REPLICAS', 'BEING_COPIED']);

/** Reports the automatic removals that the last plan deferred. */
export const readPendingRemovals: ProblemSource = async ({ prisma }, clusterIds) => {
  const removals = await prisma.pendingRemoval.findMany({ where: { clusterId: { in: clusterIds } } });
  return removals.flatMap(({ reasonCode: code, reason, needsApproval, ...guest }) => {
    if (code === null) return [];
    const kind = routineDeferrals.has(code) ? 'PENDING' : 'BLOCKED';
    return createProblem(guest, {
      kind: needsApproval ? 'PENDING_APPROVAL' : kind,
      code,
      subject: 'removals',
      message: `${formatGuest(guest)} has not been removed yet: ${reason ?? code}`,
      remedy: needsApproval ? { commands: [`hub removal approve --cluster ${guest.clusterId}`] } : null,
    });
  });
};

/** Reports the templates whose channel or policy tags could not be updated. */
export const readTagFailures: ProblemSource = async ({ prisma }, clusterIds) => {
  const rows = await prisma.appliedTags.findMany({
    where: { clusterId: { in: clusterIds }, errorMessage: { not: null } },
  });
  return rows.map((row) =>
    createProblem(row, {
      kind: 'BLOCKED',
      code: 'TAGS_NOT_APPLIED',
      subject: 'tags',
      message: row.errorMessage ?? '',
    }),
  );
};

/** Reports each cluster whose most recently finished replication run did not succeed. */
export const readFailedRuns: ProblemSource = async ({ prisma }, clusterIds) => {
  const latest = await prisma.replicationRun.groupBy({
    by: ['clusterId'],
    where: { clusterId: { in: clusterIds }, kind: 'REPLICATION', status: 'FINISHED' },
    _max: { id: true },
  });
  const runs = await prisma.replicationRun.findMany({
    where: { id: { in: latest.flatMap(({ _max: { id } }) => id ?? []) }, outcome: { not: 'SUCCEEDED' } },
    select: { id: true, clusterId: true, outcome: true, errorMessage: true },
  });
  return runs.map(({ id, clusterId, outcome, errorMessage }) =>
    createProblem(
      { clusterId },
      {
        kind: 'FAILED',
        code: `RUN_${outcome}`,
        // The cause is reported separately for as long as it persists.
        severity: 'WARNING',
        subject: 'runs',
        message: `Run ${id} did not complete its work${errorMessage === null ? '' : `: ${errorMessage}`}`,
        remedy: { commands: [`hub replicate status ${id}`] },
      },
    ),
  );
};

export const readClassProblems: ProblemSource = async ({ prisma }, clusterIds) => {
  const classes = await prisma.class.findMany({
    where: { clusterId: { in: clusterIds }, state: 'DEGRADED' },
  });
  const failures = await readClassFailures(
    prisma,
    classes.map(({ id }) => id),
  );
  return classes.map(({ id, name, clusterId }) => {
    const failure = failures.get(id)?.[0];
    const cause = failure ? `: ${failure.message}` : '';
    return createProblem(
      { clusterId },
      {
        kind: 'DEGRADED',
        code: 'CLASS_DEGRADED',
        subject: 'classes',
        message: `Class ${name} (${id}) has guests that are missing or could not be removed${cause}`,
        remedy: { commands: [`hub class show ${id}`] },
      },
    );
  });
};

/** Reports the guests created by Template Hub that are untracked or could not be removed yet. */
export const readLeftoverGuests: ProblemSource = async ({ prisma }, clusterIds) => {
  const guests = await prisma.leftoverGuest.findMany({ where: { clusterId: { in: clusterIds } } });
  return guests.map((guest) => {
    const { clusterId, vmid, name, node, state, reason, reasonCode } = guest;
    const label = `${vmid} ${name} on ${node}${describeOwner(guest)}`;
    const common = { kind: 'BLOCKED', code: 'LEFTOVER_GUEST', subject: 'leftovers' } as const;
    if (state === 'UNKNOWN')
      return createProblem(guest, {
        ...common,
        message: `${label}: ${reason ?? 'The guest is not tracked'}`,
      });
    const detail = reason === null ? 'in progress' : `${reasonCode ?? 'FAILED'}: ${reason}`;
    // A replication run removes the guest once its blocker has cleared.
    const remedy = { commands: [`hub replicate run --cluster ${clusterId}`] };
    return createProblem(guest, { ...common, message: `${label} is pending removal: ${detail}`, remedy });
  });
};

function describeOwner({ classId, number }: LeftoverGuest): string {
  if (classId === null) return '';
  return number === null ? ` (class ${classId})` : ` (student ${number} of class ${classId})`;
}
