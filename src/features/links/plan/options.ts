/**
 * Predicts which options the target of a transfer rejects. The target sets every option with the link's token, and
 * does so only after it has received all disks. A migration within a cluster has no such check.
 */
import type { Reason } from '../../../domain/reason.ts';
import { isEnforced, listClonePrivileges } from '../../../inventory/cluster-facts.ts';
import type { GuestKind } from '../../../proxmox/guests/address.ts';
import type { HostRequirements } from '../../../proxmox/guests/host-requirements.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { hasBehavior, type Behavior } from '../../../proxmox/versions.ts';
import type { ObservedPlanTemplate } from '../../replication/index.ts';
import { findMissingPrivileges, type RequiredPrivilege } from './privileges.ts';
import type { EndpointFacts } from './types.ts';

/** Options that only root@pam may set. An API token never qualifies, even if it belongs to root@pam. */
const rootOnlyOptions: Readonly<Record<GuestKind, RegExp>> = {
  qemu: /^(?:affinity|amd-sev|arch|args|hookscript|hugepages|intel-tdx|keephugepages|spice_enhancements)$/,
  lxc: /^(?:dev\d+|hookscript)$/,
};

/** The options that older nodes reject, each with the behavior that a node needs to accept it. */
const newerOptions: readonly (readonly [RegExp, Behavior])[] = [
  [/^ciupgrade$/, 'cloudInitUpgrades'],
  [/^virtiofs\d+$/, 'sharedFolders'],
  [/^(?:allow-ksm|entrypoint|env)$/, 'ksmAndOciOptions'],
];

type Template = ObservedPlanTemplate['observed'];

interface OptionTarget extends Pick<EndpointFacts, 'permissions'> {
  clusterId: string;
  /** The Proxmox VE version of the target node, if known. */
  version: string | undefined;
  /** The options that are removed from the clone before it is sent. */
  removed: readonly string[];
  /** The storages that are confirmed not to exist in the target cluster. */
  missingStorages: ReadonlySet<string>;
}

/** Returns a blocker listing the options that the target is known to reject or drop, if any. */
export function findOptionBlocker(template: Template, target: OptionTarget): Reason | undefined {
  const { clusterId, version, permissions, removed } = target;
  const keys = Object.keys(template.details.settings).filter((key) => !removed.includes(key));
  const missing = findMissingPrivileges(listOptionPrivileges(template, version), permissions);
  const reasons = [
    ...checkRawLines(template),
    ...keys.flatMap((key) => checkOption(key, template, version) ?? []),
    ...checkSnippetStorages(template, target),
    ...missing.map(({ key, path, privilege }): Reason => ({
      code: 'PRIVILEGE_MISSING',
      message: `The link's token needs ${privilege} on ${path} to set ${key}; grant the privilege or change the template`,
    })),
  ];
  const details = reasons.map(({ message }) => message).join('. ');
  const message = `Cluster ${clusterId} cannot receive template ${template.vmid} as it is. ${details}`;
  return reasons[0] && { ...reasons[0], message };
}

function checkOption(key: string, template: Template, version: string | undefined): Reason | undefined {
  const { kind, vmid } = template;
  const advice = `remove the option (${kind === 'qemu' ? 'qm' : 'pct'} set ${vmid} --delete ${key})`;
  const rootOnly = describeRootOnly(key, template);
  if (rootOnly !== undefined) {
    const message = `Only root can set ${rootOnly}, but a link uses an API token; ${advice}`;
    return { code: key === 'hookscript' ? 'HOOK_SCRIPT' : 'OPTION_REJECTED', message };
  }
  const behavior = newerOptions.find(([pattern]) => pattern.test(key))?.[1];
  if (behavior === undefined || version === undefined || hasBehavior(version, behavior)) return undefined;
  const message = `Proxmox VE ${version} does not support ${key}; upgrade the target or ${advice}`;
  return { code: 'OPTION_REJECTED', message };
}

/** Lists the storages of the `cicustom` snippets if the target checks them (`check_storage_access` in qemu-server). */
function listCheckedSnippetStorages({ files }: HostRequirements, version: string | undefined): string[] {
  if (version === undefined || !hasBehavior(version, 'snippetAccessCheck')) return [];
  return [...new Set(files.flatMap(({ key, storage }) => (key === 'cicustom' ? storage : [])))];
}

function checkSnippetStorages(
  { vmid, details }: Template,
  { version, missingStorages }: OptionTarget,
): Reason[] {
  return listCheckedSnippetStorages(details.needs, version)
    .filter((storage) => missingStorages.has(storage))
    .map((storage) => ({
      code: 'OPTION_REJECTED',
      message: `It has no storage ${storage} for the snippets of cicustom; add that storage or remove the option (qm set ${vmid} --delete cicustom)`,
    }));
}

/** The target drops a container's raw `lxc.*` lines without a warning (observed on Proxmox VE 9.2). */
function checkRawLines({ vmid, node, details: { rawLxcKeys = [] } }: Template): Reason[] {
  if (rawLxcKeys.length === 0) return [];
  const message = `Proxmox would drop its raw lines (${rawLxcKeys.join(', ')}); remove them from /etc/pve/lxc/${vmid}.conf on ${node}, or exclude the template from the link`;
  return [{ code: 'OPTION_REJECTED', message, cause: { type: 'raw-lxc-lines', vmid, node } }];
}

/** Describes the part of an option that only root@pam may set, if any. */
function describeRootOnly(key: string, template: Template): string | undefined {
  if (key === 'features') return describeRootFeatures(template);
  const hasRomFile = template.details.needs.devices.some((device) => device.key === key && device.hasRomFile);
  return hasRomFile ? `the romfile of ${key}` : rootOnlyOptions[template.kind].exec(key)?.[0];
}

/** Describes the container features that need root: all except `nesting=1` on an unprivileged container. */
function describeRootFeatures({ details: { features = [], privileged } }: Template): string | undefined {
  if (privileged) return `features (${features.join(', ')}) on a privileged container`;
  const restricted = features.filter((feature) => feature !== 'nesting=1');
  return restricted.length > 0 ? `features (${restricted.join(', ')})` : undefined;
}

/** Lists the privileges that individual options need in addition to `listRequiredPrivileges`. */
function listOptionPrivileges(
  { kind, details: { settings, needs, disks, privileged } }: Template,
  version: string | undefined,
): (RequiredPrivilege & { key: string })[] {
  const modifySystem = { path: '/', privilege: requiredTo.changeHostOptions };
  if (kind === 'lxc') {
    const isRestricted =
      privileged && version !== undefined && hasBehavior(version, 'privilegedContainerCheck');
    return isRestricted ? [{ key: 'unprivileged=0 (a privileged container)', ...modifySystem }] : [];
  }
  return [
    { key: 'startup', ...modifySystem },
    { key: 'freeze', path: '/vms', privilege: requiredTo.startGuests },
    ...disks
      .filter(({ cdrom }) => cdrom)
      .map(({ drive }) => ({ key: drive, path: '/vms', privilege: requiredTo.setCdDrives })),
    ...listCheckedSnippetStorages(needs, version).map((storage) => ({
      key: 'cicustom',
      path: `/storage/${storage}`,
      privilege: requiredTo.allocateDisks,
    })),
    ...listClonePrivileges({ needs, disks: [] }).filter((required) => isEnforced(required, version)),
  ].filter(({ key }) => key in settings);
}
