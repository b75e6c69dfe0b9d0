import type { AppliedTags, Template } from '../../../prisma/types.ts';
import { isCode } from '../../domain/problem-codes.ts';
import { actsAsOriginal, getTemplateRole, roleColumns } from '../../domain/template-role.ts';
import { hasUnknownOrigin, hasYieldedName } from '../../inventory/assigned-name.ts';
import {
  computeRevocationTags,
  getBuildKey,
  isRevocationTag,
  readRevokedBuilds,
  type RevocationTimes,
} from '../../inventory/revocations.ts';
import { finalPhases } from '../../jobs/index.ts';
import { isWaitingUntil } from '../../lib/clock.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Database } from '../../store/database.ts';
import {
  channelTagPrefix,
  normalizeTag,
  isAliasName,
  toProxmoxName,
  type ClusterEvaluation,
  type DesiredName,
  type ReplicaTags,
} from '../placements/index.ts';
import {
  computeDesiredTags,
  freezeChannelTags,
  isSameTags,
  mergeTags,
  withdrawTags,
  without,
  type ChannelTags,
  type DesiredTags,
  type TagFacts,
  type TaggedGuest,
} from './plan/tags.ts';

/** Returns the tags of a version's family, if the family has channel tags, aliases, a source or revocations. */
export type FamilyTagLookup = (versionId: number) => FamilyTags | undefined;

/** A cluster whose template names and tags are managed. */
export interface ManagedCluster {
  readonly evaluation: ClusterEvaluation;
  readonly findFamily: FamilyTagLookup;
}

export interface SyncPlan {
  readonly guest: SyncState;
  readonly facts: Omit<TagFacts, 'current'>;
  readonly wanted: DesiredTags;
  readonly name: DesiredName;
  /** The desired tag count minus the tag count in the last scan. Undefined if the name and tags are in sync. */
  readonly tagCountChange: number | undefined;
}

/** A template whose name or tags differ from the desired ones. */
export interface DriftedGuest extends SyncPlan {
  /** Whether the template's node is online. */
  readonly isReachable: boolean;
}

/** The pending name and tag updates of a cluster. */
export interface Drift {
  /** VMIDs of deleted guests whose applied tags are still recorded in the database. */
  readonly gone: readonly number[];
  /** Templates whose tags are correct in Proxmox but out of date in the database. */
  readonly unrecorded: readonly SyncPlan[];
  /** Templates whose name or tags must be updated. Revoked ones come first, then those that gain tags. */
  readonly drifted: readonly DriftedGuest[];
  readonly newUsedAliases: ClusterEvaluation['newUsedAliases'];
  /** Whether a template is out of sync but must wait for a step, its node or a retry. */
  readonly isWaiting: boolean;
}

type SyncTables = Pick<Database, 'template' | 'appliedTags' | 'replicationStep' | 'node' | 'revokedBuild'>;

/** Computes the name and the tags that each template of a cluster should have. */
export async function planNamesAndTags(
  database: SyncTables,
  { evaluation, findFamily }: ManagedCluster,
): Promise<{ plans: SyncPlan[]; gone: Drift['gone'] }> {
  const { gone, guests } = await readSyncState(database, evaluation.id, findFamily);
  return { plans: planGuests(guests, evaluation), gone };
}

export function planGuests(
  guests: readonly SyncState[],
  { policy, names, unconfirmed }: ClusterEvaluation,
): SyncPlan[] {
  return guests.map((guest) => {
    const { id, name: regular, assignedName: assigned } = guest.row;
    const name = names.get(id) ?? { regular, assigned, role: assigned === null ? 'regular' : 'kept' };
    // A replica that lost its original has no family, but its tag may be the last trace of a promotion.
    const frozen = unconfirmed.flatMap(({ family, channel }) =>
      family.hasChannelTags && family.name === (guest.familyTags?.family ?? family.name) ? channel : [],
    );
    const channels = freezeChannelTags(
      guest,
      frozen,
      name.role !== 'withdrawn' && !guest.familyTags?.isRevoked,
    );
    return planTemplate({ ...guest, channels }, policy.tags, name);
  });
}

