/** Decides whether a discovered image must be built, and what its version is called. */
import type { ImageBuild } from '../../../../prisma/types.ts';
import type { ProblemCode } from '../../../domain/problem-codes.ts';
import { isWaitingUntil } from '../../../lib/clock.ts';
import { compareVersions, findImageFormat } from '../../families/index.ts';
import { sanitizeGuestName } from '../../placements/index.ts';
import { describeUnconfirmed } from '../confirmation.ts';
import { findDowngrade, type ImageRelease } from '../discovery/release.ts';
import { sortBuilds } from '../source-status.ts';

/** An earlier build of the family. */
export interface PastBuild extends Omit<ImageBuild, 'plan' | 'progress'> {
  /** Whether the build succeeded, but the building cluster has no usable original and the version was not revoked. */
  readonly isLost: boolean;
  /** Set if the build's version is revoked. */
  readonly revocation?: 'SCHEDULED' | 'IN_EFFECT';
}

export interface DecisionInput {
  readonly release: ImageRelease;
  readonly recipeHash: string;
  readonly clusterId: string;
  readonly builds: readonly PastBuild[];
  /** In epoch milliseconds. */
  readonly now: number;
  /** The newest version, if it may come from a later definition than the database has (see `readUnconfirmedVersions`). */
  readonly unconfirmedVersion?: string;
  /** A node that could not be read, and may have a build that `builds` lacks. */
  readonly unreadNode?: string;
  /** Whether to build even if the input is unchanged or has failed before. An older image is never built. */
  readonly force?: boolean;
  /** Whether to build an input that has failed before. */
  readonly retry?: boolean;
  /** Whether an administrator made the request, so that `force` also builds the image of a revoked version. */
  readonly isAdmin?: boolean;
}

export type BuildDecision =
  | { readonly action: 'BUILD' }
  | { readonly action: 'UP_TO_DATE' | 'REVOKED'; readonly version: string }
  | { readonly action: 'BLOCKED'; readonly code: ProblemCode; readonly message: string };

/** The failures that the image or the recipe causes. Other failures may clear up before the next check. */
const inputFailures: readonly unknown[] = [
  'CUSTOMIZATION_FAILED',
  'BOOT_TEST_FAILED',
] satisfies ProblemCode[];

/** How long such an input is not built again. Less than a day, so that the next daily check tries it. */
const inputFailureWaitMs = 20 * 3_600_000;

export function decideBuild({
  release,
  recipeHash,
  clusterId,
  force,
  retry,
  isAdmin,
  ...input
}: DecisionInput): BuildDecision {
  const builds = sortBuilds(input.builds);
  const active = builds.find((build) => build.state === 'BUILDING' && build.clusterId === clusterId);
  if (active) {
    const message = `Run ${active.runId} is still building version ${active.version}. Wait for that run or cancel it.`;
    return { action: 'BLOCKED', code: 'BUILD_IN_PROGRESS', message };
  }
  const succeeded = builds.filter(({ state }) => state === 'SUCCEEDED');
  const current = succeeded.at(-1);
  if (current && input.unconfirmedVersion) {
    const message = `${describeUnconfirmed(current.family, input.unconfirmedVersion)}: template-hub family build ${current.family}`;
    return { action: 'BLOCKED', code: 'DEFINITION_UNCONFIRMED', message };
  }
  const valid = succeeded.filter(({ revocation }) => revocation !== 'IN_EFFECT');
  const downgrade = findDowngrade(release, valid);
  if (downgrade) return { action: 'BLOCKED', ...downgrade };

  const hasSameInput = (build: PastBuild) =>
    build.digest === release.digest && build.recipeHash === recipeHash;
  const unchanged = [valid.at(-1), current].find((build) => build && hasSameInput(build) && !build.isLost);
  if (unchanged && !force)
    return { action: valid.includes(unchanged) ? 'UP_TO_DATE' : 'REVOKED', version: unchanged.version };
  // While the newest valid version has the same image, only the settings of a revoked version can have been at fault.
  const isServed =
    valid.findLast(({ revocation, isLost }) => !revocation && !isLost)?.digest === release.digest;
  const revoked = succeeded.findLast(
    (build) => build.revocation && (isServed ? hasSameInput(build) : build.digest === release.digest),
  );
  if (revoked && !(force && isAdmin)) {
    const message = `The image at ${release.url} was used for version ${revoked.version}, which is revoked. No earlier image is available, so changes apply to the next image.`;
    return { action: 'BLOCKED', code: 'IMAGE_REVOKED', message };
  }
  if (current && input.unreadNode && !isAdmin) {
    const message = `Node ${input.unreadNode} cannot be read, and may have a newer version than ${current.version}. Bring it back, or build as an administrator: template-hub family build ${current.family}`;
    return { action: 'BLOCKED', code: 'NODE_UNAVAILABLE', message };
  }
  if (force) return { action: 'BUILD' };
  const failed = builds
    .slice(current ? builds.indexOf(current) : 0)
    .findLast((build) => hasSameInput(build) && inputFailures.includes(build.errorCode));
  if (failed === undefined || retry) return { action: 'BUILD' };
  const waitEnd = new Date(failed.startedAt.getTime() + inputFailureWaitMs);
  if (!isWaitingUntil(waitEnd, input.now, inputFailureWaitMs)) return { action: 'BUILD' };
  const message = `Version ${failed.version} failed with the same image and settings: ${failed.errorMessage} It is tried again daily. To try now, force a build.`;
  return { action: 'BLOCKED', code: 'PREVIOUSLY_FAILED', message };
}

