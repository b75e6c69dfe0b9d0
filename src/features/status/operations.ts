/** Problems that scans, runs and reconcilers have recorded. */
import type { Cluster, Node, PendingRemoval } from '../../../prisma/generated/sqlite/client.ts';
import { findConfirmationError, formatLockRemedy, type LeftoverGuestRow } from '../../guests/index.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { createProblem, type Problem } from '../../lib/problem.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { Database } from '../../store/database.ts';
import { parseFamilyWarnings, parseVersionBuilds } from '../families/index.ts';
import { parsePlanFindings, type PlanFinding } from '../replication/index.ts';
import { blocksTransfer, createRemedy, createRunRemedy, identifyCause, listGrantCommands } from './causes.ts';
import { readClassFailures } from './class-failures.ts';
import { readPlacementProblems } from './placements.ts';
import { formatGuest, type ProblemSource } from './problem.ts';

/** The link blockers that a scan can disprove. `NO_ENDPOINT` is not one, because scans do not use the link's token. */
const outageCodes = new Set(['CLUSTER_UNREACHABLE', 'NO_QUORUM', 'NO_GUESTS_VISIBLE', 'TARGET_NOT_LISTED']);

/** Reports unavailable clusters and nodes, and the findings of each cluster's last run, including its links. */
export const readClusterProblems: ProblemSource = async ({ prisma, scope }, clusterIds) => {
  const clusters = await prisma.cluster.findMany({ where: { configured: true }, include: { nodes: true } });
  const findings = clusters.flatMap(({ id, planFindings }) =>
    parsePlanFindings(planFindings)
      .filter(({ linkTo }) => linkTo === undefined || (scope?.clusters?.includes(linkTo) ?? true))
      // The target cluster reports an edited link copy itself, for as long as it is edited.
      .filter(({ code }) => code !== 'COPY_MODIFIED')
      .map((finding) => ({ id, linkTo: finding.linkTo, problem: describeFinding(id, finding) })),
  );
  const over = new Set<Problem>();
  // A later scan of a link's target can find that its outage is over before the next run does.
  for (const { id, linkTo, problem } of findings) {
    const { status, quorate, lastScanAt, nodes } = clusters.find((cluster) => cluster.id === linkTo) ?? {};
    if (!outageCodes.has(problem.code) || status !== 'ONLINE' || quorate === false || !lastScanAt) continue;
    // A cluster is online even if the guests of one of its nodes cannot be read.
    if (problem.code === 'TARGET_NOT_LISTED' && nodes?.some((node) => node.lastErrorCode !== null)) continue;
    const where = { clusterId: id, kind: 'REPLICATION', finishedAt: { gte: lastScanAt } } as const;
    if ((await prisma.replicationRun.count({ where })) === 0) over.add(problem);
  }
  const problems = findings.flatMap(({ id, linkTo, problem }) => {
    if (!clusterIds.includes(id) || over.has(problem)) return [];
    const found = linkTo && findings.find((other) => blocksTransfer(other.problem, problem, linkTo));
    if (!found) return problem;
    return problem.severity === 'ERROR' ? { ...found.problem, severity: problem.severity } : found.problem;
  });
  const unavailable = clusters.filter(({ id }) => clusterIds.includes(id)).flatMap(describeAvailability);
  return omitObsolete(prisma, [...unavailable, ...problems]);
};

/** Omits the records of the last plan whose template or its namesake is gone, or whose version is back in use. */
async function omitObsolete<
  Item extends Pick<Problem, 'clusterId' | 'vmid'> & { cause?: unknown; code?: string },
>(prisma: Database, items: Item[]): Promise<Item[]> {
  if (items.every(({ vmid }) => vmid === null)) return items;
  const rows = await prisma.template.findMany({
    where: { state: { not: 'MISSING' } },
    select: {
      clusterId: true,
      vmid: true,
      name: true,
      isReplica: true,
      sourceVmid: true,
      version: { select: { retiredAt: true, revokedFrom: true } },
    },
  });
  const templates = new Map(rows.map((row) => [`${row.clusterId} ${row.vmid}`, row]));
  return items.filter(({ clusterId, vmid, cause, code }) => {
    const row = templates.get(`${clusterId} ${vmid}`);
    if (!row) return vmid === null;
    if (code === 'SAME_NAME')
      return rows.some((other) => other !== row && other.clusterId === clusterId && other.name === row.name);
    const { version } = (row.isReplica ? templates.get(`${clusterId} ${row.sourceVmid}`) : row) ?? {};
    return !(
      String(cause).startsWith('RETIRED') &&
      version?.retiredAt === null &&
      version.revokedFrom === null
    );
  });
}

const findingTitles = {
  plan: { BLOCKED: 'Removal blocked', FAILED: 'Plan failed', DEGRADED: 'Plan warning', PENDING: 'Pending' },
  link: {
    BLOCKED: 'Transfer blocked',
    FAILED: 'Transfer failed',
    DEGRADED: 'Transfer warning',
    PENDING: 'Transfer pending',
  },
};

