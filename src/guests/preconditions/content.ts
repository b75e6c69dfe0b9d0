import type { TemplateDetails } from '../../inventory/observation.ts';
import { digestSettings } from '../../inventory/settings.ts';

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
