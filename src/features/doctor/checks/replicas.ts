import { defaultVmidRange } from '../../../domain/defaults.ts';
import type { ProblemCode } from '../../../domain/problem-codes.ts';
import { findExcludedRange, listCopyRanges, type VmidRule } from '../../../domain/vmid-rule.ts';
import { countFreeVmids, formatVmidRange, type VmidRange } from '../../../domain/vmid.ts';
import { readClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { ClusterReader } from '../../../inventory/scan/reader.ts';
import { countGuests, readSizes } from '../../../inventory/storage-sizes.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { formatReplicaName, sanitizeGuestName, type ReplicationPolicy } from '../../placements/index.ts';
import {
  evaluateFirstScan,
  planReplication,
  type Plan,
  type PlannedPlacement,
  type PlanInput,
} from '../../replication/index.ts';
import { accessTitles, nameBlockedTemplates, reportOn, type CheckResult } from '../results.ts';
import { checkSideEffects } from './side-effects.ts';
import { checkSnippets } from './snippets.ts';

const separatelyCheckedCodes: ReadonlySet<ProblemCode> = new Set<ProblemCode>([
  'NODE_OFFLINE',
  'PRIVILEGE_MISSING',
]);

const maxMessages = 10;

/** Scans the cluster without using stored or cached data. */
export function scanForDoctor(client: ProxmoxClient): Promise<ClusterObservation> {
  return new ClusterReader(client).observe({ known: [], isSurvey: true });
}

export interface InitialPlan extends Plan {
  readonly input: PlanInput;
}

/** Plans the replication run that a new server would start. `observation` must come from `previewProof`. */
export async function planInitialRun(
  client: ProxmoxClient,
  { observation, policy }: { observation: ClusterObservation; policy: ReplicationPolicy },
): Promise<InitialPlan> {
  const { nodes, storages, templates } = observation;
  const facts = await readClusterFacts({
    client,
    guests: templates.flatMap(({ details }) => details ?? []),
    nodes: nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name),
    storages,
  });
  // This plan has no rows, so a copy that only its row proves is recognized by its legacy name.
  const named = templates.map((template) =>
    template.proof?.evidence === 'row' ? { ...template, proof: undefined } : template,
  );
  const vmids = templates.flatMap(({ vmid, details }) => (details?.marker ? [] : vmid));
  const sized = await countGuests(client, await readSizes(client, observation, { vmids }));
  const input = {
    ...evaluateFirstScan({ observation: { ...sized, templates: named }, policy }),
    facts: await new ClusterReader(client).addGuestAccess(facts),
    pendingRemovals: [],
    running: [],
  };
  return { ...planReplication(input), input };
}

/** Plans an initial replication run and reports its blockers and warnings. */
export async function diagnosePlan(
  client: ProxmoxClient,
  input: { observation: ClusterObservation; policy: ReplicationPolicy },
): Promise<CheckResult[]> {
  const { guestsHidden } = input.observation;
  if (guestsHidden) return [reportOn('templates').fail(guestsHidden.code, guestsHidden.message)];
  const plan = await planInitialRun(client, input);
  const policyChecks = plan.warnings.map((message) => reportOn('policy').warn('POLICY_WARNING', message));
  return [
    ...policyChecks,
    ...checkPlacements(plan.placements),
    ...checkSnippets(plan),
    ...(await checkSideEffects(client, plan, input.policy)),
  ];
}

/** Returns a diagnostic result for each distinct replication error or warning, up to `maxMessages`. */
export function checkPlacements(placements: readonly PlannedPlacement[]): CheckResult[] {
  const { pass, warn } = reportOn('templates');
  const blockers = placements.flatMap(({ status, reason, sourceName }) =>
    status === 'BLOCKED' && reason && !separatelyCheckedCodes.has(reason.code)
      ? { ...reason, sourceName }
      : [],
  );
  const reasons = [
    ...nameBlockedTemplates(blockers),
    ...placements.flatMap(({ warnings = [] }) => warnings).filter(({ code }) => !accessTitles.has(code)),
  ];
  const unique = [...new Map(reasons.map(({ code, message }) => [message, warn(code, message)])).values()];
  if (unique.length === 0) {
    // Other checks report the remaining blockers.
    if (placements.some(({ status }) => status === 'BLOCKED')) return [];
    return [pass('nothing prevents replicas from being created')];
  }
  const more = unique.length - maxMessages;
  const rest = warn(
    'LIST_TRUNCATED',
    `${more} more not shown; run "template-hub replicate plan" for the full list`,
  );
  return more > 0 ? [...unique.slice(0, maxMessages), rest] : unique;
}

/** Warns about replica names that must be altered to be valid in Proxmox. */
export function checkReplicaNames(
  policy: ReplicationPolicy,
  templates: readonly { name: string; vmid: number }[],
  node: string,
): CheckResult {
  const changed = templates.flatMap(({ name, vmid }) => {
    const expanded = policy.namePattern
      .replaceAll('<name>', name)
      .replaceAll('<node>', node)
      .replaceAll('<vmid>', `${vmid}`);
    const sanitized = formatReplicaName(policy.namePattern, { name, node, vmid });
    return expanded === sanitized && sanitizeGuestName(expanded) === expanded
      ? []
      : [`${expanded} (${vmid}) becomes ${sanitized}`];
  });
  const { pass, warn } = reportOn('names');
  if (changed.length === 0) return pass('the name pattern produces valid replica names');
  const message = `some replica names will be adjusted to be valid in Proxmox: ${changed.join('; ')}`;
  return warn('NAME_ADJUSTED', message);
}

/** Checks that the datacenter allows the range for replicas, and that the range has enough free VMIDs. */
export function checkVmids(
  wanted: VmidRange | undefined,
  taken: readonly number[],
  rule?: VmidRule,
): CheckResult {
  const { pass, warn, fail } = reportOn('vmids');
  const excluded = findExcludedRange(wanted, rule);
  if (excluded) return fail(excluded.code, excluded.message);
  const ranges = listCopyRanges(wanted, rule);
  const range =
    ranges.find((candidate) => countFreeVmids(candidate, taken) > 0) ?? ranges[0] ?? defaultVmidRange;
  const free = countFreeVmids(range, taken);
  const label = `the range ${formatVmidRange(range)}`;
  const advice = `widen vmidRange in the clusters file${rule ? ', or the datacenter option next-id' : ''}`;
  if (free < 1) return fail('NO_FREE_VMID', `all VMIDs in ${label} are in use: ${advice}`);
  // Another range follows if the default one runs out.
  if (free < 50 && range === ranges.at(-1))
    return warn('FEW_FREE_VMIDS', `only ${free} VMIDs in ${label} are free: ${advice}`);
  const limit = rule?.isUnique ? ', except those that next-id forbids because they were used before' : '';
  return pass(`${free} VMIDs in ${label} are free${limit}`);
}
