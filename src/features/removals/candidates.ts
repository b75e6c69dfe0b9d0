import { getTemplateRole, whereActsAsOriginal } from '../../domain/template-role.ts';
import { readAvailability } from '../../inventory/cloneable.ts';
import { getBaseImageKey } from '../../inventory/images.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { readProfile, toCandidateFacts, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import { findStandInBlocker, supersedes } from '../../inventory/lineage/successors.ts';
import { findLinkedSuccessor, readLinkedOriginals, toLinkCopy } from '../../inventory/link-originals.ts';
import { hasExpired } from '../../inventory/previous-images.ts';
import { getBuildKey, isRevoked } from '../../inventory/revocations.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Clock } from '../../lib/clock.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Store } from '../../store/store.ts';
import {
  channelTagPrefix,
  findFailedSuccessor,
  latestChannel,
  normalizeTag,
  readEvaluation,
  toCandidate,
} from '../placements/index.ts';
import type { PlannedRemoval } from '../replication/index.ts';
import { readDatabaseLoss } from './database-loss.ts';
import type { GateInputs } from './inputs.ts';
import { findBaseCopyStandIn } from './plan/base-copies.ts';
import { findPreviousDecision } from './plan/decisions.ts';
import type { RemovalCandidate, CandidateVersion } from './plan/keep-rules.ts';
import { hasOnlyCopies, isReplacedBy } from './plan/originals.ts';
import { findKeptCopy, needsPreviousImage } from './plan/previous-images.ts';

export interface RemovalContext {
  readonly store: Store;
  readonly clock: Clock;
  readonly inputs: GateInputs;
}

interface SelectedTemplate extends Pick<PlannedRemoval, 'vmid' | 'node' | 'cause'> {
  /** The guest's current tags, if they were read after the last scan. */
  readonly tags?: readonly string[];
}

/**
 * Reads the facts that the removal gate needs about the templates selected for removal in a cluster.
 * Templates that no scan has recorded are omitted. `fingerprint` identifies the circumstances that an approval
 * applies to.
 */
export async function readCandidates<Selected extends SelectedTemplate>(
  context: RemovalContext,
  clusterId: string,
  selected: readonly Selected[],
): Promise<(RemovalCandidate & { fingerprint: string; selection: Selected })[]> {
  if (selected.length === 0) return [];
  return describeCandidates(await readGateRecords(context, clusterId), selected);
}

/** The pure part of `readCandidates`. */
export function describeCandidates<Selected extends SelectedTemplate>(
  records: GateRecords,
  selected: readonly Selected[],
): (RemovalCandidate & { fingerprint: string; selection: Selected })[] {
  const facts = indexRecords(records);
  return selected.flatMap((selection) => {
    const row = facts.templates.get(selection.vmid);
    if (!row) return [];
    const describe = row.isBaseCopy ? describeBaseCopy : describeCandidate;
    return { ...describe(selection, row, facts), selection };
  });
}

export type GateRecords = Awaited<ReturnType<typeof readGateRecords>>;

/** Reads what the gate needs to know about a cluster. `originals` are those of all clusters. */
export async function readGateRecords({ store, clock, inputs }: RemovalContext, clusterId: string) {
  const { prisma } = store;
  const exists = { state: { not: 'MISSING' } } as const;
  const [rows, originals, families, { clusters, revoked, built }, pending, databaseLoss] = await Promise.all([
    prisma.template.findMany({ where: { clusterId, ...exists } }),
    prisma.template.findMany({
      where: { ...exists, ...whereActsAsOriginal, sourceClusterId: null },
      select: { id: true, buildId: true, integrity: true, cluster: { select: { configured: true } } },
    }),
    inputs.readGateFamilies(prisma),
    readEvaluation({ store, clock }),
    prisma.pendingRemoval.findMany({ where: { clusterId } }),
    readDatabaseLoss(store, clusterId),
  ]);
  return {
    now: clock.now(),
    rows,
    originals,
    families,
    evaluation: clusters.find(({ id }) => id === clusterId),
    revoked,
    built,
    pending,
    databaseLoss,
    availability: await readAvailability(prisma, clusterId),
    findFamily: await inputs.loadFamilyLookup(prisma, clusterId),
    linkedOriginals: await readLinkedOriginals(prisma, clusterId),
    operatorBuilds: await inputs.listOperatorBuilds(prisma),
  };
}

