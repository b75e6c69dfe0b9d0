/**
 * Asks Proxmox about VMIDs. "No guest has this VMID" and "a new guest may have it" are two questions, because the
 * datacenter can forbid a VMID that is vacant. Any account may ask, and the response also covers guests that it cannot see.
 */
import { z } from 'zod';
import type { VmidRule } from '../../domain/vmid-rule.ts';
import type { ProxmoxClient } from '../client.ts';
import { isProxmoxError } from '../errors.ts';
import { get, type CallOptions } from '../http/call.ts';
import { integer, maybe, maybeFlag } from '../lenient-schemas.ts';

/** No guest has a `forbidden` VMID, because Proxmox checks that first (`nextid` in pve-manager). */
export type VmidState = 'usable' | 'taken' | 'forbidden';

/**
 * Reads the state of a VMID, without reserving it.
 *
 * @throws {ProxmoxError} If the request fails. That includes a refusal in unknown words, which proves nothing.
 */
export async function probeVmid(
  client: ProxmoxClient,
  vmid: number,
  signal?: AbortSignal,
): Promise<VmidState> {
  try {
    await client.call(
      get('/cluster/nextid', integer.pipe(z.literal(vmid)), { parameters: { vmid }, signal }),
    );
    return 'usable';
  } catch (error) {
    if (isProxmoxError(error, 'VMID_TAKEN')) return 'taken';
    if (isProxmoxError(error, 'VMID_FORBIDDEN')) return 'forbidden';
    throw error;
  }
}

/** Returns whether no guest has the VMID. Only this proves that a guest is gone. Throws like `probeVmid`. */
export async function isVmidVacant(
  client: ProxmoxClient,
  vmid: number,
  signal?: AbortSignal,
): Promise<boolean> {
  return (await probeVmid(client, vmid, signal)) !== 'taken';
}

/** Returns whether Proxmox would create a guest with the VMID now. Throws like `probeVmid`. */
export async function isVmidUsable(
  client: ProxmoxClient,
  vmid: number,
  signal?: AbortSignal,
): Promise<boolean> {
  return (await probeVmid(client, vmid, signal)) === 'usable';
}

/** Returns whether a request or task has failed only because of the new guest's VMID. */
export function isVmidRefusal(code: string | undefined): boolean {
  return code === 'VMID_TAKEN' || code === 'VMID_FORBIDDEN';
}

const nextIdOption = z.object({
  lower: maybe(integer),
  /** Exclusive. */
  upper: maybe(integer),
  enforce: maybeFlag,
  unique: maybeFlag,
});

/** `enforce` also applies the default boundaries. */
const vmidRuleResponse = z
  .object({ 'next-id': maybe(nextIdOption) })
  .transform(({ 'next-id': option }): VmidRule | undefined => {
    if (!option?.enforce) return undefined;
    const { lower = 100, upper = 1_000_000, unique } = option;
    return { range: { first: lower, last: upper - 1 }, isUnique: unique };
  });

/**
 * Reads the rule that the datacenter enforces for new VMIDs, if any. Without Sys.Audit on `/`, Proxmox silently omits
 * the option, so this finds no rule.
 */
export function getVmidRule(client: ProxmoxClient, options?: CallOptions): Promise<VmidRule | undefined> {
  return client.call(get('/cluster/options', vmidRuleResponse, options));
}
