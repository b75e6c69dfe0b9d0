import { sanitizeLegacyName } from '../../../inventory/lineage/legacy.ts';
import type { ReplicaCandidate } from '../report.ts';

/** What recognising needs of a template. */
export interface LegacyTemplate {
  readonly legacyId?: number;
  readonly name: string;
  readonly vmid: number;
  readonly clusterIp: string | null;
  readonly node: string | null;
  readonly isReplica?: boolean;
  readonly isClassTemplate?: boolean;
  readonly sourceVmid?: number | null;
}

/** The predecessor's name for a copy on a node: `<name>-replica-<node>`, sanitised and cut to 63 characters. */
export function formatLegacyReplicaName(name: string, node: string): string {
  return sanitizeLegacyName(`${name}-replica-${node}`);
}

/**
 * Finds the copies that the predecessor made and lost track of: rows with a copy's name that do not lead to an
 * original, and copies of copies. Rows that name their original properly are no candidates, and class templates never.
 */
export function findReplicaCandidates(templates: readonly LegacyTemplate[]): ReplicaCandidate[] {
  const clusters = Map.groupBy(templates, (template) => template.clusterIp);
  return [...clusters.values()].flatMap((cluster) => {
    const sourceOf = createSourceFinder(cluster);
    return cluster.flatMap((template) => {
      if (template.isClassTemplate || isTrackedReplica(template, cluster)) return [];
      const chain = followChain(template, sourceOf);
      return chain.length > 1 ? [describeCandidate(template, chain)] : [];
    });
  });
}

type CopySource = LegacyTemplate | string | undefined;

/** What a template is a copy of: a row of its cluster, or only a name where that row is gone. */
function createSourceFinder(cluster: readonly LegacyTemplate[]): (template: LegacyTemplate) => CopySource {
  const nodes = new Set(cluster.map((template) => template.node).filter((node) => node !== null));
  const byCopyName = new Map<string, LegacyTemplate>();
  for (const template of cluster.toReversed()) {
    for (const node of nodes) byCopyName.set(formatLegacyReplicaName(template.name, node), template);
  }
  return (template) => {
    const source = byCopyName.get(template.name);
    if (source && source !== template) return source;
    return /^(.+)-replica-[a-z0-9-]+$/.exec(template.name)?.[1];
  };
}

function followChain(
  template: LegacyTemplate,
  sourceOf: (template: LegacyTemplate) => CopySource,
): (LegacyTemplate | string)[] {
  const chain: (LegacyTemplate | string)[] = [template];
  let link = sourceOf(template);
  while (typeof link === 'object' && !chain.includes(link)) {
    chain.push(link);
    link = sourceOf(link);
  }
  if (typeof link === 'string') chain.push(link);
  return chain;
}

/** A replica whose source is an original of its cluster. */
function isTrackedReplica(template: LegacyTemplate, cluster: readonly LegacyTemplate[]): boolean {
  if (!template.isReplica || template.sourceVmid === null || template.sourceVmid === undefined) return false;
  return cluster.some(
    (other) => other.vmid === template.sourceVmid && !other.isReplica && !hasReplicaName(other),
  );
}

function hasReplicaName(template: LegacyTemplate): boolean {
  return /-replica-[a-z0-9-]+$/.test(template.name);
}

function describeCandidate(
  template: LegacyTemplate,
  chain: readonly (LegacyTemplate | string)[],
): ReplicaCandidate {
  const last = chain.at(-1);
  return {
    id: template.legacyId,
    clusterIp: template.clusterIp,
    vmid: template.vmid,
    node: template.node,
    name: template.name,
    chain: chain.map((link) => (typeof link === 'string' ? link : link.name)),
    originalVmid: typeof last === 'object' ? last.vmid : undefined,
  };
}
