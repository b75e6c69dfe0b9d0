import { mapName } from '../../../domain/name-map.ts';
import type { Reason } from '../../../domain/reason.ts';
import { findExcludedRange, listCopyRanges } from '../../../domain/vmid-rule.ts';
import {
  choosePool,
  findPrivilegeBlocker,
  getStorageKey,
  lacksGuestPrivilege,
  listSpaceUses,
  listVmidsAfter,
  resolveCopySource,
  type CloneOptionsInput,
  type CopySource,
  type SpaceLedger,
} from '../../../guests/index.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { digest } from '../../../lib/digest.ts';
import { matchesAnyGlob } from '../../../lib/glob.ts';
import { quoteShell } from '../../../lib/shell.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import {
  computeInitialTags,
  decideRetry,
  findFailure,
  listFreeSpace,
  type AttemptInputs,
  type RetryDecision,
  type ReplicationPolicy,
} from '../../placements/index.ts';
import {
  digestPrivileges,
  digestTemplate,
  type ClusterHosts,
  type EvaluatedScan,
  type ObservedPlanTemplate,
  type PlanTemplate,
} from '../../replication/index.ts';
import { chooseDestination, type TransferDestination } from './destination.ts';
import { findCloudInitBlocker } from './source-account.ts';
import type { LinkPlanInput, PlannedTransfer } from './types.ts';

export interface TransferContext {
  input: LinkPlanInput;
  source: EvaluatedScan & ClusterHosts;
  target: EvaluatedScan & ClusterHosts;
  /** The free space in each cluster after subtracting the space for the transfers planned so far. */
  ledgers: { source: SpaceLedger; target: SpaceLedger };
  /** Target VMIDs already assigned by this plan. */
  taken: Set<number>;
}

type TransferResult = { step: PlannedTransfer; warnings: Reason[] } | { reason: Reason };

/** Plans the transfer of one original, or returns the reason why the transfer would fail. */
export function planTransfer(original: ObservedPlanTemplate, context: TransferContext): TransferResult {
  const { input, source } = context;
  const { kind, node, details } = original.observed;
  const blocker = findAccountBlocker(input) ?? findRangeBlocker(input);
  if (blocker) return { reason: blocker };
  const firewall = input.firewalls?.originals.get(original.vmid);
  if (firewall?.code === 'FIREWALL_OBJECT_MISSING') return { reason: firewall };
  const location = chooseClonePool(original, input);
  if ('reason' in location) return location;
  const { facts, policy } = input.source;
  const refusal = findCloudInitBlocker(original.observed, facts, {
    pool: location.pool,
    vmidRange: policy.vmidRange,
  });
  if (refusal) return { reason: refusal };
  const described = resolveCopySource({ kind, node, disks: details.disks }, source.storages);
  if ('reason' in described) return described;
  const chosen = chooseDestination({ original, copy: described.source, ...context });
  if ('reason' in chosen) return chosen;
  const { source: copy } = described;
  const { destination } = chosen;
  const vmid = pickVmid(context);
  if (vmid === undefined) {
    const message = `No VMID is free in both cluster ${input.link.to} and cluster ${input.link.from}; widen the vmidRange in the policy of ${input.link.to}`;
    return { reason: { code: 'NO_FREE_VMID', message } };
  }
  const step = toPlannedTransfer(original, { copy, destination, vmid, pool: location.pool, input });
  const { wait, inputs } = decideTransferRetry(step, input);
  if (wait) return { reason: wait };
  const reservation = reserveSpace(copy, destination, context);
  return 'reason' in reservation
    ? reservation
    : {
        step: { ...step, inputs },
        warnings: [
          ...reservation.warnings,
          ...destination.warnings,
          ...listPoolWarnings(input),
          ...(firewall ? [firewall] : []),
        ],
      };
}

/** The clone leaves the cluster, so it joins a pool only if the account's privileges depend on that. */
function chooseClonePool(
  { observed }: ObservedPlanTemplate,
  { source: { facts, policy } }: LinkPlanInput,
): ReturnType<typeof choosePool> {
  const needsPool = lacksGuestPrivilege(facts, requiredTo.createGuests, { vmidRange: policy.vmidRange });
  return needsPool ? choosePool(facts, observed, policy) : { warnings: [] };
}

/**
 * Checks that the source cluster's account may create the clone, and that the target cluster's account may
 * convert the copy to a template. The copy does not belong to a pool at that point.
 */
