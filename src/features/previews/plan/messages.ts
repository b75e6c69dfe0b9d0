/** The sentences of the effects. Times are in epoch milliseconds. */
import { formatTemplate, getProxmoxName } from '../../../inventory/assigned-name.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import { splitNames } from '../../../proxmox/lenient-schemas.ts';
import type { Deletion } from './deletions.ts';

const causes = {
  REPLACED: 'Another template serves its node.',
  ORPHANED: 'Its original was deleted.',
  RETIRED: 'Its version is retired.',
  RETIRED_ORIGINAL: 'It is the original of a retired version.',
  EXPIRED: 'It is a previous image.',
} satisfies Record<Deletion['cause'], string>;

/** @param endsImage - Whether no template with the same image remains. */
export function describeDeletion(row: TemplateRow, deletion: Deletion, endsImage: boolean): string {
  const { cause, needsApproval, keptUntil } = deletion;
  const sentences = [`${locate(row)} is deleted${needsApproval ? ' after an approval' : ''}.`, causes[cause]];
  if (keptUntil !== undefined)
    sentences.push(`If there is room, one replica of its image stays until ${formatDay(keptUntil)}.`);
  else if (endsImage) sentences.push('No copy of its image remains.');
  return sentences.join(' ');
}

export function describeRename(row: TemplateRow, changed: TemplateRow): string {
  return `${locate(row)} is renamed to ${getProxmoxName(changed)}.`;
}

export function describeTags(row: TemplateRow, changed: TemplateRow): string {
  const [before, after] = [new Set(splitNames(row.tags)), new Set(splitNames(changed.tags))];
  const describe = (verb: string, tags: ReadonlySet<string>) =>
    tags.size === 0 ? [] : [`${verb} the ${tags.size === 1 ? 'tag' : 'tags'} ${[...tags].join(', ')}`];
  const changes = [
    ...describe('gets', after.difference(before)),
    ...describe('loses', before.difference(after)),
  ];
  return `${locate(row)} ${changes.join(' and ')}.`;
}

/** @param version - The channel's new version. Undefined if the cluster has no template for it. */
export function describeChannel(
  { channel, clusterId }: { channel: string; clusterId: string },
  version: string | undefined,
): string {
  return version === undefined
    ? `${channel} has no template in ${clusterId}, so its lookups fail.`
    : `${channel} moves to version ${version} in ${clusterId}.`;
}

/** Returns the start of a message, which is empty for an effect that does not wait. */
export function describeTime({
  at,
  start,
  isPaused,
}: {
  at: number;
  start: number;
  isPaused: boolean;
}): string {
  if (at > start)
    return isPaused ? `From ${formatDay(at)}, if replication is resumed: ` : `On ${formatDay(at)}: `;
  return isPaused ? 'When replication is resumed: ' : '';
}

function locate(row: TemplateRow): string {
  return `${formatTemplate(row)} on ${row.node}`;
}

function formatDay(time: number): string {
  return new Date(time).toISOString().slice(0, 10);
}
