/** Returns a recovered original to its former storage if possible, and says what will differ. Everything here is pure. */
import type { Reason } from '../../../domain/reason.ts';
import { unrecoveredSettings } from '../../../domain/recovery.ts';
import { createSpaceLedger, createStorageMap, type CopySource } from '../../../guests/index.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { KeptImage } from '../../../inventory/kept-images.ts';
import { getHomePool, type TemplateProfile } from '../../../inventory/lineage/profile.ts';
import type { ClusterObservation, TemplateDetails } from '../../../inventory/observation.ts';
import { omittedScriptNote } from '../../../inventory/settings.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { getTargetStorage, type ReplicationPolicy } from '../../placements/index.ts';
import type { RecoveryPlan } from '../types.ts';
import { findRoute, type CopyRoute } from './routes.ts';

interface StorageFacts extends Pick<ClusterObservation, 'storages'>, Pick<ClusterFacts, 'permissions'> {
  readonly policy: ReplicationPolicy;
}

/**
 * Chooses the route to the original's storages, or else the one that a replica would take. The first with enough space
 * wins. A clone has only one target storage, so disks return to several only if the copy has kept them there.
 *
 * @returns The route, and the sorted names of the storages that get the disks.
 */
export function chooseRecoveryRoute(
  { source, target, original }: { source: CopySource; target: string; original: TemplateProfile },
  { storages, policy, permissions }: StorageFacts,
): { route: CopyRoute; storages: string[] } | { reason: Reason } {
  const disks = source.disks.filter(({ cloudinit }) => !cloudinit);
  const ofCopy = [...new Set(disks.map(({ storage }) => storage.name))].sort();
  const routeTo = (policyStorage: string | undefined, fullCloneOnly: boolean) => {
    // Without the nodes' versions, no route uses a linked clone. The original must share nothing with a copy that expires.
    const result = findRoute({
      source,
      target,
      policyStorage,
      storages: createStorageMap(storages),
      fullCloneOnly,
    });
    if ('reason' in result) return result;
    const { route } = result;
    return { route, storages: route.targetStorage === undefined ? ofCopy : [route.targetStorage] };
  };
  const former = listFormerStorages(original);
  const isForbidden = former.some((name) => {
    const granted = permissions?.[`/storage/${name}`] ?? permissions?.['/storage'];
    return granted !== undefined && granted[requiredTo.allocateDisks] === undefined;
  });
  // The policy's storage rules are meant for replicas, so they do not keep an original from returning.
  const asBefore = (isForbidden ? [] : [undefined, ...former])
    .map((storage) => routeTo(storage, true))
    .filter((result) => 'route' in result && result.storages.join() === former.join());
  const asReplica = routeTo(getTargetStorage(policy, target), policy.fullCloneOnly === 'replicate');
  const possible = [...asBefore, asReplica].filter((result) => 'route' in result);
  const fitting = possible.find(
    ({ route }) => !('reason' in createSpaceLedger(storages, policy).reserve(route)),
  );
  return fitting ?? possible[0] ?? asReplica;
}

/** Returns an empty list if the storages are unknown. An estimate has those of a copy. */
function listFormerStorages({ storages = [], isEstimate }: TemplateProfile): readonly string[] {
  return isEstimate ? [] : storages;
}

/**
 * Lists what a copy may have left out when it was made. An empty CD drive counts only if it boots first, because
 * ejected installer ISOs are common.
 *
 * @param copy - How warnings name the copy, such as `noble-replica (90000)`.
 */
export function listCopyOmissions(copy: string, { description, disks, needs }: TemplateDetails): string[] {
  const warnings: string[] = [];
  const bootDrive = needs.bootCds?.find(({ isFirst }) => isFirst)?.drive;
  if (disks.some(({ drive, storage, hostDrive }) => drive === bootDrive && !storage && !hostDrive))
    warnings.push(
      `Its boot drive ${bootDrive} will be empty. If the original had an ISO image there, insert it again`,
    );
  if (description.includes(omittedScriptNote)) warnings.push(`${copy} lacks the original's hook script`);
  return warnings;
}

/**
 * Lists what will differ from the former original, or keep the nodes from following.
 *
 * @param others - The cluster's originals, including the deleted ones that still have replicas.
 */
export function listRecoveryWarnings(
  { original, copy: { sourceNode } }: Pick<KeptImage, 'original' | 'copy'>,
  { name, vmid, node, pool, storages }: Pick<RecoveryPlan, 'name' | 'vmid' | 'node' | 'pool' | 'storages'>,
  others: readonly TemplateProfile[],
): string[] {
  const warnings: string[] = [];
  const former = listFormerStorages(original);
  if (original.isEstimate)
    warnings.push('The database has no record of the original. Check the pool, and add its tags afterwards');
  if (former.length === 0) warnings.push("The original's storage is not recorded, and may have been another");
  else if (former.join() !== storages.join())
    warnings.push(`The original was on storage ${former.join(' and ')}, to which its disks cannot return`);
  if (sourceNode !== null && sourceNode !== node)
    warnings.push(
      `The original was on ${sourceNode}. A build script that deletes it must now do so on ${node}`,
    );
  const rivals = others
    .filter((other) => other.name === name && other.vmid !== vmid && !other.isEstimate)
    .filter((other) => getHomePool(other) !== (pool ?? original.inheritedPool))
    .map((other) => {
      const home = getHomePool(other);
      return `It does not replace ${formatTemplate(other)}, which is not in the same pool. If it should, choose ${home ? `pool ${home}` : 'no pool'}`;
    });
  return [...warnings, ...rivals, unrecoveredSettings];
}
