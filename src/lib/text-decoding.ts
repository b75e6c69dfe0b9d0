/**
 * Decodes a file that a spreadsheet or a learning platform exported: UTF-16 (Excel's "Unicode Text"), UTF-8, or
 * else Windows-1252, which Excel writes by default. The dashboard imports this file, so it must not use Node APIs.
 */
export function decodeText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  // Without a byte order mark, UTF-16 shows in the zero byte of the first character.
  if ((first === 0xff && second === 0xfe) || second === 0) return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || first === 0) return new TextDecoder('utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}
