/** Detects problems with existing templates. */

import { createProblem, type Problem } from '../../domain/problem.ts';
import type { Reason } from '../../domain/reason.ts';
import { findCloneRefusal } from '../../inventory/cloneable.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import { isAdoptedOriginal, stripReplicaSuffix } from '../../inventory/lineage/adoption.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import {
  findTemplateExclusion,
  readEvaluation,
  type ClusterEvaluation,
  type Evaluation,
} from '../placements/index.ts';
import { findRepairExclusion } from '../replication/index.ts';
import { readEmptyBootDrives } from './boot-isos.ts';
import { createRemedy, createRunRemedy } from './causes.ts';
import { readClassBaseReplicas } from './class-base-replicas.ts';
import { readDeletedClassBases } from './deleted-class-bases.ts';
import { suggestForLostBuild, type Suggestion } from './lost-builds.ts';
import { readLostMarkers } from './lost-markers.ts';
import { readLostOriginals } from './lost-originals.ts';
import { readStorageSuggestions } from './lost-storages.ts';
import { readMergedOriginals } from './merged-originals.ts';
import { readUnkeptImages, readUnrecoverableImages } from './previous-images.ts';
import { formatGuest, onItsWay, type ProblemSource, type Topic } from './problem.ts';
import { readImagesOf, suggestReplacement } from './recoveries.ts';
import { readSharedNames } from './shared-names.ts';
import { adoptAsOriginal, createDeleteRemedy, createRemoveRemedy } from './template-remedies.ts';

const subject = 'templates';
const guestColumns = { clusterId: true, node: true, vmid: true, name: true, assignedName: true } as const;
const lineageColumns = { state: true, isReplica: true, sourceClusterId: true, sourceVmid: true } as const;

const integrityProblems = {
  UNVERIFIED: { kind: 'UNVERIFIED', title: 'Template unverified' },
  // The administrator's trust rule excludes these templates on purpose.
  UNTRUSTED: { kind: 'UNVERIFIED', severity: 'INFO', title: 'Template untrusted' },
  DISK_MISSING: { kind: 'DISK_MISSING', title: 'Disk missing' },
  MODIFIED: { kind: 'MODIFIED', title: 'Copy modified' },
  OUTDATED: { kind: 'OUTDATED', title: 'Copy outdated' },
} as const;

/** Reports the templates that are not served because they failed an integrity check. */
const readIntegrityProblems: ProblemSource = async (store, clusterIds, clock) => {
  const { prisma, scope } = store;
  const evaluation = await readEvaluation({ store, clock });
  const { clusters } = evaluation;
  const rows = await prisma.template.findMany({
    where: {
      clusterId: { in: clusterIds },
      state: { notIn: ['MISSING', 'PREVIOUS'] },
      integrity: { not: 'VERIFIED' },
      // No run can update a replica whose original is gone. `readLostOriginals` reports it.
      NOT: { state: 'ORPHANED', integrity: 'OUTDATED', isReplica: true },
    },
    select: {
      ...guestColumns,
      ...lineageColumns,
      id: true,
      kind: true,
      buildId: true,
      builtAt: true,
      storageNames: true,
      dataDisks: true,
      integrity: true,
      integrityCode: true,
      integrityDetail: true,
    },
  });
  const known = rows.some(({ integrity }) => integrity === 'UNVERIFIED')
    ? await prisma.template.findMany({
        where: { clusterId: { in: clusterIds }, integrity: { not: 'UNVERIFIED' } },
        select: { name: true, builtAt: true, state: true, integrity: true, isReplica: true },
      })
    : [];
  const takenNames = new Set([
    ...known.map(({ name }) => stripReplicaSuffix(name)),
    ...clusters.flatMap(({ reservedNames }) => [...reservedNames]),
  ]);
  const images = await readImagesOf(
    prisma,
    rows.filter(({ integrity }) => integrity === 'DISK_MISSING'),
  );
  const forLostStorage = await readStorageSuggestions(prisma, rows, { images, evaluation });
  return rows.flatMap(({ integrity: code, integrityCode, integrityDetail, ...guest }) => {
    if (code === 'VERIFIED') return [];
    const cluster = clusters.find(({ id }) => id === guest.clusterId);
    const exclusion = findRepairExclusion(guest, cluster);
    const isLost = code === 'DISK_MISSING' && !guest.isReplica && guest.sourceClusterId === null;
    const { advice = '', ...suggestion }: Suggestion =
      forLostStorage.get(guest.id) ??
      (isLost ? suggestForDamagedBuild(guest, evaluation) : undefined) ??
      (isLost ? suggestForDiskless({ ...guest, integrityCode }, cluster) : undefined) ??
      suggestForRecoverable(guest, images, evaluation) ??
      (integrityCode === 'RESTORED' ? suggestForRestored(guest, known) : undefined) ??
      (integrityCode === 'PUBLICATION_UNVERIFIED'
        ? { advice: 'If a class still uses it, adopt it as a copy; otherwise delete it' }
        : suggestRemedy(code, guest, { takenNames, exclusion, visible: scope?.clusters }));
    const isDoubtfulOriginal = !guest.isReplica && (code === 'UNVERIFIED' || code === 'UNTRUSTED');
    const effect = isDoubtfulOriginal ? 'is not copied' : 'cannot be cloned';
    return createProblem(guest, {
      ...integrityProblems[code],
      code,
      subject,
      message: `${formatGuest(guest)} ${effect}. ${integrityDetail ?? code}${advice && `. ${advice}`}`,
      // All copies drift when their original changes.
      discriminator: (code === 'OUTDATED' ? guest.sourceVmid : null) ?? guest.vmid,
      ...suggestion,
      ...(cluster?.updating.has(guest.id) && onItsWay),
    });
  });
};

