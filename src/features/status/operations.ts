/** Problems that scans, runs and reconcilers have recorded. */
import type { Cluster, Node } from '../../../prisma/types.ts';
import { isInUse } from '../../domain/in-use.ts';
import { isCode, parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, mutationStep, shellStep } from '../../domain/remedy.ts';
import { nameRefusal } from '../../domain/state-names.ts';
import { whereRole } from '../../domain/template-role.ts';
import { createLockRemedy, type LeftoverGuestRow } from '../../guests/index.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { parseFamilyWarnings } from '../families/index.ts';
import { findNodeExclusion, readEvaluation, type ClusterEvaluation } from '../placements/index.ts';
import { readPendingApprovals } from './approvals.ts';
import { createRunRemedy, createScanRemedy, identifyCause, markDestructive } from './causes.ts';
import { readClassFailures } from './class-failures.ts';
import { addCause, refusedTagFix, requireFix, suggestFix } from './explanations.ts';
import { readFailedRemovals } from './failed-removals.ts';
import { readFirstScans } from './hub.ts';
import { describeInUse } from './in-use.ts';
import { describeOfflineNode } from './offline-nodes.ts';
import { readPendingRemovals } from './pending-removals.ts';
import { listCopyProblems } from './placements.ts';
import { addSentence, advise, shortenName, type ProblemSource, type Topic } from './problem.ts';
import { quoteProxmox } from './proxmox-errors.ts';
import { readRecoveryLeftovers } from './recoveries.ts';
import { explainScanFailure } from './scan-failures.ts';

/** Reports unavailable clusters and nodes. */
const readClusterProblems: ProblemSource = async (store, clusterIds, clock) => {
  const evaluations = new Map(
    (await readEvaluation({ store, clock })).clusters.map((cluster) => [cluster.id, cluster]),
  );
  const clusters = await store.prisma.cluster.findMany({
    where: { id: { in: clusterIds } },
    include: { nodes: true },
  });
  const unscanned = clusters.filter(({ status }) => status === 'NEVER_SCANNED');
  const firstScans = await readFirstScans(store, unscanned, clock.now());
  const affected = clusters.filter(({ nodes }) => nodes.some(({ state }) => state === 'OFFLINE'));
  const templates = new Map<string, TemplateRow[]>();
  for (const { id: clusterId } of affected) {
    const where = { clusterId, state: 'PRESENT' } as const;
    templates.set(clusterId, await store.prisma.template.findMany({ where, orderBy: { vmid: 'asc' } }));
  }
  return clusters.flatMap((cluster) =>
    firstScans.has(cluster.id)
      ? describeFirstScan(cluster.id)
      : describeAvailability(cluster, evaluations.get(cluster.id), templates.get(cluster.id)),
  );
};

function describeFirstScan(clusterId: string): Problem {
  return createProblem(
    { clusterId },
    {
      kind: 'PENDING',
      severity: 'INFO',
      code: 'NEVER_SCANNED',
      subject: 'cluster',
      title: 'First scan under way',
      summary: `The templates of cluster ${clusterId} appear when its first scan has finished`,
    },
  );
}

