import { closeSync, constants, fstatSync, openSync, readSync, type Stats } from 'node:fs';
import { withAccessTo } from '../lib/data-owner.ts';
import { describeError, HubError, isAccessDenied } from '../lib/hub-error.ts';
import { replaceLoneCarriageReturns } from '../lib/line-ends.ts';
import { decodeUtf8 } from '../lib/utf8.ts';

export const defaultMaxBytes = 10_000_000;

/** Reads a user-specified UTF-8 file. Throws like `readFileBytes` and `decodeUtf8`. */
export function readTextFile(file: string, limit?: number): string {
  return decodeUtf8(readFileBytes(file, limit), file);
}

/** Reads a file of environment variables for `parseEnv`. Throws like `readTextFile`. */
export function readEnvironmentFile(file: string): string {
  return replaceLoneCarriageReturns(readTextFile(file));
}

/**
 * Reads a user-specified file. File system errors are not wrapped.
 *
 * @throws {HubError} `NO_FILE` for a directory, or for a pipe or device that could block forever;
 * `FILE_TOO_LARGE` if the file exceeds `limit` bytes.
 */
export function readFileBytes(file: string, limit: number = defaultMaxBytes): Buffer {
  const handle = withAccessTo(file, () => openSync(file, constants.O_RDONLY | constants.O_NONBLOCK));
  try {
    checkFile(fstatSync(handle), { file, limit });
    return readUpTo(handle, limit);
  } finally {
    closeSync(handle);
  }
}

/** Throws a `HubError` unless `file` is a regular file of at most `limit` bytes. */
export function checkFile(stats: Stats, { file, limit }: { file: string; limit: number }): void {
  if (stats.isDirectory()) throw new HubError('NO_FILE', `${file} is a directory; specify a file`);
  if (!stats.isFile())
    throw new HubError('NO_FILE', `${file} is a pipe, socket or device; use a regular file`);
  if (stats.size <= limit) return;
  const megabytes = Math.ceil(stats.size / 1_000_000);
  throw new HubError(
    'FILE_TOO_LARGE',
    `${file} is ${megabytes} MB, which exceeds the ${limit / 1_000_000} MB limit. Check the path.`,
  );
}

/** Describes a file system error. The path could be a misplaced password, so it is omitted unless access was denied. */
export function describeFileError(error: unknown): string {
  // The messages of `checkFile` and `decodeUtf8` start with "<path> is".
  if (error instanceof HubError) return error.message.replace(/^.* is /s, 'the file is ');
  if (isAccessDenied(error) || !(error instanceof Error && 'code' in error)) return describeError(error);
  const code = String(error.code);
  if (code === 'ENOENT')
    return `${code}: no such file (relative paths are resolved from the clusters file's directory)`;
  return `${code}: the file cannot be read`;
}

/** Reads at most `limit` bytes, even if the file grows during the read. */
function readUpTo(handle: number, limit: number): Buffer {
  const chunks: Buffer[] = [];
  for (let remaining = limit; remaining > 0;) {
    const chunk = Buffer.alloc(Math.min(remaining, 65_536));
    const count = readSync(handle, chunk);
    if (count === 0) break;
    chunks.push(chunk.subarray(0, count));
    remaining -= count;
  }
  return Buffer.concat(chunks);
}
