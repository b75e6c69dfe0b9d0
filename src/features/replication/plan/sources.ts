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
import {
  formatPlacementKey,
  isObserved,
  type ObservedPlanTemplate,
  type PlanContext,
  type PlanTemplate,
} from './cluster-model.ts';
import { findRoute, toRouteOptions, type CopyRoute } from './routes.ts';
import type { StepDraft } from './step-draft.ts';

/**
 * Lists the templates that can be cloned: the source, then its verified, current and unmodified replicas. The
 * first entry defines what a new copy must look like.
 */
export function listCopies(source: PlanTemplate, context: PlanContext): ObservedPlanTemplate[] {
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
export function listSubstitutes(source: PlanTemplate, context: PlanContext): ObservedPlanTemplate[] {
  const { row, node, integrity, observed } = source;
  if (observed || integrity !== 'VERIFIED' || !row?.generation) return [];
  if (!context.model.nodes.some(({ name, state }) => name === node && state === 'OFFLINE')) return [];
  if (row.onSharedStorage && context.input.policy.sharedStorage === 'skip') return [];
  return selectSubstitutes(
    listIntactReplicas(source, row.generation, context),
    ({ observed }) => observed.details,
  );
}

function listIntactReplicas(
  source: PlanTemplate,
  generation: string,
  { input, model }: PlanContext,
): ObservedPlanTemplate[] {
  if (input.policy.copyFrom === 'originals') return [];
  return model.nodes
    .filter(({ name }) => !findBlocker(model, { node: name, purpose: 'copy' }))
    .filter(({ name }) => !findNodeExclusion(input.policy, name))
    .flatMap(({ name }) => model.replicas.get(formatPlacementKey(source.vmid, name)) ?? [])
    .filter(isObserved)
    .filter(({ integrity, observed }) => integrity === 'VERIFIED' && !observed.lock)
    .filter(({ lineage }) => lineage.marked && lineage.sourceGeneration === generation)
    // A template that was temporarily a regular guest may have been modified.
    .filter(({ row }) => !mayHaveChangedSinceCopy(source.row, row) && !wasCopyReopened(row))
    .sort((a, b) => a.vmid - b.vmid);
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
  const { step, route: planned } = draft;
  const { cloneSourceVmid, cloneSourceNode, targetNode: target } = step;
  const { policy } = context.input;
  const { facts } = context.model;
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
      storages: context.model.storages,
      nodes: context.model.nodes,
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
    const resolved = resolveCopySource({ kind, node, disks: details.disks }, context.model.storages);
    return 'source' in resolved ? { vmid, layout: resolved.source } : [];
  });
  if (context.input.policy.copyFrom === 'originals') return existing;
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
function predictLayout({ step, layout }: StepDraft, { model }: PlanContext): CopySource {
  const { targetNode: node, targetStorage, clone, prepare } = step;
  const disks = layout.disks.map((disk) => {
    const storage = model.storages.find(node, targetStorage ?? disk.storage.name) ?? disk.storage;
    if (layout.kind === 'lxc' && storage.type !== disk.storage.type)
      return { ...disk, storage, format: storage.type === 'zfspool' ? 'subvol' : 'raw' } as const;
    const keepsFormat = layout.kind === 'lxc' || isFileStorage(storage.type);
    const format = clone.format ?? (keepsFormat ? disk.format : 'raw');
    return { ...disk, storage, format, base: !disk.cloudinit };
  });
  const kept = layout.cds.filter(({ drive }) => !prepare.detach.includes(drive));
  return { ...layout, node, disks, cds: [...kept, ...(prepare.insert ?? [])] };
}
