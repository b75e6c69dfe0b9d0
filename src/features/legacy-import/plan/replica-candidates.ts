import { sanitizeLegacyName } from '../../../inventory/lineage/legacy.ts';
import type { ReplicaCandidate } from '../report.ts';

/** The template fields needed to recognize a legacy replica. */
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

/** Formats a legacy replica name: `<name>-replica-<node>`, sanitized and truncated to 63 characters. */
export function formatLegacyReplicaName(name: string, node: string): string {
  return sanitizeLegacyName(`${name}-replica-${node}`);
}

/**
 * Finds replicas that the legacy application lost track of. These are templates that are named like a replica
 * but reference no original, or that were copied from another replica. Class templates are ignored.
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

/**
 * Returns a function that infers a template's source from its name. The result is the source row, or only its
 * name if the row is gone.
 */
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

/** Returns whether a replica references an original in its cluster. */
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
