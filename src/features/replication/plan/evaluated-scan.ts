/**
 * Takes a scan to the point where planning starts: scan → rows → evaluation. The rows are changed in memory, so this
 * also serves the plans whose scan is never recorded. It is pure.
 */
import { actsAsOriginal, getTemplateRole } from '../../../domain/template-role.ts';
import { legacyToken } from '../../../inventory/lineage/marker.ts';
import type {
  ClusterObservation,
  ObservedTemplate,
  TemplateDetails,
} from '../../../inventory/observation.ts';
import { previewRows } from '../../../inventory/record/preview.ts';
import type { ReconcileInput } from '../../../inventory/record/template-changes.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import {
  applyScan,
  chooseCopyNamePattern,
  createBlankState,
  evaluateCluster,
  isInScope,
  toPolicyRules,
  type ClusterEvaluation,
  type ClusterSnapshot,
  type ClusterState,
  type EvaluatedOriginal,
  type FailedAttempt,
  type NodePlacement,
  type PlacementScope,
  type ReplicationPolicy,
} from '../../placements/index.ts';

/** The row of an existing template, with what only the scan knows about it. */
export interface PlanTemplate extends TemplateRow {
  /** Undefined if the scan could not read the template, or a later scan has recorded another build. */
  readonly observed?: ObservedTemplate & { details: TemplateDetails };
}

export type ObservedPlanTemplate = PlanTemplate & { observed: NonNullable<PlanTemplate['observed']> };

/** A template that the evaluation places on nodes: an original, a link copy, or a base with a standing order. */
export interface PlanSource extends PlanTemplate {
  /** The cluster's policy, or the base's own. */
  readonly policy: ReplicationPolicy;
  readonly placements: readonly NodePlacement[];
  /** Its current and outdated copies, sorted by VMID. */
  readonly replicas: readonly PlanTemplate[];
}

export type PlanOriginal = PlanSource & EvaluatedOriginal;

/** What the database holds before the scan. */
export interface StoredCluster extends ClusterState {
  readonly records: Omit<ReconcileInput, 'observation' | 'policyRules'>;
}

export interface Scan {
  readonly observation: ClusterObservation;
  readonly policy: ReplicationPolicy;
  /** What someone has asked for. In ON_DEMAND mode, a copy requires that. */
  readonly request?: PlacementScope;
  /** See `previewRows`. */
  readonly isRecorded?: boolean;
}

export interface EvaluatedScan extends ClusterState, Pick<Scan, 'observation' | 'policy'> {
  readonly evaluation: ClusterEvaluation;
  /** All rows, including those of missing templates. */
  readonly rows: readonly TemplateRow[];
  /** The existing templates, sorted by VMID like the two other lists. */
  readonly templates: readonly PlanTemplate[];
  /** The originals and link copies. */
  readonly originals: readonly PlanOriginal[];
  readonly bases: readonly PlanSource[];
}

/** Evaluates a cluster as it is after a scan. The blockers of the requested copies are left out, for a plan to find again. */
export function evaluateScan(
  { observation, policy, request, isRecorded }: Scan,
  stored: StoredCluster,
): EvaluatedScan {
  const rows = previewRows({
    ...stored.records,
    observation,
    isRecorded,
    policyRules: toPolicyRules(policy),
  });
  const vmids = new Map<number | null, number>(rows.map(({ id, vmid }) => [id, vmid]));
  const blockers = stored.snapshot.blockers.filter(
    ({ subject, templateId, node }) =>
      subject !== 'replicas' || !isInScope(request, { vmid: vmids.get(templateId) ?? 0, node: node ?? '' }),
  );
  const snapshot = { ...applyScan(stored.snapshot, observation, rows), policy, request, blockers };
  const templates = addObservations(rows, observation);
  const scan = { observation, policy, rows, templates, snapshot, catalog: stored.catalog };
  return { ...scan, ...evaluate(scan) };
}

/** Evaluates the scan of a cluster of which no database knows. */
export function evaluateFirstScan(scan: Scan): EvaluatedScan {
  const { clusterId } = scan.observation;
  const records = { rows: [], host: '', classes: [], clusterIds: new Set([clusterId]) };
  return evaluateScan(scan, { ...createBlankState(clusterId), records });
}

