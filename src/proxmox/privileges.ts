/**
 * The Proxmox privileges that each operation requires. Planners, `template-hub doctor` and `template-hub init` take the names from
 * here, and a test compares the roles in the documentation with this table.
 *
 * @see Proxmox VE Administration Guide, "Permission Management"
 */
import type { GuestKind } from './guests/address.ts';
import { hasBehavior } from './versions.ts';

const editHardware = ['VM.Config.CPU', 'VM.Config.HWType', 'VM.Config.Memory'];
const configureHardware = [...editHardware, 'VM.Config.Network'];
const configureCloudInit = ['VM.Config.CDROM', 'VM.Config.Cloudinit'];
const createFromScratch = ['VM.Allocate', 'VM.Config.Disk', 'VM.Config.Options', ...configureHardware];

export const requiredTo = {
  // On `/`, or on `/nodes/<node>` for an operation on one node.
  readCluster: 'Sys.Audit',
  changeHostOptions: 'Sys.Modify',
  useHostDrive: 'Sys.Console',
  downloadImages: ['Sys.AccessNetwork', 'Sys.Audit'],
  acceptTransfers: ['Sys.Audit', 'Sys.Incoming'],

  // On `/vms/<vmid>`, or on the guest's pool.
  readGuests: 'VM.Audit',
  /** Also covers converting a guest to a template and deleting it. */
  createGuests: 'VM.Allocate',
  /** Also covers stopping a guest. */
  startGuests: 'VM.PowerMgmt',
  openConsoles: 'VM.Console',
  /** Does not exist before Proxmox VE 9. */
  readAddresses: 'VM.GuestAgent.Audit',
  takeSnapshots: 'VM.Snapshot',
  setMacAddresses: 'VM.Config.Network',
  clearProtection: 'VM.Config.Options',
  renameVms: 'VM.Config.Options',
  renameContainers: 'VM.Config.Network',
  /** Also covers sending a VM with one of `cloudInitSecrets` to another cluster. */
  editCloudInit: 'VM.Config.Cloudinit',
  editHardware,
  setCdDrives: 'VM.Config.CDROM',
  listGuestVolumes: 'VM.Config.Disk',
  assignAnyRole: 'Permissions.Modify',
  cloneGuests: 'VM.Clone',
  cloneOriginals: ['VM.Audit', 'VM.Clone'],
  createReplicas: [
    'VM.Audit',
    'VM.Allocate',
    'VM.Migrate',
    'VM.Config.Options',
    'VM.Config.CDROM',
    'VM.Config.Disk',
  ],
  buildTemplates: ['VM.Audit', 'VM.Clone', ...createFromScratch, ...configureCloudInit],
  receiveGuests: createFromScratch,
  receiveCloudInitDrives: configureCloudInit,

  // On `/storage/<storage>`.
  readStorages: 'Datastore.Audit',
  allocateDisks: 'Datastore.AllocateSpace',
  storeStagingFiles: 'Datastore.AllocateTemplate',
  /** Allows listing and deleting every volume, including backups. */
  manageVolumes: 'Datastore.Allocate',

  // On the path of the pool, bridge or mapping.
  readPools: 'Pool.Audit',
  addPoolMembers: 'Pool.Allocate',
  /** Does not exist before Proxmox VE 8. */
  useBridges: 'SDN.Use',
  /** Either privilege is sufficient. */
  listBridges: ['SDN.Use', 'SDN.Audit'],
  /** Also covers custom CPU models, on `/mapping/cpu/<model>`. */
  useMappings: 'Mapping.Use',

  /** On `/access/groups`. Either privilege is sufficient. */
  listAllUsers: ['Sys.Audit', 'User.Modify'],
} as const;

/** Returns the ACL path that controls the use of a bridge. */
export function toNetworkPath(bridge: string): string {
  return `/sdn/zones/localnetwork/${bridge}`;
}

/** The privileges that classes need in addition to those for replication and for assigning `studentRole`. */
export const classPrivileges = [requiredTo.startGuests, requiredTo.takeSnapshots, requiredTo.setMacAddresses];

/** The role that students and teachers get on their VMs: `formerStudentRole` without `agentFilePrivileges`. */
export const studentRole = 'TemplateHubStudent';

/** The built-in role that they get until an administrator has created `studentRole`. */
export const formerStudentRole = 'PVEVMUser';

/** Give access to every file in a VM that runs the QEMU guest agent. Part of PVEVMUser since Proxmox VE 9. */
export const agentFilePrivileges = [
  'VM.GuestAgent.FileRead',
  'VM.GuestAgent.FileSystemMgmt',
  'VM.GuestAgent.FileWrite',
];

type DefinedRoles = readonly { id: string; privileges: readonly string[] }[];

/** Returns the role for students, given the roles that exist in the cluster. */
export function chooseStudentRole(defined: DefinedRoles): string {
  return defined.some(({ id }) => id === studentRole) ? studentRole : formerStudentRole;
}

export function allowsAgentFiles(defined: DefinedRoles, role: string): boolean {
  return defined.some(
    ({ id, privileges }) => id === role && privileges.some((name) => agentFilePrivileges.includes(name)),
  );
}

