import { listImageLosses, type ImageFacts } from '../../../inventory/images.ts';
import { isNewerThanCopy } from '../../../inventory/lineage/base-copies.ts';
import type { TemplateRow } from '../model.ts';

/** Returns a warning for each registered base whose selected copies hold disks that no available template keeps. */
export function listLastCopyWarnings(facts: ImageFacts): string[] {
  const { templates } = facts;
  const lost = new Set(listImageLosses(facts).map(({ vmid }) => vmid));
  const copies = templates.filter(({ vmid, isBaseCopy }) => isBaseCopy && lost.has(vmid));
  return [...Map.groupBy(copies, (copy) => describeContent(copy, templates))].map(([content, group]) => {
    const vmids = group.map(({ vmid }) => vmid).join(', ');
    return `This deletes the last ${group.length === 1 ? 'copy' : 'copies'} (${vmids}) of ${content}, and cannot be undone. To keep that content, make a full clone first.`;
  });
}

function describeContent(copy: TemplateRow, templates: readonly TemplateRow[]): string {
  const base = templates.find(({ vmid }) => vmid === copy.sourceVmid);
  if (!base || isNewerThanCopy(base, copy)) return `the deleted base template ${copy.sourceVmid}`;
  if (copy.state === 'PRESENT') return `base template ${base.vmid}, which is damaged or out of reach`;
  return `disks that base template ${base.vmid} no longer has`;
}
