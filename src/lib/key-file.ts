import { linkSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { randomBytes, randomUUID } from 'node:crypto';
import { giveToOwner, privateFile } from './file-privacy.ts';
import type { KeySource } from './vault.ts';

/** The file with the keys of a SQLite database. */
export function nameKeyFile(databaseFile: string): string {
  return `${databaseFile}.key`;
}

/** Keys of a SQLite database's file of them, the current one first; it is made when a key is needed. */
export function openKeyFile(database: string): KeySource {
  const file = nameKeyFile(database);
  return {
    read: ({ make }) => {
      const keys = readLines(file);
      if (keys.length > 0 || !make) return keys;
      makeKeyFile(database);
      return readLines(file);
    },
    rotate: () => rotateKeyFile(database),
  };
}

/** Puts a new key before the current one, which stays as the former: a server may still be sealing with it. */
function rotateKeyFile(database: string): void {
  const file = nameKeyFile(database);
  const [current] = readLines(file);
  const beside = writeBeside(database, [makeKey(), ...(current === undefined ? [] : [current])]);
  renameSync(beside, file);
}

/** Of several processes that need one at once, one makes it. */
function makeKeyFile(database: string): void {
  const beside = writeBeside(database, [makeKey()]);
  try {
    linkSync(beside, nameKeyFile(database));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
  } finally {
    rmSync(beside);
  }
}

function writeBeside(database: string, keys: readonly string[]): string {
  const beside = `${nameKeyFile(database)}.${randomUUID()}`;
  writeFileSync(beside, `${keys.join('\n')}\n`, { mode: privateFile, flag: 'wx', flush: true });
  giveToOwner(beside, database);
  return beside;
}

function makeKey(): string {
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
