import { listClusterResources } from '../../../proxmox/endpoints/cluster-resources.ts';
import { getNextId } from '../../../proxmox/endpoints/next-id.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import { findQuietEnd } from '../../replication/policy/quiet-hours.ts';
import type { StepRow } from '../../replication/rows.ts';
import type { StepContext } from '../../replication/step/context.ts';
import { begin } from '../../replication/step/planned.ts';
import { formatMakeState, readMakeState } from '../../replication/step-state.ts';
import { pickVmid, readReservedVmids } from '../../replication/step/vmid.ts';
import type { Link } from '../link.ts';
import type { There } from './there.ts';

/** What never ends is looked at again after a day: the rules may be others by then. */
const longestRestMs = 24 * 60 * 60_000;

/**
 * PLANNED: nothing is begun in the link's quiet hours. The copy's id at the target must still be free, for the clone's
 * marker names it. The clone itself gets another one, so that the marker is no claim of its.
 */
export async function beginTransfer(
  context: StepContext,
  step: StepRow,
  { there, link }: { there: There; link: Link },
): Promise<StepRow> {
  const now = context.clock.now();
  const opensAt = findQuietEnd(link, now) ?? now + longestRestMs;
  if (opensAt > now) return rest(context, step, { link, opensAt });
  const remoteVmid = (await isFree(there)) ? there.vmid : await pickAnother(context, there);
  const state = readMakeState(step);
  const parameters = formatMakeState({ ...state, avoid: [...new Set([...state.avoid, remoteVmid])] });
  return begin(context, await context.journal.writeStep(step, { remoteVmid, parameters }));
}

function rest(
  { journal }: StepContext,
  step: StepRow,
  { link, opensAt }: { link: Link; opensAt: number },
): Promise<StepRow> {
  const errorMessage = `Quiet hours of the link to cluster ${link.to}: no copy is begun`;
  return journal.writeStep(step, { notBefore: new Date(opensAt), errorCode: 'QUIET_HOURS', errorMessage });
}

async function isFree({ context, vmid }: There): Promise<boolean> {
  try {
    return (await getNextId(context.client, { vmid, signal: context.signal })) === vmid;
  } catch (error) {
    if (isProxmoxError(error, 'VMID_TAKEN')) return false;
    throw error;
  }
}

/**
 * An id at the target that nothing has and nobody was promised, and no guest of the source either, as in the plan: on
 * storage that both clusters share their volumes would have the same names.
 */
export async function pickAnother(
  { store, client: source }: StepContext,
  { context, vmid }: There,
): Promise<number> {
  const { client, signal } = context;
  const [claimed, { guests }] = await Promise.all([
    readReservedVmids(store.prisma, client.clusterId),
    listClusterResources(source, { type: 'vm', signal }),
  ]);
  return pickVmid(client, { claimed: new Set([...claimed, vmid, ...guests.map((one) => one.vmid)]), signal });
}
