/** Reads the file that an argument names, or standard input for `-`. Both have the same size limit. */
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { defaultMaxBytes, readFileBytes } from '../config/text-file.ts';
import { HubError } from '../lib/hub-error.ts';
import { stopAtLimit } from '../lib/input-limits.ts';
import type { CliContext } from './context.ts';

export type InputContext = Pick<CliContext, 'folder' | 'stdin'>;

/** @throws {HubError} `FILE_TOO_LARGE` as soon as the input exceeds `limit` bytes, or an error of `readFileBytes`. */
export async function readInputBytes(
  file: string,
  { folder, stdin = process.stdin }: InputContext,
  limit: number = defaultMaxBytes,
): Promise<Buffer> {
  if (file !== '-') return readFileBytes(resolve(folder, file), limit);
  const tooLarge = () =>
    new HubError('FILE_TOO_LARGE', `Standard input exceeds the ${limit / 1_000_000} MB limit.`);
  return buffer(stopAtLimit(stdin, limit, tooLarge));
}
