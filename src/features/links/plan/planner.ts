import type { Reason } from '../../../domain/reason.ts';
import { matchesSelector } from '../../../domain/template-selector.ts';
import { createSpaceLedger, type PlannedUpdate } from '../../../guests/index.ts';
import { formatTemplate, getProxmoxName } from '../../../inventory/assigned-name.ts';
import { mayHaveChangedSinceCopy } from '../../../inventory/lineage/generation.ts';
import { toCandidateFacts } from '../../../inventory/lineage/profile.ts';
import { findRebuild } from '../../../inventory/lineage/successors.ts';
import { findLinkedSuccessor, toLinkCopy } from '../../../inventory/link-originals.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import {
  byNewestBuild,
  describeModifiedCopy,
  describeSameName,
  findDisplacement,
  findIntegrityExclusion,
  formatWorkKey,
  isInScope,
  listOwnNamesakes,
  needsRepair,
} from '../../placements/index.ts';
import {
  describeHosts,
  evaluateScan,
  findSourceBlocker,
  isObserved,
  isTransferred,
  listRepairWarnings,
  listSameNames,
  postponedReason,
  type PlanOriginal,
} from '../../replication/index.ts';
import { compareWithOriginal, planCopyUpdate } from './drift.ts';
import { listPoolWarnings, planTransfer, type TransferContext } from './transfer.ts';
import type { LinkPlacement, LinkPlan, LinkPlanInput, LinkSide, PlannedTransfer } from './types.ts';

/**
 * Decides which originals to transfer over a link and gives a reason for each one skipped. Class bases and
 * templates received over another link are never transferred.
 */
export function planLink(input: LinkPlanInput): LinkPlan {
  const { link, source, target } = input;
  const context: TransferContext = {
    input,
    source: evaluateSide(source),
    target: evaluateSide(target),
    ledgers: {
      source: createSpaceLedger(source.observation.storages, source.policy),
      target: createSpaceLedger(target.observation.storages, target.policy),
    },
    taken: new Set(),
  };
  const originals = context.source.originals.filter((original) => !isTransferred(original));
  const blocker = findLinkBlocker(input, context.target);
  const results = deferOtherPools(
    originals.map((original) => ({ original, ...planOriginal(original, context, blocker) })),
  );
  return {
    from: link.from,
    to: link.to,
    blocker,
    lines: results.map(({ line }) => addFirewallWarning(line, input)),
    steps: results.flatMap(({ step }) => step ?? []),
    updates: results.flatMap(({ update }) => update ?? []),
  };
}

/**
 * Warns about the firewall of a line's existing copy, unless the line already says the same about its replacement. If
 * the copy cannot be read, its stored warning stays.
 */
function addFirewallWarning(
  line: LinkPlacement,
  { firewalls, storedFindings = [] }: LinkPlanInput,
): LinkPlacement {
  const copyVmid = line.replacesVmid ?? line.vmid ?? 0;
  const isNew = ({ code }: Reason) => ![line.reason, ...line.warnings].some((other) => other?.code === code);
  if (firewalls?.unreadCopies.has(copyVmid)) {
    const keptFindings = storedFindings
      .filter(({ vmid, kind }) => vmid === line.sourceVmid && kind === 'DEGRADED')
      .filter(({ code }) => code === 'FIREWALL_OBJECT_MISSING' || code === 'FIREWALL_NOT_CHECKED');
    return { ...line, keptFindings: keptFindings.filter(isNew) };
  }
  const warning = firewalls?.copies.get(copyVmid);
  return warning && isNew(warning) ? { ...line, warnings: [...line.warnings, warning] } : line;
}

function evaluateSide({ stored, observation, policy }: LinkSide): TransferContext['source'] {
  return { ...evaluateScan({ observation, policy }, stored), ...describeHosts(observation) };
}

interface OriginalPlan {
  line: LinkPlacement;
  step?: PlannedTransfer;
  update?: PlannedUpdate;
}

/** The copy that arrives first keeps a name in the target, so another pool's waits while the current one is on its way. */
function deferOtherPools(plans: readonly (OriginalPlan & { original: PlanOriginal })[]): OriginalPlan[] {
  const arriving = plans
    .filter(
      ({ original, line }) =>
        original.standing === 'CURRENT' && ['WAITING', 'IN_PROGRESS'].includes(line.status),
    )
    .map(({ original }) => original.name);
  return plans.map(({ original, ...plan }) => {
    const { status, sourceVmid, sourceName } = plan.line;
    if (status !== 'WAITING' || original.standing !== 'OTHER_POOL' || !arriving.includes(original.name))
      return plan;
    return { line: { sourceVmid, sourceName, warnings: [], status: 'EXCLUDED', reason: postponedReason } };
  });
}