function findAccountBlocker({ link, source, target }: LinkPlanInput): Reason | undefined {
  if (!lacksGuestPrivilege(target.facts, requiredTo.createGuests, { vmidRange: target.policy.vmidRange }))
    return findPrivilegeBlocker(source.facts, source.policy);
  const message = `The Proxmox account of cluster ${link.to} cannot convert the copy to a template. Grant the account its role, including ${requiredTo.createGuests}, on /vms, because a newly transferred guest does not belong to any pool`;
  const missing = [{ privilege: requiredTo.createGuests, path: '/vms' }];
  return { code: 'PRIVILEGE_MISSING', message, cause: { type: 'privileges', clusterId: link.to, missing } };
}

/** Checks that each cluster's datacenter allows the range of its policy: the clone needs a VMID too. */
function findRangeBlocker({ link, source, target }: LinkPlanInput): Reason | undefined {
  const check = ({ policy, facts }: Pick<LinkPlanInput['source'], 'policy' | 'facts'>, clusterId: string) =>
    findExcludedRange(policy.vmidRange, facts.vmidRule, `the vmidRange of cluster ${clusterId}`);
  return check(source, link.from) ?? check(target, link.to);
}

/** Warns if an existing copy is in no pool despite the target's policy, or if a new copy cannot join the pool. */
export function listPoolWarnings({ link, target }: LinkPlanInput, copy?: PlanTemplate): Reason[] {
  const { pool } = target.policy;
  const { permissions } = target.facts;
  if (pool === undefined || permissions === undefined) return [];
  const paths = Object.keys(permissions).filter(
    (path) => path === '/' || `/pool/${pool}/`.startsWith(`${path}/`),
  );
  const has = (privilege: string) => paths.some((path) => permissions[path]?.[privilege] !== undefined);
  const warn = (message: string): Reason[] => [{ code: 'POOL_NOT_ASSIGNED', message }];
  if (copy) {
    // Proxmox reports a guest's pool only to accounts with Pool.Audit.
    if (!copy.observed || copy.observed.pool !== undefined || !has(requiredTo.readPools)) return [];
    return warn(
      `Transferred template ${formatTemplate(copy)} is not in pool ${pool}. In cluster ${link.to}, run: pveum pool modify ${quoteShell(pool)} --vms ${copy.vmid}`,
    );
  }
  if (has(requiredTo.addPoolMembers)) return [];
  return warn(
    `The copy cannot be added to pool ${pool}. Grant ${requiredTo.addPoolMembers} on /pool/${pool} to the Proxmox account of cluster ${link.to}`,
  );
}

/**
 * Picks the next VMID that is free in both clusters. The clone's lineage marker names this VMID and must
 * not match a guest in the source cluster.
 */
function pickVmid({ input: { source, target }, taken }: TransferContext): number | undefined {
  const guests = [...source.observation.guests, ...target.observation.guests];
  const used = new Set([...guests.map(({ vmid }) => vmid), ...target.claimed, ...taken]);
  const { range, lastUsed } = target.vmids;
  const { vmidRule } = target.facts;
  for (const allowed of listCopyRanges(target.policy.vmidRange ?? range, vmidRule)) {
    const vmid = listVmidsAfter(allowed, lastUsed).find((candidate) => !used.has(candidate));
    if (vmid !== undefined) return vmid;
  }
  return undefined;
}

interface TransferDetails {
  copy: CopySource;
  destination: TransferDestination;
  vmid: number;
  /** The pool of the clone in the source cluster. */
  pool: string | undefined;
  input: LinkPlanInput;
}

