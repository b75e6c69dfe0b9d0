import { findPreviousVersion } from '../../../domain/channel-history.ts';
import type { Build, Channel, Family, Version } from './documents.ts';

/** A row of the table of versions: a version, or a build that has not produced one. */
export type VersionRow<Listed = Version, Attempt = Build> =
  | { readonly version: Listed; readonly build?: undefined }
  | { readonly version?: undefined; readonly build: Attempt };

/** Keeps the order of the versions, and puts each build that has none above the versions that are older than it. */
export function listVersionRows<
  Listed extends Pick<Version, 'name' | 'firstSeenAt'>,
  Attempt extends Pick<Build, 'version' | 'state' | 'startedAt'>,
>(versions: readonly Listed[], builds: readonly Attempt[]): VersionRow<Listed, Attempt>[] {
  const unfinished = builds.filter(
    ({ state, version }) => state !== 'SUCCEEDED' || !versions.some(({ name }) => name === version),
  );
  const above = Map.groupBy(unfinished, ({ startedAt }) =>
    versions.find(({ firstSeenAt }) => firstSeenAt <= startedAt),
  );
  const listBuilds = (version?: Listed) => (above.get(version) ?? []).map((build) => ({ build }));
  return [...versions.flatMap((version) => [...listBuilds(version), { version }]), ...listBuilds()];
}

interface Releases {
  readonly versions: readonly Pick<Version, 'name' | 'state'>[];
  /** Newest first. */
  readonly moves: readonly Pick<Family['moves'][number], 'channel' | 'toVersion'>[];
}

/** Returns whether a channel has a version to return to. The server decides which one. */
export function canRollBack(
  { versions, moves }: Releases,
  channel: Pick<Channel, 'name' | 'version'>,
): boolean {
  const usable = versions.filter(
    ({ name, state }) => name !== channel.version && state !== 'REVOKED' && state !== 'GONE',
  );
  if (channel.name === 'latest') return usable.some(({ state }) => state !== 'REPLICATING');
  const history = moves.filter((move) => move.channel === channel.name).toReversed();
  return findPreviousVersion(history, (version) => usable.some(({ name }) => name === version)) !== undefined;
}
