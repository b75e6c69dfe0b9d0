/** Rules for when a problem counts as acknowledged, and when its start and end are announced. */
import type { ProblemRecord } from '../../../prisma/types.ts';
import type { Problem } from '../../domain/problem.ts';
import { presentFirstRemedy } from '../../domain/remedy-commands.ts';
import { isWaitingSince } from '../../inventory/waiting-period.ts';
import { isCauseOf } from './causes.ts';

/** How long a problem must last before it is announced. */
export const announceDelayMs = 5 * 60_000;

/** The delay for work that only waits for the next run, which by default starts within half an hour. */
const pendingDelayMs = 60 * 60_000;

export const severityRanks = { ERROR: 0, WARNING: 1, INFO: 2 };

/** Creates the record of a problem that has been neither announced nor acknowledged. */
export function createRecord(problem: Problem, since: Date): ProblemRecord {
  const { key, clusterId, severity, nodes, kind, code, subject, vmid, failedNode } = problem;
  const { title, summary, message, proxmoxError } = problem;
  const texts = { title, summary, message, proxmoxError, ...presentFirstRemedy(problem) };
  const details = JSON.stringify({ kind, code, subject, vmid, failedNode, ...texts });
  const state = { announced: false, announceAt: null, acknowledged: false, acknowledgedUntil: null };
  return { key, clusterId, since, severity, nodes: nodes.join(','), details, cleared: false, ...state };
}

export function listNodes({ nodes }: ProblemRecord): string[] {
  return nodes === '' ? [] : nodes.split(',');
}

function isWorse({ severity, nodes }: Problem, record: ProblemRecord): boolean {
  const known = listNodes(record);
  return (
    severityRanks[severity] < severityRanks[record.severity] || nodes.some((node) => !known.includes(node))
  );
}

/** An acknowledgement lasts until its date. Without one, it outlives its problem by the time that a rebuild may take. */
function hasAcknowledgement(
  { acknowledged, acknowledgedUntil, cleared, since }: ProblemRecord,
  now: number,
): boolean {
  if (acknowledgedUntil) return acknowledged && now < acknowledgedUntil.getTime();
  return acknowledged && (!cleared || isWaitingSince(since, now));
}

/** Returns whether the record's acknowledgement has not expired and still covers the problem. */
export function isAcknowledged(problem: Problem, record: ProblemRecord, now: number): boolean {
  return hasAcknowledgement(record, now) && !isWorse(problem, record);
}

/**
 * Returns whether a problem is part of an incident that another problem reports, and so needs no message of its own:
 * either all its nodes are down, or each blocker that it waits for is an error or warning that needs action.
 */
export function isConsequence(
  { clusterId, subject, kind, nodes, waitsFor = [] }: Problem,
  problems: readonly Problem[],
): boolean {
  // A conflict concerns the whole cluster, wherever its guests are.
  if (subject === 'cluster' || kind === 'CONFLICT') return false;
  const listOnNode = (node: string) =>
    problems.filter((other) => other.clusterId === clusterId && other.nodes.includes(node));
  // The only problem of a cluster that names a node is that node's outage.
  const isOutage = (other: Problem) => other.subject === 'cluster';
  if (nodes.length > 0 && nodes.every((node) => listOnNode(node).some(isOutage))) return true;
  return (
    waitsFor.length > 0 &&
    waitsFor.every(({ node, code, cause }) =>
      listOnNode(node)
        .filter(({ severity, acknowledged }) => severity !== 'INFO' && !acknowledged)
        .some(
          (other) => isOutage(other) || other.code === code || isCauseOf(other, { clusterId, code, cause }),
        ),
    )
  );
}

/** The conditions in a cluster that can remove a problem from the list although its cause remains. */
export interface ClusterActivity {
  readonly isUnreachable: boolean;
  /** Whether a run is unfinished. It may be a retry that fails again. */
  readonly isBusy: boolean;
  readonly offlineNodes: readonly string[];
}

interface TransitionContext extends ClusterActivity {
  readonly now: number;
  /** Whether the problem is a consequence of another. Its delay starts when that ends. */
  readonly isCovered?: boolean;
  /** Whether the problem is that a cluster or node is unavailable. Each outage is a new one. */
  readonly isAvailability?: boolean;
}

export interface Transition {
  /** The next state. Undefined if there is nothing left to remember. */
  readonly record: ProblemRecord | undefined;
  readonly event?: 'PROBLEM_OPENED' | 'PROBLEM_RESOLVED';
}

/**
 * Decides the next state of one problem. It is announced after `announceDelayMs`, and again only if it gets worse
 * or its acknowledgement ends. An announced problem is reported as resolved even if it was acknowledged since.
 * An acknowledgement with a date covers the acknowledged severity and nodes until then, even after the problem has
 * improved or cleared. One without a date covers a problem that returns within two hours, except for an outage.
 *
 * @param problem - Undefined if the problem is no longer listed.
 */
export function decideTransition(
  previous: ProblemRecord,
  problem: Problem | undefined,
  { now, isUnreachable, isBusy, offlineNodes, isCovered, isAvailability }: TransitionContext,
): Transition {
  const acknowledged = hasAcknowledgement(previous, now);
  const record =
    problem && previous.cleared
      ? { ...previous, acknowledged, cleared: false, since: new Date(now) }
      : previous;
  const isDated = acknowledged && record.acknowledgedUntil !== null;
  const known = listNodes(record);
  const isHidden = (node: string) => isUnreachable || isBusy || offlineNodes.includes(node);
  const isUncertain = isUnreachable || isBusy || (known.length > 0 && known.every(isHidden));
  if (problem?.waiting && isAcknowledged(problem, record, now)) return { record };
  if (problem === undefined || problem.severity === 'INFO') {
    if (isUncertain && (record.announced || record.acknowledged || record.announceAt)) return { record };
    const isKept = isDated || (problem ? record.severity === 'INFO' : acknowledged && !isAvailability);
    const since = problem || record.cleared ? record.since : new Date(now);
    const next = isKept
      ? { ...record, since, announced: false, announceAt: null, cleared: problem === undefined }
      : problem && createRecord(problem, record.since);
    return record.announced ? { record: next, event: 'PROBLEM_RESOLVED' } : { record: next };
  }
  const isKnown = record.acknowledged
    ? isAcknowledged(problem, record, now)
    : record.announced && !isWorse(problem, record);
  if (isKnown && isDated) return { record: { ...record, announceAt: null } };
  if (isKnown) {
    // Forget what has improved, so that a relapse counts as worse.
    const nodes = known.filter((node) => problem.nodes.includes(node) || isHidden(node)).join(',');
    const { severity } = isUncertain ? record : problem;
    return { record: { ...record, severity, nodes, announceAt: null } };
  }
  return isCovered ? { record: { ...record, announceAt: null } } : announceWhenDue(record, problem, now);
}

function announceWhenDue(record: ProblemRecord, problem: Problem, now: number): Transition {
  const delayMs = problem.kind === 'PENDING' ? pendingDelayMs : announceDelayMs;
  const announceAt = new Date(Math.min(record.announceAt?.getTime() ?? Infinity, now + delayMs));
  if (now < announceAt.getTime()) return { record: { ...record, announceAt } };
  return { record: { ...createRecord(problem, record.since), announced: true }, event: 'PROBLEM_OPENED' };
}
