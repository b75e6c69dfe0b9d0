/**
 * Reads from the database everything that `evaluate.ts` needs. The number of queries does not depend on the number
 * of templates, nodes or families.
 */

import { z } from 'zod';
import type {
  ChannelMove,
  Family,
  FamilyChannel,
  FamilyVersion,
  LinkState,
  Node,
  RecoveryState,
  Template,
} from '../../../prisma/types.ts';
import { listHomeClusters } from '../../domain/alias-scope.ts';
import { getTemplateRole, roleColumns, whereRole } from '../../domain/template-role.ts';
import type { TrustRule } from '../../domain/trust.ts';
import { availabilityColumns, type Availability } from '../../inventory/cloneable.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { profileColumns, readProfile, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import { getBuildKey, isRevoked } from '../../inventory/revocations.ts';
import { isWaitingSince, waitingPeriodMs } from '../../inventory/waiting-period.ts';
import { parseJson } from '../../lib/json.ts';
import { parseTrustRule } from '../../store/clusters.ts';
import type { Database } from '../../store/database.ts';
import { findAbandonedBuilds, type AbandonedBuild } from './abandoned.ts';
import { aliasRulesSchema, latestChannel, listAliases } from './aliases/alias.ts';
import { conflictingGuestsSchema, type ConflictingGuest } from './aliases/conflicts.ts';
import { readBaseOrders, type BaseOrder } from './base-orders.ts';
import { blockerInputColumns, choosePolicy, type BlockerRow } from './blockers.ts';
import type { Namesake } from './current-original.ts';
import { parseUpcomingWork, type UpcomingWork, type DueWork } from './due-work.ts';
import { storedPolicySchema, type ReplicationPolicy } from './policy/policy.ts';
import type { PlacementScope } from './scope.ts';
import { readOpenSteps, type OpenSteps } from './steps.ts';

/** A stored family, with its definition as JSON. */
export interface FamilyRow extends Omit<Family, 'createdAt' | 'updatedAt'> {
  readonly versions: readonly FamilyVersion[];
  readonly channels: readonly FamilyChannel[];
}

export interface SnapshotChannel {
  readonly name: string;
  readonly versionId: number | null;
  /** The name of the version that the channel pointed to before its last move. */
  readonly previous: string | null;
}

export interface SnapshotVersion {
  readonly id: number;
  readonly name: string;
  readonly isRetired: boolean;
  readonly isRevoked: boolean;
}

export interface SnapshotFamily {
  readonly id: number;
  readonly name: string;
  /** Whether the family was removed from every clusters file. Its revocations and retirements still apply. */
  readonly dormant: boolean;
  /** The alias of each channel, which may contain `<node>`. */
  readonly aliases: Readonly<Record<string, string>>;
  /** The clusters in which the family's originals are made. Undefined means all clusters. See `listHomeClusters`. */
  readonly homeClusters?: readonly string[];
  /** The glob patterns of the names that the family claims, and the clusters in which it does. Unset if dormant. */
  readonly claims?: { readonly names: readonly string[]; readonly clusters?: readonly string[] };
  /** The cluster that builds the family from a cloud image, if any. */
  readonly buildCluster?: string;
  readonly versions: readonly SnapshotVersion[];
  readonly channels: readonly SnapshotChannel[];
  readonly hasChannelTags?: boolean;
  /** Whether the family has a `keep` rule. */
  readonly hasRetention?: boolean;
  /**
   * The channels whose last move or removal was made in this database. Moves that came with a restored backup do
   * not count, because later moves may have been lost.
   */
  readonly confirmedChannels?: readonly string[];
}

export interface SnapshotLink
  extends
    Pick<ReplicationPolicy, 'paused' | 'templates'>,
    Partial<Pick<ReplicationPolicy, 'schedule' | 'quietHours' | 'timezone' | 'outdated'>> {
  /** Whether a request to resume the link would take effect. False if the clusters file pauses the link. */
  readonly canResume?: boolean;
  readonly fromId: string;
  readonly toId: string;
  /** The transfers and updates that are planned or in a run. They are derived by `addTransfers`. */
  readonly transfers?: readonly DueWork[];
  /** The new names of the link's copies, by template ID. They are derived by `addTransfers` too. */
  readonly renames?: ReadonlyMap<number, string>;
}

