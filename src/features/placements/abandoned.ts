/**
 * Decides what becomes of the templates that a removed family built. They are no longer replicated, and are deleted
 * only if an administrator chose that when removing the family.
 */
import { z } from 'zod';
import type { ImageBuild } from '../../../prisma/types.ts';

export interface AbandonedBuild extends Pick<ImageBuild, 'family' | 'version'> {
  /** Whether the build's templates must be deleted. */
  readonly isDiscarded: boolean;
}

const planSchema = z.looseObject({ isDiscarded: z.literal(true).optional() });

/** Returns the JSON of `ImageBuild.plan`, updated with the administrator's choice to delete or keep the templates. */
export function markDiscarded(plan: string, isDiscarded: boolean): string {
  return JSON.stringify({ ...planSchema.parse(JSON.parse(plan)), isDiscarded: isDiscarded || undefined });
}

/**
 * Finds the abandoned builds, by build ID. A build is abandoned if its family was deleted or is dormant (no longer
 * in any clusters file), and no active family has a version with that build.
 */
export function findAbandonedBuilds(
  builds: readonly Pick<ImageBuild, 'buildId' | 'family' | 'version' | 'plan'>[],
  families: readonly { name: string; dormant: boolean; builds: readonly string[] }[],
): Map<string, AbandonedBuild> {
  const used = new Set(families.flatMap((family) => (family.dormant ? [] : family.builds)));
  return new Map(
    builds.flatMap(({ buildId, family, version, plan }) => {
      const owner = families.find(({ name }) => name === family);
      if (buildId === null || used.has(buildId) || owner?.dormant === false) return [];
      // The choice to delete templates is made when a family is deleted. If a dormant family has the same name, it
      // was defined after that choice and may become active again, so the templates are kept.
      const isDiscarded = !owner && planSchema.parse(JSON.parse(plan)).isDiscarded === true;
      return [[buildId, { family, version, isDiscarded }]];
    }),
  );
}
