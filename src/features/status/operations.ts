import type { Cluster, Node } from '../../../prisma/generated/sqlite/client.ts';
import { onNode } from '../../domain/host-commands.ts';
/** Problems that scans, runs and reconcilers have recorded. */
import { isInUse } from '../../domain/in-use.ts';
import { isCode, parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { nameRefusal } from '../../domain/state-names.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { formatLockRemedy, type LeftoverGuestRow } from '../../guests/index.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { parseFamilyWarnings } from '../families/index.ts';
import { findNodeExclusion, readEvaluation, type ClusterEvaluation } from '../placements/index.ts';
import { adviseOnOfflineOriginal, lostNodeCondition } from '../replication/index.ts';
import { readPendingApprovals } from './approvals.ts';
import { createRemedy, createRunRemedy, identifyCause, listGrantCommands } from './causes.ts';
import { readClassFailures } from './class-failures.ts';
import { readFirstScans } from './hub.ts';
import { describeInUse } from './in-use.ts';
import { listCopyProblems } from './placements.ts';
import { addSentence, formatGuest, type ProblemSource, type Topic } from './problem.ts';
import { readRecoveryLeftovers } from './recoveries.ts';
import { explainRefusal } from './refusals.ts';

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
      message: `The templates of cluster ${clusterId} appear when its first scan has finished`,
    },
  );
}

const maxNamedOriginals = 10;

/** Says that a node is offline, and what is left of its originals. Giving the node up is never the first remedy. */
function describeOfflineNode(
  node: string,
  count: string,
  facts: Parameters<typeof adviseOnOfflineOriginal>[1],
): Pick<Problem, 'message' | 'remedy'> {
  const outage = `Node ${node} is offline (${count}). Start it, unless it is off on purpose`;
  const originals = facts.templates.filter((row) => row.node === node && getTemplateRole(row) === 'original');
  if (originals.length === 0) return { message: outage, remedy: null };
  const advice = originals.slice(0, maxNamedOriginals).map((row) => adviseOnOfflineOriginal(row, facts));
  const more = originals.length > advice.length ? `. It holds ${originals.length - advice.length} more` : '';
  const commands = advice.flatMap((item) => item.commands);
  const guide = advice.some((item) => item.commands.length === 0)
    ? '. See docs/guides/recover-a-template.md'
    : '';
  return {
    message: `${outage}. Of its originals, ${advice.map(({ finding }) => finding).join('; ')}${more}${guide}`,
    remedy:
      commands.length > 0 ? { commands: [], alternative: { condition: lostNodeCondition, commands } } : null,
  };
}

function describeAvailability(
  cluster: Cluster & { nodes: Node[] },
  { policy }: Partial<ClusterEvaluation> = {},
  templates: readonly TemplateRow[] = [],
): Problem[] {
  const { id: clusterId, status, lastErrorMessage } = cluster;
  const lastErrorCode = cluster.lastErrorCode === null ? null : parseProblemCode(cluster.lastErrorCode);
  const report = (code: ProblemCode, details: Pick<Problem, 'title' | 'message'> & Partial<Problem>) =>
    createProblem(
      { clusterId, nodes: details.nodes },
      // Each node is a problem of its own, so that one that is off on purpose can be acknowledged.
      { kind: 'UNAVAILABLE', code, subject: 'cluster', discriminator: details.nodes?.[0], ...details },
    );
  const action = { label: 'Scan now', mutation: 'scanCluster', input: { clusterId } };
  if (status === 'NEVER_SCANNED')
    return [
      report(status, {
        title: 'Not scanned yet',
        message: `Cluster ${clusterId} has not been scanned yet`,
        remedy: createRemedy('template-hub scan', action),
      }),
    ];
  const scanError = {
    title: 'Scan failed',
    message: `The last scan of cluster ${clusterId} failed: ${lastErrorMessage ?? status}`,
    remedy: createRemedy(`template-hub doctor --cluster ${clusterId}`, action),
  };
  if (status === 'UNREACHABLE') {
    const isDown = lastErrorCode === 'UNREACHABLE';
    // One outage can show as several codes, such as a timeout and then a refused connection.
    const problem = report(status, {
      ...scanError,
      title: nameRefusal(lastErrorCode) ?? 'Cluster unreachable',
      severity: 'ERROR',
      // This error names its own command, and the doctor would only repeat it.
      ...(isDown && { remedy: { commands: [], action } }),
      message: addSentence(
        scanError.message,
        isDown &&
          cluster.nodes.length > 1 &&
          'For failover, "host" in the clusters file can list several nodes',
      ),
    });
    return [explainRefusal({ ...problem, code: lastErrorCode ?? status }, clusterId)];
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
        message: `Node ${name} does not report its state (${count}). Check its network and services`,
        remedy: { commands: [onNode(name, 'systemctl status pvestatd pveproxy')] },
        ...(state === 'OFFLINE' && describeOfflineNode(name, count, { templates, onlineNodes, policy })),
      }),
      code: state === 'OFFLINE' ? 'NODE_OFFLINE' : 'NODE_UNKNOWN',
    }));
  if (cluster.quorate === false) {
    const message = `Cluster ${clusterId} has no quorum and rejects all changes (${count}). Start the missing nodes or repair the network between them`;
    const remedy = { commands: ['pvecm status'] };
    problems.push(report('NO_QUORUM', { title: 'No quorum', message, severity: 'ERROR', remedy }));
  }
  if (lastErrorCode !== null) problems.push(report(lastErrorCode, scanError));
  if (cluster.paused)
    problems.push(
      report('PAUSED', {
        kind: 'BLOCKED',
        title: 'Replication paused',
        message: `Replication of cluster ${clusterId} is paused`,
        remedy: createRemedy(`template-hub replicate resume ${clusterId}`, {
          ...action,
          label: 'Resume',
          mutation: 'resumeReplication',
        }),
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
          remedy: { commands: [`template-hub family show ${name}`] },
        },
      ),
    ),
  );
};

