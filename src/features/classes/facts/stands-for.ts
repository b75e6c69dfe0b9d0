import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { lookAt } from '../../replication/step/look.ts';
import type { Database } from '../../../store/database.ts';
import type { MachineRow } from '../rows.ts';

type Machine = Pick<MachineRow, 'classId' | 'name' | 'madeHere'> & { vmid: number };

/**
 * Whether a row stands for the guest that has its id now. Of machines that were made here the marker tells, by the step
 * that made the guest; of others their name. What cannot be read counts as the machine: it is not made again.
 */
export async function standsFor(
  database: Pick<Database, 'replicationStep'>,
  client: ProxmoxClient,
  { classId, vmid, name, madeHere }: Machine,
): Promise<boolean> {
  try {
    const sight = await lookAt(client, vmid);
    if (sight.state !== 'present') return true;
    const { marker, config } = sight;
    if (!madeHere) return config.name === name;
    if (marker?.classId !== classId) return false;
    const step = await database.replicationStep.findUnique({ where: { token: marker.token } });
    return (step?.name ?? config.name) === name;
  } catch (error) {
    if (isProxmoxError(error)) return true;
    throw error;
  }
}
