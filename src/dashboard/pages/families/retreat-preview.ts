/** Previews where a rollback or a revocation leaves the channels of a family. */
import type { PreviewResult } from '../../actions/use-preview.ts';
import { mutate } from '../../live/client.ts';
import { combineOutcomes } from '../../live/outcome.ts';
import { revokeDocument, rollbackDocument } from './documents.ts';

export interface ChannelRollback {
  readonly channel: string;
  readonly version: string;
  readonly digest: string | null;
}

interface Retreat {
  /** The version that a rollback returns to. */
  readonly target?: string;
  /** The version that is revoked, as it also is by a rollback of `latest`. */
  readonly revoked?: string;
  /** The version that `latest` returns to. Null if it has none left, and undefined if it stays. */
  readonly fallback?: string | null;
  /** The other channels that point to the revoked version. */
  readonly pinned?: readonly string[];
  /** The rollbacks that are possible for those channels. */
  readonly moves?: readonly ChannelRollback[];
}

interface RetreatRequest {
  readonly family: string;
  readonly kind: 'rollback' | 'revoke';
  /** The channel to roll back, or the version to revoke. */
  readonly subject: string;
}

export async function previewRetreat({
  family,
  kind,
  subject,
}: RetreatRequest): Promise<PreviewResult<Retreat>> {
  if (kind === 'revoke') return previewRevocation(family, subject);
  const { moved, ...rollback } = await mutate(rollbackDocument, { family, channel: subject, dryRun: true });
  if (!moved?.fromVersion || subject !== 'latest')
    return { ...rollback, plan: moved && { target: moved.toVersion } };
  const revocation = await previewRevocation(family, moved.fromVersion, rollback.digest);
  return { ...revocation, plan: revocation.plan && { ...revocation.plan, target: moved.toVersion } };
}

async function previewRevocation(
  family: string,
  version: string,
  expectedDigest?: string | null,
): Promise<PreviewResult<Retreat>> {
  const input = { family, version, reason: 'Preview', expectedDigest, dryRun: true };
  const { revocation, digest, ...outcome } = await mutate(revokeDocument, input);
  if (!revocation) return { ...outcome, plan: null };
  const { channels: pinned, movesLatest, latestVersion } = revocation;
  const rollbacks = await Promise.all(
    pinned.map(async (channel) => ({
      channel,
      ...(await mutate(rollbackDocument, { family, channel, dryRun: true })),
    })),
  );
  const moves = rollbacks.flatMap(({ channel, moved, digest: own }) =>
    moved ? { channel, version: moved.toVersion, digest: own } : [],
  );
  const fallback = movesLatest ? latestVersion : undefined;
  return {
    ...combineOutcomes(outcome, ...rollbacks),
    digest,
    plan: { revoked: version, fallback, pinned, moves },
  };
}