type Guest = Pick<TemplateRow, 'vmid' | 'node' | 'kind' | 'buildId' | 'builtAt'>;

function suggestForDiskless(
  guest: Guest & Pick<TemplateRow, 'dataDisks' | 'integrityCode'>,
  cluster: ClusterEvaluation | undefined,
): Suggestion | undefined {
  if (guest.dataDisks > 0) return undefined;
  // Deleting a guest also destroys its detached disks (`destroy_vm` in qemu-server).
  if (guest.integrityCode !== 'EMPTY') return { advice: 'Attach that disk, or create the template again' };
  // The removal gate keeps orphans only for as long as a template has their original's name.
  if (cluster?.policy.orphans === 'remove' && cluster.orphans.length > 0)
    return {
      advice:
        'Build it again, or get the previous build back from a copy. Deleting it first would leave at most one of those copies (orphans: remove)',
    };
  return {
    advice: 'If its build failed, delete it. If it is meant to have no disk, give it a name of its own',
    remedy: createDeleteRemedy(guest),
  };
}

function suggestForRecoverable(
  guest: Pick<TemplateRow, 'id'>,
  images: readonly KeptImage[],
  evaluation: Evaluation,
): Suggestion | undefined {
  const recovery = suggestReplacement(guest, images, evaluation);
  return recovery && { ...recovery, advice: `If the disk is lost for good, ${recovery.advice}` };
}

function suggestForDamagedBuild(guest: Guest, evaluation: Evaluation): Suggestion | undefined {
  if (!evaluation.built.has(guest.buildId ?? '')) return undefined;
  const remedy = createDeleteRemedy(guest);
  const advice = 'Promote another version, or delete this template so that a replica can take its place';
  return suggestForLostBuild(guest.buildId, evaluation, remedy) ?? { advice, remedy };
}

/** Suggests deleting a restored template, unless it may be the last of its build. Copies share a creation time. */
function suggestForRestored(
  guest: Guest,
  others: readonly Pick<TemplateRow, 'builtAt' | 'state' | 'integrity' | 'isReplica'>[],
): Suggestion | undefined {
  const isSpare = others.some(
    (row) => row.builtAt && row.builtAt.getTime() === guest.builtAt?.getTime() && !findCloneRefusal(row),
  );
  if (!isSpare) return undefined;
  return {
    advice: 'An intact copy exists, so delete this one unless you want to adopt it',
    remedy: createDeleteRemedy(guest),
  };
}

/**
 * A remedy is run without knowledge of the disk's content, so it never makes a template pass for another one.
 * Where only a person can decide, the advice names the choices instead.
 */
