/**
 * When an administrator adopts a replica as the new original, the replica receives a marker of kind
 * `original`. That marker identifies the lost original, so a single write redirects all other replicas,
 * including those on nodes that are offline.
 */
import { stripReplicaSuffix } from '../../domain/replica-name.ts';
import { getTemplateRole, type RoleColumns } from '../../domain/template-role.ts';
import type { ObservedTemplate } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';
import { isBuildOf } from './build-ids.ts';
import { parseProfile, readProfile, type ProfileRow, type TemplateProfile } from './profile.ts';

/**
 * Returns whether a template is a former replica that was adopted in place of a lost original. It has kept that
 * original's build ID, whereas the build ID of any other original comes from its own generation.
 */
export function isAdoptedOriginal(row: RoleColumns & Pick<TemplateRow, 'buildId' | 'generation'>): boolean {
  if (getTemplateRole(row) !== 'original') return false;
  return row.buildId !== null && row.generation !== null && !isBuildOf(row.buildId, row.generation);
}

/** Returns the token of an `original` marker. The marker no longer applies once the guest's disks change. */
export function formatOriginalToken(generation: string): string {
  return `original-${generation}`;
}

export { stripReplicaSuffix };

/** Returns the name of a replica's lost original. */
export function readLostName({ name, sourceProfile }: Pick<TemplateRow, 'name' | 'sourceProfile'>): string {
  return parseProfile(sourceProfile)?.name ?? stripReplicaSuffix(name);
}

/** Returns the profile of a replica's lost original, or an estimate if none is stored. */
export function readLostProfile(replica: ProfileRow): TemplateProfile {
  const name = stripReplicaSuffix(replica.name);
  return parseProfile(replica.sourceProfile) ?? { ...readProfile(replica), name, isEstimate: true };
}

/** Returns the name of a replica's original if that was deleted or replaced, so that its VMID no longer identifies it. */
export function findLostSourceName(
  replica: ProfileRow & Pick<TemplateRow, 'state' | 'isReplica'>,
): string | undefined {
  if (!replica.isReplica || replica.state === 'PRESENT') return undefined;
  return replica.state === 'OUTDATED'
    ? parseProfile(replica.sourceProfile)?.name
    : readLostProfile(replica).name;
}

/**
 * Points the replicas of each lost original at the replica that replaced it, and flags their markers for
 * rewriting. `templates` must contain only proven markers.
 */
export function followAdoptedOriginals(templates: readonly ObservedTemplate[]): ObservedTemplate[] {
  const successors = new Map<string, { source: number; generation: string; build: string | undefined }>();
  for (const { vmid, details } of templates) {
    if (details?.marker?.kind !== 'original') continue;
    const { source, generation, build } = details.marker;
    const hasReturned = templates.some(
      (other) => other.vmid === source && (other.details?.generation ?? generation) === generation,
    );
    if (!hasReturned)
      successors.set(`${source}/${generation}`, { source: vmid, generation: details.generation, build });
  }
  return templates.map((template) => {
    const { details } = template;
    if (details?.marker?.kind !== 'replica') return template;
    const successor = successors.get(`${details.marker.source}/${details.marker.generation}`);
    if (successor === undefined) return template;
    const marker = { ...details.marker, ...successor, guest: details.identity };
    return {
      ...template,
      details: { ...details, marker },
      proof: { evidence: 'marker', unsigned: marker, isRedirected: true },
    };
  });
}
