/**
 * Stores the blockers that cannot be derived from the database, such as missing space, privileges or host
 * resources. The planner finds them by querying Proxmox. Storing them lets the status report them without a Proxmox
 * request.
 */
import { isDeepStrictEqual } from 'node:util';
import type { PlanBlocker, Template } from '../../../prisma/types.ts';
import { isCode, parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { formatCause, parseCause, type Reason } from '../../domain/reason.ts';
import { digest } from '../../lib/digest.ts';
import { parseJson } from '../../lib/json.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import { defaultPolicy, storedPolicySchema, type ReplicationPolicy } from './policy/policy.ts';

/** Something that keeps a copy, removal or transfer from being made, or a warning about it. */
export interface FoundBlocker extends Reason {
  /** `replicas` for a copy to `node`, `link` for a transfer to `linkTo`, and `plan` for a removal or a warning. */
  readonly subject: PlanBlocker['subject'];
  readonly kind: PlanBlocker['kind'];
  /** The template concerned. Undefined if the blocker concerns a whole link. */
  readonly vmid?: number;
  readonly node?: string;
  readonly linkTo?: string;
}

export type BlockerRow = Omit<PlanBlocker, 'id' | 'clusterId'>;

export interface Blocker extends FoundBlocker {
  readonly templateId: number | null;
}

/**
 * Returns whether a copy or transfer only waits for the task that locks its source. No run can start it yet, but it
 * needs nobody's help, so it counts as planned unless something else is known to be in its way.
 */
export function waitsForTask({ cause }: Pick<Reason, 'cause'>): boolean {
  return cause?.type === 'task';
}

export const blockerInputColumns = {
  id: true,
  vmid: true,
  node: true,
  generation: true,
  diskBytes: true,
  storageNames: true,
} as const;

type HashedTemplate = Pick<Template, keyof typeof blockerInputColumns>;
type AssessedTemplate = HashedTemplate & Pick<Template, 'integrity'>;

/**
 * Hashes the template's node, disks and storages, and the policy, for a blocker's `basis` column. The hash
 * ignores `paused`, because a pause does not affect whether a copy is possible. Changes to anything else, such as
 * free space, are picked up when the next scan refreshes the blockers.
 */
export function hashBlockerInputs(template: HashedTemplate, policy: ReplicationPolicy): string {
  const { node, generation, diskBytes, storageNames } = template;
  return digest([node, generation, String(diskBytes), storageNames, { ...policy, paused: false }]);
}

/**
 * Lists the stored blockers that still apply. A blocker is stale, and is omitted, if its template is gone, or if
 * the template or the policy has changed since the blocker was stored (see `hashBlockerInputs`). So is one that
 * waits for the repair of a template that has been repaired, as a link copy is by a run of another cluster.
 */
export function listCurrentBlockers(
  stored: readonly BlockerRow[],
  templates: readonly AssessedTemplate[],
  policy: ReplicationPolicy,
): Blocker[] {
  const byId = new Map<number | null, AssessedTemplate>(
    stored.length > 0 ? templates.map((row) => [row.id, row]) : [],
  );
  return stored.flatMap(({ templateId, subject, kind, code, message, cause, node, linkTo, basis }) => {
    const template = byId.get(templateId);
    if (templateId !== null && !template) return [];
    if (template && basis !== null && basis !== hashBlockerInputs(template, policy)) return [];
    if (isCode(code, 'SOURCE_NOT_VERIFIED') && template?.integrity === 'VERIFIED') return [];
    const location = {
      templateId,
      vmid: template?.vmid,
      node: node ?? undefined,
      linkTo: linkTo ?? undefined,
    };
    return { ...location, subject, kind, code: parseProblemCode(code), message, cause: parseCause(cause) };
  });
}

/** Returns the first valid policy of these: the one stored through the API, the clusters file's, and the default. */
export function choosePolicy(cluster: { policy: { policy: string } | null; filePolicy: string | null }) {
  const parse = (json?: string | null) =>
    json ? storedPolicySchema.safeParse(parseJson(json)).data : undefined;
  return parse(cluster.policy?.policy) ?? parse(cluster.filePolicy) ?? defaultPolicy;
}

/**
 * Stores the blockers that a plan has found. Writes only the rows that changed.
 *
 * @param wasPlanned - Selects the stored blockers that the plan has checked again, and therefore replaces.
 */
export async function savePlanBlockers(
  database: Pick<Database, 'cluster' | 'template' | 'planBlocker'>,
  clusterId: string,
  found: readonly FoundBlocker[],
  wasPlanned: (blocker: Pick<FoundBlocker, 'subject' | 'vmid' | 'node' | 'linkTo'>) => boolean,
): Promise<void> {
  const stored = await database.planBlocker.findMany({
    where: { clusterId },
    include: { template: { select: { vmid: true } } },
  });
  const known = stored.map(({ id: _id, clusterId: _clusterId, template: _template, ...row }) => row);
  const current = (await toRows(database, clusterId, found)).map((row) => chooseBlocker(row, known));
  const rows = new Map(current.map((row) => [formatBlockerKey(row), row]));
  const obsolete = stored.filter(({ template, ...row }) => {
    const next = rows.get(formatBlockerKey(row));
    if (isDeepStrictEqual({ ...next, id: row.id, clusterId }, row))
      return !rows.delete(formatBlockerKey(row));
    const { subject, node, linkTo } = row;
    return (
      next ??
      wasPlanned({ subject, vmid: template?.vmid, node: node ?? undefined, linkTo: linkTo ?? undefined })
    );
  });
  for (const batch of chunk(obsolete))
    await database.planBlocker.deleteMany({ where: { id: { in: batch.map(({ id }) => id) } } });
  const added = [...rows.values()].map((row) => ({ ...row, clusterId }));
  for (const data of chunk(added)) await database.planBlocker.createMany({ data });
}

/** The blockers that a plan has ruled out by the time that it looks at the lock of a copy's source. */
const checkedBeforeLock: readonly ProblemCode[] = [
  'NODE_IN_MAINTENANCE',
  'NODE_NOT_LISTED',
  'SOURCE_UNAVAILABLE',
  'SOURCE_NOT_VERIFIED',
];

/**
 * Returns the blocker to store for some work. A plan looks no further than a lock, so it cannot determine whether what has
 * blocked the work so far, such as missing space or a stale lock, is gone. That blocker stays until the task has ended.
 */
export function chooseBlocker(found: BlockerRow, known: readonly BlockerRow[]): BlockerRow {
  const isTask = ({ cause }: BlockerRow) => waitsForTask({ cause: parseCause(cause) });
  if (!isTask(found)) return found;
  const identify = (row: BlockerRow) => `${formatBlockerKey({ ...row, code: '' })} ${row.basis}`;
  const mayRemain = (row: BlockerRow) =>
    row.kind === 'BLOCKED' && !isTask(row) && !checkedBeforeLock.includes(parseProblemCode(row.code));
  return known.find((row) => identify(row) === identify(found) && mayRemain(row)) ?? found;
}

function formatBlockerKey({ subject, templateId, node, linkTo, code }: BlockerRow): string {
  return [subject, templateId, node, linkTo, subject === 'replicas' ? '' : code].join(' ');
}

async function toRows(
  database: Pick<Database, 'cluster' | 'template'>,
  clusterId: string,
  found: readonly FoundBlocker[],
): Promise<BlockerRow[]> {
  if (found.length === 0) return [];
  const { templates, ...cluster } = await database.cluster.findUniqueOrThrow({
    where: { id: clusterId },
    select: {
      policy: true,
      filePolicy: true,
      templates: { where: { state: { not: 'MISSING' } }, select: blockerInputColumns },
    },
  });
  const policy = choosePolicy(cluster);
  const byVmid = new Map<number | undefined, HashedTemplate>(templates.map((row) => [row.vmid, row]));
  return found.flatMap((blocker) => {
    const template = byVmid.get(blocker.vmid);
    return blocker.vmid !== undefined && !template ? [] : toBlockerRow(blocker, template, policy);
  });
}

export function toBlockerRow(
  { subject, kind, code, message, cause, node, linkTo }: FoundBlocker,
  template: HashedTemplate | undefined,
  policy: ReplicationPolicy,
): BlockerRow {
  const basis = template ? hashBlockerInputs(template, policy) : null;
  const location = { templateId: template?.id ?? null, node: node ?? null, linkTo: linkTo ?? null };
  return { ...location, subject, kind, code, message, cause: formatCause(cause), basis };
}
