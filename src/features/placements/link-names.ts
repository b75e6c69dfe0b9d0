/**
 * The rules for names across a link. A name gives the same image in the target as in the source, or status says why
 * not, and a link never takes a name from what people in the target made. Images are compared by build ID. Everything
 * here is pure.
 */
import { getTemplateRole } from '../../domain/template-role.ts';
import { isSelectedByLink } from '../../domain/template-selector.ts';
import { matchesAnyGlob } from '../../lib/glob.ts';
import { isOverdue } from './due-work.ts';
import type { ClusterEvaluation, EvaluatedOriginal } from './evaluate.ts';
import { isJustDeleted, type NameUse } from './name-uses.ts';
import { formatReplicaName, sanitizeGuestName } from './policy/replica-name.ts';
import { toSelectable } from './same-names.ts';
import type { Catalog, SnapshotLink } from './snapshot.ts';

/** A link with the evaluations of its clusters. */
export interface LinkedClusters extends Pick<Catalog, 'families'> {
  readonly link: SnapshotLink;
  readonly from: ClusterEvaluation;
  readonly to: ClusterEvaluation;
}

type Transferable = Pick<EvaluatedOriginal, 'name' | 'vmid' | 'versionId'>;
type Target = Pick<ClusterEvaluation, 'policy' | 'nameUses'> & { nodes: readonly { name: string }[] };

/** Returns whether a link's `templates` setting selects an original. */
export function isSelected({ templates }: SnapshotLink, row: EvaluatedOriginal): boolean {
  return isSelectedByLink(templates, toSelectable(row));
}

/**
 * Lists the target's own templates from which a transfer would take a name, so that it must wait. The planner and the
 * evaluation both ask this function. A family decides by its versions, and `sameName: separate` allows namesakes.
 */
export function listOwnNamesakes(original: Transferable, target: Target): NameUse[] {
  if (original.versionId !== null || target.policy.sameName !== 'merge') return [];
  return listHolders(original, target).filter(({ profile }) => profile.clusterId === undefined);
}

/** Lists what holds the name that a link copy would get, or the name of one of its replicas. */
function listHolders({ name, vmid }: Omit<Transferable, 'versionId'>, { policy, nodes, nameUses }: Target) {
  const replicaNames = nodes.map((node) =>
    formatReplicaName(policy.namePattern, { name, vmid, node: node.name }),
  );
  const uses = new Set([name, ...replicaNames].flatMap((key) => nameUses.get(key) ?? []));
  return [...uses].filter(({ holdsName }) => holdsName);
}

/** Lists the originals that the link selects, and that their names mean in the source. */
function listMeantOriginals({ link, from }: LinkedClusters): EvaluatedOriginal[] {
  return from.originals.filter(
    (row) =>
      getTemplateRole(row) === 'original' &&
      row.integrity === 'VERIFIED' &&
      row.withdrawal === undefined &&
      (row.standing ?? 'CURRENT') === 'CURRENT' &&
      isSelected(link, row),
  );
}

/** Lists the link's copies in its target, each with the original that has its build, if any. */
export function listLinkCopies({ from, to }: LinkedClusters) {
  const originals = new Map(
    from.originals.flatMap((row) => (getTemplateRole(row) === 'original' ? [[row.buildId, row]] : [])),
  );
  return to.originals
    .filter((row) => row.sourceClusterId === from.id && row.integrity !== 'UNVERIFIED')
    .map((copy) => ({ copy, original: originals.get(copy.buildId) }));
}

/** Returns whether an alias has a name in the target, or a family would claim a template with it. */
function belongsToFamily(name: string, { to, families }: LinkedClusters): boolean {
  return (
    to.reservedNames.has(name) ||
    families.some(
      ({ claims }) =>
        claims && matchesAnyGlob(claims.names, name) && claims.clusters?.includes(to.id) !== false,
    )
  );
}

/** Lists what keeps a link copy from being renamed to a name: a holder of that name that is not from this link. */
function listObstacles(name: string, vmid: number, { from, to }: LinkedClusters): NameUse[] {
  return listHolders({ name, vmid }, to).filter(({ profile }) => profile.clusterId !== from.id);
}

/**
 * Decides the new names of a link's copies, by template ID. The first matching row applies. A copy is stale if it has
 * another name than its original.
 *
 * | Condition                                                         | Name                        |
 * | ----------------------------------------------------------------- | --------------------------- |
 * | The link is paused, or the copy has a version                     | stays                       |
 * | Another original with the copy's name awaits its transfer         | stays                       |
 * | The original is selected, is what its name means, and it is free  | the original's              |
 * | Another copy from this link needs the name of this stale copy     | the same, with its VMID     |
 * | It keeps its name from the right copy (`keepsNameFrom`)           | the same, with its VMID     |
 * | Otherwise                                                         | stays                       |
 */
export function planLinkRenames(sides: LinkedClusters): Map<number, string> {
  if (sides.link.paused) return new Map();
  const meant = new Set(listMeantOriginals(sides));
  const awaited = listAwaitedNames(sides);
  const isFree = (name: string, vmid: number) =>
    !belongsToFamily(name, sides) && listObstacles(name, vmid, sides).length === 0;
  const copies = listLinkCopies(sides).flatMap(({ copy, original }) => {
    if (copy.versionId !== null || copy.generation === null) return [];
    if (!original) return { copy, isStale: false, name: undefined };
    const name = sanitizeGuestName(original.name);
    const isStale = copy.name !== name && !awaited.has(copy.name);
    const follows = meant.has(original) && (isStale ? isFree(name, copy.vmid) : copy.name === name);
    return { copy, isStale, name: follows ? name : undefined };
  });
  const claimants = Map.groupBy(copies, ({ name }) => name);
  return new Map(
    copies.flatMap(({ copy, isStale, name }): [number, string][] => {
      if (name !== undefined) return isStale ? [[copy.id, name]] : [];
      const isInTheWay = claimants
        .get(copy.name)
        ?.some((other) => isStale || keepsNameFrom(copy, other.copy, sides.to));
      const ownName = formatReplicaName('<name>-<vmid>', { ...copy, node: '' });
      return isInTheWay && isFree(ownName, copy.vmid) ? [[copy.id, ownName]] : [];
    }),
  );
}

