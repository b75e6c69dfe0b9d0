/** Decides from which kept copy an original is made again, where, and by which route. Everything here is pure. */
import { formatDestroyCommand, formatUnprotectCommand } from '../../../domain/host-commands.ts';
import type { Reason } from '../../../domain/reason.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { isTrusted } from '../../../domain/trust.ts';
import { vmidSchema } from '../../../domain/vmid.ts';
import {
  blockedBy,
  createStorageMap,
  digestContent,
  findBlocker,
  planPreparation,
  resolveCopySource,
  type CloneStepSpec,
  type CopyPreparation,
} from '../../../guests/index.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import { isUnchangedCopy } from '../../../inventory/images.ts';
import type { KeptImage } from '../../../inventory/kept-images.ts';
import { readLostProfile } from '../../../inventory/lineage/adoption.ts';
import { getHomePool, readProfile } from '../../../inventory/lineage/profile.ts';
import { listOnlineNodes, type ClusterObservation } from '../../../inventory/observation.ts';
import { toRowKind, type TemplateRow } from '../../../inventory/template-rows.ts';
import { JobError } from '../../../jobs/index.ts';
import { didYouMean } from '../../../lib/suggestions.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { isOwnTag, type ReplicationPolicy } from '../../placements/index.ts';
import type { RecoveryChoice, RecoveryTarget } from '../types.ts';
import type { ObservedPlanTemplate } from './evaluated-scan.ts';
import { explainChangedCopy } from './recoverable.ts';
import { chooseRecoveryRoute, listCopyOmissions } from './recovery-differences.ts';
import { toRouteOptions, type CopyRoute } from './routes.ts';

/**
 * Builds the error for a recovery that cannot be made. `field` names the input that would change that. The dashboard
 * shows these messages too, so only the CLI adds flags.
 */
export function refuseRecovery(name: string, reason: string, field?: keyof RecoveryChoice): JobError {
  return new JobError('RECOVERY_NOT_POSSIBLE', `Cannot recover ${name}. ${reason}.`, {
    field: field && [field],
  });
}

/**
 * Returns the requested image. Nothing shows which of several images works, so none is ever preferred.
 *
 * @throws {JobError} `TEMPLATE_NOT_FOUND` or `IMAGE_AMBIGUOUS`
 */
export function chooseImage(all: readonly KeptImage[], { name, from }: RecoveryChoice): KeptImage {
  const images = all.filter(({ original }) => original.name === name);
  if (images.length === 0) {
    const suggestion = didYouMean(
      name,
      all.map(({ original }) => original.name),
    );
    const advice =
      '. Undo needs a replica, and sharedStorage: skip makes none of a template on shared storage. See docs/guides/recover-a-template.md.';
    throw new JobError('TEMPLATE_NOT_FOUND', `No image of ${name} is kept${suggestion || advice}`, {
      field: ['name'],
    });
  }
  const [chosen, other] = images.filter(
    ({ copies }) => from === undefined || copies.some(({ vmid }) => vmid === from),
  );
  if (chosen && !other) return chosen;
  const choices = `Choose a copy: ${images.map(({ copy }) => copy.vmid).join(', ')}.`;
  throw chosen
    ? new JobError('IMAGE_AMBIGUOUS', `Several images of ${name} are kept. ${choices}`, { field: ['from'] })
    : new JobError('TEMPLATE_NOT_FOUND', `${from} is not a kept copy of ${name}. ${choices}`, {
        field: ['from'],
      });
}

/**
 * Explains how to get a class base back from its orphaned copies, which never become an original. Returns undefined if
 * none of the `templates` is such a copy of a base with that name or VMID.
 */
export function refuseBaseRecovery(name: string, templates: readonly TemplateRow[]): JobError | undefined {
  const copies = templates
    .filter(
      ({ isBaseCopy, state, integrity }) =>
        isBaseCopy && state === 'ORPHANED' && integrity !== 'DISK_MISSING',
    )
    .filter((copy) => readLostProfile(copy).name === name || String(copy.sourceVmid) === name);
  if (copies.length === 0) return undefined;
  const places = copies.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
  const reason = `It was the base of a class, and these copies of it are kept: ${places}. To use one, make a full clone of it in Proxmox, convert the clone to a template, and register that with "template-hub class register-template"`;
  return refuseRecovery(name, reason);
}

export interface RecoveryFacts {
  readonly observation: ClusterObservation;
  readonly policy: ReplicationPolicy;
  /** The pools that the account can see. */
  readonly pools: readonly string[];
}

/**
 * Completes the request from the record of the original. Without a record, a copy's marker still names the VMID, and the
 * copy is in the original's pool unless the policy has one.
 *
 * @throws {JobError} `RECOVERY_NOT_POSSIBLE`
 */