function toPlannedTransfer(
  original: ObservedPlanTemplate,
  { copy, destination, vmid, pool, input }: TransferDetails,
): PlannedTransfer {
  const { observed, name } = original;
  const { details, kind, node } = observed;
  const storages = [...new Set(copy.disks.map(({ storage }) => storage.name))].sort();
  const bridges = [...new Set(details.needs.networkDevices.map(({ bridge }) => bridge))].sort();
  const { link, target } = input;
  // A resumed clone may be on another intermediate storage, so its mapping names only the target.
  const onlyStorage = destination.conversion?.via && destination.disks[0]?.storage.name;
  const storage = onlyStorage ?? formatMapping(storages, link.storage);
  // Proxmox requires a bridge even if the guest has no network device.
  const bridge = formatMapping(bridges, link.bridge) || mapName(link.bridge, 'vmbr0');
  const privileges = [destination.facts, input.source.facts, target.facts].map(({ permissions = {} }) =>
    digestPrivileges(permissions, [original.vmid]),
  );
  // The chosen endpoint varies with the free space, so the hash covers all endpoints.
  const endpoints = link.endpoints.map(({ host, port }) => `${host}:${port}`).sort();
  const via = destination.conversion?.via ? [destination.conversion.via] : [];
  const targetNames = destination.disks.map((disk) => disk.storage.name);
  const rules = [input.source, target].flatMap(({ facts }) => facts.vmidRule ?? []);
  const ranges = [input.source.policy.vmidRange, target.policy.vmidRange, ...rules];
  return {
    guestKind: kind,
    sourceVmid: original.vmid,
    sourceNode: node,
    sourceGeneration: details.generation,
    name,
    bytes: details.diskBytes,
    node: destination.node,
    vmid,
    storage,
    bridge,
    vmids: target.policy.vmidRange,
    clone: {
      ...planClone(copy, destination, { ...input.source.policy, pool }),
      set: { tags: planTags(observed.tags, input) },
    },
    inputs: {
      template: digestTemplate(details),
      policy: digest(ranges),
      rights: digest(privileges),
      method: digest([storage, bridge, endpoints]),
      rooms: [
        ...listFreeSpace(link.from, [...new Set([...copy.disks.map((disk) => disk.storage), ...via])]),
        // The destination varies with the free space too.
        ...listFreeSpace(
          link.to,
          target.observation.storages.filter((item) => targetNames.includes(item.name)),
        ),
      ],
    },
  };
}

/** A link copy keeps the tags that the target cluster's policy needs in order to select it. */
function planTags(tags: readonly string[], { target: { policy } }: LinkPlanInput): string {
  const { include, exclude } = policy.templates;
  const selecting = tags.filter((tag) => matchesAnyGlob([...(include?.tags ?? []), ...exclude.tags], tag));
  return [...new Set([...computeInitialTags(policy.tags, tags), ...selecting])].join(';');
}

function planClone(
  { disks }: CopySource,
  { conversion: { via, format } = {}, prepare }: TransferDestination,
  { vmidRange, pool }: Pick<ReplicationPolicy, 'vmidRange' | 'pool'>,
): CloneOptionsInput {
  const storages = [...disks.map(({ storage }) => storage), ...(via ? [via] : [])];
  return {
    ...prepare,
    cloneStorage: via?.name,
    cloneFormat: format,
    vmids: vmidRange,
    pool,
    storages: [...new Set(storages.map(getStorageKey))].sort(),
  };
}

/** Formats a mapping in the Proxmox syntax `a:b,c:d`, listing every name explicitly. */
export function formatMapping(names: readonly string[], map: Readonly<Record<string, string>>): string {
  return names.map((name) => `${name}:${mapName(map, name)}`).join(',');
}

/** Decides whether the transfer of an original may be attempted now. */
export function decideTransferRetry(
  { sourceVmid, inputs }: { sourceVmid: number; inputs: AttemptInputs },
  { failures, request, link, source, target }: LinkPlanInput,
): RetryDecision {
  const failure = findFailure(failures, { kind: 'TRANSFER', sourceVmid, linkTo: link.to });
  const clusters = [source.observation, target.observation];
  return decideRetry(failure, { inputs, clusters, now: source.observation.at, isForced: request?.retry });
}

/** Reserves temporary space in the source cluster and permanent space in the target cluster. */
function reserveSpace(
  copy: CopySource,
  destination: TransferDestination,
  { ledgers, input }: TransferContext,
): { warnings: Reason[] } | { reason: Reason } {
  const sourceSpace = ledgers.source.reserve({
    permanent: [],
    temporary: listSpaceUses(copy.disks, { target: copy.node, storage: destination.conversion?.via }),
  });
  if ('reason' in sourceSpace) return sourceSpace;
  const permanent = destination.disks
    .flatMap(({ disk, storage }) => listSpaceUses([disk], { target: destination.node, storage }))
    // The target cluster may have a storage with the same key as the source.
    .map((use) => ({ ...use, from: `${input.link.from}: ${use.from}` }));
  const targetSpace = ledgers.target.reserve({ permanent, temporary: [] });
  if ('reason' in targetSpace) {
    const { code, message, cause } = targetSpace.reason;
    const clusterId = input.link.to;
    return { reason: { code, message: `${clusterId}: ${message}`, cause: cause && { ...cause, clusterId } } };
  }
  return { warnings: [...sourceSpace.warnings, ...targetSpace.warnings] };
}
