import type { Lineage } from '../lineage/lineage.ts';
import { marksCopy } from '../lineage/marker.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { renewStamp, type ContentStamp, type StampRow } from '../stamps/stamp.ts';
import { createSnapshotCheck } from '../stamps/volumes.ts';

interface StampInput {
  readonly observation: ClusterObservation;
  readonly rows: ReadonlyMap<number, StampRow | undefined>;
  readonly lineages: ReadonlyMap<number, Lineage>;
}

/** Returns the new stamps of the originals and registered bases among the templates that a scan has read, by VMID. */
export function renewStamps(
  templates: readonly ObservedTemplate[],
  { observation: { at, storages }, rows, lineages }: StampInput,
): Map<number, ContentStamp> {
  const stamps = new Map<number, ContentStamp>();
  for (const template of templates) {
    const { vmid, node, details } = template;
    const { role, origin, isBaseCopy } = lineages.get(vmid) ?? {};
    if (!details || marksCopy(details.marker) || role === 'replica' || origin || isBaseCopy) continue;
    const hasSnapshot = createSnapshotCheck(template, storages);
    stamps.set(vmid, renewStamp({ node, details }, rows.get(vmid), { at, hasSnapshot }));
  }
  return stamps;
}
