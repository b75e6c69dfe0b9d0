/** Gives a recovered original a new VMID if the datacenter forbids its former one. */
import { isTrusted, type TrustRule } from '../../domain/trust.ts';
import { mayReuseVmid, restrictRange, type VmidRule } from '../../domain/vmid-rule.ts';
import { formatVmidRange, type VmidRange } from '../../domain/vmid.ts';
import { findUsableVmid, readReservedVmids } from '../../guests/index.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getVmidRule, probeVmid } from '../../proxmox/endpoints/vmids.ts';
import type { Database } from '../../store/database.ts';
import { refuseRecovery } from './plan/recover.ts';
import type { RecoveryTarget } from './types.ts';

interface VmidRequest extends RecoveryTarget {
  /** Whether `vmid` is the one that the original had, and not another that the user has chosen. */
  readonly isFormerVmid: boolean;
  readonly trust: TrustRule | undefined;
}

/**
 * Returns the VMID that takes the place of a forbidden one, or undefined if the requested VMID stays. A VMID that a
 * rebuild holds is replaced too if it would be forbidden after that rebuild's deletion, so that nobody is told to
 * delete a template in vain.
 *
 * @throws {JobError} `RECOVERY_NOT_POSSIBLE` if the user has chosen a forbidden VMID, or if no other can be had.
 */
export async function replaceForbiddenVmid(
  database: Database,
  client: ProxmoxClient,
  request: VmidRequest,
): Promise<{ vmid: number; warning: string } | undefined> {
  const { name, vmid, isFormerVmid } = request;
  const state = await probeVmid(client, vmid);
  if (state === 'usable') return undefined;
  const rule = await getVmidRule(client);
  if (state === 'taken' && mayReuseVmid(vmid, rule)) return undefined;
  const forbids = `The datacenter option next-id forbids VMID ${vmid}`;
  if (rule === undefined || !isFormerVmid) {
    const allowed = rule ? ` in ${formatVmidRange(rule.range)}` : '';
    const unused = rule?.isUnique ? ' that no guest has had' : '';
    throw refuseRecovery(
      name,
      `${forbids}. Choose another VMID${allowed}${unused}${rule ? ', or none' : ''}`,
      'vmid',
    );
  }
  const found = await findUsableVmid(database, client, {
    listRanges: () => listTrustedRanges(request, rule),
    readStart: () => Promise.resolve(vmid),
    reserved: await readReservedVmids(database, client.clusterId),
  });
  if (!('vmid' in found)) {
    const reason = `${forbids}, and leaves no other that the cluster would trust. Add an allowed VMID to trust.vmidRanges, widen next-id, or choose a trusted pool`;
    throw refuseRecovery(name, reason, 'vmid');
  }
  const warning = `${forbids}, so ${name} gets VMID ${found.vmid}. Change the scripts and policies that use the old VMID`;
  return { vmid: found.vmid, warning };
}

/**
 * Refuses to repeat a recovery that took a new VMID. Under the former VMID, the recovered original itself prevents that.
 *
 * @throws {JobError} `RECOVERY_NOT_POSSIBLE`
 */
export async function checkNotRecovered(
  database: Database,
  clusterId: string,
  { original: { name }, copy, copies }: KeptImage,
): Promise<void> {
  const done = await database.replicationStep.findFirst({
    where: { clusterId, name, kind: 'RECOVER', phase: 'DONE' },
    orderBy: { id: 'desc' },
  });
  if (!done?.vmid) return;
  if (
    !copies.some(({ vmid, generation }) => vmid === done.sourceVmid && generation === done.sourceGeneration)
  )
    return;
  const intact = { state: 'PRESENT', integrity: 'VERIFIED', history: 'RECOVERED' } as const;
  if ((await database.template.count({ where: { clusterId, name, vmid: done.vmid, ...intact } })) === 0)
    return;
  const reason = `Its earlier recovery ${done.vmid} already has the image of copy ${copy.vmid}. To make another, choose a free VMID`;
  throw refuseRecovery(name, reason, 'vmid');
}

/** Lists the allowed ranges in which the recovered original would be trusted. */
function listTrustedRanges({ trust, pool }: VmidRequest, rule: VmidRule): VmidRange[] {
  if (isTrusted(trust, { vmid: 0, pool })) return [rule.range];
  return (trust?.vmidRanges ?? []).flatMap((range) => restrictRange(range, rule) ?? []);
}
