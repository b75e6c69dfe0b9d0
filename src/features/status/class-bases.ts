/**
 * Reports the classes that have lost their base, and the bases and copies that no node relies on. A copy that a node
 * does need is reported like a replica, by `placements.ts` and `templates.ts`.
 */
import { z } from 'zod';
import type { Class } from '../../../prisma/types.ts';
import { isClassDeleted } from '../../domain/class-deletion.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { cliStep, createRemedy, type Remedy, type RemedyStep } from '../../domain/remedy.ts';
import { getBaseImageKey, isIntactCopy } from '../../inventory/images.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import { isPublished } from '../../inventory/lineage/publication.ts';
import { findLostBase, isRegisteredBase, type LostBase } from '../../inventory/lost-bases.ts';
import { getBuildKey, isRevoked } from '../../inventory/revocations.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { isWaitingSince, waitingPeriodMs } from '../../inventory/waiting-period.ts';
import {
  findOrderedBase,
  listBaseGaps,
  readEvaluation,
  type ClusterEvaluation,
} from '../placements/index.ts';
import type { Suggestion } from './lost-builds.ts';
import { formatGuest, shortenName, type ProblemSource } from './problem.ts';
import { adoptAsOriginal, createRemoveRemedy } from './template-remedies.ts';

export const readClassBaseProblems: ProblemSource = async (store, clusterIds, clock) => {
  const { prisma } = store;
  const rows = await prisma.template.findMany({
    where: { clusterId: { in: clusterIds }, isClassTemplate: true },
    orderBy: { vmid: 'asc' },
  });
  const classes = await prisma.class.findMany({ include: { leftoverGuests: { select: { vmid: true } } } });
  const now = clock.now();
  const revoked = (await prisma.revokedBuild.findMany()).filter((build) =>
    isRevoked(build, now - waitingPeriodMs),
  );
  const clusters = (await readEvaluation({ store, clock })).clusters.filter(({ id }) =>
    clusterIds.includes(id),
  );
  const facts = { now, clusters, revoked: new Set(revoked.map(({ buildId }) => buildId)) };
  const byClass = Map.groupBy(rows, ({ classId }) => classId);
  const deletedIds = new Set<number | null>(classes.filter(isClassDeleted).map(({ id }) => id));
  const orphans = rows.filter(
    (row) => row.isBaseCopy && row.state === 'ORPHANED' && !deletedIds.has(row.classId),
  );
  const images = Map.groupBy(orphans, (copy) => `${copy.clusterId} ${getBaseImageKey(copy)}`);
  return [
    ...classes.flatMap((owner) => {
      const bases = byClass.get(owner.id) ?? [];
      return isClassDeleted(owner)
        ? listLeftBases(owner, bases)
        : (describeMissingBase(owner, bases, facts) ?? []);
    }),
    ...rows.flatMap((base) => describeReplicas(base, clusters) ?? []),
    ...[...images.values()].flatMap((copies) => (copies[0] ? describeOrphans(copies[0], copies) : [])),
  ];
};

interface Facts {
  /** In epoch milliseconds. */
  readonly now: number;
  readonly clusters: readonly ClusterEvaluation[];
  /** The builds that have been revoked for longer than the waiting period. */
  readonly revoked: ReadonlySet<string>;
}

const settingsSchema = z.object({ publication: z.string().optional() });

