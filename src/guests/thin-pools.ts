/**
 * Watches LVM-thin pools while a step writes to them. If such a pool runs full, the kernel queues writes for 60
 * seconds and then discards them, for every guest in the pool, and the Proxmox task still ends with `OK`. Other
 * storage types fail the task, so they are not watched.
 */
import { StepFailure, type StepContext, type StepRow } from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import type { GuestConfig } from '../proxmox/endpoints/guest-config.ts';
import {
  getThinPoolUsage,
  listStorageDefinitions,
  type ThinPoolUsage,
  type Usage,
} from '../proxmox/endpoints/storages.ts';
import { isProxmoxError } from '../proxmox/errors.ts';
import type { PresentGuest } from './inspection.ts';
import { formatCloneState, readCloneState, type DiskWrite } from './step-state.ts';
import { readTaskHistory } from './tasks.ts';

/** The default of the kernel's `no_space_timeout`. A pool that is full for less time loses nothing. */
const noSpaceTimeoutMs = 60_000;
const minPollIntervalMs = 2_000;
/** The time needed for the next reading and for stopping the task. */
const reactionMs = 15_000;

/**
 * Returns the part of a pool that is full or about to be. The margin is the space that the pool needs to keep
 * growing until a task is stopped: at least 1% or 1 GiB, whichever is less, and at most 5%.
 *
 * @param earlier - The previous reading and its age. Omit it if nothing is being written.
 */
export function findPoolShortage(
  usage: ThinPoolUsage,
  earlier?: { usage: ThinPoolUsage; ageMs: number },
): keyof ThinPoolUsage | undefined {
  return (['data', 'metadata'] as const).find((part) => {
    if (!usage[part]?.size) return false;
    const { size, used } = usage[part];
    const growth = used - (earlier?.usage[part]?.used ?? used);
    const expected = (growth * reactionMs) / Math.max(1, earlier?.ageMs ?? 1);
    return size - used <= Math.max(Math.min(size * 0.01, 2 ** 30), Math.min(size * 0.05, expected));
  });
}

/** Lists the storages to which a guest's volumes are copied, given a target storage or `source:target` pairs. */
export function listTargetStorages({ disks }: Pick<GuestConfig, 'disks'>, mapping = ''): string[] {
  const entries = mapping.split(',').map((entry) => entry.split(':'));
  const fallback = entries.find((entry) => entry.length === 1)?.[0] || undefined;
  return disks.flatMap(({ storage, cdrom, cloudinit }) => {
    if (storage === undefined || (cdrom && !cloudinit)) return [];
    return entries.find(([from, to]) => to && from === storage)?.[1] ?? fallback ?? storage;
  });
}

/** Watches the write of one phase. Call `begin` before the request, `poll` while waiting and `confirm` afterwards. */
export class PoolWatch {
  readonly #context: StepContext;
  readonly #client: ProxmoxClient;
  readonly #phase: string;
  #write: DiskWrite | undefined;
  #last: { at: number; usages: ThinPoolUsage[] } | undefined;

  /** @param client - The cluster that is written to, if it is not the step's own. */
  constructor(context: StepContext, step: StepRow, client = context.client) {
    this.#context = context;
    this.#client = client;
    this.#phase = step.phase;
    this.#write = readCloneState(step).write;
  }

