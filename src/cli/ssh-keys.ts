import { homedir } from 'node:os';
import { describeFileError, readTextFile } from '../config/text-file.ts';
import { arePublicKeys, isPrivateKey } from '../features/families/index.ts';
import { HubError } from '../lib/hub-error.ts';
import { UsageError } from './errors.ts';

const maxKeyFileBytes = 1_000_000;

/**
 * Returns public SSH keys, one per line, from their text or from the path of a file.
 *
 * @throws {UsageError} For anything else. The message never repeats the value, which may be a secret.
 */
export function readSshKeys(value: string): string {
  const text = arePublicKeys(value) || isPrivateKey(value) || isSsh2Key(value) ? value : readKeyFile(value);
  if (isPrivateKey(text))
    throw new UsageError('This is a private SSH key. Use the public key, whose file name ends in .pub.');
  if (isSsh2Key(text))
    throw new UsageError(
      'This SSH key is in the SSH2 format that PuTTY saves. Convert it to the OpenSSH format with: ssh-keygen -i -f <file>',
    );
  const keys = text.split(/[\r\n]/).flatMap((line) => (/^\s*(#|$)/.test(line) ? [] : line.trim()));
  if (keys.length > 0 && arePublicKeys(text)) return keys.join('\n');
  throw new UsageError(
    'The SSH key must be a complete public key, such as "ssh-ed25519 AAAA…", or a readable file of such keys.',
  );
}

/** See RFC 4716, section 3.2. */
function isSsh2Key(text: string): boolean {
  return text.includes('BEGIN SSH2 PUBLIC KEY');
}

/** Returns the empty string if there is no such file, because the value may then be a mistyped key. */
function readKeyFile(path: string): string {
  try {
    return readTextFile(path.trim().replace(/^~(?=\/)/, homedir()), maxKeyFileBytes);
  } catch (error) {
    if (error instanceof HubError)
      throw new UsageError(`Cannot read the SSH key: ${describeFileError(error)}`);
    return '';
  }
}
