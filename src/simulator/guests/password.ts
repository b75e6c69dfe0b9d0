import { hash } from 'node:crypto';
import type { Cluster } from '../engine/cluster.ts';

/**
 * Returns `cipassword` as an update stores it (`update_vm_api` in qemu-server). It gets a new salt each time, unless it
 * already is a hash or the guest runs Windows. The result only looks like Proxmox's SHA-256 crypt.
 */
export function storePassword(cluster: Cluster, password: string, osType = ''): string {
  if (osType.startsWith('w') || /^\$(?:[156]|2[ay])(?:\$.+){2}/.test(password)) return password;
  const salt = cluster.randomUuid().slice(0, 8);
  return `$5$${salt}$${hash('sha256', salt + password, 'base64url')}`;
}
