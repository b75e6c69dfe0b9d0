/**
 * Watches LVM-thin pools while a step writes to them. If such a pool runs full, the kernel queues writes for 60
 * seconds and then discards them, for every guest in the pool, and the Proxmox task still ends with `OK` (observed on
 * Proxmox VE 9.2). Other storage types fail the task, so they are not watched.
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
import type { Store } from '../store/store.ts';
import type { PresentGuest } from './inspection.ts';
import { getReserveBytes } from './preconditions/space.ts';
import { formatCloneState, readCloneState, type DiskWrite } from './step-state.ts';
import { readTaskHistory } from './tasks.ts';

/** The default of the kernel's `no_space_timeout`. A pool that is full for less time loses nothing. */
const noSpaceTimeoutMs = 60_000;
const minPollIntervalMs = 2_000;
/** The time needed to read a pool's usage once more and then stop the task. */
const reactionMs = 15_000;
/**
 * The longest time that written data stays in the page cache, where the pool's usage does not show it. The usage
 * rises in steps about 30 seconds apart (observed on Proxmox VE 9.2).
 */
const cacheMs = 35_000;
/** The longest time between two polls of a task. */
const pollMs = 5_000;
/**
 * The highest plausible rate of real writes, in KiB/s like a bandwidth limit. A copy that reports a higher rate is
 * assumed to be skipping zeros, which take no space.
 */
const maxWriteRate = 512 * 1024;
/**
 * The maximum age of a reading (one query of a pool's usage). It is short enough that no pool can stay full for
 * `noSpaceTimeoutMs` between two readings.
 */
const maxReadingAgeMs = noSpaceTimeoutMs / 2;
/** The assumed worst-case rate at which other guests fill the pool: 2 GiB/s. */
const foreignBytesPerMs = 2 ** 31 / 1000;
/**
 * The fewest data bytes that one byte of pool metadata can map. A chunk has at least 64 KiB, and its mapping takes 16
 * bytes in a tree that may be half empty: 65,536 / (2 × 16) = 2,048.
 */
const dataPerMetadataByte = 2048;

/** The bytes that a task's log has reported at a poll, and the time of the poll in epoch milliseconds. */
export interface SentSample {
  at: number;
  sent: number;
}

/**
 * Estimates by how many bytes, at most, a copy would still increase a pool's usage if it were stopped after the next
 * reading. These are the bytes in the page cache, plus those written until the task stops.
 *
 * The estimate is based on the rate of about the last 35 seconds (`cacheMs`), not on the total that the log reports,
 * because that total includes zeros, which take no space (observed on Proxmox VE 9.2). If the log shows no rate yet,
 * the copy is assumed to write at the highest rate allowed.
 *
 * @param samples - Every poll of the task, oldest first.
 */
export function estimatePendingBytes(
  samples: readonly SentSample[],
  { bytes = Infinity, bandwidthLimit = Infinity }: Pick<DiskWrite, 'bytes' | 'bandwidthLimit'>,
): number {
  // The log may be silent for 30 seconds (`storage_migrate` in pve-storage), so the rate is measured only between
  // samples in which `sent` changed. Of the initial samples with `sent` = 0, the last one is kept as the starting
  // point.
  const changes = samples.filter(({ sent }, index) => sent !== samples[index + (sent === 0 ? 1 : -1)]?.sent);
  const last = changes.at(-1);
  const first = changes.findLast(({ at }) => at <= (last?.at ?? 0) - cacheMs) ?? changes[0];
  if (!first || !last) return 0;
  const rate = first === last ? Infinity : (last.sent - first.sent) / Math.max(pollMs, last.at - first.at);
  const maxRate = (Math.min(bandwidthLimit, maxWriteRate) * 1024) / 1000;
  const elapsedMs = (samples.at(-1)?.at ?? 0) - (samples[0]?.at ?? 0);
  const horizonMs = cacheMs + reactionMs;
  const unflushed = last.at - first.at >= cacheMs ? bytes - first.sent : bytes;
  return Math.max(
    0,
    Math.min(rate * horizonMs, maxRate * Math.min(horizonMs, elapsedMs + pollMs), unflushed),
  );
}

