/** The remedies that several problems with templates share. */
import { describeAdoption } from '../../domain/recovery.ts';
import {
  createRemedy,
  mutationStep,
  shellStep,
  toScannedGuest,
  type Remedy,
  type RemedyStep,
} from '../../domain/remedy.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { formatReplicaName } from '../placements/index.ts';
import { createScanRemedy } from './causes.ts';

type Guest = Pick<TemplateRow, 'clusterId' | 'node' | 'kind' | 'vmid' | 'configDigest'>;
type Replica = Guest & Pick<TemplateRow, 'sourceGeneration' | 'hasLostMarker'>;

/**
 * Deletes templates in Proxmox, and then takes the `next` steps. Offers a scan instead unless one has read them all,
 * because the VMID of an imported record may belong to another guest by now.
 */
export function createDeleteRemedy(
  label: string,
  templates: readonly Guest[],
  ...next: RemedyStep[]
): Remedy {
  const steps: RemedyStep[] = [];
  for (const template of templates) {
    const guest = toScannedGuest(template);
    if (!guest) return offerScan(template);
    steps.push({ kind: 'DESTROY', guest });
  }
  return createRemedy(label, ...steps, ...next);
}

/** Takes the place of a remedy that would delete a guest whose current configuration no scan has read. */
export function offerScan({ clusterId, vmid }: Guest): Remedy {
  const caution = `Delete nothing until a scan has read ${vmid}, because that VMID may belong to another guest by now`;
  return { ...createScanRemedy(clusterId ?? ''), caution };
}

/**
 * Removes replicas of one cluster. Template Hub refuses those whose marker it has not read, such as legacy and imported
 * replicas, so Proxmox must delete them.
 *
 * @param source - Their link copy, if that must go too. It goes first, or it would get new replicas.
 */
export function createRemoveRemedy(label: string, replicas: readonly Replica[], source?: Guest): Remedy {
  const unmarked = replicas.filter((row) => row.sourceGeneration === null || row.hasLostMarker);
  const deleted = source ? [source, ...unmarked] : unmarked;
  const vmids = replicas.filter((row) => !unmarked.includes(row)).map(({ vmid }) => vmid);
  if (vmids.length === 0) return createDeleteRemedy(label, deleted);
  const removal = mutationStep('removeReplicas', { clusterId: replicas[0]?.clusterId ?? '', vmids });
  return { caution: `It removes ${vmids.join(', ')}`, ...createDeleteRemedy(label, deleted, removal) };
}

/** Renames a template in Proxmox to `<name>-<vmid>`, which releases its name. */
export function createRenameStep({
  node,
  kind,
  vmid,
  name,
}: Pick<TemplateRow, 'node' | 'kind' | 'vmid' | 'name'>): RemedyStep {
  const command = kind === 'LXC' ? `pct set ${vmid} --hostname` : `qm set ${vmid} --name`;
  return shellStep(node, `${command} ${formatReplicaName('<name>-<vmid>', { name, vmid, node: '' })}`);
}

/** @param name - The name that the template will have as an original, if that is another. */
export function adoptAsOriginal(
  { clusterId, vmid, node }: Pick<TemplateRow, 'clusterId' | 'vmid' | 'node'>,
  name?: string,
): Remedy {
  return {
    label: 'Adopt as original',
    caution: describeAdoption({ vmid, node }, name).replace(/\.$/, ''),
    steps: [mutationStep('adoptTemplate', { clusterId: clusterId ?? '', vmid, asOriginal: true })],
  };
}
