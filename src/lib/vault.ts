import {
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  hkdfSync,
  randomBytes,
  randomUUID,
  timingSafeEqual,
} from 'node:crypto';
import { linkSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { copyOwnership, privateFileMode } from './file-permissions.ts';
import { HubError } from './hub-error.ts';
import { decodeUtf8 } from './utf8.ts';

/** Encrypts stored secrets with AES-256-GCM and a random nonce per secret. */
export interface Vault {
  /** Whether an encryption key is configured or can be generated. */
  readonly canEncrypt: boolean;
  /** Encrypts with the current key. @throws {SecretKeyError} If no key is available. */
  encrypt(secret: string): string;
  /** Decrypts with the current or previous key. Plaintext is returned unchanged. @throws {SecretKeyError} */
  decrypt(ciphertext: string): string;
  /** Checks whether a value is encrypted with the current key. */
  isCurrent(ciphertext: string): boolean;
  /** Returns hashes that identify the existing keys without revealing them, current key first. */
  listKeyNames(): string[];
  /** Derives a vault with separate keys for `purpose`. Without a key source, uses an in-memory key. */
  forPurpose(purpose: string): Vault;
  /** Returns a signer with separate keys for `purpose`. The signer caches the keys, so do not retain it. */
  createSigner(purpose: string): Signer;
  /** Generates a new current key. Undefined if keys are managed externally. */
  readonly rotate?: () => void;
}

/** Signs strings with HMAC-SHA-256, truncated to 32 hexadecimal digits. */
export interface Signer {
  /** Signs with the current key. Returns undefined if no key is configured and none can be generated. */
  sign(text: string): string | undefined;
  /** Returns which key created the signature, or undefined if the signature is invalid. */
  verify(text: string, signature: string): 'current' | 'previous' | undefined;
}

/** Thrown when an encryption key is missing or a ciphertext is corrupt. */
class SecretKeyError extends HubError {}

export interface KeySource {
  /** Returns the keys, current key first. Generates a key if `create` is set and no key exists. */
  read(need: { readonly create: boolean }): readonly string[];
  readonly rotate?: () => void;
}

const ciphertextPrefix = 'sealed:v1:';
const cipher = 'aes-256-gcm';
const nonceLength = 12;
const tagLength = 16;

/**
 * Creates a vault. Keys are read on every use, because another process may rotate them. `purpose` is an input
 * to key derivation: changing it makes existing secrets unreadable.
 */
export function createVault(source: KeySource | undefined, purpose = 'secrets of the store'): Vault {
  const list = (create: boolean) => (source?.read({ create }) ?? []).map((text) => deriveKey(text, purpose));
  return {
    canEncrypt: source !== undefined,
    rotate: source?.rotate,
    listKeyNames: () => list(false).map(({ name }) => name),
    forPurpose: (other) => createVault(source ?? createEphemeralKeySource(), other),
    createSigner: (other) => createSigner(source, other),
    encrypt: (secret) => {
      const [key] = list(true);
      if (key) return encrypt(secret, key);
      throw new SecretKeyError('SECRET_KEY_MISSING', missingKeyMessage);
    },
    decrypt: (ciphertext) => decrypt(ciphertext, list(false)),
    isCurrent: (ciphertext) => {
      const [key] = list(false);
      return key !== undefined && ciphertext.startsWith(`${ciphertextPrefix}${key.name}:`);
    },
  };
}

function createSigner(source: KeySource | undefined, purpose: string): Signer {
  let keys: Key[] = [];
  const listSignatures = (text: string, create: boolean) => {
    if (keys.length === 0) keys = (source?.read({ create }) ?? []).map((key) => deriveKey(key, purpose));
    return keys.map(({ bytes }) => createHmac('sha256', bytes).update(text).digest().subarray(0, 16));
  };
  return {
    sign: (text) => listSignatures(text, true)[0]?.toString('hex'),
    verify: (text, signature) => {
      const actual = Buffer.from(signature, 'hex');
      const index = listSignatures(text, false).findIndex(
        (expected) => expected.length === actual.length && timingSafeEqual(expected, actual),
      );
      if (index === -1) return undefined;
      return index === 0 ? 'current' : 'previous';
    },
  };
}

const missingKeyMessage =
  'Storing secrets in PostgreSQL requires an encryption key. Set SECRET_KEY (openssl rand -hex 32) to the same value on every server.';

interface Key {
  /** A hash that identifies the key without revealing it. */
  readonly name: string;
  readonly bytes: Buffer;
}

/** Creates a random key that exists only in memory. */
function createEphemeralKeySource(): KeySource {
  const key = randomBytes(32).toString('base64url');
  return { read: () => [key] };
}

function deriveKey(text: string, purpose: string): Key {
  const bytes = Buffer.from(hkdfSync('sha256', text, '', `template-hub ${purpose}`, 32));
  return { name: createHash('sha256').update(bytes).digest('hex').slice(0, 12), bytes };
}

function encrypt(secret: string, { name, bytes }: Key): string {
  const nonce = randomBytes(nonceLength);
  const encryptor = createCipheriv(cipher, bytes, nonce).setAAD(Buffer.from(name));
  const encrypted = Buffer.concat([encryptor.update(secret, 'utf8'), encryptor.final()]);
  return `${ciphertextPrefix}${name}:${Buffer.concat([nonce, encryptor.getAuthTag(), encrypted]).toString('base64url')}`;
}

function decrypt(ciphertext: string, keys: readonly Key[]): string {
  if (!ciphertext.startsWith(ciphertextPrefix)) return ciphertext;
  const [name = '', text = ''] = ciphertext.slice(ciphertextPrefix.length).split(':');
  const key = keys.find((candidate) => candidate.name === name);
  const wrongKeyMessage =
    'A stored secret was encrypted with a different key. Set SECRET_KEY or SECRET_KEY_PREVIOUS to that key.';
  if (!key) throw new SecretKeyError('SECRET_KEY_MISSING', wrongKeyMessage);
  const bytes = Buffer.from(text, 'base64url');
  try {
    const decryptor = createDecipheriv(cipher, key.bytes, bytes.subarray(0, nonceLength), {
      authTagLength: tagLength,
    })
      .setAAD(Buffer.from(name))
      .setAuthTag(bytes.subarray(nonceLength, nonceLength + tagLength));
    const secret = [decryptor.update(bytes.subarray(nonceLength + tagLength)), decryptor.final()];
    return Buffer.concat(secret).toString('utf8');
  } catch (error) {
    const message = 'A stored secret is corrupt or has been tampered with. Set a new secret on the webhook.';
    throw new SecretKeyError('SECRET_DAMAGED', message, { cause: error });
  }
}

export function getKeyFilePath(databaseFile: string): string {
  return `${databaseFile}.key`;
}

/** Opens the key file of a SQLite database. The file is created when a key is first needed. */
export function openKeyFile(database: string): KeySource {
  const file = getKeyFilePath(database);
  return {
    read: ({ create }) => {
      const keys = readLines(file);
      if (keys.length > 0 || !create) return keys;
      createKeyFile(database);
      const created = readLines(file);
      if (created.length > 0) return created;
      const message = `The key file ${file} is empty. Restore it from a backup, or delete it to get a new key.`;
      throw new SecretKeyError('SECRET_KEY_MISSING', message);
    },
    rotate: () => rotateKeyFile(database),
  };
}

/** Generates a new key and retains the previous one, which a running server may still be using. */
function rotateKeyFile(database: string): void {
  const file = getKeyFilePath(database);
  const [current] = readLines(file);
  const temporaryFile = writeTemporaryKeyFile(database, [
    generateKey(),
    ...(current === undefined ? [] : [current]),
  ]);
  renameSync(temporaryFile, file);
}

/** Creates the key file atomically. If several processes try at once, the first file created is kept. */
function createKeyFile(database: string): void {
  const temporaryFile = writeTemporaryKeyFile(database, [generateKey()]);
  try {
    linkSync(temporaryFile, getKeyFilePath(database));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
  } finally {
    rmSync(temporaryFile);
  }
}

function writeTemporaryKeyFile(database: string, keys: readonly string[]): string {
  const temporaryFile = `${getKeyFilePath(database)}.${randomUUID()}`;
  writeFileSync(temporaryFile, `${keys.join('\n')}\n`, { mode: privateFileMode, flag: 'wx', flush: true });
  copyOwnership(temporaryFile, database);
  return temporaryFile;
}

function generateKey(): string {
  return randomBytes(32).toString('base64url');
}

function readLines(file: string): string[] {
  try {
    return decodeUtf8(readFileSync(file), file).split(/\s+/).filter(Boolean);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  }
}

/** Returns the plaintext, or undefined if the vault cannot decrypt the text. */
export function tryDecrypt(vault: Vault, text: string): string | undefined {
  try {
    return vault.decrypt(text);
  } catch (error) {
    if (error instanceof SecretKeyError) return undefined;
    throw error;
  }
}
