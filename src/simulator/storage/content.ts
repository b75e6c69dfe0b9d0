import type { GuestType } from '../engine/guests.ts';

type Contents = { readonly content: readonly string[] };

/** The narrower content types of Proxmox VE 9.3, and the older type that includes each. */
const widerTypes: ReadonlyMap<string, string> = new Map([
  ['vm-vol', 'images'],
  ['vm-state', 'images'],
  ['ct-vol', 'rootdir'],
]);

/** The type of a guest's disks, which volume listings report as `vtype`. */
export const volumeTypes: Readonly<Record<GuestType, string>> = { qemu: 'vm-vol', lxc: 'ct-vol' };

export function isVolumeType(content: string): boolean {
  return widerTypes.has(content);
}

/** Returns whether a storage may hold the disks of VMs or the volumes of containers. */
export function holdsDisks(storage: Contents, type: GuestType): boolean {
  return matchesContent(storage, volumeTypes[type]);
}

/** Applies the `content` filter of a storage list. `images` also matches a storage that has only `vm-state`. */
export function matchesContent({ content }: Contents, wanted: string): boolean {
  return content.some(
    (own) => own === wanted || own === widerTypes.get(wanted) || widerTypes.get(own) === wanted,
  );
}

/** Drops the types that another one in the list includes, as Proxmox does when it saves a storage. */
export function normaliseContent(content: readonly string[]): string[] {
  return content.filter((type) => !content.some((other) => other === widerTypes.get(type)));
}
