import type { Lineage } from '../lineage/lineage.ts';
import { marksCopy } from '../lineage/marker.ts';
import { hasNewDisk } from '../new-disks.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { renewStamp, type ContentStamp } from '../stamps/stamp.ts';
import { createSnapshotCheck } from '../stamps/volumes.ts';
import type { TemplateRow } from '../template-rows.ts';

interface StampInput {
  readonly observation: ClusterObservation;
  readonly rows: ReadonlyMap<number, TemplateRow | undefined>;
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
    const row = rows.get(vmid);
    // The new volumes of a template that has migrated prove no change.
    const isChanged = row?.node === node && hasNewDisk(template, row);
    stamps.set(vmid, renewStamp({ node, details }, row, { at, hasSnapshot, isChanged }));
  }
  return stamps;
}
