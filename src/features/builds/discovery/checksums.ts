/** Parsers for the files in which publishers list their images. All of their content is untrusted. */
import { z } from 'zod';
import { isOlderVersion } from '../../../lib/compare.ts';
import { matchesGlob } from '../../../lib/glob.ts';
import { DiscoveryError } from './errors.ts';
import { readVersionDate } from './release.ts';

/** The content of a downloaded file. Error messages name its URL. */
export interface TextFile {
  readonly url: string;
  readonly text: string;
}

export interface ListedImage {
  /** A file name without a directory. */
  readonly name: string;
  /** `sha256:<hex>` or `sha512:<hex>`, in lower case. */
  readonly digest: string;
  readonly version: string | null;
}

const gnuLine = /^(?<hex>[\da-f]{64}|[\da-f]{128})[ \t]+\*?(?<name>\S+)$/i;
const bsdLine = /^SHA(?:2-)?(?<bits>256|512) ?\((?<name>\S+)\) ?= ?(?<hex>[\da-f]+)$/i;
/** A name that cannot leave its directory or change the meaning of a URL. */
const safeName = /^\w[\w.+~-]{0,254}$/;

/**
 * Parses GNU (`<hex>  <name>`) and BSD (`SHA256 (<name>) = <hex>`) checksum lines. Ignores other lines, weaker
 * algorithms and unsafe names.
 *
 * @returns The digest of each file name. SHA-512 is preferred if a file has both.
 * @throws {DiscoveryError} `CHECKSUMS_INVALID` if no line is usable or two lines contradict each other.
 */
