import { StateTag } from '../../components/state-tag.tsx';
import type { LineageRow } from './lineage-tree.ts';

export function getTemplatePath({ clusterId, vmid }: Pick<LineageRow, 'clusterId' | 'vmid'>): string {
  return `/templates/${encodeURIComponent(clusterId ?? '')}/${vmid}`;
}

/** Renders a badge with a template's state, or with its integrity if a check has failed. */
export function TemplateTag({
  template: { state, integrity },
}: {
  template: Pick<LineageRow, 'state' | 'integrity'>;
}) {
  if (state !== 'MISSING' && integrity !== 'VERIFIED') return <StateTag state={integrity} color="warn" />;
  return <StateTag state={state} />;
}
