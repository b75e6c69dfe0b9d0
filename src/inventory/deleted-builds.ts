/** Finds the kept image that was deleted without a rebuild. People delete a build because it is bad, so lists put it last. */
import { getHomePool, type TemplateProfile } from './lineage/profile.ts';

type Build = Pick<TemplateProfile, 'name' | 'pool' | 'inheritedPool' | 'discoveredAt'> &
  Partial<Pick<TemplateProfile, 'history'>>;

/**
 * Marks the last build of each name and pool if its original is gone, and moves it behind the other images. The state
 * of the copies cannot determine that, because a script that rebuilds a template also deletes the good original first.
 * A build that a recovery followed keeps its mark, whatever is built later.
 *
 * @param images - The newest first.
 * @param originals - The existing originals, and deleted ones that left no image, such as an empty rebuild.
 */
export function markDeletedBuilds<Image extends { readonly original: Build; readonly until: Date | null }>(
  images: readonly Image[],
  originals: readonly Build[],
): (Image & { isDeletedBuild: boolean })[] {
  const marked = images.map((image) => {
    const { name, discoveredAt } = image.original;
    const isNamesake = (other: Build) =>
      other.name === name && getHomePool(other) === getHomePool(image.original);
    const isNewest = images.find(({ original }) => isNamesake(original)) === image;
    const later = originals.filter((other) => isNamesake(other) && other.discoveredAt >= discoveredAt);
    // A recovered original is not a further build.
    const hasOriginal = later.some(({ history }) => history !== 'RECOVERED');
    const [successor] = [...later, ...images.map(({ original }) => original)]
      .filter((other) => isNamesake(other) && other.discoveredAt > discoveredAt)
      .sort((a, b) => a.discoveredAt - b.discoveredAt);
    const stillExists = later.some((other) => other.discoveredAt === discoveredAt);
    const wasUndone = successor?.history === 'RECOVERED' && !stillExists;
    return { ...image, isDeletedBuild: image.until !== null && (wasUndone || (isNewest && !hasOriginal)) };
  });
  return marked.toSorted((a, b) => Number(a.isDeletedBuild) - Number(b.isDeletedBuild));
}