/** Returns the pending name and tag updates of a cluster. `now` is in epoch milliseconds. */
export async function findDrift(database: SyncTables, cluster: ManagedCluster, now: number): Promise<Drift> {
  const { id: clusterId, newUsedAliases, isReplicating } = cluster.evaluation;
  const { plans, gone } = await planNamesAndTags(database, cluster);
  // A rename that a run postpones has not succeeded, so its failure stays on record.
  const isStillFailing = ({ name, guest }: SyncPlan) =>
    isReplicating && name.role === 'kept' && Boolean(guest.record?.errorCode);
  const unrecorded = plans.filter(
    (plan) =>
      plan.tagCountChange === undefined &&
      !isRecorded(plan) &&
      !hasUnknownAlias(plan) &&
      !isStillFailing(plan),
  );
  const others = plans.filter(({ tagCountChange }) => tagCountChange !== undefined);
  const drifted = others.length > 0 ? await selectActionable(database, clusterId, { others, now }) : [];
  return { gone, unrecorded, drifted, newUsedAliases, isWaiting: others.length > drifted.length };
}

/** Returns whether anything can be updated now. */
export function hasWork({ gone, unrecorded, drifted, newUsedAliases }: Drift): boolean {
  return gone.length + unrecorded.length + drifted.length > 0 || newUsedAliases !== undefined;
}

function planTemplate(guest: SyncState, policy: ReplicaTags | undefined, name: DesiredName): SyncPlan {
  const { tags, row } = guest;
  const desired = computeDesiredTags(guest, policy);
  // A previous image has no original to compare with, so any of its tags may be one that tools select.
  const originalTags = row.state === 'PREVIOUS' ? tags : guest.originalTags;
  const { facts, wanted } =
    name.role === 'withdrawn' ? withdrawTags({ ...guest, originalTags }, desired) : desired;
  const next = mergeTags({ ...facts, current: tags });
  const tagCountChange = isNamed(row, name) && isSameTags(next, tags) ? undefined : next.length - tags.length;
  return { guest, facts, wanted, name, tagCountChange };
}

/** Returns whether a template is recorded with its desired regular and assigned names. */
export function isNamed(row: Pick<Template, 'name' | 'assignedName'>, name: DesiredName): boolean {
  return name.regular === row.name && name.assigned === row.assignedName;
}

/** Selects the templates to update now, skipping those that are busy or waiting for a retry. */
async function selectActionable(
  database: SyncTables,
  clusterId: string,
  { others, now }: { others: readonly SyncPlan[]; now: number },
): Promise<DriftedGuest[]> {
  const busy = await findBusyVmids(database, clusterId);
  const nodes = await database.node.findMany({ where: { clusterId, state: 'ONLINE' } });
  const online = new Set(nodes.map(({ name }) => name));
  const rank = ({ guest }: SyncPlan) => Number(guest.familyTags?.isRevoked === true);
  return others
    .map((plan) => ({ ...plan, isReachable: online.has(plan.guest.row.node) }))
    .filter((plan) => !busy.has(plan.guest.row.vmid) && !isWaiting(plan, now))
    .sort((a, b) => rank(b) - rank(a) || (b.tagCountChange ?? 0) - (a.tagCountChange ?? 0));
}

/** The delays between attempts to update a template's name and tags. */
export const syncBackoff = { firstMs: 60_000, maxMs: 3_600_000 };

/**
 * Returns whether a failed update must wait for its node to come online or for its retry time. The retry time of
 * refused tags delays no other change.
 */
function isWaiting(
  { guest: { record, row, tags }, facts, name, isReachable }: DriftedGuest,
  now: number,
): boolean {
  if (!isReachable) return isCode(record?.errorCode, 'NODE_OFFLINE');
  const refused = splitNames(record?.refusedTags ?? '');
  const next = mergeTags({ ...facts, current: tags });
  const hasOtherChange = !isNamed(row, name) || !isSameTags(without(next, refused), without(tags, refused));
  if (refused.length > 0 && hasOtherChange) return false;
  return isWaitingUntil(record?.retryAt, now, syncBackoff.maxMs);
}

const maxNameDelayMs = 10 * 60_000;

/**
 * Returns whether clones have delayed a rename for long enough to warn. That applies only if tools still select the
 * template by a name that it must give up: the regular name of a withdrawn copy, or an alias.
 */
export function isRenameOverdue(
  { vmid, assignedName }: Pick<Template, 'vmid' | 'assignedName'>,
  wanted: DesiredName,
  delayMs: number,
): boolean {
  if (delayMs < maxNameDelayMs) return false;
  if (assignedName === null) return wanted.role === 'withdrawn';
  return isAliasName(assignedName, vmid) && assignedName !== toProxmoxName(wanted);
}

