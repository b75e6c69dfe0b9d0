import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { arePublicKeys, isPrivateKey } from '../features/families/index.ts';
import { withAccessTo } from '../lib/data-owner.ts';
import { UsageError } from './errors.ts';

/**
 * Returns public SSH keys, one per line, from their text or from the path of a file.
 *
 * @throws {UsageError} For anything else. The message never repeats the value, which may be a secret.
 */
export async function readSshKeys(value: string): Promise<string> {
  const file = value.trim().replace(/^~(?=\/)/, homedir());
  const text =
    arePublicKeys(value) || isPrivateKey(value)
      ? value
      : await withAccessTo(file, () => readFile(file, 'utf8')).catch(() => '');
  if (isPrivateKey(text))
    throw new UsageError('This is a private SSH key. Use the public key, whose file name ends in .pub.');
  const keys = text.split('\n').flatMap((line) => (/^\s*(#|$)/.test(line) ? [] : line.trim()));
  if (keys.length > 0 && arePublicKeys(text)) return keys.join('\n');
  throw new UsageError(
    'The SSH key must be a complete public key, such as "ssh-ed25519 AAAA…", or a readable file of such keys.',
  );
}