function suggestRemedy(
  code: keyof typeof integrityProblems,
  guest: Pick<TemplateRow, keyof typeof guestColumns | keyof typeof lineageColumns>,
  {
    takenNames,
    exclusion,
    visible,
  }: { takenNames: ReadonlySet<string>; exclusion?: Reason; visible?: readonly string[] | null },
): Suggestion {
  const { clusterId, vmid, name, state, isReplica, sourceClusterId, sourceVmid } = guest;
  if (code === 'UNTRUSTED') return {};
  if (code === 'MODIFIED' && state === 'PRESENT' && !exclusion) {
    const input = { clusterId, vmid };
    const action = {
      label: 'Discard edits',
      mutation: 'discardTemplateEdits',
      input,
      isDestructive: true,
    };
    return {
      advice: `To keep the copy as it is, run "template-hub template adopt ${vmid} --cluster ${clusterId}"`,
      remedy: createRemedy(`template-hub template discard-edits ${vmid} --cluster ${clusterId}`, action),
    };
  }
  if (code === 'MODIFIED')
    return { advice: 'Undo the edits, remove the copy, or accept the edits by adopting it' };
  if (exclusion && code !== 'UNVERIFIED')
    return { advice: `${exclusion.message}, so no run repairs this copy` };
  // Only the source cluster repairs a link copy, and naming the original overrides the link's schedule.
  const source = isReplica || code === 'UNVERIFIED' ? null : sourceClusterId;
  if (source && visible?.includes(source) === false) return { advice: 'Its source cluster must resend it' };
  if (source) return { remedy: createRunRemedy(source, 'Repair', sourceVmid) };
  if (code === 'DISK_MISSING' && !isReplica)
    return { advice: 'Restore it from a backup, create it again, or delete it' };
  if (code !== 'UNVERIFIED') return { remedy: createRunRemedy(clusterId, 'Repair') };
  // As an original, a template with a copy's name would compete with the real version in its family.
  if (takenNames.has(name) || stripReplicaSuffix(name) !== name)
    return {
      advice:
        'Adopt it with --as-copy if it is the unchanged backup of a lost replica; otherwise delete it, or rename it and adopt it with --as-original',
      remedy: { commands: [`template-hub template show ${vmid} --cluster ${clusterId}`] },
    };
  return { remedy: adoptAsOriginal(guest) };
}

/**
 * Reports each adopted original that the policy does not select. Adoption restores neither the VMID nor the pool of the
 * lost original, and its tags only while they are recorded.
 */
function listUnselectedAdoptions({ id, policy, originals }: ClusterEvaluation): Problem[] {
  const { names, vmids } = policy.templates.exclude;
  return originals.filter(isAdoptedOriginal).flatMap((row) => {
    const isUnwanted = row.withdrawal !== undefined || vmids.includes(row.vmid) || names.includes(row.name);
    const template = { ...row, tags: splitNames(row.tags), pool: row.pool ?? undefined };
    if (isUnwanted || !findTemplateExclusion(policy, template, true)) return [];
    return createProblem(row, {
      kind: 'DEGRADED',
      code: 'ADOPTED_NOT_SELECTED',
      subject,
      title: 'Adopted original not replicated',
      message: `${formatGuest(row)} replaces a deleted original, but the policy does not select it. Change its tags, its pool or the policy so that they match, or add ${row.vmid} to templates.exclude.vmids if it needs no copies`,
      remedy: { commands: [`template-hub replicate policy ${id}`] },
    });
  });
}

/** Reports the replicas that their nodes do not need. A run removes them, except those of the legacy application. */
function listSurplus({ id: clusterId, surplus, originals }: ClusterEvaluation): Problem[] {
  return surplus
    .filter(({ hasLostMarker }) => !hasLostMarker)
    .map((replica) => {
      const { node, vmid, sourceVmid, sourceGeneration } = replica;
      const name = originals.find((original) => original.vmid === sourceVmid)?.name;
      const message = `${formatGuest(replica)} is not needed, because its node already has ${name}`;
      return createProblem(
        { clusterId, node, vmid },
        {
          kind: 'DUPLICATED',
          code: 'DUPLICATE_REPLICA',
          title: 'Duplicate replica',
          subject,
          ...(sourceGeneration === null
            ? { message, remedy: createRemoveRemedy(clusterId, [replica]) }
            : { message: `${message}. The next run removes it`, severity: 'INFO' }),
        },
      );
    });
}

export const templateTopic: Topic = {
  rules: [listSurplus, listUnselectedAdoptions],
  sources: [
    readIntegrityProblems,
    readLostMarkers,
    readLostOriginals,
    readSharedNames,
    readUnkeptImages,
    readUnrecoverableImages,
    readMergedOriginals,
    readClassBaseReplicas,
    readDeletedClassBases,
    readEmptyBootDrives,
  ],
};
