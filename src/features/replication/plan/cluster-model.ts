import { createStorageMap, type StorageMap } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import { assessIntegrity, type IntegrityResult } from '../../../inventory/integrity.ts';
import { mayHaveChangedSinceCopy } from '../../../inventory/lineage/generation.ts';
import { describeTemplate } from '../../../inventory/lineage/lineage-index.ts';
import { resolveLineage, type Lineage } from '../../../inventory/lineage/lineage.ts';
import type { TemplateProfile } from '../../../inventory/lineage/profile.ts';
import type { ObservedNode, ObservedTemplate, TemplateDetails } from '../../../inventory/observation.ts';
import { fromRowKind } from '../../../inventory/template-rows.ts';
import { compareStrings } from '../../../lib/compare.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import { defaultPolicy, groupSameNames, toPolicyRules, type Standing } from '../../placements/index.ts';
import type { PlanInput, PlanRow, RunningStep } from './types.ts';

/** The planner's indexed view of a cluster, which joins the scan with the database rows. */
export interface ClusterModel {
  clusterId: string;
  nodes: ObservedNode[];
  storages: StorageMap;
  /** The original templates and class base templates, sorted by VMID. */
  sources: PlanTemplate[];
  /** The copies of class bases, sorted by VMID. */
  baseCopies: PlanTemplate[];
  /** Set if the only source is a base with a standing order (see `bases.ts`): the ID of its class. */
  classId?: number;
  /** Lists the other originals that have the same name and can be used instead of `source` (see `groupSameNames`). */
  listSameNames(source: PlanTemplate): readonly PlanTemplate[];
  /**
   * Replicas keyed by `source/node` and sorted by VMID. The source is undefined if another guest now has the
   * source's VMID.
   */
  replicas: Map<string, PlanTemplate[]>;
  /** Unfinished replication steps, keyed by `<source VMID>/<node>`. */
  running: Map<string, RunningStep>;
  gone: ReadonlySet<number>;
  /** The Proxmox account's privileges and each node's resources. Undefined if they were not loaded. */
  facts?: ClusterFacts;
}

export type ClusterModelInput = Pick<
  PlanInput,
  'observation' | 'rows' | 'running' | 'facts' | 'findFamily' | 'standings'
> &
  Partial<Pick<PlanInput, 'policy'>>;

export interface PlanContext {
  input: PlanInput;
  model: ClusterModel;
}

export function formatPlacementKey(sourceVmid: number | undefined, node: string | null): string {
  return `${sourceVmid}/${node}`;
}

export function buildClusterModel({
  observation,
  rows,
  running,
  facts,
  findFamily,
  standings,
  policy = defaultPolicy,
}: ClusterModelInput): ClusterModel {
  const gone = new Set(observation.gone);
  const alive = rows.filter(({ vmid, state }) => state !== 'MISSING' && !gone.has(vmid));
  const nodes = [...observation.nodes].sort((a, b) => compareStrings(a.name, b.name));
  const existing = new Set([...alive, ...observation.templates].map(({ vmid }) => vmid));
  const lineages = resolveLineage({
    at: observation.at,
    templates: observation.templates,
    rows: deduplicateRows([...alive, ...rows.filter(({ vmid }) => !existing.has(vmid))]),
    gone: observation.gone,
    originals: observation.originals,
    policyRules: toPolicyRules(policy),
    findFamily,
    trust: observation.trust,
    nodes: nodes.map(({ name }) => name),
  });
  const items = joinTemplates({ observation, rows: alive, findFamily, policy }, lineages);
  // The standings come from the stored policy, but a preview may plan with another.
  const sources = items
    .filter(({ lineage }) => lineage.role !== 'replica' && !lineage.isBaseCopy)
    .map((item) => ({
      ...item,
      standing: policy.sameName === 'merge' ? standings?.get(item.vmid) : undefined,
    }));
  const replicas = items.filter(({ lineage }) => lineage.role === 'replica');
  return {
    clusterId: observation.clusterId,
    nodes,
    storages: createStorageMap(observation.storages),
    sources,
    baseCopies: items.filter(({ lineage }) => lineage.isBaseCopy),
    listSameNames: groupSameNames<PlanTemplate>(
      sources.filter(({ lineage }) => lineage.role === 'original'),
      policy,
    ),
    replicas: Map.groupBy(replicas, ({ lineage, node }) =>
      formatPlacementKey(lineage.sourceReused ? undefined : lineage.sourceVmid, node),
    ),
    running: indexRunningSteps(running),
    gone,
    facts,
  };
}

/** Returns `ClusterModel.running` for some unfinished steps. */
export function indexRunningSteps(steps: readonly RunningStep[]): ClusterModel['running'] {
  return new Map(
    steps
      .filter(({ kind }) => kind === 'REPLICA' || kind === 'UPDATE')
      .map((step) => [formatPlacementKey(step.sourceVmid, step.targetNode), step]),
  );
}

