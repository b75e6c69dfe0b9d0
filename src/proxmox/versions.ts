/**
 * The Proxmox VE versions at which behavior that we depend on changed. A version is that of the package pve-manager,
 * such as `9.2.11`, because the API reports no other to every account.
 *
 * A change in another package is dated by the pve-manager version that was current when it was published, since one
 * `apt upgrade` installs both. Nodes are upgraded one at a time, so ask about the node that handles the request.
 */
import { isOlderVersion } from '../lib/compare.ts';

/** The newest version whose source was compared with ours, and whose daemons we ran. See "Release" in CONTRIBUTING.md. */
export const newestTestedVersion = '9.3.1';

/** The first version that has each behavior. */
export const firstVersionWith = {
  /** The privilege `SDN.Use`. */
  bridgePrivilege: '8',
  /** The VM option `ciupgrade`. */
  cloudInitUpgrades: '8',
  /** The VM options `virtiofsN`. */
  sharedFolders: '8.4',
  /** The options `allow-ksm`, `entrypoint` and `env`, which came with various updates of this release. */
  ksmAndOciOptions: '9',
  /** Storages download disk images, and VMs import them. */
  imageImport: '8.4',
  /** The privilege `VM.GuestAgent.Audit`. */
  guestAgentPrivileges: '9',
  /** A linked clone of a VM on LVM-thin can be migrated, and outlives its base. Not tried on older versions. */
  independentThinClones: '9',
  /** The datacenter may have a `token-policy`. It came with 9.2.31, but the setup knows only the release before a login. */
  tokenPolicy: '9',
  /** Creating a privileged container needs `Sys.Modify`. */
  privilegedContainerCheck: '9',
  /** Cloning a VM with a custom CPU model needs `Mapping.Use`. Some installations of 9.1 check it too (qemu-server 9.1.15). */
  cpuModelCheck: '9.2',
  /** `VM.Config.Network` covers no cloud-init option except `nameserver` and `searchdomain` (qemu-server 9.2.11). */
  cloudInitEditCheck: '9.2.21',
  /** Setting `cicustom` needs the snippets' storage, and `Datastore.AllocateSpace` on it (qemu-server 9.2.11). */
  snippetAccessCheck: '9.2.21',
  /** The dumped user data masks the cloud-init password without `VM.Config.Cloudinit` (qemu-server 9.1.8). */
  maskedPasswordDump: '9.1.8',
  /** Sending a VM with `cipassword` or `cicustom` to another cluster needs `VM.Config.Cloudinit` (qemu-server 9.2.13). */
  cloudInitTransferCheck: '9.2.23',
  /** The datacenter option `next-id` has the flags `enforce` and `unique`. */
  nextIdFlags: '9.2.30',
  /**
   * Guests have a `uid`, which an older node would drop. Proxmox therefore refuses to clone or migrate a guest to an
   * older node, also in another cluster (`MIN_PVE_MANAGER_VERSION` in pve-guest-common's `GuestIdentity.pm`).
   */
  guestIdentity: '9.2.33',
} as const;

export type Behavior = keyof typeof firstVersionWith;

/** Returns whether a version has a behavior, as in `hasBehavior('9.3.1', 'nextIdFlags')`. */
export function hasBehavior(version: string, behavior: Behavior): boolean {
  return !isOlderVersion(version, firstVersionWith[behavior]);
}

/** Returns whether a node refuses to send guests to another (see `guestIdentity`). An unknown version refuses nothing. */
export function isTooOldToReceive(target?: string | null, source?: string | null): boolean {
  return Boolean(
    target && source && hasBehavior(source, 'guestIdentity') && !hasBehavior(target, 'guestIdentity'),
  );
}

/** Returns whether a version is newer than any that we tested. */
export function isUntested(version: string): boolean {
  return isOlderVersion(newestTestedVersion, version);
}
