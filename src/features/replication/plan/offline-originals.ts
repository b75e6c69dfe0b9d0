/** What `template recover` and the problem "Node offline" say about an original whose node is offline. */
import { formatConfigPath, formatSetAsideCommand } from '../../../domain/host-commands.ts';
import { mutationStep, shellStep, toScannedGuest, type RemedyStep } from '../../../domain/remedy.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { isUnchangedCopy } from '../../../inventory/images.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';

/** Must be shown with the steps of `adviseOnOfflineOriginal`. */
export const lostNodeCondition = 'Only if the node will never return';

interface OutageFacts {
  /** The cluster's present templates. */
  readonly templates: readonly TemplateRow[];
  readonly onlineNodes: readonly string[];
  readonly policy?: Pick<ReplicationPolicy, 'orphans'>;
}

/**
 * Returns what is left of an original, without a final period, and the steps that give up its node and bring it
 * back on another. There are no steps if they could lose the image, or move a guest that no scan has read.
 */
export function adviseOnOfflineOriginal(
  original: TemplateRow,
  { templates, onlineNodes, policy }: OutageFacts,
): { finding: string; replicaCount: number; steps: RemedyStep[] } {
  const replicas = templates.filter(
    (row) =>
      getTemplateRole(row) === 'replica' &&
      row.sourceVmid === original.vmid &&
      onlineNodes.includes(row.node ?? '') &&
      isUnchangedCopy(row),
  );
  const count = `${replicas.length || 'no'} intact ${replicas.length === 1 ? 'replica' : 'replicas'}`;
  const finding = `${formatTemplate(original)} has ${count} on online nodes`;
  const [node] = onlineNodes.toSorted();
  const guard = toScannedGuest(original);
  const replicaCount = replicas.length;
  if (node === undefined || !guard) return { finding, replicaCount, steps: [] };
  if (original.onSharedStorage) {
    const paths = [original, { ...original, node }].map((guest) => quoteShell(formatConfigPath(guest)));
    return {
      finding: `${finding}, and its disks are on shared storage`,
      replicaCount,
      steps: [{ ...shellStep(node, `mv ${paths.join(' ')}`), guard }],
    };
  }
  // Nothing proves the content of a legacy replica, so it cannot be recovered.
  const copy = replicas.find(({ sourceGeneration }) => sourceGeneration !== null);
  if (!copy) return { finding, replicaCount, steps: [] };
  if (policy?.orphans === 'remove')
    return {
      finding: `${finding}, which "orphans: remove" would delete if you gave up the node`,
      replicaCount,
      steps: [],
    };
  const setAside = { ...shellStep(node, formatSetAsideCommand(original)), guard };
  const recovery = mutationStep('recoverTemplate', {
    clusterId: original.clusterId ?? '',
    name: original.name,
    from: copy.vmid,
    node: copy.node ?? node,
  });
  return { finding, replicaCount, steps: [setAside, recovery] };
}