export function chooseTarget(
  { original, copy, copies }: KeptImage,
  choice: RecoveryChoice,
  facts: RecoveryFacts,
): RecoveryTarget {
  const { name, isEstimate } = original;
  const marked = facts.observation.templates.find(
    (item) => item.details?.marker && copies.some((row) => row.vmid === item.vmid),
  );
  const vmid = choice.vmid ?? (isEstimate ? marked?.details?.marker?.source : original.vmid);
  const node = choice.node ?? copy.sourceNode;
  const recordedPool = isEstimate && original.pool === facts.policy.pool ? undefined : original.pool;
  if (vmid === undefined) throw refuseRecovery(name, 'Its VMID is not recorded. Choose a free one', 'vmid');
  if (node === null) throw refuseRecovery(name, 'Its node is not recorded. Choose one', 'node');
  const pool = (choice.pool ?? recordedPool) || undefined;
  const target = { name, vmid, node, pool, tags: isEstimate ? [] : original.tags.filter(isOwnTag) };
  checkTarget(target, facts);
  return target;
}

function checkTarget(
  { name, vmid, node, pool }: RecoveryTarget,
  { observation, pools }: RecoveryFacts,
): void {
  if (!vmidSchema.safeParse(vmid).success)
    throw refuseRecovery(name, 'A VMID must be between 100 and 999999999', 'vmid');
  const online = listOnlineNodes(observation);
  if (!online.includes(node))
    throw refuseRecovery(name, `No node ${node} is online. Choose another: ${online.join(', ')}`, 'node');
  if (pool !== undefined && !pools.includes(pool)) {
    const reason = `Pool ${pool} does not exist, or the Proxmox account lacks ${requiredTo.readPools} on it. Choose another pool, or none`;
    throw refuseRecovery(name, reason, 'pool');
  }
  if (!isTrusted(observation.trust, { vmid, pool })) {
    const reason =
      "It would be outside the cluster's trusted pools and VMID ranges. Choose a trusted pool or VMID";
    throw refuseRecovery(name, reason, 'pool');
  }
}

/** A planned step for which neither the VMID nor the free space has been checked. */
export interface RecoveryDraft {
  readonly source: TemplateRow;
  readonly step: Omit<CloneStepSpec, 'token'>;
  readonly route: CopyRoute;
  /** The storages that get the disks. */
  readonly storages: readonly string[];
  readonly warnings: readonly string[];
}

/** Plans the step that makes the original from one copy, or returns why that copy cannot be used. */
export function draftRecovery(
  source: TemplateRow,
  target: RecoveryTarget,
  {
    observation,
    policy,
    facts,
    original,
  }: RecoveryFacts & Pick<KeptImage, 'original'> & { readonly facts: ClusterFacts },
): RecoveryDraft | { reason: Reason } {
  const template = formatTemplate(source);
  const observed = observation.templates.find(({ vmid, isRead }) => vmid === source.vmid && isRead);
  if (!observed?.details)
    return blockedBy(
      'SOURCE_UNAVAILABLE',
      `${template} cannot be read. Check that node ${source.node} is online`,
    );
  const { kind, vmid, node, details } = observed;
  if (!isUnchangedCopy(source)) return blockedBy('SOURCE_CHANGED', explainChangedCopy(source));
  const storages = createStorageMap(observation.storages);
  const layout = resolveCopySource({ kind, node, disks: details.disks }, storages);
  if ('reason' in layout) return layout;
  const result = chooseRecoveryRoute(
    { source: layout.source, target: target.node, original },
    { storages: observation.storages, policy, permissions: facts.permissions },
  );
  if ('reason' in result) return result;
  const { route } = result;
  const cluster = { nodes: observation.nodes, storages, facts };
  const request = { node: target.node, guest: details };
  const location = { pool: target.pool, vmidRange: { first: target.vmid, last: target.vmid } };
  const migrates = route.migrate !== undefined;
  const reason = findBlocker(cluster, {
    ...request,
    purpose: 'copy',
    hasFixedVmid: true,
    source: { vmid, node, migrates, location },
  });
  if (reason) return { reason };
  const migration = migrates ? 'local' : 'none';
  const { prepare, warnings } = planPreparation({
    ...cluster,
    ...request,
    template,
    origin: { node, facts },
    migration,
  });
  const step = toStep({ ...observed, details }, target, { route, prepare, policy });
  const omissions = listCopyOmissions(template, details);
  return { source, step, ...result, warnings: [...warnings.map(({ message }) => message), ...omissions] };
}