function planOriginal(original: PlanOriginal, context: TransferContext, blocker?: Reason): OriginalPlan {
  const { input } = context;
  const copy = findCopy(original, context);
  if (!copy || !isCurrent(copy, original)) return planNewCopy({ original, copy }, context, blocker);
  const compared = compareWithOriginal(copy, original, input.link);
  const warnings = [...listRepairWarnings(compared), ...listPoolWarnings(input, copy)];
  const line = {
    sourceVmid: original.vmid,
    sourceName: getProxmoxName(original),
    vmid: copy.vmid,
    node: copy.node ?? undefined,
    warnings,
  };
  if (original.integrity === 'UNTRUSTED')
    return { line: { ...line, status: 'EXCLUDED', reason: findIntegrityExclusion(original) } };
  if (compared.integrity === 'MODIFIED')
    return { line: { ...line, status: 'BLOCKED', reason: describeModifiedCopy(compared) } };
  if (!needsRepair(compared)) return { line: { ...line, status: 'PRESENT' } };
  const reason = blocker ?? findExclusion(original, { input, hasCopy: false });
  const update =
    reason || input.running.has(original.vmid) ? undefined : planCopyUpdate(compared, original, input);
  const replace = (): OriginalPlan => {
    const planned = planNewCopy({ original, copy }, context, blocker);
    return { ...planned, line: { ...planned.line, warnings: [...warnings, ...planned.line.warnings] } };
  };
  if (!update) return replace();
  const replacement = update.prefersReplacement ? replace() : undefined;
  if (replacement?.step) return replacement;
  if (update.wait) return { line: { ...line, status: 'OUTDATED', reason: update.wait } };
  return { update: update.step, line: { ...line, status: 'OUTDATED' } };
}

/** Plans the transfer of an original that has no usable copy. `copy` is the copy to replace, if any. */
function planNewCopy(
  { original, copy }: { original: PlanOriginal; copy: PlanOriginal | undefined },
  context: TransferContext,
  blocker?: Reason,
): OriginalPlan {
  const { input } = context;
  const { vmid: sourceVmid } = original;
  const base = { sourceVmid, sourceName: getProxmoxName(original), warnings: [] };
  const existing = copy && { vmid: copy.vmid, node: copy.node ?? undefined };
  if (input.running.has(sourceVmid)) return { line: { ...base, ...existing, status: 'IN_PROGRESS' } };
  const hasCopy = copy !== undefined && copy.integrity !== 'DISK_MISSING';
  const isRepair = copy !== undefined && isCurrent(copy, original);
  // The replacement of a damaged copy has the same name as that copy, unless the original was renamed in between.
  const taken = isRepair && copy.name === original.name ? undefined : findTakenName(original, context);
  const exclusion =
    findIntegrityExclusion(original) ??
    findExclusion(original, { input, hasCopy }) ??
    (copy ? undefined : findDisplacement(original, input.request?.vmids)) ??
    (isRepair ? undefined : taken) ??
    (copy ? undefined : findSameNameExclusion(original, context));
  // `link plan` hides excluded templates by default, so a warning says why this transfer waits.
  if (taken && exclusion === taken && !copy) {
    const warning = {
      code: 'LINK_NAME_DIFFERS',
      message: `${formatTemplate(original)}: ${taken.message}`,
    } as const;
    return { line: { ...base, status: 'EXCLUDED', reason: taken, warnings: [warning] } };
  }
  if (exclusion)
    return { line: { ...base, ...existing, status: copy ? 'OUTDATED' : 'EXCLUDED', reason: exclusion } };
  const block = (reason: Reason): OriginalPlan => {
    const status = reason.code === 'PREVIOUSLY_REJECTED' ? 'FAILED' : 'BLOCKED';
    return { line: { ...base, ...existing, status: copy ? 'OUTDATED' : status, reason } };
  };
  if (taken) return { line: { ...base, ...existing, status: 'BLOCKED', reason: taken } };
  const blockedBy = blocker ?? findSourceBlocker(original, input.source.observation);
  if (blockedBy) return block(blockedBy);
  if (!isObserved(original))
    return block({
      code: 'SOURCE_UNAVAILABLE',
      message: `Template ${sourceVmid} could not be read in the last scan`,
    });
  const draft = planTransfer(original, context);
  if ('reason' in draft) return block(draft.reason);
  if (input.postponed?.has(formatWorkKey({ vmid: sourceVmid, linkTo: input.link.to })))
    return { line: { ...base, ...existing, status: 'EXCLUDED', reason: postponedReason } };
  const { step, warnings } = draft;
  context.taken.add(step.vmid);
  const { vmid, node, bytes } = step;
  const status = copy ? 'OUTDATED' : 'WAITING';
  return { line: { ...base, status, replacesVmid: copy?.vmid, vmid, node, bytes, warnings }, step };
}

