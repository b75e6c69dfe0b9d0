import { buildPath } from '../http/call.ts';

/** The guest type in API paths: `qemu` for VMs, `lxc` for containers. */
export type GuestKind = 'qemu' | 'lxc';

/** Identifies a guest in API requests. `node` must be the node that currently hosts the guest. */
export interface GuestAddress {
  kind: GuestKind;
  node: string;
  vmid: number;
}

/** Builds a guest's API path, such as `/nodes/pve1/qemu/100/config`. */
export function guestPath({ kind, node, vmid }: GuestAddress, ...rest: readonly string[]): string {
  return buildPath('nodes', node, kind, vmid, ...rest);
}
