/** What the server will create when it starts, and how much space that takes. */
import type { BuildPlacement } from '../../../features/builds/index.ts';
import type { Plan } from '../../../features/replication/index.ts';
import { getStorageKey } from '../../../guests/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { compareStrings } from '../../../lib/compare.ts';
import { formatBytes, pluralize } from '../../output/format.ts';
import { createTable } from '../../output/table.ts';
import { styled } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';

/** The first version of a cloud image. */
export interface PlannedImage {
  readonly name: string;
  /** The provisioned size of each template. */
  readonly bytes: number;
  /** The storage key of the original and of each replica. Empty if a failed check leaves them open. */
  readonly storages: readonly string[];
}

/**
 * Lists the storage key of each template that a build leads to.
 *
 * @param options.skipsReplicas - Whether nodes use a template on shared storage instead of replicas.
 */
export function listImageStorages(
  { node: builder, disks, reach }: Pick<BuildPlacement, 'node' | 'disks' | 'reach'>,
  { storages, skipsReplicas }: Pick<ClusterObservation, 'storages'> & { skipsReplicas: boolean },
): string[] {
  return reach.flatMap(({ node, storage: name }) => {
    const usesOriginal = node !== builder && skipsReplicas && disks.shared && name === disks.name;
    const storage = storages.find((item) => item.node === node && item.name === name);
    return storage && !usesOriginal ? getStorageKey(storage) : [];
  });
}

function sumBytes(items: readonly { bytes: number }[]): number {
  return items.reduce((sum, { bytes }) => sum + bytes, 0);
}

/**
 * Formats the number of planned templates and the space that they are expected to occupy, by original and by storage.
 * Both tables add up to the heading.
 */
export function describePlanSize(
  { plan, images }: { plan?: Plan; images: readonly PlannedImage[] },
  observation: Pick<ClusterObservation, 'storages'>,
): Block[] {
  const { steps = [], placements = [], storageUse = [] } = plan ?? {};
  const names = new Map(placements.map(({ sourceVmid, sourceName }) => [sourceVmid, sourceName]));
  const rows = [
    ...[...Map.groupBy(steps, ({ sourceVmid }) => sourceVmid)].map(([vmid, copies]) => ({
      vmid,
      name: names.get(vmid),
      replicas: copies.length,
      bytes: copies.reduce((sum, { expected }) => sum + expected.space, 0),
    })),
    ...images.map(({ name, bytes, storages }) => {
      const replicas = Math.max(0, storages.length - 1);
      return { vmid: 'new', name: `${name} (cloud image)`, replicas, bytes: bytes * (1 + replicas) };
    }),
  ];
  if (rows.length === 0) return [];
  const replicas = rows.reduce((sum, row) => sum + row.replicas, 0);
  const counts = [
    ...(images.length > 0 ? [pluralize(images.length, 'cloud image')] : []),
    ...(replicas > 0 ? [pluralize(replicas, 'replica')] : []),
  ];
  const imageUse = images.flatMap(({ bytes, storages }) => storages.map((storage) => ({ storage, bytes })));
  return [
    '',
    [styled('bold', `Plan: ${counts.join(' and ')}, ${formatBytes(sumBytes(rows))}`)],
    createTable(
      ['vmid', 'template', 'replicas', 'space'],
      rows.map((row) => [row.vmid, row.name, row.replicas, formatBytes(row.bytes)]),
    ),
    'These sizes estimate the added space. "template list" can show more, because it gives the full size of each disk, and includes your originals.',
    '',
    describeStorageUse([...storageUse, ...imageUse], observation),
  ];
}

function describeStorageUse(
  uses: Plan['storageUse'],
  { storages }: Pick<ClusterObservation, 'storages'>,
): Block {
  const free = new Map(
    storages.flatMap((storage) =>
      storage.active && storage.available !== undefined
        ? [[getStorageKey(storage), formatBytes(storage.available)]]
        : [],
    ),
  );
  return createTable(
    ['storage', 'planned', 'free now'],
    [...Map.groupBy(uses, ({ storage }) => storage)]
      .sort(([a], [b]) => compareStrings(a, b))
      .map(([storage, group]) => [storage, formatBytes(sumBytes(group)), free.get(storage)]),
  );
}
