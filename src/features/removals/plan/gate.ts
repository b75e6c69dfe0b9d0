import type { Reason } from '../../../domain/reason.ts';
import type { GateBlockerCode } from '../../replication/index.ts';
import {
  approvalRules,
  expiryRules,
  isPruning,
  protections,
  type KeepReason,
  type RemovalCandidate,
} from './keep-rules.ts';

/**
 * Maximum number of builds per family that can be removed at once without approval. Builds without a family
 * count as one group.
 */
const maxRoutineBuilds = 2;

const pendingPreviousImage: KeepReason = {
  code: 'PREVIOUS_IMAGE_PENDING',
  because:
    'a run has yet to choose or check the one replica that stays as the previous image. That run removes the others',
};

/** The reason why the removal gate blocks a template's removal. */
interface GateBlocker extends Reason<GateBlockerCode> {
  /** Whether the removal can proceed once an administrator approves it. */
  readonly needsApproval: boolean;
}

/**
 * Decides which of a cluster's removal candidates must be kept, and returns the blockers by VMID. The checks run in
 * this order: protections, approval rules, the bulk rule, and the previous image. The first blocker wins. The previous
 * image comes last, so that it covers every removal that would otherwise proceed.
 */
export function findGateBlockers(candidates: readonly RemovalCandidate[]): ReadonlyMap<number, GateBlocker> {
  const blockers = new Map<number, GateBlocker>();
  for (const candidate of candidates) {
    const { vmid, cause, previousDecision } = candidate;
    const apply = (rules: typeof protections) => rules.flatMap((rule) => rule(candidate) ?? []);
    const [protection] = apply(cause === 'EXPIRED' ? expiryRules : protections);
    const [approvalReason] = cause === 'EXPIRED' ? [] : apply(approvalRules);
    if (protection) blockers.set(vmid, protect(vmid, protection));
    else if (approvalReason && previousDecision !== 'APPROVED')
      blockers.set(vmid, requireApproval(vmid, approvalReason));
  }
  const because = `more than ${maxRoutineBuilds} versions or unrelated templates were selected for removal at once`;
  for (const { vmid } of listBulkRemovals(candidates, blockers))
    blockers.set(vmid, requireApproval(vmid, { code: 'MANY_BUILDS', because }));
  for (const { vmid, lacksPreviousImage } of candidates)
    if (lacksPreviousImage && !blockers.has(vmid)) blockers.set(vmid, protect(vmid, pendingPreviousImage));
  return blockers;
}

function protect(vmid: number, { code, because }: KeepReason): GateBlocker {
  return { code, message: `Template ${vmid} is kept because ${because}.`, needsApproval: false };
}

function requireApproval(vmid: number, { code, because }: KeepReason): GateBlocker {
  const message = `The removal of template ${vmid} needs approval because ${because}.`;
  return { code, message, needsApproval: true };
}

/**
 * Returns the VMIDs that the gate allows, ignoring the waits for usable successors and for a previous image. These
 * count as having passed the gate, so that builds that were retired one by one do not become a bulk removal when a wait
 * ends.
 */
export function findRoutineRemovals(candidates: readonly RemovalCandidate[]): ReadonlySet<number> {
  const blockers = findGateBlockers(
    candidates.map(({ version, ...rest }) => ({
      ...rest,
      lacksPreviousImage: false,
      version: version && { ...version, missingSuccessors: 0 },
    })),
  );
  return new Set(candidates.flatMap(({ vmid }) => (blockers.has(vmid) ? [] : vmid)));
}

/**
 * Lists the candidates of families that would lose unusually many builds at once. Builds that passed the gate
 * earlier do not count, because linked clones and grace periods can delay their removal for weeks.
 */
function listBulkRemovals(
  candidates: readonly RemovalCandidate[],
  blockers: ReadonlyMap<number, GateBlocker>,
) {
  const passed = new Set(
    candidates.flatMap(({ previousDecision, build }) => (previousDecision === 'ALLOWED' ? build : [])),
  );
  const unblocked = candidates.filter((candidate) => isPruning(candidate) && !blockers.has(candidate.vmid));
  const added = unblocked.filter(({ build, previousDecision }) => !previousDecision && !passed.has(build));
  const families = [...Map.groupBy(added, ({ version }) => version?.family).values()];
  return [
    ...unblocked.filter(({ previousDecision }) => previousDecision === 'MANY_BUILDS'),
    ...families.filter((group) => new Set(group.map(({ build }) => build)).size > maxRoutineBuilds).flat(),
  ];
}
