/** Writes and reads the label in the first sector of a disk, with shell lines on the disk's node. */
import { execFile } from 'node:child_process';
import { HubError } from '../../../src/lib/hub-error.ts';
import { quoteShell } from '../../../src/lib/shell.ts';

/** Runs a shell line as root on a node, and returns its output. */
export type NodeShell = (node: string, line: string) => Promise<string>;

export interface DiskAddress {
  readonly node: string;
  /** The volume ID, such as `local-lvm:base-100-disk-0`. */
  readonly volume: string;
}

const sectorBytes = 512;
const commandLimitMs = 60_000;

/**
 * @param command - Gets the shell line as its last argument, like `ssh root@{address}`. It may also contain `{node}`.
 * @param addresses - The address of each node, by name.
 * @returns A shell that rejects with `SHELL_FAILED`.
 */
export function createNodeShell(command: string, addresses: ReadonlyMap<string, string>): NodeShell {
  return (node, line) =>
    new Promise((resolve, reject) => {
      const prefix = command
        .replaceAll('{node}', quoteShell(node))
        .replaceAll('{address}', quoteShell(addresses.get(node) ?? node));
      const options = { timeout: commandLimitMs };
      const child = execFile('sh', ['-c', `${prefix} "$1"`, 'sh', line], options, (cause, stdout, stderr) => {
        if (!cause) return resolve(stdout);
        const reason = stderr.trim() || stdout.trim() || `exit code ${cause.code ?? cause.signal}`;
        return reject(new HubError('SHELL_FAILED', `"${line}" failed on ${node}: ${reason}`, { cause }));
      });
      child.stdin?.end();
    });
}

export class DiskLabels {
  readonly #shell: NodeShell;
  /** `pvesm` takes about a second, and a volume's path never changes. */
  readonly #paths = new Map<string, string>();

  constructor(shell: NodeShell) {
    this.#shell = shell;
  }

  /** Checks that the commands can be run on a node. */
  async probe(node: string): Promise<void> {
    await this.#shell(node, 'command -v pvesm && command -v qemu-io');
  }

  async write(disk: DiskAddress, label: string): Promise<void> {
    // qemu-io repeats its input until the sector is full.
    const write = `qemu-io -c 'write -s /dev/stdin 0 ${sectorBytes}'`;
    await this.#run(disk, `echo ${quoteShell(label)} | ${write}`);
  }

  /** Returns the first line of the sector, or an empty string if it is blank. */
  async read(disk: DiskAddress): Promise<string> {
    // Read-only and without an image lock, so that a running clone is not disturbed.
    const dump = await this.#run(disk, `qemu-io -r -U -c 'read -v 0 ${sectorBytes}'`);
    const rows = [...dump.matchAll(/^[\da-f]{8}: +((?:[\da-f]{2} ){16})/gm)].map(([, hex = '']) => hex);
    const sector = Buffer.from(rows.join('').replaceAll(' ', ''), 'hex');
    if (sector.length !== sectorBytes)
      throw new HubError('SHELL_FAILED', `qemu-io printed no sector: ${dump}`);
    return /^[^\0\n]*/.exec(sector.toString('latin1'))?.[0] ?? '';
  }

  /** Completes a `qemu-io` command with the disk's format and path, and runs it. */
  async #run({ node, volume }: DiskAddress, command: string): Promise<string> {
    const key = `${node} ${volume}`;
    const path = this.#paths.get(key) ?? (await this.#shell(node, `pvesm path ${quoteShell(volume)}`)).trim();
    this.#paths.set(key, path);
    const file = quoteShell(path);
    const format = /\.(qcow2|vmdk)$/.exec(volume)?.[1] ?? 'raw';
    // A logical volume has no device while it is inactive, and Proxmox deactivates those of templates.
    const isLogicalVolume = /^\/dev\/[^/]+\/[^/]+$/.test(path);
    const activation = isLogicalVolume ? `{ test -e ${file} || lvchange -ay -K ${file}; } && ` : '';
    return this.#shell(node, `${activation}${command} -f ${format} ${file}`);
  }
}