/** Removes duplicate legacy rows for the same VMID, preferring the row that has a source VMID. */
function deduplicateRows(rows: readonly PlanRow[]): PlanRow[] {
  const chosen = new Map<number, PlanRow>();
  for (const row of [...rows].sort(byVmid)) {
    const other = chosen.get(row.vmid);
    if (!other || (other.sourceVmid === null && row.sourceVmid !== null)) chosen.set(row.vmid, row);
  }
  return [...chosen.values()];
}

function joinTemplates(
  {
    observation,
    rows,
    findFamily,
    policy,
  }: Pick<PlanInput, 'observation' | 'rows' | 'findFamily' | 'policy'>,
  lineages: ReadonlyMap<number, Lineage>,
): PlanTemplate[] {
  const lineageOf = (vmid: number): Lineage => lineages.get(vmid) ?? { role: 'original', marked: false };
  const { templates } = observation;
  const templatesByVmid = new Map(templates.map((template) => [template.vmid, template]));
  const chosen = deduplicateRows(rows);
  const rowsByVmid = new Map(chosen.map((row) => [row.vmid, row]));
  const context = {
    observation,
    templatesByVmid,
    rows: rowsByVmid,
    lineages,
    findFamily,
    policyRules: toPolicyRules(policy),
  };
  const index = { at: observation.at, templates: templatesByVmid, rows: rowsByVmid, lineages };
  const items = templates.map((template): PlanTemplate => {
    const { vmid, kind, name, node, details, isRead } = template;
    const lineage = lineageOf(vmid);
    const row = rowsByVmid.get(vmid);
    return {
      vmid,
      kind,
      name,
      assignedName: details ? details.assignedName : row?.assignedName,
      node,
      ...readSelection(isRead && details ? template : undefined, row),
      profile: describeTemplate(vmid, index),
      lineage,
      row,
      ...assessIntegrity(vmid, context),
      observed: isRead && details ? { ...template, details } : undefined,
    };
  });
  for (const row of chosen) {
    const { vmid, name, assignedName, node } = row;
    if (!templatesByVmid.has(vmid))
      items.push({
        vmid,
        kind: row.kind && fromRowKind(row.kind),
        name,
        assignedName,
        node,
        ...readSelection(undefined, row),
        profile: describeTemplate(vmid, index),
        row,
        isChanging: observation.guests.some(
          (guest) => guest.vmid === vmid && guest.template === false && !guest.failure,
        ),
        lineage: lineageOf(vmid),
        ...assessIntegrity(vmid, context),
      });
  }
  return items.sort(byVmid);
}

/** Returns the properties that select a template, from the scan or, failing that, from the database. */
function readSelection(observed: ObservedTemplate | undefined, row: PlanRow | undefined) {
  return {
    tags: observed?.tags ?? splitNames(row?.tags ?? ''),
    pool: (observed ?? row)?.pool ?? undefined,
    versionId: row?.versionId,
  };
}

export function isOnline({ nodes }: ClusterModel, node: string | null): boolean {
  return nodes.some(({ name, state }) => name === node && state === 'ONLINE');
}

export function isObserved(item: PlanTemplate): item is ObservedPlanTemplate {
  return item.observed !== undefined;
}

function byVmid(a: { vmid: number }, b: { vmid: number }): number {
  return a.vmid - b.vmid;
}

/** A template that exists, or is presumed to exist although this scan could not read it. */
export interface PlanTemplate extends IntegrityResult {
  vmid: number;
  name: string;
  assignedName?: string | null;
  node: string | null;
  /** The guest type, from the scan or, failing that, from the database. */
  kind?: GuestKind;
  tags: readonly string[];
  pool?: string;
  versionId?: number | null;
  profile: TemplateProfile;
  standing?: Standing;
  lineage: Lineage;
  row?: PlanRow;
  /** The template's scan result, or undefined if the scan could not read the template. */
  observed?: ObservedTemplate & { details: TemplateDetails };
  /**
   * Whether the scan read an ordinary guest's configuration under this VMID, as during a rebuild. The template counts
   * as gone only a few seconds later, when Proxmox's list agrees.
   */
  isChanging?: boolean;
}

export type ObservedPlanTemplate = PlanTemplate & { observed: NonNullable<PlanTemplate['observed']> };

/**
 * Returns whether a replica has the same disk content as its source. The result is false if their generations are
 * known to differ, or if the source was turned into a regular guest or got a new disk after the copy was made.
 */
export function isSameBuild({ lineage, row }: PlanTemplate, source: PlanTemplate): boolean {
  if (lineage.baseCopy) return lineage.baseCopy.state === 'PRESENT';
  if (mayHaveChangedSinceCopy(source.row, row)) return false;
  const generation = source.observed?.details.generation ?? source.row?.generation ?? undefined;
  const { sourceGeneration } = lineage;
  return generation === undefined || sourceGeneration === undefined || generation === sourceGeneration;
}