/** Applies `listOwnNamesakes` to the target as it is now, which may have changed since its last recorded scan. */
function findTakenName(original: PlanOriginal, { input, target }: TransferContext): Reason | undefined {
  const [holder] = listOwnNamesakes(original, target.evaluation);
  if (!holder) return undefined;
  const message = `The transfer waits, because cluster ${input.link.to} has its own template of this name (${holder.profile.vmid}), has a replica of it, or has just deleted it. "template-hub status" shows the remedies`;
  return { code: 'SAME_NAME', message };
}

function isOwn(original: PlanOriginal): boolean {
  return !isTransferred(original) && original.integrity === 'VERIFIED';
}

/** Under `sameName: merge`, a link brings a name to its target from only one of several merged originals. */
function findSameNameExclusion(original: PlanOriginal, context: TransferContext): Reason | undefined {
  const { input, source } = context;
  if (input.source.policy.sameName !== 'merge') return undefined;
  const others = listSameNames(original, source).filter(isOwn);
  const selected = [original, ...others]
    .filter((item) => !findExclusion(item, { input, hasCopy: false }))
    .sort(byNewestBuild(source.evaluation.firstScanAt));
  const preferred =
    others.find((other) => input.running.has(other.vmid) || findCopy(other, context)) ??
    selected.find(isObserved) ??
    selected[0];
  return preferred && preferred !== original ? describeSameName(preferred) : undefined;
}

/**
 * Finds the copy of an original, or of the template that it is a rebuild of, in the target cluster. Ignores copies of unrelated templates that once had
 * the original's VMID.
 */
function findCopy(original: PlanOriginal, { input, target }: TransferContext): PlanOriginal | undefined {
  const { vmid } = original;
  const { link, source } = input;
  const { findFamily } = source.stored.records;
  const linkCopies = target.originals
    .filter(({ sourceClusterId }) => sourceClusterId === link.from)
    // An estimated profile is that of the copy, but the original's VMID is known.
    .map((copy) =>
      copy.profile.isEstimate ? { ...copy, profile: { ...copy.profile, vmid: copy.sourceVmid ?? 0 } } : copy,
    );
  const copies = linkCopies.filter(({ sourceVmid }) => sourceVmid === vmid);
  // `findExclusion` reports an original that the link does not select.
  const candidate = {
    ...original.profile,
    ...toCandidateFacts(original.integrity),
    clusterId: link.from,
    isSelected: true,
  };
  return (
    copies.find((copy) => isCurrent(copy, original)) ??
    copies.find(
      ({ sourceGeneration, profile }) =>
        hasGeneration(original, sourceGeneration ?? undefined) ||
        findRebuild(profile, [candidate], findFamily),
    ) ??
    linkCopies.find((copy) => hasAdoptedBuild(copy, original)) ??
    linkCopies.find((row) => {
      const { sourceVmid, sourceGeneration, observed, profile } = row;
      if (sourceVmid === null || profile.name !== original.name) return false;
      const origin = { clusterId: link.from, vmid: sourceVmid, generation: sourceGeneration ?? undefined };
      const copy = { ...toLinkCopy(origin, observed, row), original: profile };
      return findLinkedSuccessor(copy, input.target.observation.originals, findFamily)?.vmid === vmid;
    })
  );
}

/** Returns whether the original is an adopted replica with the same build as the link copy. */
function hasAdoptedBuild(copy: PlanOriginal, { observed, buildId }: PlanOriginal): boolean {
  // The notes of an original that the scan could not read are unknown, but its recorded build is not.
  if (!observed) return buildId !== null && buildId === copy.buildId;
  const { marker } = observed.details;
  return marker?.kind === 'original' && marker.build !== undefined && marker.build === copy.buildId;
}

/** Returns whether a copy matches its original's generation. An unknown generation counts as a match. */
function isCurrent(copy: PlanOriginal, original: PlanOriginal): boolean {
  if (mayHaveChangedSinceCopy(original, copy)) return false;
  if (hasAdoptedBuild(copy, original)) return true;
  const originalGeneration = original.observed?.details.generation;
  const copyGeneration = copy.sourceGeneration ?? undefined;
  return (
    originalGeneration === undefined ||
    copyGeneration === undefined ||
    hasGeneration(original, copyGeneration)
  );
}