/** What is known about the writes to a pool. Empty if nothing is being written. */
interface PoolLoad {
  /** The previous reading and its age. */
  earlier?: { usage: ThinPoolUsage; ageMs: number };
  /** The share of the data space that the policy keeps free. */
  reservePercent?: number;
  /** The sum of `estimatePendingBytes` for all copies to the pool. */
  pendingBytes?: number;
}

/**
 * Returns the part of a pool (`data` or `metadata`) that is full or about to be, or undefined if both have room.
 *
 * The free data space must exceed both the policy's reserve and the pending bytes. In addition, each part needs a
 * safety margin: the space that it would use, at its growth rate since the previous reading, in the time needed to stop
 * a task. The margin is at least 1% of the part or 1 GiB, whichever is less, and at most 5%.
 */
export function findPoolShortage(
  usage: ThinPoolUsage,
  { earlier, reservePercent = 0, pendingBytes = 0 }: PoolLoad = {},
): keyof ThinPoolUsage | undefined {
  return (['data', 'metadata'] as const).find((part) => {
    if (!usage[part]?.size) return false;
    const { size, used } = usage[part];
    const growth = used - (earlier?.usage[part]?.used ?? used);
    const expected = (growth * reactionMs) / Math.max(1, earlier?.ageMs ?? 1);
    const needed = part === 'data' ? Math.max(getReserveBytes(size, reservePercent), pendingBytes) : 0;
    return size - used <= Math.max(needed, Math.min(size * 0.01, 2 ** 30), Math.min(size * 0.05, expected));
  });
}

/** The usage of a pool, and when it was requested, in epoch milliseconds. */
interface PoolReading {
  at: number;
  usage: ThinPoolUsage;
}

/**
 * Returns whether a pool's usage must be read again. The reading can be skipped if the last one is less than 30 seconds
 * old and proves that the pool cannot run full. For that, the free space above the reserve must hold the full size of
 * all copies, plus everything that other guests could write before a task can be stopped.
 *
 * @param load.writes - Every copy to the pool. If the size of a copy is unknown, a reading is always due.
 */
export function isReadingDue(
  last: PoolReading | undefined,
  now: number,
  load: { reservePercent: number; writes: readonly Pick<DiskWrite, 'bytes'>[] },
): boolean {
  if (last === undefined || now < last.at || now - last.at >= maxReadingAgeMs) return true;
  const { data, metadata } = last.usage;
  const freeBytes = Math.min(
    data.size - data.used - getReserveBytes(data.size, load.reservePercent),
    // Count only 90% of the metadata space. The other 10% covers the safety margin of `findPoolShortage`.
    metadata?.size ? (0.9 * metadata.size - metadata.used) * dataPerMetadataByte : Infinity,
  );
  const copied = load.writes.reduce((sum, { bytes = Infinity }) => sum + bytes, 0);
  return freeBytes <= copied + foreignBytesPerMs * (cacheMs + now - last.at + reactionMs);
}

