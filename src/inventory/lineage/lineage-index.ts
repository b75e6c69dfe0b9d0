/** The facts from which `lineage.ts` and `orphans.ts` work out where each template came from. */
import type { TrustRule } from '../../domain/trust.ts';
import type { LinkedOriginals, ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import type { RemoteOrigin } from './marker.ts';
import type { AgeColumns, FamilyLookup, TemplateIdentity } from './successors.ts';

/** The lineage columns of a `Template` row. */
export type LineageRow = Pick<TemplateRow, 'vmid' | 'name' | 'isReplica' | 'isClassTemplate' | 'classId'> &
  Pick<TemplateRow, 'sourceVmid' | 'sourceGeneration' | 'copiedAt'> &
  Partial<Pick<TemplateRow, 'sourceClusterId' | 'state' | 'buildId' | 'tags' | 'pool' | 'integrity'>> &
  AgeColumns;

/** A template's role and its relationship to its source. */
export interface Lineage {
  /**
   * The template's role. Replicas of a class base belong to that base, not to the original from which the
   * base was cloned.
   */
  role: 'original' | 'replica' | 'class-base';
  /** VMID of the original or class base that this template was ultimately copied from, or of a rebuild of it. */
  sourceVmid?: number;
  /** The generation hash that the source template had when it was copied, if known. */
  sourceGeneration?: string;
  /**
   * Set for a class's templates, even if the database no longer has the class. Do not look up the class by this ID
   * alone, because a new database can reuse it. Use `classKey` or the template's row.
   */
  classId?: number;
  classKey?: string;
  /** Whether the guest has a lineage marker that was written for it rather than inherited by cloning. */
  marked: boolean;
  /** Whether the marker was added to an existing guest that Template Hub did not create. */
  registered?: boolean;
  /**
   * The template's source, if it was transferred from another cluster. A transferred template acts as an
   * original in this cluster.
   */
  origin?: RemoteOrigin;
  /** Whether a newer transferred copy exists. If so, this copy is treated as a replica of the newer copy. */
  renewed?: boolean;
  /** Whether `sourceVmid` belongs to an unrelated template. This makes a copy an orphan, unless it is published. */
  sourceReused?: boolean;
}

export type LineageTemplate = Pick<ObservedTemplate, 'vmid' | 'name' | 'details'> &
  Partial<Pick<ObservedTemplate, 'kind' | 'node' | 'tags' | 'pool' | 'proof'>>;

/** What lineage needs to know about the replication policy. */
export interface PolicyRules {
  /** Returns whether the policy replicates an original, at least on request. */
  isSelected(original: TemplateIdentity): boolean;
  /** Returns the name that the policy gives to an original's replica on a node. */
  nameReplica(original: Pick<TemplateIdentity, 'vmid' | 'name'>, node: string): string;
}

/** The input of `resolveLineage`, indexed by VMID. */
export interface LineageIndex {
  templates: ReadonlyMap<number, LineageTemplate>;
  rows: ReadonlyMap<number, LineageRow>;
  lineages: ReadonlyMap<number, Lineage>;
  findFamily: FamilyLookup | undefined;
  trust: TrustRule | undefined;
  originals: LinkedOriginals | undefined;
  policyRules: PolicyRules;
  /** The VMIDs that are known to have no template any more. */
  gone: ReadonlySet<number>;
}

/** Describes a template from the scan or, failing that, from its row. */
export function identify(vmid: number, { templates, rows }: LineageIndex): TemplateIdentity {
  const template = templates.get(vmid);
  if (template === undefined) return identifyRow(rows.get(vmid) ?? { vmid, name: '' });
  return { vmid, name: template.name, tags: template.tags ?? [], pool: template.pool };
}

export function identifyRow({
  vmid,
  name,
  tags,
  pool,
}: Pick<LineageRow, 'vmid' | 'name' | 'tags' | 'pool'>): TemplateIdentity {
  return { vmid, name, tags: tags ? tags.split(';') : [], pool: pool ?? undefined };
}