function hasGeneration({ observed }: PlanOriginal, generation: string | undefined): boolean {
  return (observed?.details.equivalentGenerations ?? [observed?.details.generation]).some(
    (id) => id === generation,
  );
}

function findExclusion(
  { vmid, name, observed, profile, withdrawal }: PlanOriginal,
  { input, hasCopy }: { input: LinkPlanInput; hasCopy: boolean },
): Reason | undefined {
  const { link, request } = input;
  const template = {
    vmid,
    name,
    tags: observed?.tags ?? [],
    pool: observed?.pool,
    inheritedPool: profile.inheritedPool,
  };
  const { include, exclude } = link.templates;
  if (matchesSelector(exclude, template))
    return {
      code: 'EXCLUDED_TEMPLATE',
      message: `The link's templates.exclude setting excludes template ${vmid}`,
    };
  if (include && !matchesSelector(include, template))
    return {
      code: 'NOT_SELECTED',
      message: `Template ${vmid} does not match the link's templates.include setting`,
    };
  if (withdrawal)
    return {
      code: `VERSION_${withdrawal}`,
      message: `Template ${vmid} is not transferred because its version was ${withdrawal.toLowerCase()}`,
    };
  if (hasCopy && link.outdated === 'keep')
    return {
      code: 'OUTDATED_KEPT',
      message: 'The outdated copy is not replaced because the link is configured with "outdated: keep"',
    };
  if (isInScope(request, { vmid, node: '' })) return undefined;
  return {
    code: 'NOT_REQUESTED',
    message: 'The template needs to be transferred, but it was not selected in this replication request',
  };
}

/**
 * The number of leftover guests at which a link is blocked. After repeated failures, another transfer would
 * probably leave one more guest behind.
 */
const maxLeftovers = 2;

/**
 * Returns the reason why the whole link is blocked, if any. The link is blocked if part of the target cluster
 * cannot be read, because a copy may already exist there.
 */
function findLinkBlocker(input: LinkPlanInput, existing: TransferContext['target']): Reason | undefined {
  const { source, target, link, leftovers = [] } = input;
  const clusterBlocker = findClusterBlocker(source.observation) ?? findClusterBlocker(target.observation);
  if (clusterBlocker) return clusterBlocker;
  if (link.paused) return { code: 'PAUSED', message: `The link to cluster ${link.to} is paused` };
  if (existing.evaluation.isPaused) {
    const message = `Replication is paused in target cluster ${link.to}; to resume transfers, run: template-hub replicate resume ${link.to}`;
    return { code: 'PAUSED', message };
  }
  const trackedVmids = new Set(target.stored.records.rows.map(({ vmid }) => vmid));
  const unread = target.observation.templates.find(
    ({ vmid, details }) => details === undefined && !trackedVmids.has(vmid),
  );
  const unlistedNode = existing.nodes.find(({ state, listed }) => state === 'ONLINE' && !listed);
  if (unread ?? unlistedNode) {
    const subject = unread ? `${formatTemplate(unread)} on ${unread.node}` : `node ${unlistedNode?.name}`;
    const { failure } = unread ?? unlistedNode ?? {};
    const message = `Transfers to cluster ${link.to} are blocked because ${subject} cannot be read, so Template Hub cannot determine which copies already exist${failure ? `: ${failure.message}` : ''}`;
    return { code: 'TARGET_NOT_LISTED', message };
  }
  if (leftovers.length >= maxLeftovers) {
    const message = `Transfers to cluster ${link.to} are blocked because several failed transfers left guests behind. Remove these guests as root. ${leftovers.join(' ')}`;
    return { code: 'LEFTOVERS', message };
  }
  const reachable = target.endpoints.filter(({ node }) => node !== undefined);
  if (reachable.length > 0) return undefined;
  const [first] = target.endpoints;
  const cause = first?.error ?? 'no endpoint is configured';
  return {
    code: 'NO_ENDPOINT',
    message: `Cannot connect to cluster ${link.to} with the link's token: ${cause}`,
  };
}

function findClusterBlocker({
  clusterId,
  reachable,
  failure,
  guestsHidden,
  quorate,
}: ClusterObservation): Reason | undefined {
  if (!reachable) {
    const message = failure?.message ?? 'no response';
    return { code: 'CLUSTER_UNREACHABLE', message: `Cannot scan cluster ${clusterId}: ${message}` };
  }
  if (guestsHidden)
    return { code: 'NO_GUESTS_VISIBLE', message: `Cluster ${clusterId}: ${guestsHidden.message}` };
  if (quorate !== false) return undefined;
  return { code: 'NO_QUORUM', message: `Cluster ${clusterId} has no quorum and cannot accept changes` };
}