/** The part of the state that all clusters share. */
export interface Catalog {
  readonly families: readonly SnapshotFamily[];
  readonly links: readonly SnapshotLink[];
  /** The keys of the builds whose revocation is in effect (see `getBuildKey`). */
  readonly revoked: ReadonlySet<string>;
  /** The build IDs of the cloud images that Template Hub built. */
  readonly built: ReadonlySet<string>;
  /** The builds in `built` whose family was removed, by build ID. */
  readonly abandoned: ReadonlyMap<string, AbandonedBuild>;
  /** The builds that were promoted in families that are now dormant, as `<channel> <build ID>`. */
  readonly formerlyPromoted: ReadonlySet<string>;
}

const templateColumns = {
  ...blockerInputColumns,
  configDigest: true,
  name: true,
  assignedName: true,
  clusterId: true,
  kind: true,
  state: true,
  integrity: true,
  integrityCode: true,
  integrityDetail: true,
  ...roleColumns,
  classId: true,
  isBaseCopy: true,
  replicate: true,
  sourceVmid: true,
  sourceGeneration: true,
  mayBeNewer: true,
  reopenedAt: true,
  hasLostMarker: true,
  versionId: true,
  buildId: true,
  cloneStorageNames: true,
  onSharedStorage: true,
  hasStaleBase: true,
  tags: true,
  pool: true,
} as const;

/** A template that is not missing. */
export type SnapshotTemplate = Pick<Template, keyof typeof templateColumns>;

export type SnapshotNode = Availability['nodes'][number] & Pick<Node, 'lastErrorCode' | 'lastErrorMessage'>;

/** The state of one cluster. Its lists may be in any order. */
export interface ClusterSnapshot extends OpenSteps, Availability, UpcomingWork {
  readonly id: string;
  readonly policy: ReplicationPolicy;
  readonly trust?: TrustRule;
  /** False if the last scan found the cluster unreachable or without quorum. */
  readonly isAvailable: boolean;
  readonly nodes: readonly SnapshotNode[];
  /** `content` has the content types that a storage accepts, separated by commas. */
  readonly storages: readonly (Availability['storages'][number] & { readonly content?: string })[];
  readonly templates: readonly SnapshotTemplate[];
  /** The standing orders that are in force, by class ID. */
  readonly baseOrders?: ReadonlyMap<number, BaseOrder>;
  /** The profiles of the originals and link copies, by template ID. An orphan has that of its lost original. */
  readonly profiles?: ReadonlyMap<number, TemplateProfile>;
  /** For each orphan or link copy whose original is missing: whether the waiting period has ended, by template ID. */
  readonly missing?: ReadonlyMap<number, Namesake['missing']>;
  /** The originals that went missing within the waiting period. */
  readonly deleted?: readonly (SnapshotTemplate & { readonly profile: TemplateProfile })[];
  /** The IDs of the originals that were imported rather than discovered. */
  readonly imported?: ReadonlySet<number>;
  /** `Template.sameBuildSince` in epoch milliseconds, by template ID. */
  readonly sameBuildSince?: ReadonlyMap<number, number | undefined>;
  /** The start of the cluster's first scan, in epoch milliseconds. Undefined until that scan is recorded. */
  readonly firstScanAt?: number;
  /** When the next waiting period ends, in epoch milliseconds. */
  readonly changesAt?: number;
  readonly isReplicating: boolean;
  /** Whether someone has paused replication. The policy can pause it too. */
  readonly isPaused: boolean;
  readonly blockers: readonly BlockerRow[];
  /** Set only for a plan that someone has asked for. In ON_DEMAND mode, its placements need their copies. */
  readonly request?: PlacementScope;
  /** The guests from the last scan that are named like an alias, and are not templates. */
  readonly conflictingGuests: readonly ConflictingGuest[];
  /** The aliases that Template Hub has ever given to a template in this cluster. */
  readonly usedAliases: readonly string[];
  /** The templates whose name or tags this database has set, as `<VMID> <generation>`. */
  readonly recorded: ReadonlySet<string>;
  /** The builds that existed when the database was last found empty or restored. */
  readonly recoveredBuilds?: ReadonlySet<string>;
}

