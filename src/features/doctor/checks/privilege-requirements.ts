import { isEnforced, listClonePrivileges } from '../../../inventory/cluster-facts.ts';
import type { ClusterObservation, ObservedTemplate } from '../../../inventory/observation.ts';
import {
  classPrivileges,
  cloudInitOption,
  cloudInitSecrets,
  requiredTo,
} from '../../../proxmox/privileges.ts';
import { hasBehavior } from '../../../proxmox/versions.ts';

/** Privileges required on an ACL path. */
export interface PrivilegeRequirement {
  readonly path: string;
  readonly privileges: readonly string[];
  /** Whether the privileges must propagate to child paths, such as those of future guests and bridges. */
  readonly below: boolean;
  /** The operation that needs the privileges. */
  readonly purpose: string;
  /** The feature whose documented role has the privileges that replication does not need. */
  readonly feature?: 'builds' | 'classes' | 'links';
  /** Whether replication works without the privileges. */
  readonly optional?: boolean;
  /** Whether the feature that needs the privileges is not in use, so that their absence is no problem. */
  readonly unused?: boolean;
  /** Whether Template Hub works around the privileges, so that their absence is only a note. */
  readonly hasFallback?: boolean;
}

export interface RequirementInput {
  /** Proxmox VE version. */
  readonly version: string;
  /** The names of the online nodes. */
  readonly nodes?: readonly string[];
  /** The storages for disk images that the Proxmox account has permission to view. */
  readonly storages: readonly string[];
  /** Whether Proxmox lists no disk image storage for some node, possibly due to missing privileges. */
  readonly storagesHidden: boolean;
  /** The pool for replicas, if the policy sets one. */
  readonly pool?: string;
  /** The templates that the Proxmox account has permission to view. */
  readonly templates: readonly Pick<ObservedTemplate, 'vmid'>[];
  /** The privileges that the account lacks for assigning the students' role. */
  readonly studentAccess?: readonly string[];
  readonly hasClasses?: boolean;
  /** The result of `needsCloudInitPrivilege`. */
  readonly usesCloudInit?: boolean;
}

/**
 * Returns whether a template has cloud-init settings, and a node reserves them for `VM.Config.Cloudinit`. Reading a
 * password needs it from an earlier version on than editing the settings does.
 */
export function needsCloudInitPrivilege({
  nodes,
  templates,
}: Pick<ClusterObservation, 'nodes' | 'templates'>): boolean {
  const keys = templates.flatMap(({ details }) => Object.keys(details?.settings ?? {}));
  const isGuarded = (behavior: 'cloudInitEditCheck' | 'maskedPasswordDump') =>
    nodes.some(({ version }) => version !== undefined && hasBehavior(version, behavior));
  const hasSettings = keys.some((key) => cloudInitOption.test(key) || cloudInitSecrets.includes(key));
  return (
    (hasSettings && isGuarded('cloudInitEditCheck')) ||
    (keys.includes('cipassword') && isGuarded('maskedPasswordDump'))
  );
}

/** Lists the privileges that the account needs on a cluster, most important first. */
export function listRequirements(input: RequirementInput): PrivilegeRequirement[] {
  const copies = {
    path: input.pool === undefined ? '/vms' : `/pool/${input.pool}`,
    below: input.pool === undefined,
  };
  const cloudInit: string[] = input.usesCloudInit ? [requiredTo.editCloudInit] : [];
  const forClasses = [...new Set([...classPrivileges, ...(input.studentAccess ?? [])])];
  return [
    {
      path: '/',
      privileges: [requiredTo.readCluster],
      below: false,
      purpose: 'reading cluster and node status',
    },
    ...requireGuests(input),
    ...requireStorages(input),
    ...requireBridges(input),
    ...requireTaskHistories(input),
    {
      path: '/pool',
      privileges: [requiredTo.readPools],
      below: true,
      purpose:
        "seeing the templates' pools. Without it, a template of the same name in another pool counts as a rebuild",
      optional: true,
    },
    {
      ...copies,
      privileges: requiredTo.editHardware,
      purpose: "updating a replica's CPU, memory and other hardware without a new copy",
      optional: true,
      hasFallback: true,
    },
    ...cloudInit.map((privilege) => ({
      ...copies,
      privileges: [privilege],
      purpose:
        'noticing a new cloud-init password, updating cloud-init settings without a new copy, and sending cipassword or cicustom over a link',
      optional: true,
      hasFallback: true,
    })),
    {
      ...copies,
      privileges: input.hasClasses ? forClasses : forClasses.filter((name) => !cloudInit.includes(name)),
      purpose: 'classes',
      feature: 'classes',
      unused: !input.hasClasses,
      optional: true,
    },
  ];
}

