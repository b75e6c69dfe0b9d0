import {
  checkRemoval,
  checkRepurposed,
  describeHidden,
  findLinkedClones,
  inspectVmid,
  type DeletionBlocker,
  type PresentGuest,
} from '../../guests/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';

/**
 * What was seen of a guest before it is removed:
 * - OURS: it is there and carries the class's marker.
 * - OTHER: a guest has the id, but not the marker, or a person has taken it.
 * - GONE: no guest has the id.
 * - UNSEEN: its node does not answer, or we may not read it.
 */
export type ClassGuestStatus = 'OURS' | 'OTHER' | 'GONE' | 'UNSEEN';

/** A look at a guest that may be about to be removed. */
export interface ClassGuestInspection {
  status: ClassGuestStatus;
  /** The node it is on; undefined when that was not seen. */
  node?: string;
  /** What would keep it from being removed, whatever hangs on it. */
  blocker?: DeletionBlocker;
  /** Guests that hang on it, the class's own and others; of templates. */
  children?: readonly number[];
}

export interface InspectionTarget {
  vmid: number;
  /** The class whose marker makes it ours. */
  classId: number;
  /** It was never finished. */
  halfMade?: boolean;
}

/** Looks at a guest of a class, wherever in the cluster it is. Changes nothing. */
export async function inspectClassGuest(
  client: ProxmoxClient,
  wanted: InspectionTarget,
): Promise<ClassGuestInspection> {
  try {
    const guest = await inspectVmid(client, wanted.vmid);
    if (guest.state === 'absent') return { status: 'GONE' };
    if (guest.state === 'hidden') return { status: 'UNSEEN', blocker: describeHidden(wanted.vmid) };
    return await inspectPresentGuest(client, guest, wanted);
  } catch (error) {
    if (isProxmoxError(error, 'NODE_UNREACHABLE')) return { status: 'UNSEEN' };
    if (isProxmoxError(error, 'FORBIDDEN'))
      return { status: 'UNSEEN', blocker: { code: 'FORBIDDEN', message: error.message } };
    throw error;
  }
}

async function inspectPresentGuest(
  client: ProxmoxClient,
  guest: PresentGuest,
  { classId, halfMade }: InspectionTarget,
): Promise<ClassGuestInspection> {
  const { address, config, marker } = guest;
  const { node } = address;
  if (marker?.classId !== classId || (await checkRepurposed({ client, halfMade }, guest)))
    return { status: 'OTHER', node };
  const blocker = await checkRemoval({ client, guest, stop: true, halfMade, ignoreClones: true });
  const children = config.template ? await findLinkedClones({ client }, address) : [];
  return { status: 'OURS', node, blocker, children };
}
