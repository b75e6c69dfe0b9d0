import { describeVolume } from '../engine/volumes.ts';
import { serverError } from '../errors.ts';
import { measureSpace } from '../storage/access.ts';
import { describeDataset } from '../storage/allocation.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { ImageTransfer } from './migration-volumes.ts';

/** The output and the space accounting of `zfs send | zfs recv`. */
export interface ZfsStream {
  /** Stores the first `sent` bytes on the target. Throws if its pool is full. */
  receive(sent: number, elapsedMs: number): void;
  end(): void;
}

/** Starts a stream of `bytes`. A base volume is sent as its base snapshot plus an empty increment. */
export function openZfsStream(call: StorageCall, transfer: ImageTransfer, bytes: number): ZfsStream {
  const { local, copy, target, log } = transfer;
  const dataset = describeDataset(local.from, local.volume.name);
  const isBase = local.volume.name.startsWith('base');
  const last = `${dataset}@__migration__`;
  const first = isBase ? `${dataset}@__base__` : last;
  log.write(`full send of ${first} estimated size is ${formatBytes(bytes)}`);
  if (isBase) log.write(`send from @__base__ to ${last} estimated size is 624B`);
  log.write(`total estimated size is ${formatBytes(bytes)}`);
  log.write(`TIME        SENT   SNAPSHOT ${first}`);
  let seconds = 0;
  return {
    receive(sent, elapsedMs) {
      const { available } = measureSpace(call.cluster, local.to, target);
      if (sent - copy.data > available * (local.to.compression ?? 1)) throw failReceive(call, transfer);
      copy.data = Math.floor(sent);
      if (elapsedMs < (seconds + 1) * 1000) return;
      seconds += 1;
      const time = new Date(call.cluster.clock.now()).toISOString().slice(11, 19);
      log.write(`${time}   ${formatBytes(sent).padStart(5)}   ${first}`);
    },
    end: () => (isBase ? log.write(`TIME        SENT   SNAPSHOT ${last}`) : undefined),
  };
}

/** The second log line comes from Proxmox's cleanup, not from the cause. */
function failReceive({ cluster, worker }: StorageCall, { local, copy, target, log }: ImageTransfer): Error {
  const dataset = describeDataset(local.to, copy.name);
  log.write(`cannot receive new filesystem stream: destination ${dataset} space quota exceeded.`);
  log.write(`cannot open '${dataset}': dataset does not exist`);
  log.write(`command 'zfs recv -F -x encryption -- ${dataset}' failed: exit code 1`);
  worker.log('send/receive failed, cleaning up snapshot(s)..');
  const [source, options] = [describeVolume(local.volume), 'zfs - -with-snapshots 0 -snapshot __migration__'];
  const hosts = `-o 'UserKnownHostsFile=/etc/pve/nodes/${target}/ssh_known_hosts' -o 'GlobalKnownHostsFile=none'`;
  const ssh = `/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=${target}' ${hosts} root@${cluster.requireNode(target).ip}`;
  const receiver = `pvesm import ${describeVolume(copy)} ${options} -delete-snapshot __migration__ -allow-rename 1`;
  const command = `set -o pipefail && pvesm export ${source} ${options} | ${ssh} -- ${receiver}`;
  return serverError(
    `storage migration for '${source}' to storage '${local.to.id}' failed - command '${command}' failed: exit code 1`,
  );
}

/** Formats a size as ZFS does, such as `624B`, `97.7K` or `5.10M`. */
function formatBytes(bytes: number): string {
  const unit = Math.floor(Math.log2(Math.max(1, bytes)) / 10);
  const value = bytes / 1024 ** unit;
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toPrecision(3)}${'BKMGT'.charAt(unit)}`;
}
