/** Reports where a link's target differs from its source (see `placements/link-names.ts`). */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, type Remedy } from '../../domain/remedy.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import { waitingPeriodMs } from '../../inventory/waiting-period.ts';
import type { Database } from '../../store/database.ts';
import {
  dateOriginal,
  findKnownDate,
  isJustDeleted,
  listLinkCopies,
  listNameDifferences,
  type Evaluation,
  type LinkedClusters,
  type NameDifference,
  type NameUse,
} from '../placements/index.ts';
import { createRunRemedy } from './causes.ts';
import { formatGuest } from './problem.ts';
import { readImagesOf, suggestRecovery } from './recoveries.ts';
import { createRemoveRemedy, createRenameStep } from './template-remedies.ts';
import type { ServiceFacts } from './unserved.ts';

/**
 * Lists the problems of the links from or to the given clusters. They name templates of both clusters, so a link is
 * skipped unless the caller sees both.
 *
 * @param others - The other problems. A copy that one of them reports gets no note.
 */
export async function readLinkNameProblems(
  prisma: Database,
  { evaluation, clusterIds, replicating }: ServiceFacts,
  others: readonly Problem[],
): Promise<Problem[]> {
  const problems: Problem[] = [];
  for (const link of evaluation.links) {
    const [from, to] = [link.fromId, link.toId].map((id) =>
      evaluation.clusters.find((item) => item.id === id),
    );
    if (!from || !to || !(clusterIds.includes(from.id) || clusterIds.includes(to.id))) continue;
    const sides = { link, from, to, families: evaluation.families };
    // A run that is queued has no steps yet, but will make the transfers that are possible.
    const differences = listNameDifferences(sides).filter(
      ({ obstacles }) => obstacles.length > 0 || !replicating?.has(from.id),
    );
    const orphans = differences.flatMap(({ obstacles }) => listOrphans(obstacles));
    const facts = { ...sides, evaluation, images: await readImagesOf(prisma, orphans) };
    problems.push(
      ...differences.map((item) => describeDifference(item, facts)),
      ...listLostCopies(sides, others),
    );
  }
  return problems;
}

interface LinkFacts extends LinkedClusters {
  readonly evaluation: Evaluation;
  readonly images: readonly KeptImage[];
}

function listOrphans(uses: readonly NameUse[]) {
  return uses.flatMap(({ row, replicas }) => (row ? [] : replicas));
}

function describeDifference(difference: NameDifference, facts: LinkFacts): Problem {
  const { originals, holders, obstacles } = difference;
  const { from, to } = facts;
  const [original] = originals;
  const { name } = original;
  const foreign = holders.filter(({ profile }) => profile.clusterId !== from.id);
  const rivals = obstacles.length > 0 ? obstacles : foreign;
  const nodes = to.nodes.flatMap((node) => (node.state === 'ONLINE' ? node.name : []));
  const result = holders.some(({ row }) => row) ? 'gives another template' : 'does not give it';
  const finding = `${formatTemplate(original)} is linked from cluster ${from.id}, but its name ${result} in cluster ${to.id}`;
  const problem = createProblem(
    { clusterId: to.id, nodes, vmid: [...holders, ...rivals].find(({ row }) => row)?.row?.vmid },
    {
      code: 'LINK_NAME_DIFFERS',
      subject: 'link',
      discriminator: `${from.id}/${name}`,
      ...(rivals.length > 0
        ? describeRivals(finding, rivals, difference, facts)
        : describeUnsent(finding, difference, facts)),
    },
  );
  return { ...problem, templateName: name };
}

/**
 * Describes a name that something else holds in the target. It is a note if that may be as new as the source's image, or
 * if the link only waits for a rebuild.
 */
function describeRivals(
  finding: string,
  rivals: readonly NameUse[],
  { originals, holders }: NameDifference,
  facts: LinkFacts,
) {
  const { from, to } = facts;
  const madeAt = Math.max(...originals.map((row) => dateImage(row, dateOriginal(row, from.firstScanAt))));
  const mayBeAsNew = (use: NameUse) =>
    rivals.includes(use) &&
    madeAt - dateImage(use.row, findKnownDate(use, to.firstScanAt)) <= waitingPeriodMs;
  const isWaiting = rivals.every(isJustDeleted);
  const isNote = isWaiting || (holders.length > 0 && holders.every(mayBeAsNew));
  const [first] = rivals;
  const holder = first?.row ? formatGuest(first.row) : 'a deleted template';
  const doubt = isNote ? 'It may be the same image, or a newer one' : 'The link leaves it alone';
  const reason = isWaiting
    ? 'a template with that name was just deleted. The link waits two hours for its rebuild'
    : `${holder} has that name. ${doubt}`;
  return {
    kind: 'CONFLICT',
    severity: isNote ? 'INFO' : 'WARNING',
    title: 'Name taken in linked cluster',
    summary: `${finding}. There, ${reason}`,
    remedies: [
      ...(isWaiting ? [] : suggestRelease(rivals, originals[0].name, facts)),
      createRemedy(
        `To keep it that way, add ${originals[0].name} to templates.exclude.names of the link from ${from.id}, and reload`,
      ),
    ],
  } as const;
}

