/** The requested removal of a class base's copy. Only its VMID selects one, because students depend on it. */
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { listImageLosses, type ImageFacts } from '../../../inventory/images.ts';
import { isSourceBase } from '../../../inventory/lineage/base-copies.ts';

/** Warns of each selected copy whose content is lost with it, or that a standing order may bring back. */
export function listBaseCopyWarnings(facts: ImageFacts): string[] {
  const { templates, selected } = facts;
  const copies = templates.filter(({ vmid, isBaseCopy }) => isBaseCopy && selected.has(vmid));
  if (copies.length === 0) return [];
  const lost = new Set(listImageLosses(facts).map(({ vmid }) => vmid));
  return copies.flatMap((copy) => {
    if (lost.has(copy.vmid))
      return `${formatTemplate(copy)} is a last copy of a class base's disks, and cannot be made again. To keep its content, make a full clone of it first.`;
    const base = templates.find((row) => row.replicate && isSourceBase(row, copy));
    if (!base || copy.state !== 'PRESENT') return [];
    return `${formatTemplate(copy)} is a copy of the class base ${base.vmid}. It is made again for as long as the class uses ${copy.node}, whatever templates the policy excludes.`;
  });
}
