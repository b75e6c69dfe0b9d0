import { absentDigest, assertUnchanged, type Confirmed } from '../../../domain/confirmation.ts';
import { digest } from '../../../lib/digest.ts';
import type { StoredFamily } from '../repository.ts';
import { hideCloudConfig } from '../spec.ts';
import { latestChannel } from './channels.ts';
import { parseVersionBuilds } from './claims.ts';

type DigestedFamily = Pick<StoredFamily, 'id' | 'spec' | 'versions' | 'channels'>;

/** Covers a family's rules, the contents and revocations of its versions, and the channels that people move. */
export function digestFamily({ id, spec, versions, channels }: DigestedFamily): string {
  return digest([
    id,
    // Viewers can read the digest, and must not be able to test guesses of a secret against it.
    hideCloudConfig(spec),
    versions
      .toSorted((a, b) => a.id - b.id)
      .map((version) => [version.id, parseVersionBuilds(version).accepted, version.revokedFrom]),
    channels
      .filter(({ name }) => name !== latestChannel)
      .toSorted((a, b) => a.id - b.id)
      .map(({ name, versionId }) => [name, versionId]),
  ]);
}

/** `family` is undefined if none has the name. @throws {HubError} `STATE_CHANGED` */
export function assertSameFamily(request: Confirmed, name: string, family: DigestedFamily | undefined): void {
  assertUnchanged(request, family ? digestFamily(family) : absentDigest, `Family ${name}`);
}
