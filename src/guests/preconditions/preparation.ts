import type { Reason } from '../../domain/reason.ts';
import type { ClusterFacts } from '../../inventory/cluster-facts.ts';
import { isCopiedDisk } from '../../inventory/lineage/generation.ts';
import type { TemplateDetails } from '../../inventory/observation.ts';
import { planBootIsos, type IsoLocation } from '../boot-isos.ts';
import type { BootIso } from '../step-state.ts';
import { getFileAvailability, type TargetCluster } from './blockers.ts';
import { checkNode } from './check.ts';
import type { StorageMap } from './storage.ts';

/** Changes to the copy's configuration before migration and conversion. */
export interface CopyPreparation {
  /** The CD drives to eject because the target node cannot access their ISO images. */
  detach: string[];
  /** The ejected images that the target node has too (see `planBootIsos`). */
  insert?: BootIso[];
  /**
   * Options to remove: `protection` (would block a rollback), `onboot` (would start the incomplete copy when
   * its node boots), and `hookscript` if the target cannot use the script and the account is root@pam.
   */
  remove: string[];
}

interface PreparationInput extends TargetCluster {
  /** How warnings name the template, such as `debian-12 (9000)`. */
  template: string;
  guest: Pick<TemplateDetails, 'disks' | 'needs' | 'protection' | 'onboot'>;
  /** Where that guest is. */
  origin: IsoLocation;
  /** The target node. */
  node: string;
  /** Whether the copy is migrated, and whether it leaves its cluster. */
  migration: 'none' | 'local' | 'remote';
  /** The facts of the target's cluster. `isRoot` refers to the account that creates the clone. */
  facts: ClusterFacts;
  /** The storages of the target's cluster. Here, a storage's `shared` flag means that the source can reach it too. */
  storages: StorageMap;
}

/**
 * Determines what to remove from a copy. Warns about the removed items and about resources missing on the
 * target.
 */
export function planPreparation(input: PreparationInput): {
  prepare: CopyPreparation;
  warnings: Reason[];
} {
  const { template, guest, node, migration, storages } = input;
  const isShared = (storage: string) => {
    const onTarget = storages.find(node, storage);
    return onTarget?.shared === true && onTarget.active;
  };
  const detached = guest.disks.filter(({ cdrom, storage, hostDrive }) =>
    storage === undefined ? hostDrive && migration !== 'none' : cdrom && !isShared(storage),
  );
  const detach = detached.map(({ drive }) => drive);
  const { insert, warnings: isoWarnings } = planBootIsos({ ...input, detach });
  const scriptWarnings = listScriptWarnings(input);
  const remove = [
    guest.protection && 'protection',
    guest.onboot && 'onboot',
    scriptWarnings.length > 0 && 'hookscript',
  ].filter((key) => key !== false);
  return {
    prepare: { detach, insert, remove },
    warnings: [
      ...isoWarnings,
      ...detached
        .filter(({ hostDrive }) => hostDrive)
        .map(({ drive }): Reason => ({
          code: 'ISO_EJECTED',
          message: `CD drive ${drive} of the copy will be empty: the host drive of ${template} cannot be moved to node ${node}`,
        })),
      ...scriptWarnings,
      ...listHostWarnings(input, remove),
      ...listDiskWarnings(input),
    ],
  };
}

/**
 * Returns a warning if the hook script is removed from the copy, which only root@pam may do
 * (`check_vm_modify_config_perm` in qemu-server).
 */
function listScriptWarnings(input: PreparationInput): Reason[] {
  const { guest, node, migration, facts } = input;
  const script = guest.needs.files.find(({ key }) => key === 'hookscript');
  if (!script || !facts.isRoot) return [];
  if (migration !== 'remote' && getFileAvailability(script, input) !== 'MISSING') return [];
  const cause =
    migration === 'remote' ? "a link's token cannot set one" : `${script.volume} is missing on node ${node}`;
  return [
    {
      code: 'HOOK_SCRIPT_REMOVED',
      message: `The copy of ${input.template} will have no hook script because ${cause}`,
    },
  ];
}

/** Lists warnings about host resources that are missing or different on the target node. */
function listHostWarnings(input: PreparationInput, removed: readonly string[]): Reason[] {
  const { needs, disks } = input.guest;
  const files = needs.files.filter(({ key }) => !removed.includes(key));
  const { warnings: missing } = checkNode(input, {
    node: input.node,
    purpose: input.migration === 'remote' ? 'transfer' : 'copy',
    guest: { disks, needs: { ...needs, files } },
  });
  const local = input.migration === 'none' ? needs.devices.filter((device) => device.local) : [];
  return [
    ...missing.map(({ code, message }) => ({
      code,
      message: `${message}, so clones of ${input.template} will not start on that node`,
    })),
    ...local.map(({ key }): Reason => ({
      code: 'HOST_DEVICE',
      message: `${key} is a host device, so the replica of ${input.template} will use the corresponding device on the target node`,
    })),
  ];
}

function listDiskWarnings({ guest, template }: PreparationInput): Reason[] {
  if (guest.disks.some(isCopiedDisk)) return [];
  return [{ code: 'NO_DISK', message: `${template} has no disks, so its clones will be empty` }];
}