/** Evaluates the same rows for another request, or with other blockers. */
export function reevaluate<Input extends EvaluatedScan>(
  scan: Input,
  changes: Partial<Pick<ClusterSnapshot, 'request' | 'blockers'>>,
): Input {
  const changed = { ...scan, snapshot: { ...scan.snapshot, ...changes } };
  return { ...changed, ...evaluate(changed) };
}

type Evaluated = Pick<EvaluatedScan, 'evaluation' | 'originals' | 'bases'>;

function evaluate({
  snapshot,
  catalog,
  policy,
  rows,
  templates,
}: Omit<EvaluatedScan, keyof Evaluated>): Evaluated {
  const evaluation = evaluateCluster(snapshot, catalog);
  const byId = new Map(templates.map((template) => [template.id, template]));
  const replicas = Map.groupBy(templates.filter(isFollowingReplica), ({ sourceVmid }) => sourceVmid);
  const originals = evaluation.originals.filter(actsAsOriginal).flatMap((original) => {
    const template = byId.get(original.id);
    return template ? { ...template, ...original, policy, replicas: replicas.get(original.vmid) ?? [] } : [];
  });
  const takenNames = new Set([
    ...rows.flatMap((row) => (getTemplateRole(row) === 'class-base' ? [] : row.name)),
    ...evaluation.reservedNames,
  ]);
  const bases = evaluation.bases.flatMap(({ id, vmid, name, node, placements, copies, policy: own }) => {
    const template = byId.get(id);
    if (!template) return [];
    const namePattern = chooseCopyNamePattern({ vmid, name, node: node ?? '' }, takenNames);
    const replicas = copies.flatMap((copy) => byId.get(copy.id) ?? []);
    return { ...template, placements, replicas, policy: { ...own, namePattern } };
  });
  return { evaluation, originals, bases };
}

function addObservations(rows: readonly TemplateRow[], { templates }: ClusterObservation): PlanTemplate[] {
  const read = new Map(
    templates.flatMap(({ details, ...template }) =>
      template.isRead && details ? [[template.vmid, { ...template, details }] as const] : [],
    ),
  );
  const findObserved = ({ vmid, generation }: TemplateRow) => {
    const found = read.get(vmid);
    return generation === null || generation === found?.details.generation ? found : undefined;
  };
  return rows
    .filter(({ state }) => state !== 'MISSING')
    .map((row) => ({ ...row, observed: findObserved(row) }))
    .sort((a, b) => a.vmid - b.vmid || a.id - b.id);
}

/** An orphan is unrelated to a template that has taken its source's VMID. */
export function isFollowingReplica(row: TemplateRow): boolean {
  return getTemplateRole(row) === 'replica' && row.state !== 'ORPHANED';
}

export function isObserved<Item extends PlanTemplate>(item: Item): item is Item & ObservedPlanTemplate {
  return item.observed !== undefined;
}

/** Returns whether a copy's notes prove that Template Hub made it. Those of an imported copy do not. */
export function isOwnCopy({ observed }: PlanTemplate): boolean {
  const { kind, token } = observed?.details.marker ?? {};
  return (kind === 'replica' || kind === 'class-base' || kind === 'link-copy') && token !== legacyToken;
}

/** Returns whether a template came over a link, even from a cluster that the database does not know. */
export function isTransferred(template: PlanTemplate): boolean {
  return getTemplateRole(template) === 'link-copy' || template.observed?.details.marker?.kind === 'link-copy';
}

/** Returns the ID of the class whose standing order makes a template a source. */
export function findOrderingClass(source: PlanSource): number | undefined {
  return getTemplateRole(source) === 'class-base' ? (source.classId ?? undefined) : undefined;
}

/** Lists the copies, updates and transfers whose last attempt has failed. */
export function listFailures({ originals, bases }: ClusterEvaluation): FailedAttempt[] {
  return [...originals, ...bases].flatMap(({ failures }) => failures);
}