/**
 * Returns whether a template has an alias that the database has no record of, as after a database loss. No
 * `AppliedTags` row may be written for it, because a recorded alias without a channel is removed (see
 * `decideLastHolderTiming`).
 */
export function hasUnknownAlias({ guest: { record }, name }: SyncPlan): boolean {
  return name.role === 'kept' && name.assigned !== null && record === undefined;
}

/** Returns whether the database records the desired tags as applied without an error. */
function isRecorded({ guest: { last, record }, wanted, name }: SyncPlan): boolean {
  const { byPolicy, channels } = last ?? { byPolicy: null, channels: [] };
  return (
    (name.role !== 'alias' || record !== undefined) &&
    (byPolicy === null) === (wanted.byPolicy === null) &&
    isSameTags(byPolicy ?? [], wanted.byPolicy ?? []) &&
    isSameTags(channels, wanted.channels) &&
    (record?.errorCode ?? null) === null
  );
}

/** Returns the VMIDs of the guests that are locked because a step is creating, removing or cloning them. */
async function findBusyVmids(
  database: Pick<Database, 'replicationStep'>,
  clusterId: string,
): Promise<ReadonlySet<number | null>> {
  const steps = await database.replicationStep.findMany({
    where: { clusterId, phase: { notIn: [...finalPhases, 'PLANNED'] } },
    select: { vmid: true, phase: true, cloneSourceVmid: true, sourceVmid: true },
  });
  return new Set(
    steps.flatMap((step) => [
      step.vmid,
      step.phase === 'CLONING' ? (step.cloneSourceVmid ?? step.sourceVmid) : null,
    ]),
  );
}

export interface FamilyTags extends ChannelTags {
  readonly family: string;
  readonly isRevoked?: boolean;
}

const columns = {
  id: true,
  vmid: true,
  name: true,
  assignedName: true,
  node: true,
  kind: true,
  state: true,
  generation: true,
  machineId: true,
  builtAt: true,
  buildId: true,
  integrity: true,
  integrityCode: true,
  tags: true,
  ...roleColumns,
  classId: true,
  sourceVmid: true,
  sourceGeneration: true,
  versionId: true,
} as const;
type Row = Pick<Template, keyof typeof columns>;

export interface SyncState extends TaggedGuest {
  readonly row: Row & { readonly node: string; readonly generation: string };
  /** The database record of the tags last applied to this template, if any. */
  readonly record: AppliedTags | undefined;
  readonly original: Row | undefined;
  /** The template's family, if that family has channel tags, aliases or revocations. */
  readonly familyTags: FamilyTags | undefined;
}

/**
 * Reads the tag state of a cluster's existing templates. Replicas and class bases count as members of their
 * original's family, because Proxmox copies tags when cloning.
 */
export async function readSyncState(
  database: Pick<Database, 'template' | 'appliedTags' | 'revokedBuild'>,
  clusterId: string,
  findFamily: FamilyTagLookup,
): Promise<{ guests: SyncState[]; gone: Drift['gone'] }> {
  const where = { clusterId };
  const rows = await database.template.findMany({ where, select: columns, orderBy: { id: 'asc' } });
  const records = await database.appliedTags.findMany({ where });
  return computeSyncState({ rows, records, revocations: await readRevokedBuilds(database) }, findFamily);
}

/** What the database holds about the names and tags of one cluster. `rows` includes the missing templates. */
export interface SyncRecords {
  readonly rows: readonly Row[];
  readonly records: readonly AppliedTags[];
  readonly revocations: ReadonlyMap<string, RevocationTimes>;
}