function describeAvailability(
  cluster: Cluster & { nodes: Node[] },
  { policy }: Partial<ClusterEvaluation> = {},
  templates: readonly TemplateRow[] = [],
): Problem[] {
  const { id: clusterId, status, lastErrorMessage } = cluster;
  const lastErrorCode = cluster.lastErrorCode === null ? null : parseProblemCode(cluster.lastErrorCode);
  const report = (code: ProblemCode, details: Pick<Problem, 'title' | 'summary'> & Partial<Problem>) =>
    createProblem(
      { clusterId, nodes: details.nodes },
      // Each node is a problem of its own, so that one that is off on purpose can be acknowledged.
      { kind: 'UNAVAILABLE', code, subject: 'cluster', discriminator: details.nodes?.[0], ...details },
    );
  if (status === 'NEVER_SCANNED')
    return [
      report(status, {
        title: 'Not scanned yet',
        summary: `Cluster ${clusterId} has not been scanned yet`,
        remedies: [createScanRemedy(clusterId)],
      }),
    ];
  const scanError = {
    title: 'Scan failed',
    message: `The last scan of cluster ${clusterId} failed: ${lastErrorMessage ?? status}`,
    ...explainScanFailure(clusterId, lastErrorCode),
  };
  if (status === 'UNREACHABLE') {
    const isDown = lastErrorCode === 'UNREACHABLE';
    // One outage can show as several codes, such as a timeout and then a refused connection.
    const problem = report(status, {
      ...scanError,
      title: nameRefusal(lastErrorCode) ?? 'Cluster unreachable',
      severity: 'ERROR',
      message: addSentence(
        scanError.message,
        isDown &&
          cluster.nodes.length > 1 &&
          'For failover, "host" in the clusters file can list several nodes',
      ),
    });
    return [{ ...problem, code: lastErrorCode ?? status }];
  }

  const onlineNodes = cluster.nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name);
  const count = `${onlineNodes.length} of ${cluster.nodes.length} nodes online`;
  const problems = cluster.nodes
    .filter(({ state }) => state !== 'ONLINE')
    .map(({ name, state }): Problem => ({
      // One outage can show as both states, so they share a key.
      ...report('NODE_OFFLINE', {
        severity: policy && findNodeExclusion(policy, name) ? 'INFO' : 'WARNING',
        title: state === 'OFFLINE' ? 'Node offline' : 'Node state unknown',
        nodes: [name],
        ...advise(
          `Node ${name} does not report its state (${count})`,
          'Check its network and services',
          shellStep(name, 'systemctl status pvestatd pveproxy'),
        ),
        ...(state === 'OFFLINE' && describeOfflineNode(name, count, { templates, onlineNodes, policy })),
      }),
      code: state === 'OFFLINE' ? 'NODE_OFFLINE' : 'NODE_UNKNOWN',
    }));
  if (cluster.quorate === false) {
    const texts = advise(
      `Cluster ${clusterId} has no quorum and rejects all changes (${count})`,
      'Start the missing nodes or repair the network between them',
      shellStep(null, 'pvecm status'),
    );
    problems.push(report('NO_QUORUM', { title: 'No quorum', severity: 'ERROR', ...texts }));
  }
  if (lastErrorCode !== null) problems.push(report(lastErrorCode, scanError));
  if (cluster.paused)
    problems.push(
      report('PAUSED', {
        kind: 'BLOCKED',
        title: 'Replication paused',
        summary: `Replication of cluster ${clusterId} is paused`,
        remedies: [createRemedy('Resume', mutationStep('resumeReplication', { clusterId }))],
      }),
    );
  return problems;
}

/** Reports family warnings. They can mention any cluster, so callers with restricted access do not see them. */
const readFamilyProblems: ProblemSource = async ({ prisma, scope }) => {
  if (scope?.clusters) return [];
  const families = await prisma.family.findMany({ where: { dormant: false } });
  return families.flatMap(({ name, warnings }) =>
    parseFamilyWarnings(warnings).map(({ about, message }) =>
      createProblem(
        {},
        {
          kind: 'CONFLICT',
          code: 'FAMILY_WARNING',
          subject: `family ${name}`,
          discriminator: about,
          title: 'Family needs review',
          message,
          summary: `The templates or channels of family ${name} do not fit its rules. The details say how`,
          remedies: [createRemedy('Review the family and its warnings', cliStep('family', 'show', name))],
        },
      ),
    ),
  );
};

/**
 * Reports the templates whose name or tags could not be updated. One that only waits for its node is part of that
 * outage, unless it is a link copy, whose replicas on other nodes cannot follow a rename either.
 */
