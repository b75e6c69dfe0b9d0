/** "Stop copying" excludes an original by its name, because a rebuild may get another VMID. */
import type { Template } from '../../../../prisma/types.ts';
import { formatTemplate } from '../../../inventory/assigned-name.ts';
import { matchesAnyGlob } from '../../../lib/glob.ts';

type Original = Pick<Template, 'vmid' | 'name' | 'node' | 'pool' | 'versionId'>;

export interface Exclusion {
  /** The names to add to `templates.exclude.names`. */
  readonly names: string[];
  /** What to tell the user beforehand. */
  readonly warnings: string[];
}

/**
 * Plans the exclusion of the originals with the given VMIDs. Other VMIDs are ignored.
 *
 * @param originals - The cluster's existing originals and link copies.
 * @param lostNames - The names of deleted originals to exclude too, so that their rebuilds are not copied.
 */
export function planExclusion(
  vmids: readonly number[],
  originals: readonly Original[],
  lostNames: readonly string[] = [],
): Exclusion {
  const chosen = originals.filter(({ vmid }) => vmids.includes(vmid));
  const names = [...new Set([...chosen.map(({ name }) => name), ...lostNames])];
  const others = originals.filter((row) => !chosen.includes(row) && matchesAnyGlob(names, row.name));
  const versions = chosen.filter(({ versionId }) => versionId !== null);
  return { names, warnings: [...others.map(describeNamesake), ...versions.map(describeVersion)] };
}

function describeNamesake(original: Original): string {
  const pool = original.pool === null ? '' : ` in pool ${original.pool}`;
  return `This also excludes ${formatTemplate(original)} on ${original.node}${pool}, which has the same name. Its replicas are not removed.`;
}

function describeVersion({ name }: Original): string {
  return `${name} is a version of a family. Versions with other names are still copied.`;
}
