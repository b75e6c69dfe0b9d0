import { isUtf8 } from 'node:buffer';
import { HubError } from './hub-error.ts';

/**
 * Decodes a configuration, secret or key file, and strips any byte order mark. No other encoding is accepted, because
 * a wrong guess would change a password unnoticed.
 *
 * @param subject - What the error calls the input, usually its path.
 * @throws {HubError} `NOT_UTF8`, which never quotes the contents.
 */
export function decodeUtf8(bytes: Uint8Array, subject: string): string {
  // ASCII text in UTF-16 without a byte order mark is valid UTF-8, but full of NUL characters.
  if (isUtf8(bytes) && !bytes.includes(0)) return new TextDecoder().decode(bytes);
  throw new HubError('NOT_UTF8', `${subject} is not UTF-8 text; save it as UTF-8`);
}