/** Reasons for deferring a removal that are part of routine retention. A missing successor has its own problem. */
const routineDeferrals: ReadonlySet<ProblemCode> = new Set([
  'IN_GRACE_PERIOD',
  'BEING_COPIED',
  'SUCCESSOR_NOT_READY',
]);

/** Reports the automatic removals that the last plan deferred. */
const readPendingRemovals: ProblemSource = async ({ prisma }, clusterIds) => {
  const removals = await prisma.pendingRemoval.findMany({
    where: { clusterId: { in: clusterIds }, needsApproval: false },
  });
  return removals.flatMap(({ reasonCode, reason, ...guest }) => {
    if (reasonCode === null) return [];
    const code = parseProblemCode(reasonCode);
    // This is a part of every rebuild. If the kept copy's node is off, that has its own problem.
    if (code === 'PREVIOUS_IMAGE_PENDING') return [];
    if (isInUse(code)) return describeInUse(guest);
    const message = `${formatGuest(guest)} has not been removed yet: ${reason ?? code}`;
    const common = { code, subject: 'removals', message };
    return routineDeferrals.has(code)
      ? createProblem(guest, { ...common, kind: 'PENDING', title: 'Removal pending' })
      : createProblem(guest, {
          ...common,
          kind: 'BLOCKED',
          ...identifyCause(code, guest, 'Removal blocked'),
        });
  });
};

/** Reports the templates whose channel or policy tags could not be updated. */
const readTagFailures: ProblemSource = async ({ prisma }, clusterIds) => {
  const rows = await prisma.appliedTags.findMany({
    where: { clusterId: { in: clusterIds }, errorMessage: { not: null } },
  });
  return rows.map((row) => {
    const errorCode = parseProblemCode(row.errorCode ?? '');
    const commands = listGrantCommands(errorCode, row.clusterId);
    const title = errorCode === 'BEING_CLONED' ? 'Old template still cloned' : 'Tags not updated';
    return createProblem(row, {
      ...identifyCause(errorCode, row, title),
      kind: 'BLOCKED',
      code: 'TAGS_NOT_APPLIED',
      subject: 'tags',
      message: row.errorMessage ?? '',
      remedy: commands.length === 0 ? null : { commands },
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
    include: { steps: { where: { phase: 'FAILED' }, select: { kind: true, errorMessage: true } } },
  });
  return runs.flatMap(({ steps, ...run }) => {
    // A failed copy, update or transfer is a problem of its placement or link.
    const failure = steps.find(({ kind }) => !['REPLICA', 'UPDATE', 'TRANSFER'].includes(kind));
    if (steps.length > 0 ? !failure : availabilityCodes.has(run.errorCode)) return [];
    const { id, clusterId } = run;
    const { errorMessage } = failure ?? run;
    const count = failure ? ` (${steps.length} of ${run.stepsTotal} steps failed)` : '';
    return createProblem(
      { clusterId },
      {
        kind: 'FAILED',
        code: 'RUN_FAILED',
        severity: 'WARNING',
        subject: 'runs',
        title: 'Run failed',
        message: `Run ${id} did not complete its work${count}${errorMessage === null ? '' : `: ${errorMessage}`}`,
        remedy: createRemedy(`template-hub replicate retry ${id}`, {
          label: 'Retry',
          mutation: 'retryReplicationRun',
          input: { id: String(id) },
        }),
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
        remedy: { commands: [`template-hub class show ${id}`] },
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
        remedy: isCode(reasonCode, 'STALE_LOCK') ? { commands: [formatLockRemedy(guest)] } : null,
      });
    const detail = reason === null ? 'in progress' : `${reasonCode ?? 'FAILED'}: ${reason}`;
    // A replication run removes the guest once its blocker has cleared.
    const retry = createRunRemedy(clusterId, 'Retry removal');
    const release = onNode(node, `ha-manager remove ${guest.kind === 'QEMU' ? 'vm' : 'ct'}:${vmid}`);
    const remedy = {
      commands: isCode(reasonCode, 'HA_MANAGED') ? [release, ...retry.commands] : retry.commands,
      action: { ...retry.action, isDestructive: true },
    };
    return createProblem(guest, { ...common, message: `${label} is pending removal: ${detail}`, remedy });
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
    readClassProblems,
    readLeftoverGuests,
    readRecoveryLeftovers,
    readPendingRemovals,
    readPendingApprovals,
  ],
};
