/** Limits that the API, the CLI and the configuration share. Each is far above real use. */

/** Maximum number of entries in a list or mapping, wherever it is in a request or a file. */
export const maxEntries = 1000;

/** Maximum size of a clusters, policy, family or cloud-config file, in bytes. */
export const maxYamlBytes = 1_000_000;

/** Formats a limit for a message, such as `1,000`. */
export function formatLimit(limit: number): string {
  return limit.toLocaleString('en');
}

/** Passes on the chunks of a stream, and throws as soon as they exceed `limit` bytes. */
export async function* stopAtLimit(
  chunks: AsyncIterable<Buffer | string>,
  limit: number,
  createError: () => Error,
): AsyncGenerator<Buffer | string> {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += Buffer.byteLength(chunk);
    if (bytes > limit) throw createError();
    yield chunk;
  }
}
