/** The remedies that several problems with templates share. */
import { onNode } from '../../domain/host-commands.ts';
import type { Remedy } from '../../domain/problem.ts';
import { maxUnconfirmedRemovals } from '../../guests/index.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { createRemedy } from './causes.ts';

export function createRemoveRemedy(clusterId: string | null, vmids: readonly number[]): Remedy {
  const command = `template-hub replicate remove ${vmids.join(' ')} --cluster ${clusterId}`;
  // Removing this many replicas needs a confirmation. The command asks for it, but a button cannot.
  if (vmids.length > maxUnconfirmedRemovals) return { commands: [command] };
  return createRemedy(command, {
    label: vmids.length === 1 ? 'Remove replica' : 'Remove replicas',
    mutation: 'removeReplicas',
    input: { clusterId, vmids },
  });
}

/** Deletes a template in Proxmox, for the cases in which Template Hub may not. */
export function createDeleteRemedy({
  node,
  kind,
  vmid,
}: Pick<TemplateRow, 'node' | 'kind' | 'vmid'>): Remedy {
  return { commands: [onNode(node ?? '', `${kind === 'LXC' ? 'pct' : 'qm'} destroy ${vmid}`)] };
}

export function adoptAsOriginal({ clusterId, vmid }: Pick<TemplateRow, 'clusterId' | 'vmid'>): Remedy {
  return createRemedy(`template-hub template adopt ${vmid} --cluster ${clusterId} --as-original`, {
    label: 'Adopt as original',
    mutation: 'adoptTemplate',
    input: { clusterId, vmid, asOriginal: true },
  });
}
