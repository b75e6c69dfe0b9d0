/** Verifies OpenPGP signatures against a pinned key. The large `openpgp` package is loaded on first use. */
import { readFile, stat } from 'node:fs/promises';
import type { Key, MaybeStream } from 'openpgp';
import { describeError } from '../../../lib/hub-error.ts';
import { decodeUtf8 } from '../../../lib/utf8.ts';
import type { TextFile } from './checksums.ts';
import { maxFileBytes } from './download.ts';
import { DiscoveryError, isNotFound } from './errors.ts';

/** A key's location and the fingerprint of its primary key, in upper case. `file` takes precedence. */
export interface PinnedKey {
  readonly url?: string;
  readonly file?: string;
  readonly fingerprint?: string;
}

/** The text that a signature covers, and nothing else. */
export interface SignedFile extends TextFile {
  readonly keyFingerprint: string;
  readonly signedAt: Date;
}

/** Each signature hashes the whole file again, so a mirror could use thousands to stall the server. */
const maxSignatures = 16;

type Download = (url: string) => Promise<Uint8Array>;

/**
 * Loads a key ring and returns only the pinned key, so that other keys in the ring cannot sign.
 *
 * @throws {DiscoveryError} `KEY_UNAVAILABLE` or `KEY_MISMATCH`.
 */
export async function loadKey({ url = '', file, fingerprint }: PinnedKey, download: Download): Promise<Key> {
  let keys: Key[];
  try {
    keys = await parseKeyRing(file === undefined ? await download(url) : await readKeyFile(file));
  } catch (error) {
    const advice =
      "Set source.key.url or source.key.file to a copy of the OpenPGP public key that the server's user can read.";
    const message =
      error instanceof DiscoveryError
        ? `The signing key is unavailable. ${error.message}`
        : `Cannot read the signing key ${file ?? url}: ${summarize(error)}.`;
    throw new DiscoveryError('KEY_UNAVAILABLE', `${message} ${advice}`, { cause: error });
  }
  const key = keys.find((candidate) => getFingerprint(candidate) === fingerprint);
  if (key !== undefined) return key;
  throw new DiscoveryError(
    'KEY_MISMATCH',
    `The key at ${file ?? url} has the fingerprint ${keys.slice(0, 3).map(getFingerprint).join(' or ')}, but ${fingerprint} is pinned. If the publisher has announced a new key, set source.key.fingerprint to the fingerprint of its primary key.`,
  );
}

/**
 * Downloads a file and verifies its signature.
 *
 * @param location.signatureUrl - The detached signature, armored or binary. Without it, the file must be
 * clear-signed.
 * @param options.now - A signature that was made after this time, or has expired by then, is invalid.
 * @throws {DiscoveryError} `SIGNATURE_INVALID`, or an error of the downloader.
 */
export async function readSignedFile(
  { url, signatureUrl }: { url: string; signatureUrl?: string },
  { key, download, now }: { key: Key; download: Download; now: Date },
): Promise<SignedFile> {
  const content = await download(url);
  const signature = signatureUrl === undefined ? undefined : await downloadSignature(signatureUrl, download);
  const keyFingerprint = getFingerprint(key);
  try {
    return { url, keyFingerprint, ...(await verify(content, signature, key, now)) };
  } catch (error) {
    throw new DiscoveryError(
      'SIGNATURE_INVALID',
      `${url} has no valid signature by the key ${keyFingerprint}: ${summarize(error)}. The file may have been tampered with, or the mirror may be in the middle of an update. Try again later, or use another mirror.`,
      { cause: error },
    );
  }
}

async function downloadSignature(url: string, download: Download): Promise<Uint8Array> {
  try {
    return await download(url);
  } catch (error) {
    if (!isNotFound(error)) throw error;
    throw new DiscoveryError(
      'SIGNATURE_INVALID',
      `The signature ${url} does not exist, and a signed source is never used without its signature. Check the URLs of the family's source, or use another mirror.`,
      { cause: error },
    );
  }
}

