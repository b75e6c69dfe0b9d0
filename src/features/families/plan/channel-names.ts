/** Keeps the names of channels and versions apart, because a lookup accepts either. */
import type { StoredFamily } from '../repository.ts';
import { familyName } from '../spec.ts';
import { findChannelVersion, latestChannel } from './channels.ts';
import { isValidVersion, type VersionOrder } from './versions.ts';

const isSameName = (a: string, b: string) => a.toLowerCase() === b.toLowerCase();

/** Returns why a version cannot be promoted to a channel with this name, or undefined if it can. */
export function findChannelNameIssue(
  { spec, channels, versions }: StoredFamily,
  channel: string,
): string | undefined {
  const { error } = familyName.safeParse(channel);
  if (error) return `The channel name ${error.issues[0]?.message}`;
  // `validateChannelMove` refuses this channel.
  if (isSameName(channel, latestChannel)) return undefined;
  const isVersionLike = isValidVersion(spec.version.order, channel);
  const isTaken = channels.some(({ name }) => name === channel)
    ? isVersionLike && versions.some(({ name }) => name === channel)
    : isVersionLike || versions.some(({ name }) => isSameName(name, channel));
  if (isTaken)
    return `A channel cannot be named ${channel}, because lookups use that name for a version. Choose a name such as stable.`;
  const similar = channels.find(({ name }) => isSameName(name, channel))?.name;
  if (similar === undefined || channels.some(({ name }) => name === channel)) return undefined;
  return `Cannot create channel ${channel}: it differs from channel ${similar} only in case, so both would have the same Proxmox tag. Use ${similar} or another name.`;
}

/**
 * Decides what a name means that both a channel and a version have. A word such as `stable` means the channel, so that
 * naming a template cannot capture it. A valid version such as `1.2` could mean either, unless the channel points to it.
 *
 * @param target - The version that the channel points to.
 */
export function isAmbiguousName(order: VersionOrder, name: string, target: string | undefined): boolean {
  return name !== target && isValidVersion(order, name);
}

/** Warns about each channel that has the name of a version other than its own. */
export function listNameClashes(
  family: StoredFamily,
  versions: readonly { readonly name: string }[],
): string[] {
  return family.channels.flatMap(({ name }) => {
    const target = findChannelVersion(family, name)?.name;
    if (name === target || !versions.some((version) => version.name === name)) return [];
    const clash = `A channel and a version are both named ${name}`;
    return isAmbiguousName(family.spec.version.order, name, target)
      ? `${clash}, so lookups of that name fail. Move your tools to another channel, and run: template-hub family remove-channel ${family.name} ${name}`
      : `${clash}, and lookups of that name return the channel. Rename the version's template`;
  });
}
