/** The behaviour that differs between Proxmox VE versions. */
export interface Behaviour {
  /** The full Proxmox VE version, such as `8.4.21`. */
  readonly version: string;
  /** The major and minor version, such as `8.4`. */
  readonly release: string;
  readonly major: number;
  /** The QEMU version to simulate if the world definition does not specify a version. */
  readonly qemu: string;
  readonly schema: SchemaVersion;
  /** Whether error messages appear in the JSON body as well as in the HTTP reason phrase. */
  readonly messageInBody: boolean;
  /** The HTTP status for a malformed JSON body, and the Perl source line cited in the error. */
  readonly brokenJson: { readonly status: 500 | 501; readonly line: number };
  readonly bodyLimit: number;
  /** Whether authentication errors give a specific reason instead of `Authentication failed!`. */
  readonly specificAuthErrors: boolean;
  readonly sdn: boolean;
  readonly memoryAsText: boolean;
  readonly lxcVmidAsText: boolean;
  readonly nestedPools: boolean;
  /** Whether the clone endpoint rejects a target storage that does not allow VM images. */
  readonly checksCloneContent: boolean;
  /** Whether clone errors include the volume ID in addition to the drive name. */
  readonly namesVolume: boolean;
  readonly logsCloneIds: boolean;
  /** The unit label printed after the bandwidth limit in the drive mirror log. */
  readonly limitUnit: 'KB' | 'KiB';
  /** Whether tags are sorted when a guest is created. */
  readonly sortsNewTags: boolean;
  readonly extendedLinkedClones: boolean;
  readonly hasMemhost: boolean;
  /** Whether a destroy task ends with warnings if it cannot remove a disk. */
  readonly destroyWarns: boolean;
  /**
   * Whether `POST …/config` acquires the VM's file lock in the worker task instead of the request handler. If
   * true, the digest and configuration lock are also checked before waiting for the file lock.
   */
  readonly configLockInTask: boolean;
  readonly networkResources: boolean;
  /** Whether validation errors use the newer wording `missing property required by 'x'`. */
  readonly clarifiesRequirements: boolean;
  /** Whether Proxmox reads the bridge MTU of each virtio NIC before starting QEMU. */
  readonly readsBridgeSize: boolean;
  /** Whether the log response for an unknown task wraps its error line in an array. */
  readonly listsNoLog: boolean;
  /** Whether image transfers log each progress update on a new line instead of overwriting one line. */
  readonly logsProgressInLines: boolean;
  /** Whether the HA status includes the watchdog state. */
  readonly reportsWatchdogs: boolean;
  /** Whether cloning a VM with a custom CPU model requires Mapping.Use (qemu-server 9.1.15). */
  readonly guardsCpuModels: boolean;
  /** Whether used VMIDs are recorded, and `next-id` has the flags `enforce` and `unique` (pve-manager 9.2.30). */
  readonly enforcesVmids: boolean;
  /** Whether `VM.Config.Network` covers only the DNS settings of cloud-init (qemu-server 9.2.11). */
  readonly guardsCloudinit: boolean;
  /** Whether sending cloud-init credentials to another cluster needs `VM.Config.Cloudinit` (qemu-server 9.2.13). */
  readonly guardsCloudinitTransfer: boolean;
  /** Whether the dumped user data shows the password only with `VM.Config.Cloudinit` (qemu-server 9.1.8). */
  readonly masksDumpedPassword: boolean;
  /** Whether the content types `vm-vol`, `ct-vol` and `vm-state` exist (pve-storage 9.1.17). */
  readonly hasVolumeTypes: boolean;
  /** Whether the datacenter option `token-policy` exists (pve-manager 9.2.31). */
  readonly hasTokenPolicy: boolean;
  /** Whether a migration first asks the target node to check the configuration (pve-manager 9.2.31). */
  readonly checksConfigOnTarget: boolean;
  /** Whether guests have a `uid` and an `rtime`, and clusters an ID. */
  readonly keepsIdentity: boolean;
  /** The protocol version of a remote migration. A source refuses a target whose version is lower. */
  readonly tunnelVersion: number;
}

export type SchemaVersion = '7.4' | '8.4' | '9.1' | '9.2' | '9.3';

/** The first version that keeps the identity of a guest. */
export const identityVersion = '9.2.33';

/** Returns the version-specific behaviour for a Proxmox version such as `7.4-17` or `8.4.21`. */
export function describeVersion(version: string): Behaviour {
  const [major, minor, patch] = parseVersion(version);
  const keepsIdentity = compareVersions(version, identityVersion) >= 0;
  const at = (...minimum: readonly [number, number, number?]): boolean =>
    compare([major, minor, patch], [minimum[0], minimum[1], minimum[2] ?? 0]) >= 0;
  return {
    version,
    release: `${major}.${minor}`,
    major,
    qemu: at(9, 3) ? '11.1.3' : at(9, 0) ? '10.1.2' : '9.0.2',
    schema: keepsIdentity ? '9.3' : chooseSchema(at),
    messageInBody: at(8, 4),
    brokenJson: { status: at(8, 4) ? 500 : 501, line: at(9, 0) ? 934 : at(8, 4) ? 917 : 867 },
    bodyLimit: (at(8, 4) ? 512 : 64) * 1024,
    specificAuthErrors: !(at(9, 1, 5) || (major === 8 && at(8, 4, 17))),
    sdn: at(8, 0),
    memoryAsText: at(8, 1),
    lxcVmidAsText: major === 7,
    nestedPools: at(8, 1),
    checksCloneContent: at(8, 4),
    namesVolume: at(8, 4),
    logsCloneIds: at(9, 2),
    limitUnit: at(9, 2) ? 'KiB' : 'KB',
    sortsNewTags: at(9, 0),
    extendedLinkedClones: at(9, 0),
    hasMemhost: at(9, 0),
    destroyWarns: at(9, 2),
    configLockInTask: at(9, 2),
    networkResources: at(9, 0),
    clarifiesRequirements: at(9, 0),
    readsBridgeSize: at(9, 0),
    listsNoLog: at(9, 0),
    logsProgressInLines: at(9, 2),
    reportsWatchdogs: at(9, 2),
    guardsCpuModels: at(9, 2),
    enforcesVmids: at(9, 2, 30),
    guardsCloudinit: at(9, 2, 21),
    masksDumpedPassword: at(9, 1, 8),
    guardsCloudinitTransfer: at(9, 2, 23),
    hasVolumeTypes: at(9, 2, 30),
    hasTokenPolicy: at(9, 2, 31),
    checksConfigOnTarget: at(9, 2, 31),
    keepsIdentity,
    tunnelVersion: keepsIdentity ? 3 : 2,
  };
}

/** Returns a negative number if `left` is older than `right`, and 0 if they are the same. */
export function compareVersions(left: string, right: string): number {
  return compare(parseVersion(left), parseVersion(right));
}

/** A version without a patch level stands for the last one of its release. */
function parseVersion(version: string): [major: number, minor: number, patch: number] {
  const [major = 8, minor = 0, patch = 99] = version.split(/[.-]/).map(Number);
  return [major, minor, patch];
}

function chooseSchema(at: (major: number, minor: number) => boolean): SchemaVersion {
  if (at(9, 2)) return '9.2';
  if (at(9, 0)) return '9.1';
  return at(8, 0) ? '8.4' : '7.4';
}

function compare(left: readonly number[], right: readonly number[]): number {
  const index = left.findIndex((value, position) => value !== right[position]);
  return index < 0 ? 0 : (left[index] ?? 0) - (right[index] ?? 0);
}
