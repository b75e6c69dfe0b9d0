/** Finds the templates that a planned copy can clone instead of the original. */
import {
  findBlocker,
  findVersionBlocker,
  groupSources,
  resolveCopySource,
  selectSubstitutes,
  type CopyPreparation,
  type CopySource,
  type PlannedSource,
  type SourceRoute,
  type SpaceLedger,
} from '../../../guests/index.ts';
import { listDifferingDigests } from '../../../inventory/inheritance/comparison.ts';
import { mayHaveChangedSinceCopy, wasCopyReopened } from '../../../inventory/lineage/generation.ts';
import { listDifferences } from '../../../inventory/settings.ts';
import { isFileStorage } from '../../../proxmox/storage-types.ts';
import { findNodeExclusion } from '../../placements/index.ts';
import type { PlanContext } from './context.ts';
import { isObserved, isOwnCopy, type ObservedPlanTemplate, type PlanSource } from './evaluated-scan.ts';
import { findRoute, toRouteOptions, type CopyRoute } from './routes.ts';
import type { StepDraft } from './step-draft.ts';

/**
 * Lists the templates that can be cloned: the source, then its verified, current and unmodified replicas. The
 * first entry defines what a new copy must look like.
 */
export function listCopies(source: PlanSource, context: PlanContext): ObservedPlanTemplate[] {
  if (!isObserved(source)) return listSubstitutes(source, context);
  const { generation, settings, inheritance } = source.observed.details;
  const replicas = listIntactReplicas(source, generation, context)
    // Accepted manual edits must not spread to other nodes.
    .filter(({ observed }) => listDifferences(observed.details, settings).length === 0)
    .filter(
      ({ observed }) =>
        listDifferingDigests(observed.details.inheritance?.values, inheritance?.values).length === 0,
    );
  return [source, ...replicas];
}

/** Lists the replicas that can be cloned while the source's node is offline, the most complete first. */
export function listSubstitutes(source: PlanSource, context: PlanContext): ObservedPlanTemplate[] {
  const { generation, node, integrity, observed, policy } = source;
  if (observed || integrity !== 'VERIFIED' || !generation) return [];
  if (!context.nodes.some(({ name, state }) => name === node && state === 'OFFLINE')) return [];
  if (source.onSharedStorage && policy.sharedStorage === 'skip') return [];
  return selectSubstitutes(
    listIntactReplicas(source, generation, context),
    ({ observed }) => observed.details,
  );
}

function listIntactReplicas(
  source: PlanSource,
  generation: string,
  context: PlanContext,
): ObservedPlanTemplate[] {
  const { policy, replicas } = source;
  if (policy.copyFrom === 'originals') return [];
  const isUsable = (node: string) =>
    !findBlocker(context, { node, purpose: 'copy' }) && !findNodeExclusion(policy, node);
  return replicas
    .filter(isObserved)
    .filter(({ integrity, observed }) => integrity === 'VERIFIED' && !observed.lock)
    .filter((copy) => isOwnCopy(copy) && copy.sourceGeneration === generation && isUsable(copy.observed.node))
    // A template that was temporarily a regular guest may have been modified.
    .filter((copy) => !mayHaveChangedSinceCopy(source, copy) && !wasCopyReopened(copy));
}

/** A template that can be cloned. An entry without a VMID refers to a planned copy. */
interface SourceCandidate {
  vmid?: number;
  layout: CopySource;
}

/**
 * Lists all sources of a step, the planned source first. A source qualifies if its copy has the same content on
 * the same storages, and if its node has room for the temporary clone.
 *
 * @param siblings - The drafts that copy the same template.
 * @param context - `context.ledger` must already contain the space reservations of the whole plan.
 */
