import type { TemplateDetails } from '../../inventory/observation.ts';
import { omittedScriptNote, digestSettings, readBaselineNote } from '../../inventory/settings.ts';

/** The parts of a template's configuration that its clones inherit. */
export type InheritedContent = Pick<TemplateDetails, 'settings' | 'disks' | 'onboot'>;

/** The CD drives that a step ejects and the options that it removes. */
interface Preparation {
  readonly detach: readonly string[];
  readonly remove: readonly string[];
}

/**
 * Hashes the settings and CD media that a clone has after the given preparation. Two templates of one build
 * are interchangeable as the source of a step if their digests are equal.
 */
export function digestContent(
  { settings, disks, onboot }: InheritedContent,
  { detach, remove }: Preparation,
): string {
  const media = disks
    .filter(({ cdrom, storage, hostDrive }) => cdrom && (storage !== undefined || hostDrive))
    .filter(({ drive }) => !detach.includes(drive))
    .map(({ drive, volume = 'host' }) => [`${drive}.media`, volume] as const);
  const kept = Object.entries({ ...settings, ...(onboot && { onboot: '1' }) }).filter(
    ([key]) => !remove.includes(key),
  );
  return digestSettings(Object.fromEntries([...kept, ...media]));
}

type SubstituteDetails = Pick<TemplateDetails, 'settings' | 'disks' | 'description'>;

/**
 * Selects the verified replicas that can replace an original that cannot be read, the most complete first. A
 * replica qualifies if it still has the settings that it got from the original, including the hook script.
 */
export function selectSubstitutes<Replica>(
  replicas: readonly Replica[],
  getDetails: (replica: Replica) => SubstituteDetails,
): Replica[] {
  const countMedia = (replica: Replica) =>
    getDetails(replica).disks.filter(({ cdrom, storage }) => cdrom && storage !== undefined).length;
  return replicas
    .filter((replica) => {
      const { description, settings } = getDetails(replica);
      return (
        readBaselineNote(description) === digestSettings(settings) && !description.includes(omittedScriptNote)
      );
    })
    .sort((a, b) => countMedia(b) - countMedia(a));
}