/** Warns of a live class that has had no usable registered base for two hours. `rows` include its missing bases. */
function describeMissingBase(owner: Class, rows: readonly TemplateRow[], facts: Facts): Problem | undefined {
  const registered = rows.filter(isRegisteredBase);
  const { publication } = settingsSchema.parse(JSON.parse(owner.settings));
  const lostBase = findLostBase(owner, registered);
  // A base with a marker keeps its role when it returns, but not its standing order.
  const hasLostOrder = (row: TemplateRow) =>
    row.vmid === lostBase?.vmid && lostBase.replicate && !row.replicate;
  const left = registered.filter((row) => row.state !== 'MISSING' && !hasLostOrder(row));
  if (publication || left.some((row) => !facts.revoked.has(getBuildKey(row)))) return undefined;
  const [revoked] = left;
  const base = revoked ?? lostBase;
  const cluster = facts.clusters.find(({ id }) => id === base?.clusterId);
  if (!base || !cluster || (lostBase && isWaitingSince(lostBase.at, facts.now))) return undefined;
  const again = lostBase && !revoked ? suggestRegistering(owner, lostBase, rows, cluster) : undefined;
  const remedy =
    again ??
    createRemedy(
      'Register another base for the class. The command needs its VMID, and the original that it was cloned from',
      createRegistration(owner, '<vmid>', base, cluster),
    );
  const cause = revoked ? 'is revoked' : 'was deleted, reopened or is no longer recognized';
  const finding = `has no base left, because ${base.name} (${base.vmid}) ${cause}`;
  const problem = createProblem(base, {
    kind: 'DEGRADED',
    code: 'CLASS_BASE_MISSING',
    subject: 'classes',
    discriminator: owner.id,
    title: 'Class has no base',
    summary: `Class ${owner.id} (${shortenName(owner.name)}) ${finding}`,
    message: `Class ${JSON.stringify(owner.name)} (${owner.id}) ${finding}. ${remedy.label}`,
    remedies: [remedy, createRemedy('If the class has ended, delete it')],
  });
  return { ...problem, nodes: [], templateName: base.name };
}

/** Returns undefined unless the template that has a lost base's VMID is the same machine, or has the same name. */
function suggestRegistering(
  owner: Class,
  base: LostBase,
  rows: readonly TemplateRow[],
  cluster: ClusterEvaluation,
): Remedy | undefined {
  const { vmid, name, at } = base;
  const candidates = cluster.originals.filter(({ isClassTemplate }) => !isClassTemplate);
  const returned =
    rows.find((row) => row.vmid === vmid && row.state !== 'MISSING' && !row.isBaseCopy) ??
    candidates.find((row) => row.vmid === vmid && (row.name === name || row.profile.discoveredAt < at));
  if (!returned) return undefined;
  const label = `If ${formatGuest(returned)} has the class's content, register it again`;
  const adoption = returned.integrity === 'UNVERIFIED' ? adoptAsOriginal(returned).steps : [];
  return createRemedy(label, ...adoption, createRegistration(owner, vmid, base, cluster));
}

/** Returns the command that registers `vmid` in place of `former`. It has a placeholder if the original is unknown. */
function createRegistration(
  { id, sourceName }: Class,
  vmid: number | '<vmid>',
  former: Pick<LostBase, 'sourceVmid' | 'replicate'>,
  { id: clusterId, originals }: ClusterEvaluation,
): RemedyStep {
  const others = originals.filter((row) => !row.isClassTemplate && !row.isRevoked && row.vmid !== vmid);
  const source =
    others.find((row) => row.vmid === former.sourceVmid) ?? others.find((row) => row.name === sourceName);
  const options = ['--cluster', clusterId, '--source', source?.vmid ?? '<original>'];
  return cliStep(
    'class',
    'register-template',
    id,
    vmid,
    ...options,
    ...(former.replicate ? ['--replicate'] : []),
  );
}

/** Notes the bases that a deleted class has left behind. They are harmless, but take up space. */
function listLeftBases(
  owner: Class & { leftoverGuests: readonly { vmid: number }[] },
  bases: readonly TemplateRow[],
): Problem[] {
  return bases.flatMap((base) => {
    // Bases that Template Hub has yet to remove are reported with the class or as pending removals.
    const isPending =
      owner.state !== 'DELETED' || owner.leftoverGuests.some(({ vmid }) => vmid === base.vmid);
    if (isPending || base.state === 'MISSING') return [];
    const alternatives =
      isPublished(base) || base.isBaseCopy
        ? ''
        : ', adopt it as an original, or register it for another class';
    return createProblem(base, {
      kind: 'DEGRADED',
      severity: 'INFO',
      code: 'BASE_OF_DELETED_CLASS',
      subject: 'templates',
      title: 'Base of a deleted class',
      summary: `${formatGuest(base)} is a base of a deleted class, so no lookup returns it and nothing copies it`,
      message: `${formatGuest(base)} is a base of the deleted class ${JSON.stringify(owner.name)}, so no lookup returns it and nothing copies it`,
      remedies: [createRemedy(`You can delete it in Proxmox${alternatives}`)],
    });
  });
}