/**
 * Returns the image in use if the published one was rolled back, so that new settings and a lost original need not
 * wait for the next image.
 */
export function findFallbackRelease(input: DecisionInput): ImageRelease | undefined {
  const decision = decideBuild(input);
  const inUse = sortBuilds(input.builds).findLast(
    ({ state, revocation }) => state === 'SUCCEEDED' && revocation !== 'IN_EFFECT',
  );
  const isNeeded =
    decision.action === 'BLOCKED'
      ? decision.code === 'IMAGE_REVOKED'
      : decision.action === 'REVOKED' && inUse?.isLost;
  // At an undated URL, the published image has replaced the one in use.
  if (!isNeeded || inUse?.origin !== input.release.origin || inUse.url === input.release.url)
    return undefined;
  const { origin, url, digest, upstreamVersion, publishedAt, verification, keyFingerprint, signedAt } = inUse;
  const format = findImageFormat(url) ?? input.release.format;
  return {
    origin,
    url,
    digest,
    format,
    upstreamVersion,
    publishedAt,
    verification,
    keyFingerprint,
    signedAt,
  };
}

const versionFormat = /^(\d{8})\.(\d{1,6})$/;

/**
 * Names the next version `YYYYMMDD.N` after the UTC day of the build. The publisher's version is not enough,
 * because a changed recipe also needs a new version.
 *
 * @param used - The family's existing versions. The result sorts after them even if the clock was set back.
 * @param isTaken - Whether a guest already has the name that a version would get.
 */
export function nameVersion(
  now: Date,
  used: readonly string[],
  isTaken: (version: string) => boolean,
): string {
  const today = now.toISOString().slice(0, 10).replaceAll('-', '');
  const newest = [`${today}.0`, ...used.filter((version) => versionFormat.test(version))].reduce((a, b) =>
    compareVersions('DATE', a, b) < 0 ? b : a,
  );
  const [day, last] = newest.split('.');
  let number = Number(last) + 1;
  while (isTaken(`${day}.${number}`)) number += 1;
  return `${day}.${number}`;
}

/** Names a version's template. The family's name is truncated, so that the test clone's name fits in 63 characters. */
export function nameTemplate(family: string, version: string): string {
  return sanitizeGuestName(`${family.slice(0, 40)}-${version}`);
}

/** Returns whether a guest is named like the VM or the test clone of one of the family's builds. */
export function isNamedLikeBuild(family: string, name = ''): boolean {
  const [, version] = /(\d{8}\.\d+)(?:-test)?$/.exec(name) ?? [];
  return version !== undefined && name.replace(/-test$/, '') === nameTemplate(family, version);
}
