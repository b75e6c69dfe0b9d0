/**
 * Limits what a workbook can expand to. The library that reads it limits only the size of each part, and would also
 * load pictures, charts and comments.
 */
import { strFromU8, strToU8, Unzip, UnzipInflate, zipSync } from 'fflate';
import { createTooLargeError, RosterFileError } from './contents.ts';

/** The files in an archive, by path. */
type Parts = Record<string, Uint8Array>;

const maxUnpackedBytes = 20_000_000;
const maxParts = 2000;
/** Each XML element can become an object in memory. */
const maxElements = 750_000;
/** Each `<col>` element can become an object for each of a sheet's 16,384 columns. */
const maxColumnRanges = 3000;
/** The number of rows of a sheet in Excel. */
const maxRow = 1_048_576;
/** Deflate expands data at most about 1000 times, so one chunk cannot exceed the limit by much. */
const chunkBytes = 8192;

/** The sheets with their texts and styles, and the file that marks an OpenDocument archive. */
const neededParts = /^(xl\/(worksheets\/)?[^/]+\.xml|xl\/_rels\/workbook\.xml\.rels|content\.xml)$/;

/** Replaces the archive's table of contents, which also lists the parts that are left out. */
const tableOfContents: Parts = {
  '[Content_Types].xml': strToU8('<Types/>'),
  '_rels/.rels': strToU8(
    '<Relationships><Relationship Id="1" Type="http://purl.oclc.org/ooxml/officeDocument/relationships/officeDocument" Target="xl/workbook.xml"/></Relationships>',
  ),
};

/**
 * Returns an uncompressed archive with only the sheets of a workbook. Reading too much from it throws.
 *
 * @throws {RosterFileError} If the archive is too large, or is not a workbook.
 */
export async function limitWorkbook(bytes: Uint8Array): Promise<Uint8Array> {
  const parts = await unpack(bytes);
  if (parts['xl/workbook.xml']) return limitReads(zipSync({ ...parts, ...tableOfContents }, { level: 0 }));
  const format = parts['content.xml']
    ? 'an OpenDocument file, such as .ods'
    : 'a ZIP archive or document, but not an .xlsx workbook';
  throw new RosterFileError('UNSUPPORTED_FORMAT', `The file is ${format}. Save the list as .xlsx or CSV.`);
}

/** Counts the bytes while it unpacks them, because the sizes that an archive declares can be false. */
async function unpack(bytes: Uint8Array): Promise<Parts> {
  const chunks = new Map<string, Uint8Array<ArrayBuffer>[]>();
  let size = 0;
  const unzip = new Unzip((file) => {
    if (!neededParts.test(file.name)) return;
    const received: Uint8Array<ArrayBuffer>[] = [];
    chunks.set(file.name, received);
    file.ondata = (error, chunk) => {
      if (error) throw error;
      size += chunk.length;
      if (size > maxUnpackedBytes || chunks.size > maxParts) throw createTooLargeError();
      received.push(chunk);
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  for (let start = 0; start < bytes.length; start += chunkBytes)
    unzip.push(bytes.subarray(start, start + chunkBytes), start + chunkBytes >= bytes.length);
  const parts: Parts = {};
  for (const [path, received] of chunks) parts[path] = new Uint8Array(await new Blob(received).arrayBuffer());
  return parts;
}

/** Counts each part whenever the library takes it with `subarray`, because many sheets can refer to the same part. */
function limitReads(archive: Uint8Array): Uint8Array {
  const take = archive.subarray.bind(archive);
  const read = { bytes: 0, elements: 0, columnRanges: 0 };
  archive.subarray = (start, end) => {
    const part = take(start, end);
    const xml = strFromU8(part);
    if (hasImpossibleRow(xml)) throw createTooLargeError();
    const { elements, unclosed, columnRanges } = countElements(xml);
    read.bytes += part.length;
    read.elements += elements;
    read.columnRanges += columnRanges;
    if (read.bytes > maxUnpackedBytes || read.elements > maxElements || read.columnRanges > maxColumnRanges)
      throw createTooLargeError();
    // The library would silently return the rows that it could read.
    if (unclosed > 0) throw new SyntaxError('An XML element is not closed.');
    return part;
  };
  return archive;
}

function hasImpossibleRow(xml: string): boolean {
  const rows = xml.matchAll(/<(?:\w+:)?row\b[^<>]*?\sr=["']([^"'<>]*)/g);
  return rows.some(([, number]) => Number(number) > maxRow);
}

function countElements(xml: string): { elements: number; unclosed: number; columnRanges: number } {
  const count = (pattern: RegExp) => xml.matchAll(pattern).reduce((sum) => sum + 1, 0);
  const elements = count(/<[^/?!]/g);
  return { elements, unclosed: elements - count(/<\/|\/>/g), columnRanges: count(/[<:]col\s/g) };
}