const linkRules = storedPolicySchema
  .pick({ paused: true, templates: true, schedule: true, quietHours: true, timezone: true, outdated: true })
  .strip();

/**
 * Reads the catalog at `now` (epoch milliseconds).
 *
 * @returns The `catalog`; `changesAt`, the time at which the next scheduled revocation takes effect, or Infinity;
 *   and `revision`, a string that changes whenever a family's rules, a version or a revocation changes.
 */
export async function readCatalog(prisma: Database, now: number, databaseId: string) {
  const [rows, links, builds, revocations, lastMoves] = await Promise.all([
    prisma.family.findMany({
      include: { versions: { orderBy: { id: 'asc' } }, channels: { orderBy: { name: 'asc' } } },
      orderBy: [{ priority: 'asc' }, { id: 'asc' }],
    }),
    prisma.linkState.findMany({
      where: { fileRules: { not: null } },
      orderBy: [{ toId: 'asc' }, { fromId: 'asc' }],
    }),
    prisma.imageBuild.findMany({
      where: { buildId: { not: null } },
      select: { buildId: true, family: true, version: true, plan: true },
    }),
    prisma.revokedBuild.findMany({ orderBy: { buildId: 'asc' } }),
    prisma.channelMove.groupBy({ by: ['familyId', 'channel'], _max: { id: true } }),
  ]);
  const moveIds = lastMoves.flatMap(({ _max: { id } }) => id ?? []);
  const moves =
    moveIds.length > 0 ? await prisma.channelMove.findMany({ where: { id: { in: moveIds } } }) : [];
  const movesByFamily = Map.groupBy(moves, ({ familyId }) => familyId);
  const catalog: Catalog = {
    families: rows.map((row) => toSnapshotFamily(row, movesByFamily.get(row.id) ?? [], { now, databaseId })),
    links: describeLinks(links),
    revoked: new Set(revocations.flatMap((row) => (isRevoked(row, now) ? row.buildId : []))),
    built: new Set(builds.flatMap(({ buildId }) => buildId ?? [])),
    abandoned: findAbandonedBuilds(
      builds,
      rows.map((row) => ({ ...row, builds: row.versions.flatMap(listBuildIds) })),
    ),
    formerlyPromoted: new Set(rows.filter(({ dormant }) => dormant).flatMap(listPromotedBuilds)),
  };
  const versions = rows.flatMap((family) => family.versions);
  const changesAt = [...versions, ...revocations]
    .map(({ revokedFrom }) => revokedFrom?.getTime() ?? 0)
    .reduce((next, time) => (time > now ? Math.min(next, time) : next), Infinity);
  const revision = JSON.stringify([
    rows.map(({ spec }) => spec),
    revocations,
    versions.map((version) => ({ ...version, readySince: null })),
  ]);
  return { catalog, changesAt, revision };
}

/** Describes a family at `now` (epoch milliseconds). `lastMoves` has the last move of each of its channels. */
export function toSnapshotFamily(
  { id, name, dormant, spec, versions, channels }: FamilyRow,
  lastMoves: readonly Pick<ChannelMove, 'channel' | 'fromVersion' | 'databaseId'>[],
  { now, databaseId }: { now: number; databaseId: string },
): SnapshotFamily {
  const rules = aliasRulesSchema.parse(JSON.parse(spec));
  return {
    id,
    name,
    dormant,
    aliases: dormant ? {} : listAliases(rules),
    homeClusters: listHomeClusters(rules),
    claims: dormant ? undefined : rules.originals,
    buildCluster: rules.source?.cluster,
    hasRetention: !dormant && Object.keys(rules.keep ?? {}).length > 0,
    hasChannelTags: !dormant && rules.channels === 'tags',
    confirmedChannels: lastMoves
      .flatMap((move) => (move.databaseId === databaseId ? move.channel : []))
      .sort(),
    versions: versions.map(({ retiredAt, revokedFrom, ...version }) => ({
      id: version.id,
      name: version.name,
      isRetired: retiredAt !== null,
      isRevoked: isRevoked({ revokedFrom }, now),
    })),
    channels: channels.map(({ name: channel, versionId }) => ({
      name: channel,
      versionId,
      previous: lastMoves.find((move) => move.channel === channel)?.fromVersion ?? null,
    })),
  };
}

