import type { ObservedTemplate, TemplateDetails } from '../../inventory/observation.ts';
import { listDifferences, digestSettings, readSettings, type Settings } from '../../inventory/settings.ts';
import { toRowKind } from '../../inventory/template-rows.ts';
import type { Permissions } from '../../proxmox/endpoints/access.ts';
import { listUpdatePrivileges } from '../../proxmox/privileges.ts';
import type { UpdateStepSpec } from '../step-spec.ts';

export type PlannedUpdate = Omit<UpdateStepSpec, 'token'>;

interface UpdateRequest {
  source: ObservedTemplate & { details: TemplateDetails };
  copy: ObservedTemplate & { details: TemplateDetails };
  expected: Settings;
  /** The permissions of the account that would update the copy. If undefined, they are assumed to suffice. */
  permissions: Permissions | undefined;
  /** The Proxmox VE version of the copy's node, if known. */
  version: string | undefined;
  /** Set if the source is a class base. */
  classId?: number;
}

/** Plans the in-place update of a drifted copy. Returns undefined if the copy must be replaced instead. */
export function planUpdate({
  source,
  copy,
  expected,
  permissions,
  version,
  classId,
}: UpdateRequest): Omit<PlannedUpdate, 'basis'> | undefined {
  const { vmid, node, kind, name, details } = copy;
  const { generation } = details;
  // Only cloning copies a password. One that cannot be read may have changed together with the visible settings.
  const hasKnownPasswords = [source, copy].every(
    (template) => template.details.inheritance?.values['cipassword'],
  );
  if ('cipassword' in expected && !hasKnownPasswords) return undefined;
  const keys = listDifferences(details, expected);
  // Proxmox deletes `bootdisk` when a boot order is set (`update_vm_api` in qemu-server), so only a clone gets both.
  if (keys.includes('boot') && 'bootdisk' in expected) return undefined;
  if (keys.some((key) => [source, copy].some((guest) => hasRestrictedValue(guest.details, key))))
    return undefined;
  const granted = permissions && (permissions[`/vms/${vmid}`] ?? permissions['/vms'] ?? {});
  const canSet = (key: string) =>
    listUpdatePrivileges(kind, key, version).some(
      (privilege) => granted === undefined || privilege in granted,
    );
  if (keys.length === 0 || !keys.every(canSet)) return undefined;
  return {
    kind: 'UPDATE',
    guestKind: toRowKind(kind),
    name,
    sourceVmid: source.vmid,
    sourceNode: source.node,
    sourceGeneration: source.details.generation,
    targetNode: node,
    classId,
    recipe: { vmid, node, generation, keys, baseline: digestSettings(details.settings) },
  };
}

const unprivileged = readSettings({ unprivileged: '1' })['unprivileged'];
const onlyNesting = ['nesting=0', 'nesting=1'].map((features) => readSettings({ features })['features']);

/**
 * Returns whether an option has a value that the privilege for that option neither sets nor replaces. That is a device
 * of the host, unlike `serial0: socket`, and every feature except `nesting` in an unprivileged container.
 */
function hasRestrictedValue({ settings, needs }: TemplateDetails, key: string): boolean {
  if (key !== 'features') return needs.devices.some((device) => device.key === key);
  return (
    settings['unprivileged'] !== unprivileged || (key in settings && !onlyNesting.includes(settings[key]))
  );
}
