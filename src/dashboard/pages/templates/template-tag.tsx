import { integrityLabels } from '../../texts/states.ts';
import type { LineageRow } from './lineage-tree.ts';

export function getTemplatePath({ clusterId, vmid }: Pick<LineageRow, 'clusterId' | 'vmid'>): string {
  return `/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`;
}

const stateLabels = { PRESENT: 'Present', MISSING: 'Missing', OUTDATED: 'Outdated', ORPHANED: 'Orphaned' };

/** Renders a badge with a template's state, or with its integrity if a check has failed. */
export function TemplateTag({
  template: { state, integrity },
}: {
  template: Pick<LineageRow, 'state' | 'integrity'>;
}) {
  if (state !== 'MISSING' && integrity !== 'VERIFIED')
    return <span class="tag warn">{integrityLabels[integrity]}</span>;
  return <span class={state === 'PRESENT' ? 'tag good' : 'tag warn'}>{stateLabels[state]}</span>;
}