const readTagFailures: ProblemSource = async ({ prisma }, clusterIds) => {
  const rows = await prisma.appliedTags.findMany({
    where: { clusterId: { in: clusterIds }, errorMessage: { not: null } },
  });
  if (rows.length === 0) return [];
  const linkCopies = await prisma.template.findMany({
    where: { ...whereRole['link-copy'], clusterId: { in: clusterIds }, state: { not: 'MISSING' } },
    select: { clusterId: true, vmid: true },
  });
  return rows.flatMap((row) => {
    const errorCode = parseProblemCode(row.errorCode ?? '');
    const isLinkCopy = linkCopies.some(
      ({ clusterId, vmid }) => clusterId === row.clusterId && vmid === row.vmid,
    );
    if (errorCode === 'NODE_OFFLINE' && !isLinkCopy) return [];
    const title = errorCode === 'BEING_CLONED' ? 'Old template still cloned' : 'Tags not updated';
    return createProblem(row, {
      ...identifyCause(errorCode, row, title),
      kind: 'BLOCKED',
      code: 'TAGS_NOT_APPLIED',
      subject: 'tags',
      message: row.errorMessage ?? '',
      summary: addCause(`The name or tags of template ${row.vmid} were not updated`, { code: errorCode }),
      proxmoxError: quoteProxmox(row.errorMessage),
      remedies: [row.refusedTags ? refusedTagFix : suggestFix({ code: errorCode }, row.clusterId)],
    });
  });
};

/** Errors of a run that scans report for as long as they last. */
const availabilityCodes: ReadonlySet<string | null> = new Set<ProblemCode>([
  'UNREACHABLE',
  'CLUSTER_UNREACHABLE',
  'TIMEOUT',
  'TLS_UNTRUSTED',
  'UNAUTHENTICATED',
  'SAME_CLUSTER',
  'NO_GUESTS_VISIBLE',
  'NO_QUORUM',
  'NODE_UNREACHABLE',
  'PAUSED',
]);

/** Reports each cluster whose last replication or recovery failed for a reason that no other problem describes. */
const readFailedRuns: ProblemSource = async ({ prisma }, clusterIds) => {
  const latest = await prisma.replicationRun.groupBy({
    by: ['clusterId'],
    where: { clusterId: { in: clusterIds }, kind: { in: ['REPLICATION', 'RECOVERY'] }, status: 'FINISHED' },
    _max: { id: true },
  });
  const runs = await prisma.replicationRun.findMany({
    where: {
      id: { in: latest.flatMap(({ _max: { id } }) => id ?? []) },
      outcome: { in: ['FAILED', 'PARTIAL'] },
    },
    include: {
      steps: { where: { phase: 'FAILED' }, select: { kind: true, errorCode: true, errorMessage: true } },
      _count: { select: { steps: { where: { kind: 'REMOVE', phase: { not: 'DONE' } } } } },
    },
  });
  return runs.flatMap(({ steps, _count: { steps: removalCount }, ...run }) => {
    // A failed copy, update or transfer is a problem of its placement or link.
    const failure = steps.find(({ kind }) => !['REPLICA', 'UPDATE', 'TRANSFER'].includes(kind));
    if (steps.length > 0 ? !failure : availabilityCodes.has(run.errorCode)) return [];
    const { id, clusterId } = run;
    const { errorCode: code, errorMessage } = failure ?? run;
    const count = failure ? ` (${steps.length} of ${run.stepsTotal} steps failed)` : '';
    const statement = `Run ${id} did not complete its work${count}`;
    const retry = createRemedy('Retry', mutationStep('retryReplicationRun', { id: String(id) }));
    const remedy =
      removalCount > 0
        ? markDestructive(retry, 'This deletes the templates that the run was to remove')
        : retry;
    return createProblem(
      { clusterId },
      {
        kind: 'FAILED',
        code: 'RUN_FAILED',
        severity: 'WARNING',
        subject: 'runs',
        title: 'Run failed',
        summary: addCause(statement, { code }),
        proxmoxError: quoteProxmox(errorMessage),
        message: errorMessage === null ? statement : `${statement}: ${errorMessage}`,
        remedies: [requireFix(remedy, { code }, clusterId)],
      },
    );
  });
};