function describeLinks(links: readonly LinkState[]): SnapshotLink[] {
  return links.map(({ fromId, toId, fileRules, pausedAt }) => {
    const { paused, ...rules } = linkRules.parse(JSON.parse(fileRules ?? '{}'));
    return {
      fromId,
      toId,
      ...rules,
      paused: paused || pausedAt !== null,
      canResume: !paused,
    };
  });
}

const versionBuilds = z.object({ accepted: z.array(z.string()).default([]) });

function listBuildIds(version: FamilyVersion | undefined): string[] {
  return versionBuilds.parse(parseJson(version?.builds ?? '{}')).accepted;
}

function listPromotedBuilds(family: { channels: FamilyChannel[]; versions: FamilyVersion[] }): string[] {
  return family.channels.flatMap(({ name, versionId }) => {
    const version = family.versions.find(({ id }) => id === versionId && name !== latestChannel);
    return listBuildIds(version).map((id) => `${name} ${id}`);
  });
}

/** Reads the templates of some clusters, or only those of them with certain IDs. */
export async function readSnapshotTemplates(
  prisma: Database,
  clusterIds: readonly string[],
  ids?: number[],
): Promise<SnapshotTemplate[]> {
  const rows = await prisma.template.findMany({
    where: { clusterId: { in: [...clusterIds] }, id: ids && { in: ids }, state: { not: 'MISSING' } },
    select: templateColumns,
  });
  // V8 keeps Prisma's wide rows as hash tables. The rules read and copy a copy several times faster.
  return rows.map((row) => ({ ...row }));
}

export type TemplateReader = (clusterIds: readonly string[]) => Promise<SnapshotTemplate[]>;

/** Reads the state of some clusters at `now` (epoch milliseconds). Clusters that do not exist are omitted. */
export async function readClusterSnapshots(
  prisma: Database,
  clusterIds: readonly string[],
  { databaseId, now, readTemplates }: { databaseId: string; now: number; readTemplates?: TemplateReader },
): Promise<ClusterSnapshot[]> {
  const where = { clusterId: { in: [...clusterIds] } };
  // Steps are read before the templates, so that a copy that finishes in between is not taken for a missing one.
  const steps = await readOpenSteps(prisma, clusterIds);
  const clusters = await prisma.cluster.findMany({
    where: { id: where.clusterId },
    select: {
      id: true,
      status: true,
      quorate: true,
      firstScanAt: true,
      filePolicy: true,
      trust: true,
      namesakes: true,
      usedAliases: true,
      paused: true,
      dueWork: true,
      policy: true,
      nodes: { select: { ...availabilityColumns.nodes.select, lastErrorCode: true, lastErrorMessage: true } },
      storages: { select: { ...availabilityColumns.storages.select, content: true } },
      planBlockers: true,
      appliedTags: { select: { vmid: true, generation: true } },
      runs: { where: { kind: 'REPLICATION', status: 'RUNNING' }, select: { id: true } },
    },
  });
  const rows = await (readTemplates?.(clusterIds) ?? readSnapshotTemplates(prisma, clusterIds));
  const templates = Map.groupBy(rows, ({ clusterId }) => clusterId);
  // A query of its own saves loading these columns for the replicas, which are most of the rows.
  const profiled = Map.groupBy(await readProfiledRows(prisma, clusterIds, now), ({ clusterId }) => clusterId);
  const baseOrders = await readBaseOrders(prisma, rows);
  const recoveries = await prisma.recoveryState.findMany({ where });
  return clusters.map(({ id, quorate, nodes, storages, ...cluster }) => ({
    id,
    quorate,
    nodes,
    storages,
    policy: choosePolicy(cluster),
    trust: parseTrustRule(cluster.trust),
    isAvailable: cluster.status !== 'UNREACHABLE' && quorate !== false,
    templates: templates.get(id) ?? [],
    baseOrders,
    ...describeProfiledRows(profiled.get(id) ?? [], now),
    ...(steps.get(id) ?? { steps: [], failures: [] }),
    isReplicating: cluster.runs.length > 0,
    firstScanAt: cluster.firstScanAt?.getTime(),
    isPaused: cluster.paused,
    ...parseUpcomingWork(cluster.dueWork),
    blockers: cluster.planBlockers,
    conflictingGuests: conflictingGuestsSchema.parse(parseJson(cluster.namesakes)),
    usedAliases: z.array(z.string()).parse(parseJson(cluster.usedAliases)),
    recorded: new Set(cluster.appliedTags.map(({ vmid, generation }) => `${vmid} ${generation}`)),
    recoveredBuilds: listRecoveredBuilds(
      recoveries.find(({ clusterId }) => clusterId === id),
      databaseId,
      templates.get(id) ?? [],
    ),
  }));
}

