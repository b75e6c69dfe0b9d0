/** A published build of a cloud image, and the rules that order such builds. */
import { isOlderVersion } from '../../../lib/compare.ts';

export interface ImageRelease {
  /** Identifies the series on any mirror: the preset name, `<checksums URL> <pattern>`, or the fixed URL. */
  origin: string;
  /** The URL of the image. It is dated if the publisher offers dated URLs. */
  url: string;
  /** `sha256:<hex>` or `sha512:<hex>`, in lower case. */
  digest: string;
  format: 'qcow2' | 'raw' | 'vmdk';
  /** The publisher's version, such as `20260712-2537`. Null if the file name has none. */
  upstreamVersion: string | null;
  /** The date in the version, or else the time of the signature. */
  publishedAt: Date | null;
  verification: 'SIGNATURE' | 'CHECKSUM' | 'PINNED_DIGEST';
  /** The fingerprint of the primary key that signed the digest, in upper case. */
  keyFingerprint: string | null;
  signedAt: Date | null;
}

/** Returns the start of the UTC day that a version contains as `YYYYMMDD` or `YYYY-MM-DD`, if any. */
export function readVersionDate(version: string | null): Date | null {
  const [, year, , month, day] =
    /(?<!\d)([2-9]\d{3})([.-]?)(0[1-9]|1[0-2])\2(0[1-9]|[12]\d|3[01])(?:\d{4}|\d{6})?(?!\d)/.exec(
      version ?? '',
    ) ?? [];
  return year === undefined ? null : new Date(Date.UTC(Number(year), Number(month) - 1, Number(day)));
}

/**
 * Returns why a release must not be built. Old signatures stay valid, so a mirror could otherwise offer an old
 * image as the newest. Only releases of the same origin are compared, and a pinned digest is exempt because
 * the administrator chose it.
 *
 * @param built - The releases of the family's successful builds that are not revoked, oldest first.
 */
export function findDowngrade(
  release: ImageRelease,
  built: readonly Omit<ImageRelease, 'format'>[],
): { code: 'IMAGE_OLDER' | 'IMAGE_CHANGED'; message: string } | undefined {
  const series = built.filter(({ origin }) => origin === release.origin);
  const current = series.at(-1);
  if (release.verification === 'PINNED_DIGEST' || current === undefined || current.digest === release.digest)
    return undefined;

  const version = release.upstreamVersion;
  const reject = (reason: string) => ({
    code: 'IMAGE_OLDER' as const,
    message: `The image at ${release.url} is older than the current build: ${reason}. Wait until the mirror is up to date, or use another mirror.`,
  });
  if (series.some(({ digest }) => digest === release.digest))
    return reject('its digest belongs to a build that has been superseded');
  if (
    version !== null &&
    current.upstreamVersion !== null &&
    isOlderVersion(version, current.upstreamVersion)
  )
    return reject(`its version is ${version}, but ${current.upstreamVersion} has been built`);
  if (release.signedAt !== null && current.signedAt !== null && release.signedAt < current.signedAt)
    return reject(
      `it was signed at ${release.signedAt.toISOString()}, but the current image was signed at ${current.signedAt.toISOString()}`,
    );
  if (version === current.upstreamVersion && readVersionDate(version) !== null)
    return {
      code: 'IMAGE_CHANGED',
      message: `The digest of version ${version} changed from ${current.digest} to ${release.digest}, although a dated image should never change. Compare ${release.url} with the publisher's file, or wait for the next version.`,
    };
  return undefined;
}
