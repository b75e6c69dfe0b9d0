import { StepFailure, type StepContext, type StepPhase, type StepRow } from '../../jobs/index.ts';
import { updateGuestConfig, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { parseProperties } from '../../proxmox/guests/host-requirements.ts';
import { verifyClone } from '../clone-source.ts';
import { isCopiedOnce } from '../copy-progress.ts';
import { readSentValues } from '../inheritance.ts';
import { findOwnGuest } from '../ownership.ts';
import { formatCloneState, nextPhase, readCloneState, type CloneOptions } from '../step-state.ts';

const emptyDrive = 'none,media=cdrom';

/**
 * Handles the PREPARING phase: updates the configuration of the copy, never of the source.
 *
 * @param adjust - Returns further options to set, which depend on the options that the copy has inherited.
 */
export async function configurePhase(
  context: StepContext,
  step: StepRow,
  adjust?: (options: GuestConfig['options']) => CloneOptions['set'],
): Promise<StepRow> {
  const findGuest = () => findOwnGuest(context, step, ['qmconfig', 'qmclone', 'vzclone']);
  const guest = await findGuest();
  if (guest === undefined) return step;
  await verifyClone(context, step, guest);
  const { address, config } = guest;
  const state = readCloneState(step);
  const { recipe, bootOrder = findBootOrderToRestore(config.options, recipe.detach) } = state;
  const { client, logger, signal } = context;
  if (bootOrder !== state.bootOrder)
    return context.journal.writeStep(step, { parameters: formatCloneState({ ...state, bootOrder }) });
  const apply = async (current: GuestConfig, set: CloneOptions['set']) => {
    const change = current.template ? undefined : computeChange(current, { ...recipe, set });
    if (change) await updateGuestConfig(client, address, { ...change, digest: current.digest, signal });
  };
  try {
    await apply(config, { ...recipe.set, ...adjust?.(config.options) });
  } catch (error) {
    const { tags, ...others } = recipe.set;
    if (!recipe.convert || tags === undefined || !isProxmoxError(error, 'FORBIDDEN')) throw error;
    if (recipe.capture) {
      const message = `The published template must not keep the tags of the teacher VM. Ask an administrator to remove them from that VM. ${error.message}`;
      throw new StepFailure('give-up', { code: 'FORBIDDEN', message }, error);
    }
    // The refused request may have changed the digest.
    const reread = await findGuest();
    if (reread === undefined) return step;
    await verifyClone(context, step, reread);
    await apply(reread.config, others);
    logger.warn({ vmid: address.vmid }, `A copy keeps its inherited tags: ${error.message}`);
  }
  // Restore the boot order in a separate request. Proxmox applies the options of one request in random order
  // (`update_vm_api` in qemu-server), so ejecting an ISO in the same request could overwrite the boot order.
  if (bootOrder !== undefined && canSetBootOrder(config.options, bootOrder))
    await ignoreProxmoxError(
      updateGuestConfig(client, address, { set: { boot: bootOrder }, signal }),
      'FORBIDDEN',
    );
  const sent = step.kind === 'TRANSFER' ? await readSentValues(context, guest) : undefined;
  const parameters = formatCloneState({ ...state, sent, prepared: true });
  const transition =
    address.node === step.targetNode && isCopiedOnce(step) ? skipMigration(step) : startMigration;
  return context.journal.writeStep(step, { ...transition, parameters, upid: null, attempts: 0 });
}

/**
 * Returns the current `boot` option if ejecting the drives in `detach` would change it. Proxmox appends every CD drive
 * that a request sets to the boot order, even an empty one (`update_vm_api` in qemu-server).
 */
function findBootOrderToRestore(
  options: GuestConfig['options'],
  detach: readonly string[],
): string | undefined {
  const devices = listBootDevices(options['boot'] ?? '');
  return devices.length > 0 && detach.some((drive) => !devices.includes(drive)) ? options['boot'] : undefined;
}

/**
 * Returns whether the boot order can be set without an error or a side effect. Proxmox rejects a boot order that names
 * a missing device, and deletes the `bootdisk` option when a boot order is set (`update_vm_api` in qemu-server).
 */
function canSetBootOrder(options: GuestConfig['options'], boot: string): boolean {
  return !('bootdisk' in options) && listBootDevices(boot).every((device) => device in options);
}

function listBootDevices(boot: string): string[] {
  return parseProperties(boot, 'legacy').get('order')?.split(';') ?? [];
}

const startMigration = { phase: 'MIGRATING' } as const;

function skipMigration(step: StepRow): { phase: StepPhase; bytesDone: bigint } {
  return { phase: nextPhase('MIGRATING', readCloneState(step).recipe), bytesDone: step.bytesTotal };
}

/** Computes the configuration update for a cloned guest. Returns undefined if no update is needed. */
export function computeChange(
  config: Pick<GuestConfig, 'options' | 'tags' | 'protection'>,
  options: CloneOptions,
): { set: Record<string, string>; remove: string[] } | undefined {
  const attached = options.detach.filter((drive) => drive in config.options);
  const emptied = Object.fromEntries(attached.map((drive): [string, string] => [drive, emptyDrive]));
  const desired = Object.entries({ ...emptied, ...options.set });
  const set = Object.fromEntries(
    desired.filter(([key, value]) => value !== '' && !isSet(config, key, value)),
  );
  const cleared = desired.filter(([, value]) => value === '').map(([key]) => key);
  // A protection flag inherited from the source would block a rollback (`destroy_vm` in qemu-server).
  const unprotect = config.protection ? ['protection'] : [];
  const remove = [...options.remove, ...cleared, ...unprotect].filter(
    (key) => key in config.options && !(key in set),
  );
  if (Object.keys(set).length === 0 && remove.length === 0) return undefined;
  return { set, remove: [...new Set(remove)] };
}

/**
 * Returns whether an option already has `value`. Ignores the order and case of tags, because Proxmox by default sorts
 * them and converts them to lowercase (`get_unique_tags` in pve-guest-common).
 */
function isSet(
  { options, tags }: Pick<GuestConfig, 'options' | 'tags'>,
  key: string,
  value: string,
): boolean {
  if (key !== 'tags') return options[key] === value;
  const normalize = (list: string[]) => [...new Set(list.map((tag) => tag.toLowerCase()))].sort().join(';');
  return normalize(tags) === normalize(value.split(/[;, ]+/).filter((tag) => tag !== ''));
}