const readClassProblems: ProblemSource = async ({ prisma }, clusterIds) => {
  const classes = await prisma.class.findMany({
    where: { clusterId: { in: clusterIds }, state: 'DEGRADED' },
    include: {
      leftoverGuests: { where: { state: 'PENDING_REMOVAL' }, select: { reasonCode: true } },
      machines: { where: { state: 'MISSING' }, select: { id: true } },
    },
  });
  const failures = await readClassFailures(
    prisma,
    classes.map(({ id }) => id),
  );
  return classes.flatMap(({ id, name, clusterId, leftoverGuests, machines }) => {
    const failure = failures.get(id)?.find(({ code }) => !isInUse(code));
    const hasOnlyBasesInUse =
      leftoverGuests.length > 0 && leftoverGuests.every(({ reasonCode }) => isInUse(reasonCode));
    if (hasOnlyBasesInUse && !failure && machines.length === 0) return [];
    const statement = `Class ${id} (${shortenName(name)}) has guests that are missing or could not be removed`;
    const count = failure?.guests.length;
    const cause = failure
      ? `${count ? ` (${count} failed)` : ''}: ${addSentence(failure.message, failure.remedy)}`
      : '';
    return createProblem(
      { clusterId },
      {
        kind: 'DEGRADED',
        code: 'CLASS_DEGRADED',
        subject: 'classes',
        discriminator: id,
        title: 'Class incomplete',
        message: `Class ${JSON.stringify(name)} (${id}) has guests that are missing or could not be removed${cause}`,
        summary: failure ? addCause(statement, failure) : statement,
        proxmoxError: quoteProxmox(failure?.message),
        remedies: [createRemedy('See which guests, and what to do', cliStep('class', 'show', id))],
      },
    );
  });
};

/** Reports the guests created by Template Hub that are untracked or could not be removed yet. */
export const readLeftoverGuests: ProblemSource = async (store, clusterIds, clock) => {
  const guests = await store.prisma.leftoverGuest.findMany({ where: { clusterId: { in: clusterIds } } });
  const hasLock = guests.some(({ reasonCode }) => isCode(reasonCode, 'STALE_LOCK'));
  const copies = hasLock ? (await readEvaluation({ store, clock })).clusters.flatMap(listCopyProblems) : [];
  return guests.flatMap((guest) => {
    const { clusterId, vmid, name, node, state, reason, reasonCode } = guest;
    if (state === 'PENDING_REMOVAL' && isInUse(reasonCode)) return describeInUse(guest);
    // The problem of a failed copy already has the advice for its lock.
    if (
      copies.some(
        (copy) => copy.clusterId === clusterId && copy.cause?.type === 'lock' && copy.cause.vmid === vmid,
      )
    )
      return [];
    const label = `${vmid} ${name} on ${node}${describeOwner(guest)}`;
    const common = {
      kind: 'BLOCKED',
      code: 'LEFTOVER_GUEST',
      subject: 'leftovers',
      title: 'Guest left behind',
    } as const;
    if (state === 'UNKNOWN')
      return createProblem(guest, {
        ...common,
        message: `${label}: ${reason ?? 'The guest is not tracked'}`,
        summary: addCause(`Guest ${label} was left behind`, { code: reasonCode }),
        remedies: [
          isCode(reasonCode, 'STALE_LOCK')
            ? createLockRemedy(guest)
            : createRemedy('Inspect the guest in Proxmox, and delete it there if nobody needs it'),
        ],
      });
    const detail = reason === null ? 'in progress' : `${reasonCode ?? 'FAILED'}: ${reason}`;
    // A replication run removes the guest once its blocker has cleared.
    const retry = markDestructive(createRunRemedy(clusterId, 'Retry removal'), `This deletes guest ${label}`);
    const release = shellStep(node, `ha-manager remove ${guest.kind === 'QEMU' ? 'vm' : 'ct'}:${vmid}`);
    const steps = isCode(reasonCode, 'HA_MANAGED') ? [release, ...retry.steps] : retry.steps;
    const statement = `Guest ${label} has not been removed yet`;
    return createProblem(guest, {
      ...common,
      summary: reason === null ? statement : addCause(statement, { code: reasonCode }),
      message: `${label} is pending removal: ${detail}`,
      remedies: [requireFix({ ...retry, steps }, { code: reasonCode }, clusterId)],
    });
  });
};

function describeOwner({ classId, number }: LeftoverGuestRow): string {
  if (classId === null) return '';
  return number === null ? ` (class ${classId})` : ` (student ${number} of class ${classId})`;
}

export const operationTopic: Topic = {
  sources: [
    readClusterProblems,
    readFamilyProblems,
    readTagFailures,
    readFailedRuns,
    readFailedRemovals,
    readClassProblems,
    readLeftoverGuests,
    readRecoveryLeftovers,
    readPendingRemovals,
    readPendingApprovals,
  ],
};