  /**
   * Checks the pools and records them in the step.
   *
   * @param target.bytes - The nominal size of the disks. Defaults to the step's size, which is 0 (unknown) if a
   * linked clone was planned.
   * @throws {StepFailure} `STORAGE_FULL`
   */
  async begin(
    step: StepRow,
    target: { node: string; storages: readonly string[]; bytes?: number },
  ): Promise<StepRow> {
    const { node, storages, bytes = Number(step.bytesTotal) || Infinity } = target;
    const pools = await this.#findPools(storages);
    const write = { phase: this.#phase, clusterId: this.#client.clusterId, node, pools };
    // Twice the size leaves room for a concurrent copy.
    const mayFill = (await this.#check(write)).some(({ data }) => data.size - data.used < 2 * bytes);
    const checkBy = mayFill ? this.#context.clock.now() + noSpaceTimeoutMs : undefined;
    return this.#save(step, { ...write, checkBy });
  }

  /** @throws {StepFailure} `STORAGE_FULL`. The step's rollback then stops the task and removes the copy. */
  readonly poll = async (): Promise<void> => {
    const write = this.#write;
    const { clock } = this.#context;
    if (write?.phase !== this.#phase || clock.now() - (this.#last?.at ?? 0) < minPollIntervalMs) return;
    try {
      await this.#check(write, this.#last);
    } catch (error) {
      // A missed reading matters only if `checkBy` passes.
      if (isProxmoxError(error) || (error instanceof StepFailure && error.action === 'retry')) return;
      throw error;
    }
    if (write.checkBy !== undefined && !this.#isOverdue(write))
      this.#write = { ...write, checkBy: clock.now() + noSpaceTimeoutMs };
  };

  /**
   * Checks the pools after the write. A pool that has space now may have been full earlier, so the copy is also
   * rejected if nothing is recorded about the write, or if it could have filled the pool while it was not watched.
   *
   * @throws {StepFailure} `STORAGE_FULL` or `INCOMPLETE_COPY`
   */
  async confirm(step: StepRow, guest: PresentGuest): Promise<StepRow> {
    if (guest.config.template) return step;
    try {
      return await this.#confirm(step, guest);
    } catch (error) {
      if (!(error instanceof StepFailure) || readCloneState(step).recipe.convert) throw error;
      // A restored database can resume the step of a class guest that is already in use.
      const { starts } = await readTaskHistory(this.#client, guest.address, { signal: this.#context.signal });
      if (starts.length > 0) return step;
      throw error;
    }
  }

  async #confirm(step: StepRow, { address: { node, vmid }, config }: PresentGuest): Promise<StepRow> {
    const recorded = this.#write;
    const write =
      recorded?.node === node && recorded.clusterId === this.#client.clusterId ? recorded : undefined;
    // A migration starts only after the check of its source has passed.
    if (write === undefined && recorded?.phase === 'MIGRATING') return step;
    const pools = write?.pools ?? (await this.#findPools(listTargetStorages(config)));
    if (pools.length === 0) return step;
    await this.#check({ node, pools });
    if (write !== undefined && !this.#isOverdue(write))
      return write.checkBy === undefined ? step : this.#save(step, { ...write, checkBy: undefined });
    const message = `Guest ${vmid} on ${node} may have lost data, because its thin pool was not watched during the whole copy; it will be removed and copied again.`;
    throw new StepFailure('roll-back', { code: 'INCOMPLETE_COPY', message });
  }

  #isOverdue({ checkBy = Number.POSITIVE_INFINITY }: DiskWrite): boolean {
    return this.#context.clock.now() > checkBy;
  }

  #save(step: StepRow, write: DiskWrite): Promise<StepRow> {
    this.#write = write;
    const parameters = formatCloneState({ ...readCloneState(step), write });
    return this.#context.journal.writeStep(step, { parameters });
  }

  async #findPools(storages: readonly string[]): Promise<DiskWrite['pools']> {
    const definitions = await listStorageDefinitions(this.#client, { signal: this.#context.signal });
    return definitions
      .filter(({ storage, type }) => type === 'lvmthin' && storages.includes(storage))
      .map(({ storage, vgname, thinpool }) => ({ storage, vgname, thinpool }));
  }

  async #check(
    { node, pools }: Pick<DiskWrite, 'node' | 'pools'>,
    last?: { at: number; usages: ThinPoolUsage[] },
  ): Promise<ThinPoolUsage[]> {
    const { clock, signal } = this.#context;
    const usages: ThinPoolUsage[] = [];
    for (const [index, pool] of pools.entries()) {
      const usage = await getThinPoolUsage(this.#client, { node, ...pool }, { signal });
      if (usage.data.size === 0) {
        const message = `Cannot check the thin pool of storage ${pool.storage} on ${node}, because the storage is not active.`;
        throw new StepFailure('retry', { code: 'STORAGE_UNAVAILABLE', message });
      }
      const earlier = last?.usages[index];
      const part = findPoolShortage(usage, earlier && { usage: earlier, ageMs: clock.now() - last.at });
      if (part !== undefined) {
        const message = `Cannot write to storage ${pool.storage} on ${node}: ${describePoolShortage(usage, part)}. Free some space or extend the pool.`;
        throw new StepFailure('give-up', { code: 'STORAGE_FULL', message });
      }
      usages.push(usage);
    }
    this.#last = { at: clock.now(), usages };
    return usages;
  }
}

/** Explains a result of `findPoolShortage`. */
export function describePoolShortage(usage: ThinPoolUsage, part: keyof ThinPoolUsage): string {
  const { used, size }: Usage = usage[part] ?? usage.data;
  const percent = Math.floor((100 * used) / size);
  return `the thin pool has used ${percent}% of its ${part} space, and a full pool damages the disks in it`;
}