export function planSources(
  draft: StepDraft,
  siblings: readonly StepDraft[],
  context: PlanContext & { ledger: SpaceLedger },
): SourceRoute[] {
  const { step, route: planned, policy } = draft;
  const { cloneSourceVmid, cloneSourceNode, targetNode: target } = step;
  const { facts } = context;
  const others = listCandidates(draft, siblings, context).flatMap(({ vmid, layout }): PlannedSource[] => {
    if (vmid === cloneSourceVmid || layout.node === target) return [];
    if (findVersionBlocker({ node: layout.node, facts }, { node: target, facts })) return [];
    // The amount of written data is known only for the planned source. Assume that a copy holds the same amount if
    // it is on the same type of storage.
    const disks = layout.disks.map((disk) => {
      const measured = draft.layout.disks.find(({ drive }) => drive === disk.drive);
      return {
        ...disk,
        written: measured?.storage.type === disk.storage.type ? measured.written : undefined,
      };
    });
    const result = findRoute({
      source: { ...layout, disks },
      target,
      policyStorage: step.targetStorage,
      storages: context.storages,
      nodes: context.nodes,
      fullCloneOnly: policy.fullCloneOnly === 'replicate',
    });
    if ('reason' in result || formatDestination(result.route) !== formatDestination(planned)) return [];
    const { temporary, permanent, migrate } = result.route;
    if ('reason' in context.ledger.reserve({ permanent: [], temporary })) return [];
    const storages = [...new Set([...temporary, ...permanent].flatMap(({ key, from }) => [key, from]))];
    const isFallback = migrate !== undefined && planned.migrate === undefined;
    return [{ node: layout.node, vmid, storages, isFallback, ...toRouteOptions(result.route) }];
  });
  const first = { node: cloneSourceNode, vmid: cloneSourceVmid, storages: step.storages, isFallback: false };
  return groupSources([{ ...first, ...toRouteOptions(planned) }, ...others]);
}

function formatDestination({ permanent }: CopyRoute): string {
  return permanent.map(({ key }) => key).join();
}

function listCandidates(
  { step, copies }: StepDraft,
  siblings: readonly StepDraft[],
  context: PlanContext,
): SourceCandidate[] {
  const existing = copies.flatMap(({ vmid, observed: { kind, node, details } }) => {
    const resolved = resolveCopySource({ kind, node, disks: details.disks }, context.storages);
    return 'source' in resolved ? { vmid, layout: resolved.source } : [];
  });
  if (context.policy.copyFrom === 'originals') return existing;
  const future = siblings
    .filter((sibling) => removesSubsetOf(sibling.step.prepare, step.prepare))
    .map((sibling) => ({ layout: predictLayout(sibling, context) }));
  return [...existing, ...future];
}

/**
 * Returns whether every drive and option that the first preparation removes is also removed by the second. If so, a
 * copy made with the first still has everything that a copy made with the second needs, and can be its source.
 */
function removesSubsetOf(first: CopyPreparation, { detach, remove }: CopyPreparation): boolean {
  return (
    first.detach.every((drive) => detach.includes(drive)) && first.remove.every((key) => remove.includes(key))
  );
}

/** Predicts the storages and formats of the copy that a step creates. */
function predictLayout({ step, layout }: StepDraft, { storages }: PlanContext): CopySource {
  const { targetNode: node, targetStorage, clone, prepare } = step;
  const disks = layout.disks.map((disk) => {
    const storage = storages.find(node, targetStorage ?? disk.storage.name) ?? disk.storage;
    if (layout.kind === 'lxc' && storage.type !== disk.storage.type)
      return { ...disk, storage, format: storage.type === 'zfspool' ? 'subvol' : 'raw' } as const;
    const keepsFormat = layout.kind === 'lxc' || isFileStorage(storage.type);
    const format = clone.format ?? (keepsFormat ? disk.format : 'raw');
    return { ...disk, storage, format, base: !disk.cloudinit };
  });
  const kept = layout.cds.filter(({ drive }) => !prepare.detach.includes(drive));
  return { ...layout, node, disks, cds: [...kept, ...(prepare.insert ?? [])] };
}