/** Reads the originals, link copies, orphans and previous images, and the originals that have just gone missing. */
function readProfiledRows(prisma: Database, clusterIds: readonly string[], now: number) {
  return prisma.template.findMany({
    where: {
      clusterId: { in: [...clusterIds] },
      OR: [
        { isReplica: false, state: { not: 'MISSING' } },
        { state: { in: ['ORPHANED', 'PREVIOUS'] } },
        { ...whereRole.original, missingSince: { gt: new Date(now - waitingPeriodMs) } },
      ],
    },
    select: {
      ...templateColumns,
      ...profileColumns,
      orphanedAt: true,
      missingSince: true,
      sameBuildSince: true,
    },
    orderBy: { id: 'asc' },
  });
}

/** Describes the rows that `readProfiledRows` selects, and ignores any others. */
export function describeProfiledRows(
  candidates: Readonly<Awaited<ReturnType<typeof readProfiledRows>>>,
  now: number,
): Pick<ClusterSnapshot, 'profiles' | 'missing' | 'deleted' | 'imported' | 'sameBuildSince' | 'changesAt'> {
  const rows = candidates.filter((row) => {
    if (row.state !== 'MISSING')
      return !row.isReplica || row.state === 'ORPHANED' || row.state === 'PREVIOUS';
    return (
      getTemplateRole(row) === 'original' &&
      row.missingSince !== null &&
      isWaitingSince(row.missingSince, now)
    );
  });
  const losses = rows.flatMap((row) => {
    const since = row.missingSince ?? row.orphanedAt;
    return since
      ? { row, isWaiting: isWaitingSince(since, now), endsAt: since.getTime() + waitingPeriodMs }
      : [];
  });
  const waiting = losses.filter(({ isWaiting }) => isWaiting);
  return {
    profiles: new Map(rows.map((row) => [row.id, row.isReplica ? readLostProfile(row) : readProfile(row)])),
    missing: new Map(losses.map(({ row, isWaiting }) => [row.id, isWaiting ? 'WAITING' : 'TIMED_OUT'])),
    deleted: waiting.flatMap(({ row }) =>
      row.state === 'MISSING' ? { ...row, profile: readProfile(row) } : [],
    ),
    imported: new Set(rows.flatMap(({ id, discoveredAt }) => (discoveredAt === null ? id : []))),
    sameBuildSince: new Map(rows.map((row) => [row.id, row.sameBuildSince?.getTime()])),
    changesAt: waiting.reduce((next, { endsAt }) => Math.min(next, endsAt), Infinity),
  };
}

/**
 * Returns the builds that existed when the database was found empty or restored. If no scan has recorded that list
 * for this database yet, returns all current builds, because any of them may be older than the restore.
 */
function listRecoveredBuilds(
  state: RecoveryState | undefined,
  databaseId: string,
  templates: readonly SnapshotTemplate[],
) {
  const isCurrent = state?.databaseId === databaseId;
  return new Set(isCurrent ? z.array(z.string()).parse(parseJson(state.builds)) : templates.map(getBuildKey));
}
