/** The sentences with which the CLI, the dashboard and remedies say which copy becomes what. */
import { endSentence } from './sentence.ts';

interface Guest {
  readonly vmid: number;
  readonly node: string | null;
}

interface Original extends Guest {
  readonly name: string;
  readonly pool?: string | null;
  readonly tags?: readonly string[];
  readonly storages?: readonly string[];
}

/** Proxmox deletes a guest's ACL entries with it, and a copy has neither its protection nor its MAC addresses. */
export const unrecoveredSettings =
  'Permissions on the VMID, protection and MAC addresses do not come back. Set them again if you need them';

export function describeRecovery(
  source: Guest,
  { name, vmid, node, pool, tags = [], storages = [] }: Original,
): string {
  const parts = [
    `A full clone of ${source.vmid} on ${source.node} becomes the original ${name} (${vmid}) on ${node}`,
    ...(storages.length > 0 ? [`on storage ${storages.join(' and ')}`] : []),
    ...(pool ? [`in pool ${pool}`] : []),
    ...(tags.length > 0 ? [`tagged ${tags.join(', ')}`] : []),
  ];
  return `${parts.join(', ')}.`;
}

export function describeAdoption({ vmid, node }: Guest, name?: string): string {
  return `${vmid} on ${node} becomes the original${name ? ` ${name}` : ''}. It keeps its own VMID and node.`;
}

/** Returns a paragraph for each listed image that cannot be recovered. */
export function describeUnrecoverableImages(
  images: readonly { readonly copy: Guest; readonly unrecoverableReason: string | null }[],
): string[] {
  return images.flatMap(({ copy, unrecoverableReason: reason }) =>
    reason === null ? [] : `The image in ${copy.vmid} cannot be recovered. ${endSentence(reason)}`,
  );
}

/** Says how to choose between a deleted build and the images before it. Returns undefined if there is no such choice. */
export function describeDeletedImages(
  images: readonly { readonly isDeletedBuild: boolean }[],
): string | undefined {
  if (images.length < 2 || !images.some(({ isDeletedBuild }) => isDeletedBuild)) return undefined;
  return 'Choose the deleted build only if it was deleted by mistake. If it was bad, choose the last image that worked.';
}
