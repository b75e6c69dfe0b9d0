import { findHealthyState } from '../../../domain/display-state.ts';
import { nameTemplateState } from '../../../domain/state-names.ts';
import { StateTag } from '../../components/state-tag.tsx';
import type { LineageRow } from './lineage-tree.ts';

/** Returns the path of a template's page. An imported record without a cluster has no page. */
export function getTemplatePath({
  clusterId,
  vmid,
}: Pick<LineageRow, 'clusterId' | 'vmid'>): string | undefined {
  return clusterId === null ? undefined : `/templates/${encodeURIComponent(clusterId)}/${vmid}`;
}

type TaggedTemplate = Pick<
  LineageRow,
  'state' | 'integrity' | 'displacedByVmid' | 'isReplica' | 'version' | 'clusterNode'
> &
  Partial<Pick<LineageRow, 'isClassTemplate' | 'isBaseCopy'>>;

/** Renders a badge with a template's state, in the words of the matrix. `isQuiet` omits it if all is well. */
export function TemplateTag({ template, isQuiet }: { template: TaggedTemplate; isQuiet?: boolean }) {
  const { state, integrity, displacedByVmid, version, clusterNode } = template;
  if (state === 'MISSING') return <StateTag state={state} name={nameTemplateState(state)} />;
  if (version?.state === 'REVOKED' || version?.state === 'RETIRED') return <StateTag state={version.state} />;
  if (clusterNode && clusterNode.state !== 'ONLINE') return <StateTag state={clusterNode.state} />;
  if (integrity === 'OUTDATED') return <StateTag state="OUTDATED" />;
  if (integrity !== 'VERIFIED') return <StateTag state={integrity} color="warn" />;
  if (state !== 'PRESENT') return <StateTag state={state} name={nameTemplateState(state, template)} />;
  if (displacedByVmid !== null) return <StateTag state="DISPLACED" />;
  const healthyState = isQuiet ? undefined : findHealthyState(template);
  return healthyState ? <StateTag state={healthyState} /> : null;
}