/** Returns whether a privilege of the documented roles exists in a Proxmox VE version, such as `8.4.1`. */
export function existsIn(version: string, privilege: string): boolean {
  if (privilege === requiredTo.useBridges) return hasBehavior(version, 'bridgePrivilege');
  return privilege !== requiredTo.readAddresses || hasBehavior(version, 'guestAgentPrivileges');
}

/** What every copy needs. */
const replicationRole = new Set<string>([
  ...requiredTo.cloneOriginals,
  ...requiredTo.createReplicas,
  requiredTo.renameContainers,
  requiredTo.readStorages,
  requiredTo.allocateDisks,
  requiredTo.useBridges,
  requiredTo.readCluster,
  requiredTo.readPools,
]);
const buildsRole = new Set<string>([
  requiredTo.storeStagingFiles,
  ...requiredTo.downloadImages,
  ...requiredTo.buildTemplates,
  requiredTo.startGuests,
]);

/** The documented roles. Those for builds and classes add to `TemplateHub`. Classes also need `studentRole`, in order to assign it. */
export const roles = {
  TemplateHub: [...replicationRole, requiredTo.editCloudInit, ...requiredTo.editHardware],
  TemplateHubBuilds: [...buildsRole.difference(replicationRole)],
  TemplateHubClasses: [requiredTo.setMacAddresses, requiredTo.takeSnapshots],
  [studentRole]: [
    requiredTo.readGuests,
    'VM.Backup',
    ...configureCloudInit,
    requiredTo.openConsoles,
    requiredTo.startGuests,
    requiredTo.readAddresses,
  ],
  TemplateHubLink: [
    ...requiredTo.acceptTransfers,
    ...createFromScratch,
    ...configureCloudInit,
    requiredTo.allocateDisks,
    requiredTo.useBridges,
  ],
} satisfies Record<string, readonly string[]>;

/** The ACL path of an unused VMID, which shows the privileges that an account inherits on new guests. */
export const newGuestPath = '/vms/999999999';

/** The options of a VM that may put credentials on its disks (`remote_migrate_vm` in qemu-server). */
export const cloudInitSecrets: readonly string[] = ['cicustom', 'cipassword'];

/** The cloud-init options of a VM that can be updated in place, apart from those for DNS. */
export const cloudInitOption = /^(?:citype|ciuser|ciupgrade|sshkeys|ipconfig\d+)$/;

/** @see `check_vm_modify_config_perm` in qemu-server, and `check_ct_modify_config_perm` in pve-container */
const optionPrivileges: Readonly<Record<GuestKind, readonly (readonly [RegExp, ...string[]])[]>> = {
  qemu: [
    [/^(?:cores|cpu|cpulimit|cpuunits|numa\d*|smp|sockets|vcpus)$/, 'VM.Config.CPU'],
    [/^(?:memory|balloon|shares|allow-ksm)$/, 'VM.Config.Memory'],
    [/^(?:acpi|hotplug|kvm|machine|scsihw|smbios1|tablet|vga|watchdog|audio0)$/, 'VM.Config.HWType'],
    [/^(?:rng|serial|usb)\d+$/, 'VM.Config.HWType'],
    [/^(?:agent|autostart|bios|keyboard|localtime|ostype|reboot|startdate|tdf)$/, 'VM.Config.Options'],
    [/^migrate_(?:downtime|speed)$/, 'VM.Config.Options'],
    [/^(?:boot|bootdisk)$/, 'VM.Config.Disk'],
    [/^net\d+$/, 'VM.Config.Network'],
    [/^(?:nameserver|searchdomain)$/, 'VM.Config.Cloudinit', 'VM.Config.Network'],
  ],
  lxc: [
    [/^(?:cores|cpulimit|cpuunits)$/, 'VM.Config.CPU'],
    [/^(?:memory|swap)$/, 'VM.Config.Memory'],
    [/^(?:net\d+|nameserver|searchdomain)$/, 'VM.Config.Network'],
    [/^(?:arch|cmode|console|debug|entrypoint|ostype|startup|timezone|tty)$/, 'VM.Config.Options'],
    [/^features$/, 'VM.Allocate'],
  ],
};

/**
 * Lists the privileges of which any one allows updating an option in place. The list is empty for options that
 * refer to volumes or affect the host, or that only root can set. Some values of the others need more: see `planUpdate`.
 *
 * @param version - The Proxmox VE version of the guest's node. An unknown one counts as the newest.
 */
export function listUpdatePrivileges(kind: GuestKind, option: string, version: string | undefined): string[] {
  if (kind === 'qemu' && cloudInitOption.test(option)) {
    const isStrict = version === undefined || hasBehavior(version, 'cloudInitEditCheck');
    return isStrict ? [requiredTo.editCloudInit] : [requiredTo.editCloudInit, 'VM.Config.Network'];
  }
  const [, ...privileges] = optionPrivileges[kind].find(([pattern]) => pattern.test(option)) ?? [];
  return privileges;
}
