import { createStorageMap, type StorageMap } from '../../../guests/index.ts';
import type { ClusterFacts } from '../../../inventory/cluster-facts.ts';
import { resolveLineage, type Lineage } from '../../../inventory/lineage/lineage.ts';
import type { ObservedNode, ObservedTemplate, TemplateDetails } from '../../../inventory/observation.ts';
import { compareStrings } from '../../../lib/compare.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { PlanInput, PlanRow, RunningStep } from './types.ts';

/** What is planned with: the observation and the rows, joined and indexed. */
export interface ClusterModel {
  nodes: ObservedNode[];
  storages: StorageMap;
  /** Originals and class bases by vmid, sorted. */
  sources: PlanTemplate[];
  sameNames: SameNameIndex;
  /** Replicas by `source/node`, sorted by vmid. The source is undefined if its VMID was reused. */
  replicas: Map<string, PlanTemplate[]>;
  /** Steps under way by `source/node`. */
  running: Map<string, RunningStep>;
  gone: ReadonlySet<number>;
  /** What the cluster said of itself beyond its lists, where it was asked. */
  facts?: ClusterFacts;
}

/** What of a plan's input a world is made of. */
export type ClusterModelInput = Pick<PlanInput, 'observation' | 'rows' | 'running' | 'facts' | 'findFamily'>;

/** One (source, node) as a key. */
export function formatPlacementKey(sourceVmid: number | undefined, node: string | null): string {
  return `${sourceVmid}/${node}`;
}

export function buildClusterModel({
  observation,
  rows,
  running,
  facts,
  findFamily,
}: ClusterModelInput): ClusterModel {
  const gone = new Set(observation.gone);
  const alive = rows.filter(({ vmid, state }) => state !== 'MISSING' && !gone.has(vmid));
  const nodes = [...observation.nodes].sort((a, b) => compareStrings(a.name, b.name));
  const lineages = resolveLineage({
    templates: observation.templates,
    rows: deduplicateRows(alive),
    findFamily,
    nodes: nodes.map(({ name }) => name),
  });
  const items = joinTemplates(observation.templates, alive, lineages);
  const sources = items.filter(({ lineage }) => lineage.role !== 'replica');
  const replicas = items.filter(({ lineage }) => lineage.role === 'replica');
  return {
    nodes,
    storages: createStorageMap(observation.storages),
    sources,
    sameNames: indexSameNames(sources),
    replicas: Map.groupBy(replicas, ({ lineage, node }) =>
      formatPlacementKey(lineage.sourceReused ? undefined : lineage.sourceVmid, node),
    ),
    running: new Map(
      running
        .filter(isReplicaStep)
        .map((step) => [formatPlacementKey(step.sourceVmid, step.targetNode), step]),
    ),
    gone,
    facts,
  };
}

function isReplicaStep({ kind }: RunningStep): boolean {
  return kind === 'REPLICA';
}

/** Of several rows of one vmid (left by the predecessor) the one that knows a source speaks. */
function deduplicateRows(rows: readonly PlanRow[]): PlanRow[] {
  const chosen = new Map<number, PlanRow>();
  for (const row of [...rows].sort(byVmid)) {
    const other = chosen.get(row.vmid);
    if (!other || (other.sourceVmid === null && row.sourceVmid !== null)) chosen.set(row.vmid, row);
  }
  return [...chosen.values()];
}

function joinTemplates(
  templates: readonly ObservedTemplate[],
  rows: readonly PlanRow[],
  lineages: ReadonlyMap<number, Lineage>,
): PlanTemplate[] {
  const lineageOf = (vmid: number): Lineage => lineages.get(vmid) ?? { role: 'original', marked: false };
  const observed = new Set(templates.map(({ vmid }) => vmid));
  const chosen = deduplicateRows(rows);
  const known = new Map(chosen.map((row) => [row.vmid, row]));
  const items = templates.map((template): PlanTemplate => {
    const { vmid, kind, name, node, details, seen } = template;
    const lineage = lineageOf(vmid);
    const row = known.get(vmid);
    return {
      vmid,
      kind,
      name,
      node,
      lineage,
      row,
      seen: seen && details ? { ...template, details } : undefined,
    };
  });
  for (const row of chosen) {
    const { vmid, name, node } = row;
    if (!observed.has(vmid)) items.push({ vmid, name, node, row, lineage: lineageOf(vmid) });
  }
  return items.sort(byVmid);
}

function byVmid(a: { vmid: number }, b: { vmid: number }): number {
  return a.vmid - b.vmid;
}

/**
 * Originals of one kind that bear one name on different nodes: perhaps one template that was made by hand on each node.
 * Identity is never a name, so it takes a word of the policy to treat them as one. One whose node is off counts as well.
 */
export interface SameNameIndex {
  /** The others, by vmid; empty for a name that is there once. */
  others(source: PlanTemplate): readonly PlanTemplate[];
}

function indexSameNames(sources: readonly PlanTemplate[]): SameNameIndex {
  const originals = sources.filter(({ lineage, kind }) => lineage.role === 'original' && kind !== undefined);
  const groups = Map.groupBy(originals, ({ name, kind }) => `${kind} ${name}`);
  return {
    others: (source) => {
      const group = groups.get(`${source.kind} ${source.name}`) ?? [];
      return group.includes(source) ? group.filter((one) => one.node !== source.node) : [];
    },
  };
}

/** A template that is there, or was there and is merely not seen now. */
export interface PlanTemplate {
  vmid: number;
  name: string;
  node: string | null;
  /** Undefined where the cluster does not list it. */
  kind?: GuestKind;
  lineage: Lineage;
  /** What the store knows of it. */
  row?: PlanRow;
  /** Undefined when this scan did not see it: it is neither copied nor held for missing. */
  seen?: ObservedTemplate & { details: TemplateDetails };
}

/** A source that was seen. */
export type ObservedPlanTemplate = PlanTemplate & { seen: NonNullable<PlanTemplate['seen']> };