function toStep(
  { kind, vmid, node, details }: ObservedPlanTemplate['observed'],
  target: RecoveryTarget,
  { route, prepare, policy }: { route: CopyRoute; prepare: CopyPreparation; policy: ReplicationPolicy },
): RecoveryDraft['step'] {
  const storages = [...route.temporary, ...route.permanent].flatMap(({ key, from }) => [key, from]);
  return {
    kind: 'RECOVER',
    guestKind: toRowKind(kind),
    sourceVmid: vmid,
    sourceNode: node,
    sourceGeneration: details.generation,
    cloneSourceVmid: vmid,
    cloneSourceNode: node,
    targetNode: target.node,
    targetStorage: route.targetStorage,
    method: route.method,
    name: target.name,
    bytes: BigInt(details.diskBytes),
    recipe: {
      ...toRouteOptions(route),
      ...prepare,
      vmid: target.vmid,
      pool: target.pool,
      set: { tags: '' },
      finalTags: [...target.tags],
      bandwidthLimit: policy.bandwidthLimit,
      storages: [...new Set(storages)].sort(),
      content: digestContent(details, prepare),
    },
  };
}

interface Occupant {
  readonly guest: { name?: string; node: string } | undefined;
  /** The guest's row, if it is a template. */
  readonly row: TemplateRow | undefined;
  readonly isProtected?: boolean;
  /** The kept image from which the latest recovery to this VMID was made, if the copy that it used still exists. */
  readonly recoveredFrom?: Pick<KeptImage, 'copy'>;
}

/**
 * Builds the error for a VMID that is in use. Only the rebuild of the image's original gets a command that deletes it. An
 * earlier recovery counts as one if it has another kept image, so that repeating a command never offers to undo it.
 */
export function refuseOccupiedVmid(
  { original, copy, keptUntil }: KeptImage,
  { name, vmid }: RecoveryTarget,
  { guest, row, isProtected, recoveredFrom }: Occupant,
  { orphans, keepPreviousDays }: ReplicationPolicy,
): JobError {
  const otherwise = 'choose a free VMID';
  if (row && isRebuild(row, { original, copy })) {
    const hasOtherImage = recoveredFrom !== undefined && recoveredFrom.copy.vmid !== copy.vmid;
    const releasesCopies = keptUntil === null && orphans === 'remove';
    if (releasesCopies && keepPreviousDays === 0) {
      const danger = `VMID ${vmid} is in use by a template whose deletion would let a run remove the last copies (orphans: remove, keepPreviousDays: 0). To go on, ${otherwise}`;
      return refuseRecovery(name, danger, 'vmid');
    }
    const caution = releasesCopies
      ? '. After that deletion, the next run keeps only one copy, or none if the previous images have no room for it (orphans: remove)'
      : '';
    const occupied = `VMID ${vmid} is in use by its ${isProtected ? 'protected ' : ''}${describeHolder(row, copy)} on ${row.node}`;
    const advice = `that template and try again with copy ${copy.vmid}, or ${otherwise}${caution}`;
    if (row.history === 'RECOVERED' && !hasOtherImage) {
      const next = recoveredFrom
        ? `It already has the image of copy ${copy.vmid}`
        : `If its image is wrong, delete ${advice}`;
      return refuseRecovery(name, `${occupied}. ${next}`, 'vmid');
    }
    const reason = `${occupied}. Delete ${advice}`;
    const commands = [...(isProtected ? [formatUnprotectCommand(row)] : []), formatDestroyCommand(row)];
    return Object.assign(refuseRecovery(name, reason, 'vmid'), { commands });
  }
  const occupant = guest
    ? `${guest.name ?? 'a guest'} on ${guest.node}`
    : 'a guest that the Proxmox account cannot see';
  return refuseRecovery(name, `VMID ${vmid} is in use by ${occupant}. To go on, ${otherwise}`, 'vmid');
}

function describeHolder(holder: TemplateRow, copy: TemplateRow): string {
  if (copy.state === 'PRESENT') return 'damaged original';
  return holder.history === 'RECOVERED' ? 'earlier recovery' : 'rebuild';
}

/** A script that deletes a template and makes it again often leaves it outside its pool. */
function isRebuild(row: TemplateRow, { original, copy }: Pick<KeptImage, 'original' | 'copy'>): boolean {
  if (getTemplateRole(row) !== 'original') return false;
  // Deleting a guest also destroys its detached disks (`destroy_vm` in qemu-server).
  if (row.integrity === 'DISK_MISSING' && row.dataDisks === 0 && row.integrityCode !== 'EMPTY') return false;
  const isInPool = row.pool === null || row.pool === getHomePool(original);
  const isNamesake = row.name === original.name && row.kind === copy.kind && isInPool;
  const isLater = original.isEstimate === true || readProfile(row).discoveredAt >= original.discoveredAt;
  return isNamesake && isLater;
}