/** The latest reading of each pool, which the steps of a server share. */
const sharedReadings = new WeakMap<Store, Map<string, PoolReading>>();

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
  readonly #stepId: number;
  readonly #samples: SentSample[] = [];
  readonly #readings: Map<string, PoolReading>;
  #write: DiskWrite | undefined;
  #last: { at: number; usages: ThinPoolUsage[] } | undefined;

  /** @param client - The cluster that is written to, if it is not the step's own. */
  constructor(context: StepContext, step: StepRow, client = context.client) {
    this.#context = context;
    this.#client = client;
    this.#phase = step.phase;
    this.#stepId = step.id;
    this.#write = readCloneState(step).write;
    this.#readings = sharedReadings.get(context.store) ?? new Map<string, PoolReading>();
    sharedReadings.set(context.store, this.#readings);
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
    target: { node: string; storages: readonly string[]; bytes?: number; bandwidthLimit?: number },
  ): Promise<StepRow> {
    const { node, storages, bytes = Number(step.bytesTotal) || undefined } = target;
    const { bandwidthLimit = readCloneState(step).recipe.bandwidthLimit } = target;
    const pools = await this.#findPools(storages);
    const write = {
      phase: this.#phase,
      clusterId: this.#client.clusterId,
      node,
      pools,
      bytes,
      bandwidthLimit,
    };
    const usages = await this.#checkBeforeWrite(write);
    // Twice the size leaves room for a concurrent copy.
    const mayFill = usages.some(({ data }) => data.size - data.used < 2 * (bytes ?? Infinity));
    const checkBy = mayFill ? this.#context.clock.now() + noSpaceTimeoutMs : undefined;
    return this.#save(step, { ...write, checkBy });
  }

  /**
   * @param sent - The bytes that the task's log has reported. Omit it if no task is being followed.
   * @throws {StepFailure} `STORAGE_FULL`. The step's rollback then stops the task.
   */
  readonly poll = async (sent?: number): Promise<void> => {
    const write = this.#write;
    const { clock } = this.#context;
    if (write?.phase !== this.#phase || write.pools.length === 0) return;
    if (sent !== undefined) this.#samples.push({ at: clock.now(), sent });
    if (Math.abs(clock.now() - (this.#last?.at ?? 0)) < minPollIntervalMs) return;
    const reservePercent = await this.#readReservePercent(write);
    const writes = [write, ...(await this.#listOtherWrites(write))];
    const readings = write.pools.map(({ storage }) => this.#readings.get(this.#getKey(write.node, storage)));
    const isDue = readings.some((last) => isReadingDue(last, clock.now(), { reservePercent, writes }));
    if (!isDue && write.checkBy === undefined) return;
    // The other copies are taken to be as fast as this one.
    const ownBytes = sent === undefined ? 0 : estimatePendingBytes(this.#samples, write);
    const pendingBytes = writes.reduce((sum, { bytes = Infinity }) => sum + Math.min(ownBytes, bytes), 0);
    try {
      await this.#check(write, { reservePercent, pendingBytes }, this.#last);
    } catch (error) {
      // A missed reading matters only if `checkBy` passes.
      if (isProxmoxError(error) || (error instanceof StepFailure && error.action === 'retry')) return;
      throw error;
    }
    if (write.checkBy !== undefined && !this.#isOverdue(write))
      this.#write = { ...write, checkBy: clock.now() + noSpaceTimeoutMs };
  };

  /**
   * Checks the pools after the write. A pool that has space now may have been full earlier. The copy is therefore also
   * rejected if the step has no record of the write, or if the write could have filled a pool and a reading was missed
   * (see `checkBy`).
   *
   * @throws {StepFailure} `STORAGE_FULL` or `INCOMPLETE_COPY`
   */
  async confirm(step: StepRow, guest: PresentGuest): Promise<StepRow> {
    if (guest.config.template) return step;
    try {
      return await this.#confirm(step, guest);
    } catch (error) {
      if (!(error instanceof StepFailure) || readCloneState(step).recipe.convert) throw error;
      // After the database is restored from a backup, this step may resume for a class guest that is long finished and
      // in use. A guest that has been started is therefore accepted, so that it is not rolled back.
      const { starts } = await readTaskHistory(this.#client, guest.address, { signal: this.#context.signal });
      if (starts.length > 0) return step;
      throw error;
    }
  }

  async #confirm(step: StepRow, { address: { node, vmid }, config }: PresentGuest): Promise<StepRow> {
    const recorded = this.#write;
    const write =
      recorded?.node === node && recorded.clusterId === this.#client.clusterId ? recorded : undefined;
    // The recorded write is a migration to another node, so this guest is the clone that was being migrated. That clone
    // had already passed this check before the migration started.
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

  #getKey(node: string, storage: string): string {
    return `${this.#client.clusterId}/${node}/${storage}`;
  }

  async #readReservePercent({ clusterId, pools, bytes }: DiskWrite): Promise<number> {
    // A linked clone takes no space, so it may be made within the reserve.
    return pools.length === 0 || bytes === 0 ? 0 : this.#context.readReservePercent(clusterId);
  }

  /** Lists what other steps are writing to the same pools. */
  async #listOtherWrites(write: DiskWrite): Promise<DiskWrite[]> {
    const others = await this.#context.store.prisma.replicationStep.findMany({
      where: {
        id: { not: this.#stepId },
        phase: { in: ['CLONING', 'MIGRATING', 'IMPORTING'] },
        upid: { not: null },
      },
      select: { phase: true, parameters: true },
    });
    return others.flatMap((step) => {
      const other = readCloneState(step).write;
      const isSamePool =
        other?.phase === step.phase &&
        other.clusterId === write.clusterId &&
        other.node === write.node &&
        other.pools.some((pool) => write.pools.some(({ storage }) => storage === pool.storage));
      return isSamePool ? [other] : [];
    });
  }

  /**
   * Checks the pools before a write. The usage that Proxmox reports can be `cacheMs` old, so it may not show that space
   * has just been freed. After a shortage, this method therefore waits that long, and fails only if a second reading
   * confirms it.
   */
  async #checkBeforeWrite(write: DiskWrite): Promise<ThinPoolUsage[]> {
    const load = { reservePercent: await this.#readReservePercent(write) };
    try {
      return await this.#check(write, load);
    } catch (error) {
      if (!(error instanceof StepFailure && error.code === 'STORAGE_FULL')) throw error;
      await this.#context.clock.sleep(cacheMs, this.#context.signal);
      return this.#check(write, load);
    }
  }

  async #check(
    { node, pools }: Pick<DiskWrite, 'node' | 'pools'>,
    load: PoolLoad = {},
    last?: { at: number; usages: ThinPoolUsage[] },
  ): Promise<ThinPoolUsage[]> {
    const { clock, signal } = this.#context;
    const usages: ThinPoolUsage[] = [];
    for (const [index, pool] of pools.entries()) {
      const at = clock.now();
      const usage = await getThinPoolUsage(this.#client, { node, ...pool }, { signal });
      this.#readings.set(this.#getKey(node, pool.storage), { at, usage });
      if (usage.data.size === 0) {
        const message = `Cannot check the thin pool of storage ${pool.storage} on ${node}, because the storage is not active.`;
        throw new StepFailure('retry', { code: 'STORAGE_UNAVAILABLE', message });
      }
      const before = last?.usages[index];
      const earlier = before && { usage: before, ageMs: clock.now() - last.at };
      const part = findPoolShortage(usage, { ...load, earlier });
      if (part !== undefined) {
        const message = `Cannot write to storage ${pool.storage} on ${node}: ${describePoolShortage(usage, part, load)}. Free some space or extend the pool.`;
        const { clusterId } = this.#client;
        const cause = { type: 'storage', clusterId, storage: pool.storage, node } as const;
        throw new StepFailure('give-up', { code: 'STORAGE_FULL', message, cause });
      }
      usages.push(usage);
    }
    this.#last = { at: clock.now(), usages };
    return usages;
  }
}

/** Explains a result of `findPoolShortage`. */
export function describePoolShortage(
  usage: ThinPoolUsage,
  part: keyof ThinPoolUsage,
  { reservePercent = 0, pendingBytes = 0 }: PoolLoad = {},
): string {
  const { used, size }: Usage = usage[part] ?? usage.data;
  const state = `the thin pool has used ${Math.floor((100 * used) / size)}% of its ${part} space`;
  if (part === 'data' && reservePercent > 0 && size - used <= getReserveBytes(size, reservePercent))
    return `${state} and has reached the policy's ${reservePercent}% reserve (reservePercent)`;
  const isTooFast = part === 'data' && pendingBytes > 0 && size - used <= pendingBytes;
  const risk = isTooFast
    ? ', the copy could fill the rest before its data shows (a bandwidthLimit reduces this risk)'
    : '';
  return `${state}${risk}, and a full pool damages the disks in it`;
}
