import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import type { Marker } from './marker.ts';

/**
 * Gives each template that has equivalent generations the one under which it is already known, so that markers,
 * build IDs, promotions and revocations still refer to it. The template's row decides. Without a row, the
 * template's copies decide, and then its own notes and tags.
 *
 * @param database - Undefined if there is no database yet.
 * @param isSigned - Signed markers take precedence, because anyone can write an unsigned one.
 */
export async function keepRecordedGenerations(
  database: Pick<Database, 'template'> | undefined,
  observation: ClusterObservation,
  isSigned: (marker: Marker) => boolean,
): Promise<ClusterObservation> {
  const { clusterId, templates } = observation;
  const affected = templates.filter(({ details }) => details?.equivalentGenerations);
  if (affected.length === 0) return observation;
  const stored = new Set<string | null>();
  const linked = new Set<string | null>();
  for (const batch of chunk(affected)) {
    const vmid = { in: batch.map((template) => template.vmid) };
    const rows = await database?.template.findMany({
      where: {
        OR: [
          { clusterId, vmid },
          { sourceClusterId: clusterId, sourceVmid: vmid },
        ],
      },
      select: { generation: true, sourceClusterId: true, sourceGeneration: true },
    });
    for (const row of rows ?? []) {
      stored.add(row.generation);
      if (row.sourceClusterId === clusterId) linked.add(row.sourceGeneration);
    }
  }
  const markers = Map.groupBy(
    templates.flatMap(({ details }) => details?.marker ?? []),
    ({ generation }) => generation,
  );
  const keep = (template: ObservedTemplate): ObservedTemplate => {
    const { details, tags } = template;
    const candidates = details?.equivalentGenerations;
    if (!details || !candidates) return template;
    const generation =
      candidates.find((id) => stored.has(id)) ??
      candidates.find((id) => markers.get(id)?.some(isSigned)) ??
      candidates.find((id) => linked.has(id)) ??
      candidates.find((id) => markers.has(id)) ??
      candidates.find((id) => mentions([details.description, ...tags].join(' '), id)) ??
      details.generation;
    return { ...template, details: { ...details, generation } };
  };
  return { ...observation, templates: templates.map(keep) };
}

/**
 * Searches for a generation in the marker of an adopted original, in the encoded record of a built image, and in a
 * revocation tag, which has only the first eight digits.
 */
function mentions(text: string, generation: string): boolean {
  const record = /template-hub-image: v1 ([\w-]+)/.exec(text)?.[1] ?? '';
  return `${text} ${Buffer.from(record, 'base64url').toString()}`.includes(generation.slice(0, 8));
}