async function verify(
  content: Uint8Array,
  signature: Uint8Array | undefined,
  key: Key,
  now: Date,
): Promise<{ text: string; signedAt: Date }> {
  const openpgp = await import('openpgp');
  // Without `expectSigned`, `verify` also resolves for a tampered file.
  const options = { verificationKeys: key, expectSigned: true, date: now };
  const verifyDetached = async (bytes: Uint8Array) => {
    const detached = await (isBinary(bytes)
      ? openpgp.readSignature({ binarySignature: bytes })
      : openpgp.readSignature({ armoredSignature: decode(bytes) }));
    checkSignatureCount(detached.packets);
    const message = await openpgp.createMessage({ binary: content });
    return openpgp.verify({ ...options, format: 'binary', message, signature: detached });
  };
  const verifyClearSigned = async (cleartextMessage: string) => {
    if (!cleartextMessage.includes('-----BEGIN PGP SIGNED MESSAGE-----'))
      throw new Error('the file is not clear-signed, and source.signature is not set');
    const message = await openpgp.readCleartextMessage({ cleartextMessage });
    checkSignatureCount(message.getSigningKeyIDs());
    return openpgp.verify({ ...options, message });
  };
  const result = await (signature ? verifyDetached(signature) : verifyClearSigned(decode(content)));
  // Anyone can add signatures to a file, so only the time of a valid one counts.
  const signedAt = await Promise.any(
    result.signatures.map(async (candidate) => {
      await candidate.verified;
      const created = (await candidate.signature).packets[0]?.created;
      if (!created) throw new Error('the signature has no creation time');
      return created;
    }),
  );
  // A clear-signed file may have unsigned text around the signed block, which `data` excludes.
  return { text: typeof result.data === 'string' ? result.data : decode(content), signedAt };
}

function checkSignatureCount({ length }: readonly unknown[]): void {
  if (length > maxSignatures) throw new Error(`the file has more than ${maxSignatures} signatures`);
}

/** Returns a short, printable message. The errors of `openpgp` can quote the untrusted file. */
function summarize(error: unknown): string {
  return describeError(error)
    .slice(0, 200)
    .replaceAll(/[^ -~]/g, '?');
}

async function readKeyFile(path: string): Promise<Uint8Array> {
  const stats = await stat(path);
  if (!stats.isFile() || stats.size > maxFileBytes) throw new Error('it is not a small regular file');
  const bytes = await readFile(path);
  return isBinary(bytes) ? bytes : Buffer.from(decodeUtf8(bytes, 'it'));
}

/** Skips keys that cannot be read, such as the post-quantum keys that publishers add to their key files. */
async function parseKeyRing(bytes: Uint8Array): Promise<Key[]> {
  const { unarmor } = await import('openpgp');
  // `unarmor` reads only the first armored block, but key files are often concatenated.
  const blocks = isBinary(bytes)
    ? [readKeys(bytes)]
    : decode(bytes)
        .split(/(?=-----BEGIN PGP )/)
        .filter((block) => block.startsWith('-----BEGIN PGP PUBLIC KEY BLOCK-----'))
        .map(async (block) => readKeys((await unarmor(block)).data));
  const results = await Promise.allSettled(blocks);
  const keys = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  if (keys.length > 0) return keys;
  const cause: unknown = results.find((result) => result.status === 'rejected')?.reason;
  throw new Error('it does not contain a supported OpenPGP public key', { cause });
}

/** Unlike `readKeys` in `openpgp`, this does not fail if one of the keys has an unknown algorithm. */
async function readKeys(bytes: MaybeStream<Uint8Array>): Promise<Key[]> {
  const pgp = await import('openpgp');
  const additionalAllowedPackets = [
    pgp.PublicKeyPacket,
    pgp.PublicSubkeyPacket,
    pgp.UserIDPacket,
    pgp.UserAttributePacket,
    pgp.SignaturePacket,
  ];
  const packets = await pgp.PacketList.fromBinary(bytes, new Map(), {
    ...pgp.config,
    additionalAllowedPackets,
  });
  return packets.indexOfTag(pgp.enums.packet.publicKey).flatMap((start, index, starts) => {
    if (!(packets[start] instanceof pgp.PublicKeyPacket)) return [];
    const own = new pgp.PacketList();
    own.push(...packets.slice(start, starts[index + 1]));
    return new pgp.PublicKey(own);
  });
}

/**
 * Every OpenPGP packet starts with a byte whose highest bit is set (RFC 9580, section 4.2). So does a text with a
 * byte order mark.
 */
function isBinary([first = 0]: Uint8Array): boolean {
  const byteOrderMarks = [0xef, 0xfe, 0xff];
  return first >= 0x80 && !byteOrderMarks.includes(first);
}

function decode(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

function getFingerprint(key: Key): string {
  return key.getFingerprint().toUpperCase();
}
