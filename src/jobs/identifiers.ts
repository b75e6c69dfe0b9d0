import { createHash } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import type { Random } from '../lib/clock.ts';

const alphabet = 'abcdefghijklmnopqrstuvwxyz0123456789';
const tokenLength = 20;

/** A new token, unique for all practical purposes (103 bits): it goes into markers and names leases' owners. */
export function createToken(random: Random): string {
  return Array.from(
    { length: tokenLength },
    () => alphabet[Math.floor(random() * alphabet.length)] ?? 'a',
  ).join('');
}

/** Names this process in leases: `host/pid/token/place`. */
export function createOwnerId(random: Random): string {
  return `${hostname()}/${process.pid}/${createToken(random)}/${pidNamespace}`;
}

/**
 * Whether the process that an owner names is certainly gone, so that its lease need not be waited for: it was on this
 * machine and no process has its id. Of other machines' processes we know nothing.
 */
export function isOwnerDead(owner: string): boolean {
  const [host, pid, , there = pidNamespace] = owner.split('/');
  const id = Number(pid);
  const isElsewhere = host !== hostname() || there !== pidNamespace;
  if (isElsewhere || !Number.isInteger(id) || id <= 0 || id === process.pid) return false;
  return !isProcessAlive(id);
}

/** Tells machines and containers apart that have the same name: each counts its processes by itself. */
const pidNamespace = readPidNamespace();

function readPidNamespace(): string {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8');
    return createHash('sha256')
      .update(boot + readlinkSync('/proc/self/ns/pid'))
      .digest('hex')
      .slice(0, 12);
  } catch {
    // Not on Linux: the name has to do.
    return '';
  }
}

function isProcessAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: it is there, but another user's.
    return !(error instanceof Error && 'code' in error && error.code === 'ESRCH');
  }
}