/**
 * Lists the privileges that the account needs on guests. If the policy sets a pool, the account needs
 * permission only to create guests in that pool and to read and clone the original templates.
 */
function requireGuests({ pool, templates }: RequirementInput): PrivilegeRequirement[] {
  const privileges = [...new Set([...requiredTo.cloneOriginals, ...requiredTo.createReplicas])];
  if (pool === undefined) return [{ path: '/vms', privileges, below: true, purpose: 'copying templates' }];
  const originals = templates.length > 0 ? templates.map(({ vmid }) => `/vms/${vmid}`) : ['/vms'];
  return [
    ...originals.map((path) => ({
      path,
      privileges: requiredTo.cloneOriginals,
      below: path === '/vms',
      purpose: 'reading and cloning original templates',
    })),
    {
      path: `/pool/${pool}`,
      privileges: requiredTo.createReplicas,
      below: false,
      purpose: 'creating replicas in the configured pool',
    },
  ];
}

function requireStorages({ storages, storagesHidden }: RequirementInput): PrivilegeRequirement[] {
  const purpose = 'allocating storage for replicas';
  const privileges = [requiredTo.readStorages, requiredTo.allocateDisks];
  const visible = storages.map((storage) => ({ path: `/storage/${storage}`, below: false }));
  const all = storagesHidden ? [{ path: '/storage', below: true }] : [];
  return [...visible, ...all].map((scope) => ({ ...scope, privileges, purpose }));
}

function requireTaskHistories({ nodes = [] }: RequirementInput): PrivilegeRequirement[] {
  return nodes.map((node) => ({
    path: `/nodes/${node}`,
    privileges: [requiredTo.readCluster],
    below: false,
    purpose:
      "reading the node's tasks. Without it, a template's history is unknown, and rebuilds may need approval",
    optional: true,
  }));
}

function requireBridges({ version }: RequirementInput): PrivilegeRequirement[] {
  if (!hasBehavior(version, 'bridgePrivilege')) return [];
  const purpose = 'cloning guests that have a network device';
  return [{ path: '/sdn/zones/localnetwork', privileges: [requiredTo.useBridges], below: true, purpose }];
}

/** Lists the additional privileges that individual templates require. */
export function listTemplateRequirements(
  templates: readonly Pick<ObservedTemplate, 'vmid' | 'name' | 'details'>[],
  version: string | undefined,
): PrivilegeRequirement[] {
  const needed = templates
    .flatMap(({ vmid, name, details }) =>
      details ? listClonePrivileges(details).map((requirement) => ({ ...requirement, vmid, name })) : [],
    )
    .filter((requirement) => isEnforced(requirement, version));
  return [...Map.groupBy(needed, ({ path }) => path)].map(([path, requirements]) => ({
    path,
    privileges: [...new Set(requirements.map(({ privilege }) => privilege))],
    below: false,
    purpose: `cloning ${requirements.map(({ vmid, name, key }) => `${name} (${vmid}) with its ${key}`).join(', ')}`,
    optional: true,
  }));
}
