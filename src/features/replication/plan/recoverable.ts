/** Decides whether a kept image can be recovered. The list of images, the command and the remedies share this rule. */
import { isUnchangedCopy, type KeptImage } from '../../../inventory/kept-images.ts';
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

function needsAdoption({ copies, damagedOriginal }: Image, { built, families }: FamilyFacts): boolean {
  const promoted = families.flatMap(({ channels }) => channels).filter(({ name }) => name !== latestChannel);
  // Replicas get their version only once their original is gone.
  return [...copies, ...(damagedOriginal ? [damagedOriginal] : [])].some(
    ({ buildId, versionId }) =>
      built.has(buildId ?? '') ||
      (versionId !== null && promoted.some((channel) => channel.versionId === versionId)),
  );
}