/** Returns when an image was last changed in place, or else when it was made. An unknown date counts as old. */
function dateImage(row: NameUse['row'], madeAt = 0): number {
  return Math.max(madeAt, row?.reopenedAt?.getTime() ?? 0);
}

/** Says how the target gives up a name. A copy from another link gets its name from that link's source. */
function suggestRelease(rivals: readonly NameUse[], name: string, facts: LinkFacts): Remedy[] {
  const { from, to, images, evaluation } = facts;
  const own = rivals.filter(({ profile }) => profile.clusterId === undefined);
  const orphans = listOrphans(rivals);
  const recovery = orphans[0] && suggestRecovery(orphans[0], images, evaluation);
  // Displaced originals are renamed too, because one of them would otherwise take the name next.
  const uses = new Set([...own, ...(to.nameUses.get(name) ?? [])]);
  const rows = [...uses].flatMap(({ row }) =>
    row && row.sourceClusterId === null && !row.isBaseCopy ? row : [],
  );
  const rename = {
    label: `Keep ${rows.map(({ vmid }) => vmid).join(', ')} under another name, so that the link takes over`,
    caution: `${name} then gives the image of cluster ${from.id}`,
    steps: rows.map(createRenameStep),
  };
  return [
    ...(rows.length > 0 ? [rename] : []),
    ...(recovery ? [recovery] : []),
    ...(orphans.length > 0
      ? [createRemoveRemedy('Remove its replicas, so that the link takes over', orphans)]
      : []),
  ];
}

/** Describes a name whose image no run is going to transfer. Without automatic runs, a missing one is only a note. */
function describeUnsent(
  finding: string,
  { originals: [original], holders }: NameDifference,
  { from }: LinkFacts,
) {
  const summary = `${finding}. No transfer is planned`;
  const remedies = [createRunRemedy(from.id, 'Replicate now', original.vmid)];
  if (holders.length > 0)
    return { kind: 'OUTDATED', code: 'REPLICA_OUTDATED', title: 'Copy outdated', summary, remedies } as const;
  const severity = from.newWork === undefined ? 'INFO' : 'WARNING';
  return {
    kind: 'PENDING',
    code: 'REPLICA_MISSING',
    title: 'Copy missing',
    severity,
    summary,
    remedies,
  } as const;
}

/** Notes the link copies whose original is gone. They share a key, so that they become one note. */
function listLostCopies(sides: LinkedClusters, others: readonly Problem[]): Problem[] {
  const { from, to } = sides;
  // A new database has no record of the originals on a node that is off.
  const isComplete = from.nodes.length > 0 && from.nodes.every(({ state }) => state === 'ONLINE');
  return listLinkCopies(sides).flatMap(({ copy, original }) => {
    const isLost = !original && copy.state === 'PRESENT' && (isComplete || !copy.profile.isEstimate);
    const isReported = others.some(({ clusterId, vmid }) => clusterId === to.id && vmid === copy.vmid);
    if (!isLost || isReported || copy.withdrawal) return [];
    const replicas = to.currentReplicas.filter(({ sourceVmid }) => sourceVmid === copy.vmid);
    const isRecoverable = from.orphans.some(({ buildId }) => buildId === copy.buildId);
    return createProblem(copy, {
      kind: 'ORPHANED',
      code: 'ORIGINAL_MISSING',
      severity: 'INFO',
      subject: 'link',
      discriminator: from.id,
      title: 'Original deleted',
      summary: `${formatGuest(copy)} stays in service, although its original in cluster ${from.id} is gone`,
      remedies: [
        isRecoverable
          ? createRemedy(`First recover the original in cluster ${from.id}, or remove its replicas there`)
          : createRemoveRemedy('Remove the copies that nobody needs', replicas, copy),
      ],
    });
  });
}
