/** Decides whether a kept image can be recovered. The list of images, the command and the remedies share this rule. */
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { isIntactCopy, isUnchangedCopy } from '../../../inventory/images.ts';
import type { KeptImage } from '../../../inventory/kept-images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { latestChannel, type Evaluation } from '../../placements/index.ts';

/**
 * Why an image cannot be recovered. A recovered original is a new build, which explains the first two.
 * - REVOKED: it would escape a revocation, which may also be a scheduled one.
 * - NEEDS_ADOPTION: neither a promoted version nor a family with a source would accept it.
 * - CHANGED: scans have found every copy edited or damaged.
 */
type RecoveryBlocker = 'REVOKED' | 'NEEDS_ADOPTION' | 'CHANGED';

type Image = Pick<KeptImage, 'copies' | 'damagedOriginal' | 'hasRevocation'>;

interface FamilyFacts extends Pick<Evaluation, 'built'> {
  readonly families: readonly { channels: readonly { name: string; versionId: number | null }[] }[];
}

/** Returns undefined if the records allow a recovery. The command also checks the target, and the copies' tasks. */
export function findRecoveryBlocker(image: Image, facts: FamilyFacts): RecoveryBlocker | undefined {
  if (image.hasRevocation) return 'REVOKED';
  if (needsAdoption(image, facts)) return 'NEEDS_ADOPTION';
  return image.copies.some(isUnchangedCopy) ? undefined : 'CHANGED';
}

/** Says why an image cannot be recovered, without a final period. */
export function explainRecoveryBlocker(blocker: RecoveryBlocker, { copies }: Image): string {
  if (blocker === 'REVOKED') return 'Its build is revoked';
  if (blocker === 'NEEDS_ADOPTION')
    return 'Its family accepts only the build that was promoted or built, so adopt a copy instead';
  return copies.map(explainChangedCopy).join('. ');
}

/** Says why a copy fails `isUnchangedCopy`, without a final period. */
export function explainChangedCopy(copy: TemplateRow): string {
  const finding =
    copy.integrity === 'DISK_MISSING'
      ? `Copy ${copy.vmid} is damaged`
      : `${formatTemplate(copy)} is not an unchanged copy`;
  const detail = isIntactCopy(copy) ? null : copy.integrityDetail;
  return `${finding}. ${detail ?? 'It was edited in Proxmox'}`;
}

function needsAdoption({ copies, damagedOriginal }: Image, { built, families }: FamilyFacts): boolean {
  const promoted = families.flatMap(({ channels }) => channels).filter(({ name }) => name !== latestChannel);
  // Replicas get their version only once their original is gone.
  return [...copies, ...(damagedOriginal ? [damagedOriginal] : [])].some(
    ({ buildId, versionId }) =>
      built.has(buildId ?? '') ||
      (versionId !== null && promoted.some((channel) => channel.versionId === versionId)),
  );
}
