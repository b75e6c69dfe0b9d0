/** The remedies that several problems with templates share. */
import { formatDestroyCommand, onNode } from '../../domain/host-commands.ts';
import type { Remedy } from '../../domain/problem.ts';
import { describeAdoption } from '../../domain/recovery.ts';
import { maxUnconfirmedRemovals } from '../../guests/index.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { formatReplicaName, type SnapshotTemplate } from '../placements/index.ts';
import { createRemedy } from './causes.ts';

type Replica = Pick<TemplateRow, 'node' | 'kind' | 'vmid' | 'sourceGeneration' | 'hasLostMarker'>;

/** Removes replicas. Template Hub refuses those without a marker, such as legacy replicas, so Proxmox must delete them. */
export function createRemoveRemedy(clusterId: string | null, replicas: readonly Replica[]): Remedy {
  const isMarked = ({ sourceGeneration, hasLostMarker }: Replica) =>
    sourceGeneration !== null && !hasLostMarker;
  const vmids = replicas.filter(isMarked).map(({ vmid }) => vmid);
  const deletions = replicas.flatMap((replica) =>
    isMarked(replica) ? [] : createDeleteRemedy(replica).commands,
  );
  if (vmids.length === 0) return { commands: deletions };
  const request = createRemovalRequest(clusterId, vmids);
  return deletions.length === 0 ? request : { commands: [...request.commands, ...deletions] };
}

/** Asks Template Hub to remove replicas that have their markers. */
export function createRemovalRequest(clusterId: string | null, vmids: readonly number[]): Remedy {
  const command = `template-hub replicate remove ${vmids.join(' ')} --cluster ${clusterId}`;
  // Removing this many replicas needs a confirmation. The command asks for it, but a button cannot.
  if (vmids.length > maxUnconfirmedRemovals) return { commands: [command] };
  return createRemedy(command, {
    label: vmids.length === 1 ? 'Remove replica' : 'Remove replicas',
    mutation: 'removeReplicas',
    input: { clusterId, vmids },
    isDestructive: true,
  });
}

/** Deletes a template in Proxmox, for the cases in which Template Hub may not. */
export function createDeleteRemedy(template: Pick<TemplateRow, 'node' | 'kind' | 'vmid'>): Remedy {
  return { commands: [formatDestroyCommand(template)] };
}

/** Renames an original in Proxmox to `<name>-<vmid>`, which releases its name. */
export function createRenameRemedy({ node, kind, vmid, name }: SnapshotTemplate): Remedy {
  const command = kind === 'LXC' ? `pct set ${vmid} --hostname` : `qm set ${vmid} --name`;
  const newName = formatReplicaName('<name>-<vmid>', { name, vmid, node: '' });
  return { commands: [onNode(node ?? '', `${command} ${newName}`)] };
}

/** @param name - The name that the template will have as an original, if that is another. */
export function adoptAsOriginal(
  { clusterId, vmid, node }: Pick<TemplateRow, 'clusterId' | 'vmid' | 'node'>,
  name?: string,
): Remedy {
  return createRemedy(`template-hub template adopt ${vmid} --cluster ${clusterId} --as-original`, {
    label: 'Adopt as original',
    mutation: 'adoptTemplate',
    input: { clusterId, vmid, asOriginal: true },
    confirmation: describeAdoption({ vmid, node }, name),
  });
}