function indexRecords(records: GateRecords) {
  const { rows, originals, families, evaluation, pending } = records;
  const versions = families.flatMap((family) => family.versions.map((version) => ({ ...version, family })));
  const members = rows.filter(
    (row) =>
      getTemplateRole(row) !== 'class-base' && row.integrity !== 'UNVERIFIED' && row.state !== 'PREVIOUS',
  );
  return {
    ...records,
    versions: new Map(versions.map((version) => [version.id, version])),
    templates: new Map(rows.map((row) => [row.vmid, row])),
    originals: evaluation?.originals ?? [],
    keepsPreviousImages: evaluation?.policy.keepPreviousDays !== 0,
    previousImages: rows.filter(({ state }) => state === 'PREVIOUS'),
    onlineNodes: new Set(evaluation?.nodes.flatMap(({ name, state }) => (state === 'ONLINE' ? name : []))),
    byBuild: Map.groupBy(members, getBuildKey),
    byVersion: Map.groupBy(members, ({ versionId }) => versionId),
    originalsByBuild: Map.groupBy(
      originals.filter(({ cluster }) => cluster?.configured),
      getBuildKey,
    ),
    /** Includes the originals in clusters that have left the configuration, which nobody has deleted. */
    existingBuilds: new Set(originals.map(getBuildKey)),
    exclusions: new Set(
      evaluation?.originals.flatMap(({ vmid, placements }) =>
        placements.flatMap(({ node, exclusion }) =>
          exclusion && exclusion.code !== 'VERSION_RETIRED' ? `${vmid}/${node}` : [],
        ),
      ),
    ),
    unselected: new Set(
      evaluation?.originals.flatMap((row) =>
        toCandidate(row, evaluation.policy).isSelected ? [] : row.vmid,
      ),
    ),
    aliases: new Map(evaluation?.aliasPlacements.map(({ holder, name }) => [holder?.vmid, name])),
    abandoned: evaluation?.abandoned,
    unconfirmed: evaluation?.unconfirmed ?? [],
    pending: new Map(pending.map((removal) => [removal.vmid, removal])),
  };
}

type Facts = ReturnType<typeof indexRecords>;
type Version = NonNullable<ReturnType<Facts['versions']['get']>>;

function describeCandidate(
  { vmid, node, cause, tags = [] }: SelectedTemplate,
  row: TemplateRow,
  facts: Facts,
): RemovalCandidate & { fingerprint: string } {
  const build = getBuildKey(row);
  const copies = facts.byBuild.get(build) ?? [];
  const source = row.isReplica ? facts.templates.get(row.sourceVmid ?? 0) : undefined;
  const replacement = cause === 'REPLACED' ? source : undefined;
  const version = findVersion([row, ...copies, cause === 'RETIRED' ? source : undefined], facts);
  const fingerprint = fingerprintRemoval({ cause, row, version }, facts);
  const successors = version ? listSuccessors(row, { version, node }, facts) : [];
  const isLast = hasOnlyCopies(build, source, facts.originalsByBuild.get(build) ?? []);
  const endsBuild = cause === 'RETIRED_ORIGINAL' || (cause !== 'REPLACED' && isLast);
  // Until a link has delivered a rebuild, the old copies are all that a node has of the rebuild's channels.
  const awaitedBuild = findAwaitedBuild(source ?? row, facts);
  const buildTags = [...tags, ...copies.flatMap((copy) => splitNames(copy.tags))];
  return {
    vmid,
    node,
    cause,
    build,
    fingerprint,
    version: version && describeVersion(version, successors, facts),
    integrity: row.integrity,
    alias: facts.aliases.get(vmid),
    isReplacedBySameBuild: replacement?.buildId === build,
    hasLostReplacement: cause === 'REPLACED' && !isReplacedBy(row, source),
    mayBeNewer: row.mayBeNewer || (endsBuild && mayBeMisdated(row, { version, successors }, facts)),
    failedSuccessor: cause === 'ORPHANED' ? findFailedSuccessorVmid(row, facts) : undefined,
    isKeptImage: row.state === 'PREVIOUS' && !hasExpired(row, facts.now),
    lacksPreviousImage: lacksPreviousImage(row, source, facts),
    isLastCopy: isLast,
    isOriginalDeleted: !facts.existingBuilds.has(build) && !version?.family.removesOriginals,
    ...listChannels(awaitedBuild && cause !== 'REPLACED' ? [build, awaitedBuild] : [build], version, facts),
    unknownTags: listUnknownTags(buildTags, { version, replacement }, facts),
    isDiscarded: facts.abandoned?.get(vmid)?.isDiscarded,
    predatesDatabaseLoss: facts.databaseLoss.includes(build),
    previousDecision: findPreviousDecision(facts.pending.get(vmid), fingerprint),
  };
}

