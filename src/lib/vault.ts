import { createCipheriv, createDecipheriv, createHash, hkdfSync, randomBytes, randomUUID } from 'node:crypto';
import { linkSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { copyOwnership, privateFileMode } from './file-permissions.ts';
import { HubError } from './hub-error.ts';

/** Encrypts the secrets of the store: AES-256-GCM, each with a random nonce. */
export interface Vault {
  /** False where there is no key and none can be made: then nothing can be sealed. */
  readonly canEncrypt: boolean;
  /** With the current key. @throws {SecretKeyError} where there is none */
  encrypt(secret: string): string;
  /** What was sealed with the current or a former key; what never was comes back as it is. @throws {SecretKeyError} */
  decrypt(sealed: string): string;
  /** Whether it is sealed with the current key. */
  isCurrent(sealed: string): boolean;
  /** A vault for something else: neither opens what the other sealed. Where there is no key, it has one of its own life. */
  forPurpose(purpose: string): Vault;
  /** Makes another key the current one; absent where keys are given from outside. */
  readonly rotate?: () => void;
}

/** The key that something was sealed with is not there. */
export class SecretKeyError extends HubError {}

/** Where keys come from. */
export interface KeySource {
  /** Texts that keys are made of, the current one first; with `create` there is one in the end. */
  read(need: { readonly create: boolean }): readonly string[];
  readonly rotate?: () => void;
}

const ciphertextPrefix = 'sealed:v1:';
const cipher = 'aes-256-gcm';
/** Bytes. */
const nonceLength = 12;
const tagLength = 16;

/** Makes a vault; keys are asked for each time, as another process may have changed them. */
export function createVault(source: KeySource | undefined, purpose = 'secrets of the store'): Vault {
  const list = (create: boolean) => (source?.read({ create }) ?? []).map((text) => deriveKey(text, purpose));
  return {
    canEncrypt: source !== undefined,
    rotate: source?.rotate,
    forPurpose: (other) => createVault(source ?? createEphemeralKeySource(), other),
    encrypt: (secret) => {
      const [key] = list(true);
      if (key) return encrypt(secret, key);
      throw new SecretKeyError('SECRET_KEY_MISSING', missingKeyMessage);
    },
    decrypt: (sealed) => decrypt(sealed, list(false)),
    isCurrent: (sealed) => {
      const [key] = list(false);
      return key !== undefined && sealed.startsWith(`${ciphertextPrefix}${key.name}:`);
    },
  };
}

const missingKeyMessage =
  'A PostgreSQL database keeps no secret in the clear: set SECRET_KEY (openssl rand -hex 32), the same for each server.';

interface Key {
  /** Says which key it is, and nothing about it. */
  readonly name: string;
  readonly bytes: Buffer;
}

/** A key that is gone with this process. */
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
  const sealing = createCipheriv(cipher, bytes, nonce).setAAD(Buffer.from(name));
  const hidden = Buffer.concat([sealing.update(secret, 'utf8'), sealing.final()]);
  return `${ciphertextPrefix}${name}:${Buffer.concat([nonce, sealing.getAuthTag(), hidden]).toString('base64url')}`;
}

function decrypt(sealed: string, keys: readonly Key[]): string {
  if (!sealed.startsWith(ciphertextPrefix)) return sealed;
  const [name = '', text = ''] = sealed.slice(ciphertextPrefix.length).split(':');
  const key = keys.find((one) => one.name === name);
  const wrong =
    'A secret of the store is sealed with another key: set SECRET_KEY (or SECRET_KEY_FORMER) to it.';
  if (!key) throw new SecretKeyError('SECRET_KEY_MISSING', wrong);
  const bytes = Buffer.from(text, 'base64url');
  try {
    const opening = createDecipheriv(cipher, key.bytes, bytes.subarray(0, nonceLength), {
      authTagLength: tagLength,
    })
      .setAAD(Buffer.from(name))
      .setAuthTag(bytes.subarray(nonceLength, nonceLength + tagLength));
    const secret = [opening.update(bytes.subarray(nonceLength + tagLength)), opening.final()];
    return Buffer.concat(secret).toString('utf8');
  } catch (error) {
    const message = 'A secret of the store was changed by somebody: give the webhook another one.';
    throw new SecretKeyError('SECRET_DAMAGED', message, { cause: error });
  }
}

/** The file with the keys of a SQLite database. */
export function getKeyFilePath(databaseFile: string): string {
  return `${databaseFile}.key`;
}

/** Keys of a SQLite database's file of them, the current one first; it is made when a key is needed. */
export function openKeyFile(database: string): KeySource {
  const file = getKeyFilePath(database);
  return {
    read: ({ create }) => {
      const keys = readLines(file);
      if (keys.length > 0 || !create) return keys;
      createKeyFile(database);
      return readLines(file);
    },
    rotate: () => rotateKeyFile(database),
  };
}

/** Puts a new key before the current one, which stays as the former: a server may still be sealing with it. */
function rotateKeyFile(database: string): void {
  const file = getKeyFilePath(database);
  const [current] = readLines(file);
  const beside = writeTemporaryKeyFile(database, [
    generateKey(),
    ...(current === undefined ? [] : [current]),
  ]);
  renameSync(beside, file);
}

/** Of several processes that need one at once, one makes it. */
function createKeyFile(database: string): void {
  const beside = writeTemporaryKeyFile(database, [generateKey()]);
  try {
    linkSync(beside, getKeyFilePath(database));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
  } finally {
    rmSync(beside);
  }
}

function writeTemporaryKeyFile(database: string, keys: readonly string[]): string {
  const beside = `${getKeyFilePath(database)}.${randomUUID()}`;
  writeFileSync(beside, `${keys.join('\n')}\n`, { mode: privateFileMode, flag: 'wx', flush: true });
  copyOwnership(beside, database);
  return beside;
}

function generateKey(): string {
  return randomBytes(32).toString('base64url');
}

function readLines(file: string): string[] {
  try {
    return readFileSync(file, 'utf8').split(/\s+/).filter(Boolean);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  }
}