export function computeSyncState(
  { rows, records, revocations }: SyncRecords,
  findFamily: FamilyTagLookup,
): { guests: SyncState[]; gone: Drift['gone'] } {
  const recordsByKey = new Map(records.map((record) => [`${record.vmid} ${record.generation}`, record]));
  const findRecord = ({ vmid, generation }: Row) => recordsByKey.get(`${vmid} ${generation}`);
  // If two rows share a VMID, prefer the template that still exists.
  const existingLast = rows.toSorted((a, b) => Number(exists(a)) - Number(exists(b)));
  const byVmid = new Map(existingLast.map((row) => [row.vmid, row]));
  const membersByCtime = Map.groupBy(
    rows.filter(({ versionId }) => versionId !== null),
    ({ builtAt }) => builtAt?.getTime(),
  );
  // A template that was built from a member's clone inherits the member's creation time and channel tags. Other
  // channel tags may be the user's own, or the only record of a family that the database has lost.
  const listInherited = ({ builtAt }: Row) =>
    (membersByCtime.get(builtAt?.getTime()) ?? []).flatMap(
      ({ versionId }) => findFamily(versionId ?? 0)?.own ?? [],
    );
  const guests = rows.flatMap((row): SyncState[] => {
    const { node, generation } = row;
    if (!exists(row) || node === null || generation === null || hasUnknownOrigin(row)) return [];
    const original = findOriginal(row, byVmid);
    const family = original?.versionId ? findFamily(original.versionId) : undefined;
    const record = findRecord(row);
    return [
      {
        row: { ...row, node, generation },
        record,
        original,
        familyTags: family,
        tags: splitNames(row.tags),
        last: record && {
          byPolicy: record.wanted === null ? null : splitNames(record.wanted),
          channels: splitNames(record.channels),
        },
        originalTags:
          original && isCopyOf(row, original)
            ? without(listInheritableTags(row, original), [
                ...(family?.own ?? []),
                ...splitNames(findRecord(original)?.channels ?? ''),
              ])
            : undefined,
        channels: computeFamilyTags(row, original, family, { listInherited, revocations }),
      },
    ];
  });
  const matched = new Set(guests.map(({ record }) => record));
  return { guests, gone: records.filter((record) => !matched.has(record)).map(({ vmid }) => vmid) };
}

function listInheritableTags(replica: Row, original: Row): string[] {
  return hasYieldedName(replica.name, original.name)
    ? []
    : splitNames(original.tags).filter((tag) => !isRevocationTag(tag));
}

/** Computes the channel tags and the revocation tag of a template. */
function computeFamilyTags(
  row: Row,
  original: Row | undefined,
  family: FamilyTags | undefined,
  {
    listInherited,
    revocations,
  }: { listInherited: (row: Row) => string[]; revocations: ReadonlyMap<string, RevocationTimes> },
): TaggedGuest['channels'] {
  const guest = { ...row, tags: splitNames(row.tags) };
  if (row.integrityCode === 'RESTORED')
    return { wanted: [], own: guest.tags.filter((tag) => normalizeTag(tag).startsWith(channelTagPrefix)) };
  const revocation = computeRevocationTags(
    guest,
    getTemplateRole(row) === 'class-base' ? undefined : revocations.get(getBuildKey(row)),
  );
  if (!original?.versionId || !family) {
    const { wanted, own } = revocation;
    return {
      wanted,
      own: original?.versionId === null ? [...new Set([...own, ...listInherited(row)])] : own,
    };
  }
  const isCurrent = row === original || (isCopyOf(row, original) && row.state === 'PRESENT');
  const channels = isCurrent && row.integrity === 'VERIFIED' ? family.byVersion.get(original.versionId) : [];
  return { own: [...family.own, ...revocation.own], wanted: [...(channels ?? []), ...revocation.wanted] };
}

function isCopyOf(row: Row, original: Row): boolean {
  return (
    row !== original &&
    row.sourceVmid === original.vmid &&
    getTemplateRole(row) !== 'class-base' &&
    exists(original)
  );
}

function exists({ state }: Row): boolean {
  return state !== 'MISSING';
}

/** The maximum length of a lineage chain: an original, a class base and a replica of that base. */
const maxLineageDepth = 3;

/** Follows a template's lineage to its original, which may be the template itself. */
function findOriginal(row: Row, byVmid: ReadonlyMap<number, Row>): Row | undefined {
  let found: Row | undefined = row;
  for (let depth = 0; found && depth <= maxLineageDepth; depth += 1) {
    // A replica that carries a version takes the place of its original.
    if (found.versionId !== null || actsAsOriginal(found)) return found;
    const source: Row | undefined = found.sourceVmid === null ? undefined : byVmid.get(found.sourceVmid);
    // An orphan's source is gone, so any template that now has the source's VMID is unrelated.
    if (found.state === 'ORPHANED' && source && exists(source)) return undefined;
    found = source;
  }
  return undefined;
}
