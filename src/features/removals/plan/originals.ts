/** Tells the gate what has become of a copy's original. It is pure. */
import type { TemplateRow } from '../../../inventory/template-rows.ts';

/** Returns whether the last scan confirms that a copy follows an intact source. The plan may be hours old. */
export function isReplacedBy(copy: TemplateRow, source: TemplateRow | undefined): boolean {
  if (source === undefined || source.integrity === 'DISK_MISSING') return false;
  return copy.state === 'OUTDATED' || copy.buildId === source.buildId;
}

/**
 * Returns whether only copies of a build remain, because each of its originals is deleted or has lost a disk.
 *
 * @param source - The template under the copy's source VMID, which may be a link copy or another build.
 * @param originals - The build's originals in all configured clusters.
 */
export function hasOnlyCopies(
  build: string,
  source: TemplateRow | undefined,
  originals: readonly Pick<TemplateRow, 'integrity'>[],
): boolean {
  const sources = source?.buildId === build ? [...originals, source] : originals;
  return sources.every(({ integrity }) => integrity === 'DISK_MISSING');
}
