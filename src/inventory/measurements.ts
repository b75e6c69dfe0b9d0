import { z } from 'zod';
import type { ClusterObservation } from './observation.ts';

const measurementSchema = z.object({
  /** Start of the last scan that observed the resource, in ISO 8601 format. */
  seenAt: z.string().nullish(),
  /** Node memory in use, in bytes. */
  used: z.number().nullish(),
  /** Storage capacity and free space, in bytes. */
  total: z.number().nullish(),
  available: z.number().nullish(),
});

/** The latest usage figures of a node or of a storage on a node. */
export type Measurement = z.output<typeof measurementSchema>;

/** Identifies a node (`name`) or a storage (`node` and `name`). */
export interface MeasuredResource {
  name: string;
  node?: string;
}

/** Returns `pve1` for a node or `pve1/local` for a storage. */
export function formatMeasurementKey({ node, name }: MeasuredResource): string {
  return node === undefined ? name : `${node}/${name}`;
}

/**
 * Merges a scan's usage figures into the stored measurements. Resources that the scan did not observe keep
 * their previous values.
 */
export function mergeMeasurements(
  before: unknown,
  { at, nodes, storages }: Pick<ClusterObservation, 'at' | 'nodes' | 'storages'>,
): Record<string, Measurement> {
  const seenAt = new Date(at).toISOString();
  const online = nodes.filter(({ state }) => state === 'ONLINE');
  return {
    ...z.record(z.string(), measurementSchema).parse(before),
    ...Object.fromEntries(
      online.map((node) => [formatMeasurementKey(node), { seenAt, used: node.memoryUsed }]),
    ),
    ...Object.fromEntries(
      storages.map(({ total, available, ...storage }) => [
        formatMeasurementKey(storage),
        { seenAt, total, available },
      ]),
    ),
  };
}

/** Returns the stored usage figures of a node or storage, or an empty object if there are none. */
export function findMeasurement(measures: unknown, measured: MeasuredResource): Measurement {
  return measurementSchema.parse(Reflect.get(Object(measures), formatMeasurementKey(measured)) ?? {});
}