/** Reports the replicas that a template got before it was registered as a base. */
function describeReplicas(base: TemplateRow, clusters: readonly ClusterEvaluation[]): Problem | undefined {
  const { baseReplicas = [] } = clusters.find(({ id }) => id === base.clusterId) ?? {};
  const replicas = baseReplicas.filter(({ sourceVmid }) => sourceVmid === base.vmid);
  if (replicas.length === 0 || base.state === 'MISSING') return undefined;
  const finding = `${formatGuest(base)} is now a class base template, so no run updates or removes its replicas`;
  return createProblem(base, {
    kind: 'DUPLICATED',
    severity: 'WARNING',
    code: 'CLASS_BASE_REPLICATED',
    subject: 'templates',
    title: 'Replicas of a class base',
    summary: `${finding}. Remove them unless something clones them`,
    message: `${finding}: ${replicas.map(formatGuest).join(', ')}. Remove them unless something clones them`,
    remedies: [createRemoveRemedy('Remove replicas', replicas)],
  });
}

/** Turns the integrity problem of a base's copy into a note, if its node has another copy or needs none. */
export function suggestForSpareCopy(
  copy: TemplateRow,
  cluster: ClusterEvaluation | undefined,
): (Suggestion & { discriminator: number }) | undefined {
  const base = findOrderedBase(copy, cluster);
  if (!base || listBaseGaps(base).includes(copy.node ?? '')) return undefined;
  return {
    severity: 'INFO',
    // The note must not be merged with the warning about a copy that is needed.
    discriminator: copy.vmid,
    note: 'Its class does not need it',
    remedies: [createRemoveRemedy('Remove the copy', [copy])],
  };
}

/** More VMIDs would not fit a summary. The message names all copies. */
const maxListedCopies = 6;

/** Notes an image that only orphaned copies hold. */
function describeOrphans(first: TemplateRow, copies: readonly TemplateRow[]): Problem {
  const { classId, sourceVmid } = first;
  const owner = classId === null ? 'an unknown class' : `class ${classId}`;
  const content = `Earlier content of base ${readLostName(first)} (${sourceVmid}) of ${owner}`;
  const vmids =
    copies.length > maxListedCopies ? `${copies.length} copies` : copies.map(({ vmid }) => vmid).join(', ');
  const best = copies.find(isIntactCopy) ?? copies.find(({ integrity }) => integrity !== 'DISK_MISSING');
  const use =
    best &&
    createRemedy(
      `To use it, choose ${best.vmid} as the base template when you add or reset students. For lookups, make a full clone of ${best.vmid}, convert the clone to a template, and register it for a class at once`,
    );
  const removal = createRemoveRemedy(copies.length === 1 ? 'Remove the copy' : 'Remove the copies', copies);
  return createProblem(
    { ...first, nodes: [...new Set(copies.flatMap(({ node }) => node ?? []))].toSorted() },
    {
      kind: 'DEGRADED',
      severity: 'INFO',
      code: 'BASE_COPIES_KEPT',
      subject: 'templates',
      title: 'Copies of a base kept',
      summary: `${content} remains in ${vmids}. No lookup returns it, and no run removes it`,
      message: `${content} remains in ${copies.map(formatGuest).join(', ')}. It matches no registered base, so no lookup returns it, and no run removes it`,
      remedies: use ? [use, removal] : [removal],
    },
  );
}
