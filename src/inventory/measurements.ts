import { z } from 'zod';
import { asRecord } from '../store/sql/json-codec.ts';
import type { ClusterObservation } from './observation.ts';

const measurementSchema = z.object({
  /** When the scan began that saw it last, as ISO 8601. */
  seenAt: z.string().nullish(),
  /** Memory in use, of a node; bytes. */
  used: z.number().nullish(),
  /** Size and what is free of it, of a storage; bytes. */
  total: z.number().nullish(),
  available: z.number().nullish(),
});

/** What the last scan that saw a node, or a storage on a node, measured of it. */
export type Measurement = z.output<typeof measurementSchema>;

/** What is measured: a node by its name, a storage as one node sees it. */
export interface MeasuredResource {
  name: string;
  node?: string;
}

/** A node's name, or `pve1/local`. */
export function formatMeasurementKey({ node, name }: MeasuredResource): string {
  return node === undefined ? name : `${node}/${name}`;
}

/**
 * What there is to be written of a scan that is another each time, by the names of what is measured. What this scan did not
 * see stays as it was `before`.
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

/** Reads one measure; an empty one where nothing was measured. */
export function parseMeasurement(measure: unknown): Measurement {
  return measurementSchema.parse(measure ?? {});
}

/** Finds what was measured of something among the measures of its cluster. */
export function findMeasurement(measures: unknown, measured: MeasuredResource): Measurement {
  return parseMeasurement(asRecord(measures)[formatMeasurementKey(measured)]);
}
