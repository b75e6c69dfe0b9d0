/** The behaviour that differs between Proxmox VE versions. */
export interface Behaviour {
  /** The full version, such as `8.4.21`. */
  readonly version: string;
  /** The major and minor version, such as `8.4`. */
  readonly release: string;
  readonly major: number;
  readonly schema: SchemaVersion;
  /** Error messages appear in the JSON body as well as in the reason phrase. */
  readonly messageInBody: boolean;
  /** The HTTP status for a malformed JSON body, and the Perl source line cited in the error. */
  readonly brokenJson: { readonly status: 500 | 501; readonly line: number };
  readonly bodyLimit: number;
  /** An invalid ticket or token yields a specific reason instead of `Authentication failed!`. */
  readonly specificAuthErrors: boolean;
  readonly sdn: boolean;
  readonly memoryAsText: boolean;
  readonly lxcVmidAsText: boolean;
  readonly nestedPools: boolean;
  /** Cloning to a storage without `images` content is rejected before the task starts. */
  readonly checksCloneContent: boolean;
  /** Clone errors say `for '<volid>' (<drive>)` instead of `for drive '<drive>'`. */
  readonly namesVolume: boolean;
  readonly logsCloneIds: boolean;
  /** The label for KiB in the drive mirror log. */
  readonly limitUnit: 'KB' | 'KiB';
  /** Tags are sorted when a guest is created. */
  readonly sortsNewTags: boolean;
  readonly extendedLinkedClones: boolean;
  readonly hasMemhost: boolean;
  /** A destroy task ends with warnings if it cannot remove a disk. */
  readonly destroyWarns: boolean;
  /**
   * Configuration updates check the digest and the configuration lock before waiting for the lock file. For a
   * POST request, the wait happens in the worker task.
   */
  readonly configLockInTask: boolean;
  readonly networkResources: boolean;
  /**
   * Errors say `missing property required by 'x'` instead of `missing property - 'x' requires this property`.
   */
  readonly clarifiesRequirements: boolean;
  /** A virtio NIC inherits the bridge MTU, so the bridge is read while the QEMU command is built. */
  readonly readsBridgeSize: boolean;
  /** The log of an unknown task is an array with one line instead of a bare line. */
  readonly listsNoLog: boolean;
  /** Image transfers log one progress line per second instead of a single line with carriage returns. */
  readonly logsProgressInLines: boolean;
  /** The HA status includes the watchdog state. */
  readonly reportsWatchdogs: boolean;
}

export type SchemaVersion = '7.4' | '8.4' | '9.1' | '9.2';

/** Derives the behaviour of a version such as `7.4-17`, `8.4.21`, `9.2`. */
export function describeVersion(version: string): Behaviour {
  const [major = 8, minor = 0, patch = 99] = version.split(/[.-]/).map(Number);
  const at = (...minimum: readonly [number, number, number?]): boolean =>
    compare([major, minor, patch], [minimum[0], minimum[1], minimum[2] ?? 0]) >= 0;
  return {
    version,
    release: `${major}.${minor}`,
    major,
    schema: chooseSchema(at),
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
  };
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
