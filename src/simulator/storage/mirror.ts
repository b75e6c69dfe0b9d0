import prettyMs from 'pretty-ms';
import { describeError } from '../../lib/hub-error.ts';
import type { Channel } from '../engine/transfers.ts';
import { inheritContents } from '../engine/volumes.ts';
import { serverError, WorkerKilled } from '../errors.ts';
import { measureSpace, requireActive } from './access.ts';
import { describeChannels, describeProgress, findCopyFault, type ImageCopy, measureData } from './copy.ts';
import type { StorageCall } from './storage-lock.ts';

/** Milliseconds between block job polls. */
const pollTime = 1000;

export interface Mirror extends ImageCopy {
  /** The drive key, such as `scsi0`. */
  readonly drive: string;
}

/**
 * Simulates the QEMU block jobs that copy the drives of a running VM. Each job keeps mirroring writes until
 * all jobs are ready. They then finish together while the VM is suspended.
 */
export class MirrorJobs {
  readonly #call: StorageCall;
  readonly #jobs: string[] = [];

  constructor(call: StorageCall) {
    this.#call = call;
  }

  /** Mirrors a drive until the copy is in sync, logging progress. On failure, cancels all mirror jobs. */
  async copy(mirror: Mirror): Promise<void> {
    const unit = this.#call.cluster.behaviourOn(this.#call.node).limitUnit;
    const limit = mirror.limit === undefined ? '' : ` with bandwidth limit: ${mirror.limit / 1024} ${unit}/s`;
    const job = `drive-${mirror.drive}`;
    this.#log(`drive mirror is starting for ${job}${limit}`);
    this.#jobs.push(job);
    try {
      await this.#follow(job, mirror);
    } catch (error) {
      if (error instanceof WorkerKilled) throw error;
      this.#cancel();
      throw serverError(`block job (mirror) error: ${describeError(error)}`);
    }
    inheritContents(mirror.target, mirror.source, measureData(this.#call.cluster, mirror.source));
    this.#log(`all 'mirror' jobs are ready`);
  }

  /** Completes all mirror jobs. If `again` is true, first repeats the "jobs are ready" log line. */
  finish({ again }: { readonly again: boolean }): void {
    if (this.#jobs.length === 0) return;
    if (again) this.#log(`all 'mirror' jobs are ready`);
    this.#log('suspend vm');
    this.#cancel();
    this.#log('resume vm');
  }

  #cancel(): void {
    const jobs = this.#jobs.splice(0);
    for (const job of jobs) this.#log(`${job}: Cancelling block job`);
    for (const job of jobs) this.#log(`${job}: Done.`);
  }

  async #follow(job: string, mirror: Mirror): Promise<void> {
    const { cluster, worker, node } = this.#call;
    const [from, to] = [mirror.source, mirror.target].map((volume) =>
      requireActive(cluster, volume.storage, node),
    );
    if (!from || !to) return;
    const channels = describeChannels(node, from, to);
    const { available } = measureSpace(cluster, to, node);
    const data = measureData(cluster, mirror.source);
    const done = cluster.transfers.begin(channels);
    const started = cluster.clock.now();
    try {
      for (let share = 0; ; share = Math.min(1, share + this.#shareOfSecond(mirror, channels))) {
        if (findCopyFault(this.#call) || share * data > available)
          throw serverError(`${job}: 'mirror' has been cancelled`);
        const seconds = Math.round((cluster.clock.now() - started) / 1000);
        const duration = seconds > 0 ? prettyMs(seconds * 1000) : '0s';
        const status = `${describeProgress(mirror.source.size, share * 100)} in ${duration}`;
        this.#log(`${job}: ${status}${share === 1 ? ', ready' : ''}`);
        if (share === 1) return;
        await worker.sleep(pollTime);
      }
    } finally {
      done();
    }
  }

  /**
   * Returns the fraction of the drive that is copied per second. Empty regions take time to copy only if a
   * bandwidth limit is set.
   */
  #shareOfSecond({ source, limit }: Mirror, channels: readonly Channel[]): number {
    const data = measureData(this.#call.cluster, source);
    const free = data === 0 ? 1 : this.#call.cluster.transfers.rate(channels) / data;
    return limit === undefined ? free : Math.min(free, limit / source.size);
  }

  #log(line: string): void {
    this.#call.worker.log(line);
  }
}