function describeFinding(clusterId: string, { linkTo, ...finding }: PlanFinding): Problem {
  if (finding.subject !== undefined) {
    const remedy = { commands: finding.commands ?? [] };
    return createProblem({ ...finding, clusterId }, { ...finding, subject: finding.subject, remedy });
  }
  const subject = linkTo === undefined ? 'plan' : 'link';
  const { title, discriminator } = identifyCause(finding.code, finding, findingTitles[subject][finding.kind]);
  const command =
    linkTo === undefined
      ? `template-hub replicate plan --cluster ${clusterId}`
      : `template-hub link plan --from ${clusterId} --to ${linkTo}`;
  const needsCheck = linkTo !== undefined && ['PRIVILEGE_MISSING', 'NO_ENDPOINT'].includes(finding.code);
  const check = needsCheck ? [`template-hub link check --from ${clusterId} --to ${linkTo}`] : [];
  return createProblem(
    { ...finding, clusterId },
    {
      ...finding,
      subject,
      title,
      discriminator: [linkTo, discriminator].filter(Boolean).join('/') || null,
      remedy: { commands: [...check, command] },
    },
  );
}

function describeAvailability(cluster: Cluster & { nodes: Node[] }): Problem[] {
  const { id: clusterId, status, lastErrorCode, lastErrorMessage } = cluster;
  const report = (code: string, details: Pick<Problem, 'title' | 'message'> & Partial<Problem>) =>
    createProblem(
      { clusterId, nodes: details.nodes },
      // Each node is a problem of its own, so that one that is off on purpose can be acknowledged.
      { kind: 'UNAVAILABLE', code, subject: 'cluster', discriminator: details.nodes?.[0], ...details },
    );
  const action = { label: 'Scan now', mutation: 'scanCluster', input: { clusterId } };
  const remedy = createRemedy('template-hub scan', action);
  if (status === 'NEVER_SCANNED')
    return [
      report(status, {
        title: 'Not scanned yet',
        message: `Cluster ${clusterId} has not been scanned yet`,
        remedy,
      }),
    ];
  const scanError = {
    title: 'Scan failed',
    message: `The last scan of cluster ${clusterId} failed: ${lastErrorMessage ?? status}`,
    remedy: createRemedy(`template-hub doctor --cluster ${clusterId}`, action),
  };
  if (status === 'UNREACHABLE') {
    // One outage can show as several codes, such as a timeout and then a refused connection.
    const problem = report(status, { ...scanError, title: 'Cluster unreachable', severity: 'ERROR' });
    return [{ ...problem, code: lastErrorCode ?? status }];
  }

  const problems = cluster.nodes
    .filter(({ state }) => state !== 'ONLINE')
    .map(({ name, state }) =>
      report(`NODE_${state}`, {
        title: state === 'OFFLINE' ? 'Node offline' : 'Node state unknown',
        message: `Node ${name} is ${state === 'OFFLINE' ? 'offline' : 'in an unknown state'}`,
        nodes: [name],
        remedy,
      }),
    );
  if (cluster.quorate === false) {
    const message = `Cluster ${clusterId} has no quorum and rejects all changes`;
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
export const readFamilyProblems: ProblemSource = async ({ prisma, scope }) => {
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

/** Reasons for deferring a removal that are part of routine retention. */
const routineDeferrals: ReadonlySet<string> = new Set(['IN_GRACE_PERIOD', 'HAS_REPLICAS', 'BEING_COPIED']);

/** Drops the channels that have moved since the plan from the reason, and the removal if no channel is left. */
async function updateStillWanted(prisma: Database, removal: PendingRemoval): Promise<PendingRemoval[]> {
  const { clusterId, vmid, reasonCode, reason } = removal;
  if (reasonCode !== 'STILL_WANTED') return [removal];
  const row = await prisma.template.findFirst({ where: { clusterId, vmid, state: { not: 'MISSING' } } });
  const channels = await prisma.familyChannel.findMany({ include: { family: true, version: true } });
  const left = channels
    .filter(({ version }) => {
      if (!row || !version) return false;
      return version.id === row.versionId || parseVersionBuilds(version).accepted.includes(getBuildKey(row));
    })
    .map(({ family, name }) => `${family.name}@${name}`)
    .filter((channel) => reason?.includes(channel));
  return left.length === 0 ? [] : [{ ...removal, reason: `its build is in use by ${left.join(', ')}` }];
}

/** Reports the automatic removals that the last plan deferred. */
export const readPendingRemovals: ProblemSource = async ({ prisma }, clusterIds) => {
  const removals = await prisma.pendingRemoval.findMany({ where: { clusterId: { in: clusterIds } } });
  const waiting = Map.groupBy(removals, ({ clusterId, needsApproval }) => needsApproval && clusterId);
  const updated = await Promise.all(removals.map((removal) => updateStillWanted(prisma, removal)));
  const current = await omitObsolete(prisma, updated.flat());
  return current.flatMap(({ reasonCode: code, reason, needsApproval, ...guest }) => {
    if (code === null) return [];
    const { clusterId, vmid } = guest;
    const message = `${formatGuest(guest)} has not been removed yet: ${reason ?? code}`;
    const common = { code, subject: 'removals', message };
    if (!needsApproval)
      return routineDeferrals.has(code)
        ? createProblem(guest, { ...common, kind: 'PENDING', title: 'Removal pending' })
        : createProblem(guest, {
            ...common,
            kind: 'BLOCKED',
            ...identifyCause(code, guest, 'Removal blocked'),
          });
    const commands = [`template-hub removal approve --cluster ${clusterId}`];
    const input = { clusterId, vmids: [vmid] };
    // A large removal needs a typed confirmation, which an action must not supply.
    const batch = { count: waiting.get(clusterId)?.length ?? 0, name: clusterId, confirm: undefined };
    const action = { label: 'Approve removal', mutation: 'approveRemovals', input };
    const remedy = findConfirmationError(batch) ? { commands } : { commands, action };
    return createProblem(guest, { ...common, kind: 'PENDING_APPROVAL', discriminator: null, remedy });
  });
};

/** Reports the templates whose channel or policy tags could not be updated. */
export const readTagFailures: ProblemSource = async ({ prisma }, clusterIds) => {
  const rows = await prisma.appliedTags.findMany({
    where: { clusterId: { in: clusterIds }, errorMessage: { not: null } },
  });
  return rows.map((row) => {
    const commands = listGrantCommands(row.errorCode, row.clusterId);
    return createProblem(row, {
      ...identifyCause(row.errorCode ?? '', row, 'Tags not updated'),
      kind: 'BLOCKED',
      code: 'TAGS_NOT_APPLIED',
      subject: 'tags',
      message: row.errorMessage ?? '',
      remedy: commands.length === 0 ? null : { commands },
    });
  });
};

/** Errors of a run that scans report for as long as they last. */
const availabilityCodes: ReadonlySet<string | null> = new Set([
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

/** Reports each cluster whose last replication run failed for a reason that no other problem describes. */
export const readFailedRuns: ProblemSource = async ({ prisma }, clusterIds) => {
  const latest = await prisma.replicationRun.groupBy({
    by: ['clusterId'],
    where: { clusterId: { in: clusterIds }, kind: 'REPLICATION', status: 'FINISHED' },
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
    // A failed replica is a problem of its placement.
    const failure = steps.find(({ kind }) => kind !== 'REPLICA');
    if (steps.length > 0 ? !failure : availabilityCodes.has(run.errorCode)) return [];
    const { id, clusterId } = run;
    const { errorMessage } = failure ?? run;
    return createProblem(
      { clusterId },
      {
        kind: 'FAILED',
        code: 'RUN_FAILED',
        severity: 'WARNING',
        subject: 'runs',
        title: 'Run failed',
        message: `Run ${id} did not complete its work${errorMessage === null ? '' : `: ${errorMessage}`}`,
        remedy: createRemedy(`template-hub replicate retry ${id}`, {
          label: 'Retry',
          mutation: 'retryReplicationRun',
          input: { id: String(id) },
        }),
      },
    );
  });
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
  const hasLock = guests.some(({ reasonCode }) => reasonCode === 'STALE_LOCK');
  const copies = hasLock ? await readPlacementProblems(store, clusterIds, clock) : [];
  const locks = copies.filter(({ code }) => code === 'STALE_LOCK');
  return guests.flatMap((guest) => {
    const { clusterId, vmid, name, node, state, reason, reasonCode } = guest;
    // The problem of a failed copy already has the advice for its lock.
    if (locks.some((lock) => lock.clusterId === clusterId && lock.message.includes(`Guest ${vmid} on `)))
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
        remedy: reasonCode === 'STALE_LOCK' ? { commands: [formatLockRemedy(guest)] } : null,
      });
    const detail = reason === null ? 'in progress' : `${reasonCode ?? 'FAILED'}: ${reason}`;
    // A replication run removes the guest once its blocker has cleared.
    const retry = createRunRemedy(clusterId, 'Retry removal');
    const release = `ha-manager remove ${guest.kind === 'QEMU' ? 'vm' : 'ct'}:${vmid} # as root on ${quoteShell(node)}`;
    const remedy = reasonCode === 'HA_MANAGED' ? { ...retry, commands: [release, ...retry.commands] } : retry;
    return createProblem(guest, { ...common, message: `${label} is pending removal: ${detail}`, remedy });
  });
};

function describeOwner({ classId, number }: LeftoverGuestRow): string {
  if (classId === null) return '';
  return number === null ? ` (class ${classId})` : ` (student ${number} of class ${classId})`;
}
