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

/** Returns the command, for any node, that makes Proxmox forget a guest. It touches no disk. */
export function formatSetAsideCommand(guest: Guest): string {
  return `mv ${quoteShell(formatConfigPath(guest))} /root/`;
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

/** A command and where it runs. The fields are those of the GraphQL type `RemedyStep`. */
export interface HostCommand {
  readonly command: string;
  readonly host: 'CLIENT' | 'SERVER' | 'PROXMOX';
  readonly node?: string | null;
  readonly clusterId?: string | null;
}

/** Locates a command that is only text: where its mark says, on any node if it is a Proxmox tool, or on the server. */
export function parseHostMark(text: string): HostCommand {
  const [mark, command = text, clusterId, node] =
    /^(.*) # as root on (?:any node of cluster ([\w.-]+)|([\w.-]+))$/.exec(text) ?? [];
  return { command, host: mark || text.startsWith('pve') ? 'PROXMOX' : 'SERVER', node, clusterId };
}

function formatHeading({ host, node, clusterId }: HostCommand, isRemote: boolean): string {
  if (host !== 'PROXMOX')
    return host === 'CLIENT' && isRemote ? 'Run here:' : 'Run on the Template Hub host:';
  if (node) return `Run as root on Proxmox node ${node}${clusterId ? ` of cluster ${clusterId}` : ''}:`;
  return `Run as root on any ${clusterId ? `node of cluster ${clusterId}` : 'Proxmox node of the cluster'}:`;
}

/**
 * Groups consecutive commands under a heading that says where they run.
 *
 * @param isRemote - Whether the reader's CLI reaches Template Hub through `--server`.
 */
export function groupCommands(commands: readonly HostCommand[], isRemote = false) {
  const groups: { heading: string; lines: string[] }[] = [];
  for (const item of commands) {
    const heading = formatHeading(item, isRemote);
    const last = groups.at(-1);
    if (last?.heading === heading) last.lines.push(item.command);
    else groups.push({ heading, lines: [item.command] });
  }
  return groups;
}

/** Applies `groupCommands` to commands that are only text, such as those of a webhook. */
export function groupByHost(commands: readonly string[]) {
  return groupCommands(commands.map(parseHostMark));
}

/**
 * Returns the only command of a user error if it is one of Template Hub's CLI. That is a hint for CLI users, whereas
 * any other list is a procedure that every client must show in full.
 */
export function findCliHint([first, ...others]: readonly string[]): string | undefined {
  return others.length === 0 && first?.startsWith('template-hub ') ? first : undefined;
}
