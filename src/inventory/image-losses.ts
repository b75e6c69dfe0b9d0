import type { Database } from '../store/database.ts';
import { readAvailability } from './cloneable.ts';
import { describeImageLosses, listImageLosses } from './images.ts';

/** Returns the caution for removals in one cluster, if they include the last copies of an image. */
export async function readLastCopiesCaution(
  database: Database,
  removals: readonly { readonly clusterId: string; readonly vmid: number }[],
): Promise<string | undefined> {
  const clusterId = removals[0]?.clusterId;
  if (clusterId === undefined) return undefined;
  const losses = listImageLosses({
    templates: await database.template.findMany({ where: { clusterId, state: { not: 'MISSING' } } }),
    availability: await readAvailability(database, clusterId),
    selected: new Set(removals.map(({ vmid }) => vmid)),
  });
  const caution = describeImageLosses(losses);
  return caution && `${caution}.`;
}
