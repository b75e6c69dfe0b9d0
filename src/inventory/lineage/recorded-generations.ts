import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import type { Marker } from './marker.ts';

/**
 * Some templates have several equivalent generations (see `listEquivalentGenerations`). This function
 * gives each such template the generation under which it is already known, so that markers, build IDs, promotions and
 * revocations still refer to it. It looks for that generation first in the template's row, then in the markers and rows
 * of its copies, and finally in its own notes and tags.
 *
 * @param database - Undefined if there is no database yet.
 * @param isSigned - Returns whether a marker has a valid signature. Signed markers take precedence, because anyone can
 *   write an unsigned one.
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
 * Returns whether a template's notes and tags (`text`) mention a generation. It can appear in the marker of an adopted
 * original, in the base64-encoded provenance record of a built image, or in a revocation tag. Only the first eight
 * digits are compared, because a revocation tag has no more.
 */
function mentions(text: string, generation: string): boolean {
  const record = /template-hub-image: v1 ([\w-]+)/.exec(text)?.[1] ?? '';
  return `${text} ${Buffer.from(record, 'base64url').toString()}`.includes(generation.slice(0, 8));
}