/**
 * Returns whether the target leaves a name with a copy although `other` has that name too, for example because their
 * originals are in different pools. An outdated copy does not count, because a run replaces it.
 */
function keepsNameFrom(copy: EvaluatedOriginal, other: EvaluatedOriginal, target: Target): boolean {
  if (target.policy.sameName !== 'merge' || copy.state !== 'PRESENT') return false;
  const holdsName = target.nameUses.get(copy.name)?.some((use) => use.row?.id === copy.id && use.holdsName);
  return holdsName === true && other.name === copy.name && other.kind === copy.kind;
}

/** Lists the names whose originals await a transfer that none of the target's own templates blocks. */
function listAwaitedNames(sides: LinkedClusters): Set<string> {
  const builds = new Set(sides.to.originals.map(({ buildId }) => buildId));
  const names = Map.groupBy(listMeantOriginals(sides), ({ name }) => name);
  const isAwaited = (row: EvaluatedOriginal) =>
    !builds.has(row.buildId) && listOwnNamesakes(row, sides.to).length === 0;
  return new Set([...names].flatMap(([name, originals]) => (originals.every(isAwaited) ? name : [])));
}

/** A selected name that gives another image in the target than in the source, or none. */
export interface NameDifference {
  /** What the name means in the source. Several originals are manual copies, of which the link brings one. */
  readonly originals: readonly [EvaluatedOriginal, ...EvaluatedOriginal[]];
  /** What the name gives in the target. */
  readonly holders: readonly NameUse[];
  /** What holds the name in the target and is not from this link. The link waits until that changes. */
  readonly obstacles: readonly NameUse[];
}

/** Lists the differences that no outstanding work will end, that no other problem reports, and that nobody chose. */
export function listNameDifferences(sides: LinkedClusters): NameDifference[] {
  const { link, from, to } = sides;
  const isActive = ({ isAvailable, isPaused, nodes }: ClusterEvaluation) =>
    isAvailable && !isPaused && nodes.length > 0;
  if (link.paused || !isActive(from) || !isActive(to)) return [];
  const allCopies = Map.groupBy(listLinkCopies(sides), ({ original }) => original?.name);
  const awaited = listAwaitedNames(sides);
  const names = Map.groupBy(listMeantOriginals(sides), ({ name }) => name);
  return [...names].flatMap(([name, group]) => {
    const [first, ...others] = group;
    if (!first) return [];
    const hasImage = (row: NameUse['row']) => group.some(({ buildId }) => buildId === row?.buildId);
    const isRight = ({ row }: NameUse) => hasImage(row) && row?.state === 'PRESENT';
    const uses = to.nameUses.get(sanitizeGuestName(name)) ?? [];
    const holders = uses.filter((use) => use.holdsName && !isJustDeleted(use));
    if (holders.length > 0 && holders.every(isRight)) return [];
    const copies = (allCopies.get(name) ?? []).flatMap(({ copy }) => (hasImage(copy) ? copy : []));
    const isOutdated = holders.some(
      ({ row }) => row?.sourceClusterId === from.id && row.state === 'OUTDATED',
    );
    // Families and `sameName: separate` have their own rules for names, so only an outdated copy is reported.
    const hasOwnRules =
      to.policy.sameName !== 'merge' ||
      belongsToFamily(name, sides) ||
      [first, ...holders.map(({ row }) => row)].some((row) => row?.versionId);
    if (hasOwnRules && (!isOutdated || holders.some(isRight))) return [];
    const obstacles =
      copies.length > 0 ? listObstacles(name, first.vmid, sides) : listOwnNamesakes(first, to);
    const isUnderWay =
      (isOutdated && link.outdated === 'keep') ||
      (link.schedule !== undefined && !copies.some(({ state }) => state === 'PRESENT')) ||
      group.some((original) => hasTransferWork(original, sides)) ||
      copies.some(
        (copy) => copy.generation === null || copy.integrity !== 'VERIFIED' || awaited.has(copy.name),
      ) ||
      [...copies, ...holders.map(({ row }) => row)].some((row) => row && link.renames?.has(row.id));
    if (isUnderWay && obstacles.length === 0) return [];
    return { originals: [first, ...others], holders, obstacles };
  });
}

/** Returns whether an original's transfer is planned or running, or has failed or is blocked, which is reported. */
function hasTransferWork(
  { id, vmid, failures }: EvaluatedOriginal,
  { link, from, to }: LinkedClusters,
): boolean {
  return (
    (link.transfers ?? []).some((transfer) => transfer.vmid === vmid) ||
    from.dueWork.some((work) => work.vmid === vmid && work.linkTo === to.id && !isOverdue(from, work)) ||
    failures.some(({ linkTo }) => linkTo === to.id) ||
    // A blocker without a template concerns the whole link.
    from.blockers.some(
      ({ linkTo, templateId, kind }) => linkTo === to.id && (templateId ?? id) === id && kind !== 'DEGRADED',
    )
  );
}