export function parseChecksums({ url, text }: TextFile): ReadonlyMap<string, string> {
  const sha256 = new Map<string, string>();
  const sha512 = new Map<string, string>();
  for (const line of text.split('\n').map((untrimmed) => untrimmed.trim())) {
    const { hex = '', bits, name: path = '' } = (gnuLine.exec(line) ?? bsdLine.exec(line))?.groups ?? {};
    const name = path.replace(/^\.\//, '');
    const length = String(hex.length * 4);
    if (!safeName.test(name) || (bits ?? length) !== length) continue;
    const digests = length === '256' ? sha256 : sha512;
    const digest = `sha${length}:${hex.toLowerCase()}`;
    if ((digests.get(name) ?? digest) !== digest)
      throw invalid(url, `it lists different digests for ${name}`);
    digests.set(name, digest);
  }
  if (sha256.size + sha512.size === 0)
    throw invalid(url, 'it has no SHA-256 or SHA-512 line for a file in its directory');
  return new Map([...sha256, ...sha512]);
}

/** Returns the digest of one file. @throws {DiscoveryError} `IMAGE_NOT_FOUND` or `CHECKSUMS_INVALID`. */
export function findDigest(file: TextFile, name: string): string {
  const digest = parseChecksums(file).get(name);
  if (digest === undefined) throw notListed(file.url, name);
  return digest;
}

/**
 * Returns the newest image that matches a glob. A name without a version, such as `x-latest.qcow2`, is chosen
 * only if nothing else matches, because its content may change before Proxmox downloads it.
 *
 * @param alias - If set, only images with the same digest as this file are considered.
 * @throws {DiscoveryError} `IMAGE_NOT_FOUND`, `PATTERN_AMBIGUOUS` or `CHECKSUMS_INVALID`.
 */
export function findNewestImage(file: TextFile, pattern: string, alias?: string): ListedImage {
  const required = alias === undefined ? undefined : findDigest(file, alias);
  const [first, ...others] = [...parseChecksums(nameBareDigest(file, pattern))]
    .filter(([name, digest]) => matchesGlob(pattern, name) && digest === (required ?? digest))
    .map(([name, digest]) => ({ name, digest, version: readVersion(pattern, name) }));
  if (first === undefined)
    throw notListed(file.url, `a file that matches "${pattern}"${alias ? ` and equals ${alias}` : ''}`);
  assertOneVariant(pattern, [first, ...others]);
  return others.reduce(
    (newest, image) => (isOlderVersion(newest.version ?? '', image.version ?? '') ? image : newest),
    first,
  );
}

/** Completes a file that holds only a digest, as Alpine publishes one beside each image. */
function nameBareDigest(file: TextFile, pattern: string): TextFile {
  const text = file.text.trim();
  if (!/^(?:[\da-f]{64}){1,2}$/i.test(text)) return file;
  if (/[*?]/.test(pattern))
    throw invalid(file.url, "it has only a digest, so the pattern must be the image's exact file name");
  return { ...file, text: `${text}  ${pattern}` };
}

/** Matches architectures that differ only in digits, words and commit hashes that act as versions, and other words. */
const nameParts =
  /(?<kept>x86[_-]64(?:_v\d)?|amd64(?:v\d)?|i[3-6]86|armv\d)|(?:latest|current|stable|alpha|beta|rc|[\da-f]{7,}|\d+[a-z]?)(?![a-z])|(?<word>[a-z]+)/gi;

/** The alphabet must not choose between architectures or variants, because any of them might boot and be published. */
function assertOneVariant(pattern: string, images: readonly ListedImage[]): void {
  const toVariant = (name: string) =>
    [...name.matchAll(nameParts)].flatMap(({ groups }) => groups?.['kept'] ?? groups?.['word'] ?? []).join();
  const names = [...new Map(images.map(({ name }) => [toVariant(name), name])).values()];
  if (names.length === 1) return;
  const more = names.length > 10 ? ` and ${names.length - 10} more` : '';
  throw new DiscoveryError(
    'PATTERN_AMBIGUOUS',
    `The pattern "${pattern}" matches images that differ in more than their version: ${names.slice(0, 10).join(', ')}${more}. Change source.pattern so that it names one architecture and variant.`,
  );
}

/** Returns the part of a matching name that the wildcards cover, or null if that part is not a version. */
function readVersion(pattern: string, name: string): string | null {
  const [prefix = '', ...rest] = pattern.split(/[*?]/);
  const suffix = rest.at(-1);
  if (suffix === undefined) return null;
  // In `x-9.*.qcow2`, the version includes `9.`.
  const start = prefix.replace(/(?<![\w.])\d[\d.]*$/, '').length;
  const version = name.slice(start, name.length - suffix.length).replaceAll(/^[._-]+|[._-]+$/g, '');
  return /\d/.test(version) && !/latest|current/i.test(version) ? version : null;
}

const debianIndexSchema = z.object({ items: z.array(z.unknown()) });
const debianUploadSchema = z.object({
  kind: z.literal('Upload'),
  data: z.object({ ref: z.string().endsWith('.qcow2') }),
  metadata: z.object({
    annotations: z.object({ 'cloud.debian.org/digest': z.string().regex(/^sha512:[A-Za-z\d+/]{86}(==)?$/) }),
  }),
});

/**
 * Reads the qcow2 image from the JSON file that Debian publishes beside each image.
 *
 * @returns The image, which is in the directory `<directory>/<version>`.
 * @throws {DiscoveryError} `CHECKSUMS_INVALID`, also if the file describes another release or variant.
 */
export function parseDebianIndex(
  { url, text }: TextFile,
  { directory, fileName }: { directory: string; fileName: string },
): ListedImage {
  let items: unknown[];
  try {
    ({ items } = debianIndexSchema.parse(JSON.parse(text)));
  } catch (error) {
    throw invalid(url, "it is not a JSON index in Debian's format", error);
  }
  const [upload, ...others] = items.flatMap((item) => debianUploadSchema.safeParse(item).data ?? []);
  if (upload === undefined || others.length > 0)
    throw invalid(url, 'it does not list exactly one qcow2 image with a SHA-512 digest');
  const version = /\/(\d{8}-\d{1,9})\//.exec(upload.data.ref)?.[1] ?? null;
  const name = fileName.replace(/\.qcow2$/, `-${version}.qcow2`);
  if (
    readVersionDate(version?.slice(0, 8) ?? null) === null ||
    upload.data.ref !== `${directory}/${version}/${name}`
  )
    throw invalid(url, `it does not describe a dated build of ${fileName}`);
  const base64 = upload.metadata.annotations['cloud.debian.org/digest'].slice('sha512:'.length);
  return { name, version, digest: `sha512:${Buffer.from(base64, 'base64').toString('hex')}` };
}

/**
 * Reads the serial, such as `20260705` or `20260705.1`, from Ubuntu's `build-info.txt`.
 *
 * @throws {DiscoveryError} `CHECKSUMS_INVALID`.
 */
export function parseUbuntuSerial({ url, text }: TextFile): string {
  const serial = /^serial=(\d{8}(?:\.\d{1,3})?)$/im.exec(text)?.[1];
  if (serial === undefined || readVersionDate(serial) === null)
    throw invalid(url, 'it has no line such as "serial=20260705"');
  return serial;
}

function invalid(url: string, reason: string, cause?: unknown): DiscoveryError {
  return new DiscoveryError(
    'CHECKSUMS_INVALID',
    `Cannot use ${url}: ${reason}. Check the URLs of the family's source, or use another mirror.`,
    { cause },
  );
}

function notListed(url: string, subject: string): DiscoveryError {
  return new DiscoveryError(
    'IMAGE_NOT_FOUND',
    `${url} does not list ${subject}. Compare the family's source with the names in that file.`,
  );
}
