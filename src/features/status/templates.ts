/** Detects problems with existing templates. */

import { whereNotOfDeletedClass } from '../../domain/class-deletion.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import type { Reason } from '../../domain/reason.ts';
import { cliStep, createRemedy, mutationStep, type Remedy } from '../../domain/remedy.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { isExposed } from '../../inventory/exposure.ts';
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
import { createRunRemedy } from './causes.ts';
import { readClassBaseProblems, suggestForSpareCopy } from './class-bases.ts';
import { warnOfUntrustedNamesake } from './clones-by-name.ts';
import { suggestForLostBuild, type Suggestion } from './lost-builds.ts';
import { readLostMarkers } from './lost-markers.ts';
import { readLostOriginals } from './lost-originals.ts';
import { readStorageSuggestions } from './lost-storages.ts';
import { readMergedOriginals } from './merged-originals.ts';
import { readUnkeptImages, readUnrecoverableImages } from './previous-images.ts';
import { addSentence, formatGuest, updatePending, type ProblemSource, type Topic } from './problem.ts';
import { readImagesOf, suggestReplacement } from './recoveries.ts';
import { readSharedNames } from './shared-names.ts';
import {
  adoptAsOriginal,
  createDeleteRemedy,
  createRemoveRemedy,
  createRenameStep,
} from './template-remedies.ts';
import { readUntrustedOriginals } from './untrusted.ts';

const subject = 'templates';

const integrityProblems = {
  UNVERIFIED: { kind: 'UNVERIFIED', title: 'Template unverified' },
  // The administrator's trust rule excludes these templates on purpose, or their original has a problem of its own.
  UNTRUSTED: { kind: 'UNVERIFIED', severity: 'INFO', title: 'Template untrusted' },
  DISK_MISSING: { kind: 'DISK_MISSING', title: 'Disk missing' },
  MODIFIED: { kind: 'MODIFIED', title: 'Copy modified' },
  OUTDATED: { kind: 'OUTDATED', title: 'Copy outdated' },
} as const;

const findings: Record<keyof typeof integrityProblems, string> = {
  UNVERIFIED: 'it looks like a copy, but nothing proves its content',
  UNTRUSTED: 'the trust rule does not cover it',
  DISK_MISSING: 'a disk is missing',
  MODIFIED: 'it was edited in Proxmox',
  OUTDATED: 'its original has changed',
};

