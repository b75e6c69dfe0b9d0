import { hash } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import type { Random } from '../lib/clock.ts';
import { createToken } from '../lib/token.ts';

/** Creates the ID that identifies this process in leases: `host/pid/token/namespace`. */
export function createOwnerId(random: Random): string {
  return `${hostname()}/${process.pid}/${createToken(random)}/${pidNamespace}`;
}

/**
 * Returns true if a lease's owner ran on this host and its process no longer exists. The lease can then be
 * taken over before it expires. Owners on other hosts are assumed to be alive.
 */
export function isOwnerDead(owner: string): boolean {
  const [host, pid, , ownerNamespace = pidNamespace] = owner.split('/');
  const id = Number(pid);
  const isElsewhere = host !== hostname() || ownerNamespace !== pidNamespace;
  if (isElsewhere || !Number.isInteger(id) || id <= 0 || id === process.pid) return false;
  return !isProcessAlive(id);
}

/** Identifies this process's PID namespace, to distinguish containers that share a hostname. */
const pidNamespace = readPidNamespace();

function readPidNamespace(): string {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8');
    return hash('sha256', boot + readlinkSync('/proc/self/ns/pid')).slice(0, 12);
  } catch {
    // Outside Linux, rely on the hostname alone.
    return '';
  }
}

function isProcessAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return !(error instanceof Error && 'code' in error && error.code === 'ESRCH');
  }
}