/** The copy of a class base has its original's build ID, but none of that build's versions or channels. */
function describeBaseCopy(
  { vmid, node, cause }: SelectedTemplate,
  row: TemplateRow,
  facts: Facts,
): RemovalCandidate & { fingerprint: string } {
  const standIn = findBaseCopyStandIn(row, { ...facts, templates: [...facts.templates.values()] });
  return {
    vmid,
    node,
    cause,
    build: getBaseImageKey(row),
    fingerprint: fingerprintRemoval({ cause, row, version: undefined }, facts),
    version: undefined,
    integrity: row.integrity,
    isReplacedBySameBuild: false,
    hasLostReplacement: standIn === undefined,
    isLastCopy: false,
    channels: [],
    formerChannels: [],
    unknownTags: [],
    predatesDatabaseLoss: false,
    previousDecision: undefined,
  };
}

/** Returns the build that will replace an outdated link copy. Undefined for any other template. */
function findAwaitedBuild(row: TemplateRow, { linkedOriginals, findFamily }: Facts): string | undefined {
  const { sourceClusterId: clusterId, sourceVmid: vmid, sourceGeneration } = row;
  if (row.state !== 'OUTDATED' || clusterId === null || vmid === null) return undefined;
  const origin = { clusterId, vmid, generation: sourceGeneration ?? undefined };
  const copy = { ...toLinkCopy(origin, {}, row), original: readProfile(row) };
  return findLinkedSuccessor(copy, linkedOriginals, findFamily)?.buildId ?? undefined;
}

/** A kept copy on a node that is off cannot be checked, so the other replicas wait for that node. */
function lacksPreviousImage(row: TemplateRow, source: TemplateRow | undefined, facts: Facts): boolean {
  const replacement = row.state === 'OUTDATED' ? source : undefined;
  if (!facts.keepsPreviousImages || !needsPreviousImage(row, replacement, facts)) return false;
  const kept = findKeptCopy(row, facts.previousImages);
  return !facts.onlineNodes.has(kept?.node ?? '');
}

function findFailedSuccessorVmid(
  orphan: TemplateRow,
  { originals, families, findFamily }: Facts,
): number | undefined {
  const lost = readLostProfile(orphan);
  // A family without a `keep` rule forgets a version with its original, so the family is found by its rules.
  const family = families.find(({ name }) => name === findFamily(lost)?.family);
  return findFailedSuccessor({ name: lost.name, family }, originals)?.vmid;
}

function findVersion(rows: readonly (TemplateRow | undefined)[], { versions }: Facts): Version | undefined {
  return rows.map((row) => versions.get(row?.versionId ?? 0)).find((version) => version !== undefined);
}

function fingerprintRemoval(
  { cause, row, version }: { cause: string; row: TemplateRow; version: Version | undefined },
  { databaseLoss }: Facts,
): string {
  const retirement = version && [version.id, version.retiredAt, version.family.rulesFingerprint];
  return JSON.stringify([cause, row.id, row.generation, databaseLoss.databaseId, retirement]);
}

/** A later version, with its templates in this cluster. */
interface Successor {
  readonly name: string;
  readonly templates: readonly TemplateRow[];
}

/**
 * Lists the later versions that have a verified template that can stand in for `row` on a node, either because the
 * template is on that node or because the node needs no copy.
 */
function listSuccessors(
  row: TemplateRow,
  { version: { family, name }, node }: { version: Version; node: string },
  { now, byVersion, byBuild, exclusions, unselected }: Facts,
): Successor[] {
  const profile = readProfile(row);
  return family.versions
    .filter((later) => family.compareVersions(later.name, name) > 0 && !isRevoked(later, now))
    .flatMap((later) => {
      const templates = (byVersion.get(later.id) ?? []).flatMap(
        (member) => byBuild.get(getBuildKey(member)) ?? [],
      );
      const isUsable = templates
        .filter(({ integrity }) => integrity === 'VERIFIED')
        .filter((other) => other.node === node || exclusions.has(`${other.vmid}/${node}`))
        .some((other) => {
          // A ready version is selected somewhere, perhaps only in the target cluster of a link.
          const isSelected = later.readySince !== null || !unselected.has(other.vmid);
          const candidate = { ...readProfile(other), ...toCandidateFacts(other.integrity), isSelected };
          return !findStandInBlocker(candidate, profile, true);
        });
      return isUsable ? { name: later.name, templates } : [];
    });
}

