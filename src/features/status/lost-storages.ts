/** Advises on an original whose node lacks its storage, as after its configuration was moved off a dead node. */
import { formatSetAsideCommand } from '../../domain/host-commands.ts';
import { createRemedy, shellStep, toScannedGuest, type RemedyStep } from '../../domain/remedy.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Store } from '../../store/store.ts';
import { findServable } from '../lookups/index.ts';
import type { Evaluation } from '../placements/index.ts';
import type { Suggestion } from './lost-builds.ts';
import { suggestReplacement } from './recoveries.ts';
import { adoptAsOriginal, offerScan } from './template-remedies.ts';

type Guest = Pick<
  TemplateRow,
  | 'id'
  | 'clusterId'
  | 'node'
  | 'vmid'
  | 'kind'
  | 'configDigest'
  | 'integrity'
  | 'isReplica'
  | 'sourceClusterId'
  | 'storageNames'
>;

/** Returns a suggestion, by template ID, for each such original among `guests` that has an intact replica. */
export async function readStorageSuggestions(
  context: { store: Store; now: number },
  guests: readonly Guest[],
  { images, evaluation }: { images: readonly KeptImage[]; evaluation: Evaluation },
): Promise<Map<number, Suggestion>> {
  const { prisma } = context.store;
  const suggestions = new Map<number, Suggestion>();
  for (const guest of guests) {
    const { id, clusterId, node, vmid, integrity, isReplica, sourceClusterId } = guest;
    const isDamagedOriginal = integrity === 'DISK_MISSING' && !isReplica && sourceClusterId === null;
    if (!isDamagedOriginal || clusterId === null || node === null) continue;
    const names = splitNames(guest.storageNames ?? '');
    const available = await prisma.storage.count({
      where: { clusterId, node, name: { in: names }, enabled: true },
    });
    if (available === names.length) continue;
    const replicas = await findServable(context, {
      clusterId,
      isReplica: true,
      sourceVmid: vmid,
      state: 'PRESENT',
      isClassTemplate: false,
    });
    const replica = replicas.find((row) => row.node === node) ?? replicas[0];
    if (replica === undefined) continue;
    // `qm destroy` may fail, because it first asks the storage for linked clones (`destroy_vm` in qemu-server).
    const setAside = (...next: RemedyStep[]) => {
      const guard = toScannedGuest(guest);
      if (!guard) return offerScan(guest);
      const step = { ...shellStep(node, formatSetAsideCommand(guest)), guard };
      return createRemedy(
        'If the storage is lost for good, set the template aside so that a copy replaces it',
        step,
        ...next,
      );
    };
    const adoption = adoptAsOriginal(replica);
    suggestions.set(id, {
      note: 'Its node lacks its storage',
      remedies: [
        suggestReplacement(guest, images, evaluation, setAside) ?? {
          ...adoption,
          ...setAside(...adoption.steps),
        },
        createRemedy(
          'If the storage still exists, make it available on that node, or move the configuration file back',
        ),
      ],
    });
  }
  return suggestions;
}
