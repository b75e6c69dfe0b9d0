import { graphql, type ResultOf } from '../../live/graphql.ts';
import { compareNames } from '../../texts/format.ts';

export const storageDocument = graphql(`
  query StorageUsage {
    clusters {
      id
      clusterId
      name
      storages {
        node
        name
        type
        shared
        active
        holdsDisks
        totalBytes
        availableBytes
        reserveBytes
        templateBytes
      }
    }
  }
`);

export type StorageData = ResultOf<typeof storageDocument>;

/** A storage is filling once less than this share of it is free beyond its reserve. The warning comes later, at 5%. */
const fillingShare = 0.15;

/**
 * Returns the disk storages that are filling, with sizes in bytes. A shared storage appears once. `templates` is
 * undefined if their share is unknown.
 */
export function listFillingStorages(storages: StorageData['clusters'][number]['storages']) {
  const bars = storages
    .filter(({ active, holdsDisks, totalBytes }) => active && holdsDisks && Number(totalBytes) > 0)
    .map(({ node, name, type, shared, totalBytes, availableBytes, reserveBytes, templateBytes }) => {
      const [total, free] = [Number(totalBytes), Number(availableBytes)];
      // `templateBytes` is the nominal size of the disks, and only plain LVM always allocates that much. The other types
      // are thin-provisioned or, like ZFS, can be.
      const isKnown = type === 'lvm' && templateBytes !== null && Number(templateBytes) <= total - free;
      return {
        label: `${shared ? 'Shared' : node} · ${name}`,
        total,
        free,
        reserve: Number(reserveBytes),
        templates: isKnown ? Number(templateBytes) : undefined,
      };
    })
    .filter(({ total, free, reserve }) => free - reserve < total * fillingShare);
  return [...new Map(bars.map((bar) => [bar.label, bar])).values()].sort((a, b) =>
    compareNames(a.label, b.label),
  );
}
