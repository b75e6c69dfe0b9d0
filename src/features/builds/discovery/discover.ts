/** Resolves the source of a family to the URL and digest of its newest image. */
import { findImageFormat, imagePresets, type ImagePreset, type ImageSource } from '../../families/index.ts';
import {
  findDigest,
  findNewestImage,
  parseDebianIndex,
  parseUbuntuSerial,
  type ListedImage,
  type TextFile,
} from './checksums.ts';
import type { Downloader } from './download.ts';
import { DiscoveryError, isNotFound } from './errors.ts';
import { readVersionDate, type ImageRelease } from './release.ts';
import { loadKey, readSignedFile, type PinnedKey, type SignedFile } from './signature.ts';

/** Allows for time zones, and for builds that are named after the next day. */
const maxDateLeadMs = 2 * 86_400_000;

interface Context {
  readonly download: (url: string) => Promise<Uint8Array>;
  readonly now: Date;
}

interface Finding {
  readonly image: ListedImage;
  /** The URL of the image's directory, or of another file in it. */
  readonly base: string;
  /** The file from which the digest was read, if that file is signed. */
  readonly signed?: SignedFile;
}

/**
 * Finds the newest image of a source. If the source has a key, the digest comes from signed text. The image
 * itself is not requested, so a pinned URL causes no request at all.
 *
 * @param source - A source that `imageSourceSchema` has accepted.
 * @throws {DiscoveryError} If the image cannot be found or verified. If `signal` is aborted, its reason is
 * thrown instead.
 */
export async function discoverRelease(
  source: ImageSource,
  { download, now, signal }: { download: Downloader; now: Date; signal?: AbortSignal },
): Promise<ImageRelease> {
  const context = { download: (url: string) => download(url, signal), now };
  const { image, checksums, pattern, url, digest } = source;
  try {
    if (image !== undefined)
      return toRelease(image, await findPresetImage(imagePresets[image], source, context), now);
    if (checksums !== undefined && pattern !== undefined)
      return toRelease(
        `${checksums} ${pattern}`,
        await findCustomImage({ ...source, checksums, pattern }, context),
        now,
      );
  } catch (error) {
    signal?.throwIfAborted();
    throw error;
  }
  if (url === undefined || digest === undefined) throw new TypeError('The image source was not validated');
  return {
    origin: url,
    url,
    digest,
    format: getFormat(url),
    upstreamVersion: null,
    publishedAt: null,
    verification: 'PINNED_DIGEST',
    keyFingerprint: null,
    signedAt: null,
  };
}

async function findPresetImage(preset: ImagePreset, source: ImageSource, context: Context): Promise<Finding> {
  const base = `${(source.mirror ?? preset.baseUrl).replace(/\/+$/, '')}/${preset.directory}/`;
  if (preset.layout === 'debian') {
    const index = await readText(`${base}latest/${preset.fileName.replace(/qcow2$/, 'json')}`, context);
    const image = parseDebianIndex(index, preset);
    return { image, base: `${base}${image.version}/` };
  }

  const pinned: PinnedKey = {
    url: source.key?.url ?? preset.key.url,
    file: source.key?.file,
    fingerprint: source.key?.fingerprint ?? preset.key.fingerprint,
  };
  const key = await loadKey(pinned, context.download);
  const readSigned = (url: string, extension: string) =>
    readSignedFile({ url, signatureUrl: `${url}.${extension}` }, { ...context, key });

  if (preset.layout === 'ubuntu') {
    const version = parseUbuntuSerial(await readText(`${base}release/unpacked/build-info.txt`, context));
    const signed = await readSigned(`${base}release-${version}/SHA256SUMS`, 'gpg');
    const image = { name: preset.fileName, version, digest: findDigest(signed, preset.fileName) };
    return { image, base: signed.url, signed };
  }

  if (preset.layout === 'rocky') {
    // The unsigned list supplies only the dated name. The digest comes from that image's own signed file.
    const listed = findNewestImage(
      await readText(`${base}CHECKSUM`, context),
      preset.pattern,
      preset.fileName,
    );
    try {
      const signed = await readSigned(`${base}${encodeURIComponent(listed.name)}.CHECKSUM`, 'asc');
      return { image: { ...listed, digest: findDigest(signed, listed.name) }, base, signed };
    } catch (error) {
      // Rocky is also reported to sign the whole list, as AlmaLinux does, which is equally safe.
      if (!isNotFound(error) && !(error instanceof DiscoveryError && isNotFound(error.cause))) throw error;
    }
  }
  const signed = await readSigned(`${base}CHECKSUM`, 'asc');
  return { image: findNewestImage(signed, preset.pattern, preset.fileName), base, signed };
}

async function findCustomImage(
  {
    checksums: url,
    pattern,
    signature: signatureUrl,
    key: pinned,
  }: ImageSource & { checksums: string; pattern: string },
  context: Context,
): Promise<Finding> {
  if (pinned === undefined)
    return { image: findNewestImage(await readText(url, context), pattern), base: url };
  const key = await loadKey(pinned, context.download);
  const signed = await readSignedFile({ url, signatureUrl }, { ...context, key });
  return { image: findNewestImage(signed, pattern), base: url, signed };
}

function toRelease(origin: string, { image, base, signed }: Finding, now: Date): ImageRelease {
  const url = new URL(encodeURIComponent(image.name), base).href;
  const versionDate = readVersionDate(image.version);
  // Once built, a version from the future would make every real successor look older. Comparing with the
  // signature also exposes an old Ubuntu image under a new serial, which the signed text does not contain.
  const limit = signed?.signedAt ?? now;
  if (versionDate !== null && versionDate.getTime() > limit.getTime() + maxDateLeadMs)
    throw new DiscoveryError(
      'CHECKSUMS_INVALID',
      `Cannot use ${url}: its version ${image.version} is dated after ${signed ? 'its signature' : 'the current time'} (${limit.toISOString()}). ${signed ? 'The mirror may be offering an old image as new. Use' : "Check this server's clock, or use"} another mirror.`,
    );
  return {
    origin,
    url,
    digest: image.digest,
    format: getFormat(image.name),
    upstreamVersion: image.version,
    publishedAt: versionDate ?? signed?.signedAt ?? null,
    verification: signed ? 'SIGNATURE' : 'CHECKSUM',
    keyFingerprint: signed?.keyFingerprint ?? null,
    signedAt: signed?.signedAt ?? null,
  };
}

/** The schema accepts only URLs and patterns that end in the extension of a supported format. */
function getFormat(name: string): ImageRelease['format'] {
  const format = findImageFormat(name);
  if (format === undefined) throw new TypeError('The image source was not validated');
  return format;
}

async function readText(url: string, { download }: Context): Promise<TextFile> {
  return { url, text: new TextDecoder().decode(await download(url)) };
}