/**
 * Returns whether all later versions may really be older than a template. Under `version.from: CREATED`, a restored
 * backup can be dated by its discovery. A version in a name or tag survives a restore.
 */
function mayBeMisdated(
  row: TemplateRow,
  { version, successors }: { version: Version | undefined; successors: readonly Successor[] },
  { now }: Facts,
): boolean {
  if (!version?.family.isVersionedByDate || isRevoked(version, now)) return false;
  const later = successors.flatMap(({ templates }) => templates.map(readOriginalProfile));
  return later.length > 0 && !later.some((profile) => supersedes(profile, readOriginalProfile(row)));
}

function readOriginalProfile(row: TemplateRow): TemplateProfile {
  return row.isReplica ? readLostProfile(row) : readProfile(row);
}

function describeVersion(version: Version, successors: readonly Successor[], facts: Facts): CandidateVersion {
  const { family, name, retiredAt, keptByRules, revokedByAdmin, isUnpinned } = version;
  const forced = successors.filter((other) =>
    facts.operatorBuilds.some((build) => build.family === family.name && build.version === other.name),
  );
  const needed = family.neededSuccessors;
  const revoker = revokedByAdmin ? 'ADMIN' : 'OPERATOR';
  return {
    family: family.name,
    name,
    isRetired: retiredAt !== null,
    revokedBy: isRevoked(version, facts.now) ? revoker : undefined,
    wasKeptByRules: isUnpinned || keptByRules === family.rulesFingerprint,
    isRetiredByOperator: isUnpinned || (forced.length > 0 && successors.length - forced.length < needed),
    missingSuccessors: Math.max(0, needed - successors.length),
    gracePeriod: findGracePeriod(version, facts.now),
  };
}

function findGracePeriod({ graceEndsAt }: Version, now: number): CandidateVersion['gracePeriod'] {
  if (graceEndsAt === null) return 'NONE';
  return graceEndsAt.getTime() <= now ? 'ENDED' : 'RUNNING';
}

/**
 * Lists the channels that protect a template from removal. A channel is included if it points to `version`. A
 * channel other than `latest` is also included if its version contains one of `builds`, or may have before a database
 * loss.
 */
function listChannels(
  builds: readonly string[],
  version: Version | undefined,
  { families, versions, unconfirmed }: Facts,
): Pick<RemovalCandidate, 'channels' | 'formerChannels'> {
  const list = (isDormant: boolean) =>
    families
      .filter(({ dormant }) => dormant === isDormant)
      .flatMap((family) =>
        family.channels.flatMap(({ name, versionId }) => {
          const isPromoted =
            name !== latestChannel &&
            versions.get(versionId ?? 0)?.acceptedBuilds.some((build) => builds.includes(build));
          return isPromoted || versionId === version?.id ? `${family.name}@${name}` : [];
        }),
      );
  const claimed = unconfirmed.flatMap(({ family, channel, claims }) =>
    claims.some((claim) => builds.includes(claim.build)) ? `${family.name}@${channel}` : [],
  );
  return { channels: [...new Set([...list(false), ...claimed])], formerChannels: list(true) };
}

/**
 * Lists a template's tags that refer to unknown channels. Omits tags that the replacement template also has.
 */
function listUnknownTags(
  tags: readonly string[],
  { version, replacement }: { version: Version | undefined; replacement: TemplateRow | undefined },
  facts: Facts,
): string[] {
  const families = version ? [version.family] : facts.families.filter(({ dormant }) => !dormant);
  const names = [latestChannel, ...families.flatMap(({ channels }) => channels.map(({ name }) => name))];
  const known = [...names.map((name) => channelTagPrefix + name), ...splitNames(replacement?.tags ?? '')];
  const unknown = new Set(tags.map(normalizeTag)).difference(new Set(known.map(normalizeTag)));
  return [...unknown].filter((tag) => tag.startsWith(channelTagPrefix)).toSorted();
}
