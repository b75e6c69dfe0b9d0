/** Says on which host an administrator must run each command of a remedy. */
import { quoteShell } from '../lib/shell.ts';

/** Marks a command that works only on one Proxmox node. */
export function onNode(node: string, command: string): string {
  return `${command} # as root on ${quoteShell(node)}`;
}

interface Guest {
  node: string | null;
  kind: 'QEMU' | 'LXC';
  vmid: number;
}

/** The Proxmox program that manages each kind of guest. */
export const guestTools = { QEMU: 'qm', LXC: 'pct' };

/** Returns the command that deletes a guest. */
export function formatDestroyCommand({ node, kind, vmid }: Guest): string {
  return onNode(node ?? '', `${guestTools[kind]} destroy ${vmid}`);
}

/** Returns the path of a guest's configuration file, which every node of the cluster can reach. */
export function formatConfigPath({ node, kind, vmid }: Guest): string {
  return `/etc/pve/nodes/${node}/${kind === 'LXC' ? 'lxc' : 'qemu-server'}/${vmid}.conf`;
}

/** Returns the command, to be run on the node `host`, that makes Proxmox forget a guest. It touches no disk. */
export function formatSetAsideCommand(guest: Guest, host: string): string {
  return onNode(host, `mv ${quoteShell(formatConfigPath(guest))} /root/`);
}

/** Returns the command that moves a stopped guest to the node `target`. */
export function formatMigrateCommand({ node, kind, vmid }: Guest, target: string): string {
  return onNode(node ?? '', `${guestTools[kind]} migrate ${vmid} ${quoteShell(target)}`);
}

/** Returns the command that moves a drive, such as `scsi0` or `rootfs`, to a storage and deletes its old volume. */
export function formatMoveDiskCommand({ node, kind, vmid }: Guest, drive: string, storage: string): string {
  const move = kind === 'LXC' ? 'pct move-volume' : 'qm disk move';
  return onNode(node ?? '', `${move} ${vmid} ${drive} ${quoteShell(storage)} --delete 1`);
}

/** Returns the command that deletes an unused drive, such as `unused0`, with its volume. */
export function formatDeleteDriveCommand({ node, kind, vmid }: Guest, drive: string): string {
  return onNode(node ?? '', `${guestTools[kind]} set ${vmid} --delete ${drive}`);
}

/** Returns the command that allows a protected guest to be deleted. */
export function formatUnprotectCommand({ node, kind, vmid }: Guest): string {
  return onNode(node ?? '', `${guestTools[kind]} set ${vmid} --protection 0`);
}

/** Marks a Proxmox command for a cluster other than the one that is reported on. */
export function inCluster(clusterId: string, command: string): string {
  return `${command} # as root on any node of cluster ${clusterId}`;
}

/**
 * Groups consecutive commands under a heading that says where they run: where their mark says, on any node if they
 * are Proxmox tools, and otherwise on Template Hub's host.
 *
 * @param runsHere - Whether a command reaches Template Hub from the reader's machine.
 */
export function groupByHost(
  commands: readonly string[],
  runsHere?: (command: string) => boolean,
): { heading: string; lines: string[] }[] {
  const groups: ReturnType<typeof groupByHost> = [];
  for (const command of commands) {
    const [, line = command, node, nodes] =
      /^(.*) # as root on (?:([\w.-]+)|([\w. -]+))$/.exec(command) ?? [];
    const unmarked = command.startsWith('pve') ? 'any Proxmox node of the cluster' : undefined;
    const host = node ? `Proxmox node ${node}` : (nodes ?? unmarked);
    const hubHeading = runsHere?.(command) ? 'Run here:' : 'Run on the Template Hub host:';
    const heading = host ? `Run as root on ${host}:` : hubHeading;
    const last = groups.at(-1);
    if (last?.heading === heading) last.lines.push(line);
    else groups.push({ heading, lines: [line] });
  }
  return groups;
}