function describeFinding(guest: TemplateRow, code: keyof typeof findings): string {
  if (isExposed(guest)) return 'it is open to more users than its original';
  const isUntrustedCopy = code === 'UNTRUSTED' && getTemplateRole(guest) !== 'original';
  return isUntrustedCopy ? 'its original is not trusted' : findings[code];
}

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
      // Nothing serves or repairs the other copies of bases, which have notes of their own.
      OR: [{ isBaseCopy: false }, { state: { not: 'ORPHANED' }, ...whereNotOfDeletedClass }],
    },
  });
  const known = rows.some(({ integrity }) => integrity === 'UNVERIFIED')
    ? await prisma.template.findMany({
        where: { clusterId: { in: clusterIds }, integrity: { not: 'UNVERIFIED' } },
        select: { name: true },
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
  const forLostStorage = await readStorageSuggestions({ store, now: clock.now() }, rows, {
    images,
    evaluation,
  });
  return rows.flatMap((guest) => {
    const { integrity: code, integrityDetail } = guest;
    // `readUntrustedOriginals` reports the originals that have a verdict.
    if (code === 'VERIFIED' || (code === 'UNTRUSTED' && guest.trustVerdict !== null)) return [];
    // Such a replica has a successor, like one of an earlier build.
    if (guest.integrityCode === 'LACKS_GRANT') return [];
    const cluster = clusters.find(({ id }) => id === guest.clusterId);
    const exclusion = findRepairExclusion(guest, cluster);
    const isLost = code === 'DISK_MISSING' && !guest.isReplica && guest.sourceClusterId === null;
    const { note, ...suggestion }: Suggestion =
      suggestForSpareCopy(guest, cluster) ??
      forLostStorage.get(guest.id) ??
      (isLost ? suggestForDamagedBuild(guest, evaluation) : undefined) ??
      (isLost ? suggestForDiskless(guest, cluster) : undefined) ??
      suggestForRecoverable(guest, images, evaluation) ??
      (code === 'UNVERIFIED'
        ? { remedies: suggestForUnverified(guest, takenNames) }
        : suggestRepair(guest, exclusion, scope?.clusters));
    const isDoubtfulOriginal = !guest.isReplica && (code === 'UNVERIFIED' || code === 'UNTRUSTED');
    const effect = isDoubtfulOriginal ? 'is not copied' : 'is out of service';
    const finding = describeFinding(guest, code);
    const problem = createProblem(guest, {
      ...integrityProblems[code],
      code,
      subject,
      summary: addSentence(`${formatGuest(guest)} ${effect}, because ${finding}`, note),
      message: addSentence(`${formatGuest(guest)} ${effect}. ${integrityDetail ?? code}`, note),
      // All copies drift when their original changes.
      discriminator: (code === 'OUTDATED' ? guest.sourceVmid : null) ?? guest.vmid,
      ...suggestion,
      ...(cluster?.updating.has(guest.id) && updatePending),
    });
    const isUntrustedOriginal = code === 'UNTRUSTED' && getTemplateRole(guest) === 'original';
    return isUntrustedOriginal ? warnOfUntrustedNamesake(problem, guest, cluster) : problem;
  });
};

function suggestAdvice(advice: string, ...others: Remedy[]): Suggestion {
  return { remedies: [createRemedy(advice), ...others] };
}

function suggestForDiskless(
  guest: TemplateRow,
  cluster: ClusterEvaluation | undefined,
): Suggestion | undefined {
  if (guest.dataDisks > 0) return undefined;
  // Deleting a guest also destroys its detached disks (`destroy_vm` in qemu-server).
  if (guest.integrityCode !== 'EMPTY')
    return suggestAdvice('Attach its detached disk, or create the template again');
  // The removal gate keeps orphans only for as long as a template has their original's name.
  if (cluster?.policy.orphans === 'remove' && cluster.orphans.length > 0)
    return suggestAdvice(
      'Build it again, or get the previous build back from a copy. Deleting it first would leave at most one of those copies (orphans: remove)',
    );
  const rename = createRemedy(
    'If it is meant to have no disk, give it a name of its own',
    createRenameStep(guest),
  );
  return { remedies: [createDeleteRemedy('If its build failed, delete it', [guest]), rename] };
}

function suggestForRecoverable(
  guest: TemplateRow,
  images: readonly KeptImage[],
  evaluation: Evaluation,
): Suggestion | undefined {
  const recovery = suggestReplacement(guest, images, evaluation);
  return (
    recovery && { note: 'If the disk is lost for good, an intact copy can replace it', remedies: [recovery] }
  );
}

function suggestForDamagedBuild(guest: TemplateRow, evaluation: Evaluation): Suggestion | undefined {
  if (!evaluation.built.has(guest.buildId ?? '')) return undefined;
  const deletion = createDeleteRemedy('Delete the damaged template', [guest]);
  const note = 'A replica can take its place once it is deleted';
  const remedies = [deletion, createRemedy('Promote another version')];
  return suggestForLostBuild(guest.buildId, evaluation, deletion) ?? { note, remedies };
}

/** The first remedy is run without knowledge of the disk's content, so it never makes a template pass for another one. */
function suggestForUnverified(guest: TemplateRow, takenNames: ReadonlySet<string>): Remedy[] {
  const { clusterId, vmid, name, integrityCode } = guest;
  const inspection = createRemedy('Find out who made it and what it holds, and then adopt or delete it');
  const deletion = createDeleteRemedy('If nobody needs it, delete it', [guest]);
  const asCopy = cliStep('template', 'adopt', vmid, '--cluster', clusterId ?? '', '--as-copy');
  if (integrityCode === 'PUBLICATION_UNVERIFIED')
    return [inspection, createRemedy('If a class still uses it, adopt it as a copy', asCopy), deletion];
  const asOriginal = adoptAsOriginal(guest);
  // As an original, a template with a copy's name would compete with the real version in its family.
  const isNameTaken = takenNames.has(name) || stripReplicaSuffix(name) !== name;
  if (!isNameTaken) return [asOriginal, deletion];
  const rename = createRenameStep({ ...guest, name: 'adopted' });
  return [
    inspection,
    createRemedy('To keep it as a template of its own, rename and adopt it', rename, ...asOriginal.steps),
    createRemedy('If it is the unchanged backup of a lost replica, adopt it as a copy', asCopy),
    deletion,
  ];
}

/** @param visible - The clusters in the caller's access scope, if that is limited. */
function suggestRepair(
  guest: TemplateRow,
  exclusion: Reason | undefined,
  visible?: readonly string[] | null,
): Suggestion {
  const { integrity, vmid, state, isReplica, sourceClusterId, sourceVmid } = guest;
  const clusterId = guest.clusterId ?? '';
  if (integrity === 'UNTRUSTED') return {};
  if (integrity === 'MODIFIED') {
    const keep = {
      label: 'Keep edits',
      caution: 'Clones of this copy will differ from those of its original',
      steps: [mutationStep('adoptTemplate', { clusterId, vmid })],
    };
    if (state !== 'PRESENT' || exclusion) return suggestAdvice('Undo the edits, or remove the copy', keep);
    const discard = {
      label: 'Discard edits',
      caution: `The edits to ${vmid} are lost, and it matches its original again`,
      steps: [mutationStep('discardTemplateEdits', { clusterId, vmid })],
    };
    return { remedies: [discard, keep] };
  }
  if (exclusion) return { note: `${exclusion.message}, so no run repairs this copy` };
  // Only the source cluster repairs a link copy, and naming the original overrides the link's schedule.
  const source = isReplica ? null : sourceClusterId;
  if (source && visible?.includes(source) === false) return { note: 'Its source cluster must resend it' };
  if (source) return { remedies: [createRunRemedy(source, 'Repair', sourceVmid)] };
  if (integrity === 'DISK_MISSING' && (!isReplica || guest.replicate))
    return suggestAdvice(
      'Restore it from a backup, or create it again',
      createDeleteRemedy('If nobody needs it, delete it with its remaining disks', [guest]),
    );
  return { remedies: [createRunRemedy(clusterId, 'Repair')] };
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
    const summary = `${formatGuest(row)} replaces a deleted original, but the policy does not select it`;
    const remedies = [
      createRemedy(
        'Change its tags, its pool or the policy so that they match',
        cliStep('replicate', 'policy', id),
      ),
      createRemedy(`If it needs no copies, add ${row.vmid} to templates.exclude.vmids`),
    ];
    return createProblem(row, {
      kind: 'DEGRADED',
      code: 'ADOPTED_NOT_SELECTED',
      subject,
      title: 'Adopted original not replicated',
      summary,
      // `template adopt` prints the message without the remedies.
      message: [summary, ...remedies.map(({ label }) => label)].join('. '),
      remedies,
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
      const summary = `${formatGuest(replica)} is not needed, because its node already has ${name}`;
      return createProblem(
        { clusterId, node, vmid },
        {
          kind: 'DUPLICATED',
          code: 'DUPLICATE_REPLICA',
          title: 'Duplicate replica',
          subject,
          ...(sourceGeneration === null
            ? { summary, remedies: [createRemoveRemedy('Remove the duplicate', [replica])] }
            : { summary: `${summary}. The next run removes it`, severity: 'INFO' }),
        },
      );
    });
}

export const templateTopic: Topic = {
  rules: [listSurplus, listUnselectedAdoptions],
  sources: [
    readIntegrityProblems,
    readUntrustedOriginals,
    readLostMarkers,
    readLostOriginals,
    readSharedNames,
    readUnkeptImages,
    readUnrecoverableImages,
    readMergedOriginals,
    readClassBaseProblems,
    readEmptyBootDrives,
  ],
};
