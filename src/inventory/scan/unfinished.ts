/** Recognizes the guests that have the template flag, but that Template Hub has not finished. Scans omit them. */
import { findUnconvertedDisk } from '../lineage/conversion.ts';
import { toRegularName } from '../lineage/incomplete-name.ts';
import { parseMarker } from '../lineage/marker.ts';
import type { TemplateDetails } from '../observation.ts';
import { isUnsignedBuild } from '../proof/provenance.ts';

/**
 * Returns whether a template that is still named as incomplete is really unfinished: a disk is not yet a base volume,
 * or it is a built image without its signed provenance record. A build adds that record last. Until then, the template
 * would be mistaken for a user's original. A recovery is unfinished for as long as it has its marker, under any name.
 */
export function isUnfinished(
  { vmid, name = '' }: { vmid: number; name?: string },
  details: Pick<TemplateDetails, 'disks' | 'description'> | undefined,
  storages: readonly { name: string; type: string }[],
): boolean {
  if (parseMarker(details?.description, vmid)?.kind === 'recovery') return true;
  if (details === undefined || toRegularName(name, vmid) === name) return false;
  return isUnsignedBuild(details.description) || findUnconvertedDisk(details.disks, storages) !== undefined;
}
