import type { Reason } from '../../domain/reason.ts';
import {
  checkRemoval,
  checkRepurposed,
  describeHidden,
  findLinkedClones,
  inspectVmid,
  type DeletionBlockerCode,
  type PresentGuest,
} from '../../guests/index.ts';
import { isMarkedFor, type MarkedClass } from '../../inventory/lineage/marker.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';

/**
 * The status of a guest before its removal:
 * - OURS: the guest exists and carries the class's lineage marker.
 * - OTHER: the guest with this VMID lacks the marker, or a user has repurposed it.
 * - GONE: no guest has the VMID.
 * - UNSEEN: the node is unreachable, or the account is not allowed to read the guest.
 */
export type ClassGuestStatus = 'OURS' | 'OTHER' | 'GONE' | 'UNSEEN';

export interface ClassGuestInspection {
  status: ClassGuestStatus;
  /** The guest's node, or undefined if the guest could not be located. */
  node?: string;
  /**
   * The guest's fingerprint (see `fingerprintGuest`). Set if the guest was identified without using its
   * notes.
   */
  fingerprint?: string;
  /** A condition that prevents removal. Linked clones are reported in `children` instead. */
  blocker?: Reason<DeletionBlockerCode>;
  /** VMIDs of the template's linked clones, including those outside the class. */
  children?: readonly number[];
}

export interface InspectionTarget {
  vmid: number;
  /** The class expected in the guest's lineage marker. */
  owner: MarkedClass;
  /** Whether the guest was only partially created. */
  halfMade?: boolean;
}

/** Locates a class guest in the cluster and checks whether it can be removed. Makes no changes. */
export async function inspectClassGuest(
  client: ProxmoxClient,
  target: InspectionTarget,
): Promise<ClassGuestInspection> {
  try {
    const guest = await inspectVmid(client, target.vmid);
    if (guest.state === 'absent') return { status: 'GONE' };
    if (guest.state === 'hidden') return { status: 'UNSEEN', blocker: describeHidden(target.vmid) };
    return await inspectPresentGuest(client, guest, target);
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
  { owner, halfMade }: InspectionTarget,
): Promise<ClassGuestInspection> {
  const { address, config, marker } = guest;
  const { node } = address;
  if (!isMarkedFor(marker, owner) || (await checkRepurposed({ client, halfMade }, guest)))
    return { status: 'OTHER', node };
  const blocker = await checkRemoval({ client, guest, stop: true, halfMade, ignoreClones: true });
  const children = config.template ? await findLinkedClones({ client }, guest) : [];
  return { status: 'OURS', node, blocker, children };
}
