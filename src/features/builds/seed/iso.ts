// Writes ISO 9660 images with one directory. Section numbers refer to ECMA-119, 4th edition; Joliet is its annex C.

const SECTOR_BYTES = 2048;
/** Sectors 0 to 15 are the unused system area. */
const FIRST_DESCRIPTOR_SECTOR = 16;
const TERMINATOR_SECTOR = 18;
const FIRST_FILE_SECTOR = 25;
/** 2000-01-01 00:00:00 UTC in the format of section 9.1.5. A fixed time makes the output reproducible. */
const RECORDING_TIME = [100, 1, 1, 0, 0, 0, 0];

export interface IsoFile {
  /** Up to 30 lower-case letters, digits and hyphens. */
  name: string;
  content: Uint8Array;
}

/** The location of a file or directory in the image. */
interface Extent {
  sector: number;
  bytes: number;
}

/** A directory tree. The image has two trees for the same files, because primary names cannot contain a hyphen. */
interface Tree {
  descriptorType: number;
  escapeSequence: string;
  /** The little-endian path table is in this sector, and the big-endian one in the next. */
  pathTableSector: number;
  rootSector: number;
  encode: (text: string) => Buffer;
  identifier: (name: string) => string;
}

const TREES: readonly Tree[] = [
  {
    descriptorType: 1,
    escapeSequence: '',
    pathTableSector: 19,
    rootSector: 23,
    encode: (text) => Buffer.from(text, 'ascii'),
    identifier: (name) => `${name.toUpperCase().replaceAll('-', '_')}.;1`,
  },
  {
    descriptorType: 2,
    // Joliet, UCS-2 level 3
    escapeSequence: '%/E',
    pathTableSector: 21,
    rootSector: 24,
    encode: (text) => Buffer.from(text, 'utf16le').swap16(),
    identifier: (name) => name,
  },
];

/**
 * Creates an ISO 9660 image with Joliet names. The same input always gives the same bytes.
 *
 * @param label - Volume label, up to 16 ASCII characters.
 * @param files - Files of the root directory, which has one sector: enough for 20 files.
 * @throws {RangeError} If a name is invalid or repeated, or the directory is full.
 */
export function createIso(label: string, files: readonly IsoFile[]): Uint8Array {
  let sectors = FIRST_FILE_SECTOR;
  const placed = files.map(({ name, content }, index) => {
    if (!/^[a-z\d-]{1,30}$/.test(name) || files.findIndex((file) => file.name === name) !== index) {
      throw new RangeError(
        `Cannot add "${name}" to an ISO image. Use a unique name of up to 30 lower-case letters, digits and hyphens.`,
      );
    }
    const sector = sectors;
    sectors += Math.ceil(content.length / SECTOR_BYTES);
    return { name, content, sector, bytes: content.length };
  });

  const image = new Uint8Array(sectors * SECTOR_BYTES);
  const write = (sector: number, data: Uint8Array): void => image.set(data, sector * SECTOR_BYTES);
  for (const [index, tree] of TREES.entries()) {
    write(FIRST_DESCRIPTOR_SECTOR + index, volumeDescriptor(tree, label, sectors));
    write(tree.pathTableSector, pathTable(tree, 'LE'));
    write(tree.pathTableSector + 1, pathTable(tree, 'BE'));
    write(tree.rootSector, rootDirectory(tree, placed));
  }
  write(TERMINATOR_SECTOR, descriptorHeader(255));
  for (const file of placed) write(file.sector, file.content);
  return image;
}

/** Section 8.1. */
function descriptorHeader(type: number): Buffer {
  return Buffer.from([type, ...Buffer.from('CD001'), 1]);
}

/** Sections 8.4 and 8.5. */
function volumeDescriptor(tree: Tree, label: string, sectors: number): Buffer {
  const descriptor = Buffer.alloc(SECTOR_BYTES);
  const writeText = (text: string, offset: number, bytes: number): void =>
    descriptor.set(tree.encode(text.padEnd(bytes)).subarray(0, bytes), offset);

  descriptor.set(descriptorHeader(tree.descriptorType));
  writeText('', 8, 32); // system identifier
  writeText(label, 40, 32);
  descriptor.set(bothByteOrders(sectors, 4), 80);
  descriptor.write(tree.escapeSequence, 88);
  descriptor.set(bothByteOrders(1, 2), 120); // volume set size
  descriptor.set(bothByteOrders(1, 2), 124); // volume sequence number
  descriptor.set(bothByteOrders(SECTOR_BYTES, 2), 128);
  descriptor.set(bothByteOrders(pathTable(tree, 'LE').length, 4), 132);
  descriptor.writeUInt32LE(tree.pathTableSector, 140);
  descriptor.writeUInt32BE(tree.pathTableSector + 1, 148);
  descriptor.set(rootRecord(tree, 0), 156);
  // Volume set, publisher, preparer and application identifiers
  for (const offset of [190, 318, 446, 574]) writeText('', offset, 128);
  // Copyright, abstract and bibliographic file identifiers
  for (const offset of [702, 739, 776]) writeText('', offset, 37);
  // Creation, modification, expiration and effective times: not specified
  for (const offset of [813, 830, 847, 864]) descriptor.write('0'.repeat(16), offset);
  descriptor[881] = 1; // file structure version
  return descriptor;
}

/** Section 9.4. The only record is the root directory, which is its own parent. */
function pathTable(tree: Tree, byteOrder: 'LE' | 'BE'): Buffer {
  const table = Buffer.alloc(10);
  table[0] = 1; // identifier length
  table[`writeUInt32${byteOrder}`](tree.rootSector, 2);
  table[`writeUInt16${byteOrder}`](1, 6);
  return table;
}

/** Sections 6.8 and 9.3: "." and "..", then the files in the order of their identifiers. */
function rootDirectory(tree: Tree, files: readonly (Extent & { name: string })[]): Buffer {
  const records = files
    .map((file) => ({ file, identifier: tree.encode(tree.identifier(file.name)) }))
    .toSorted((a, b) => a.identifier.compare(b.identifier))
    .map(({ file, identifier }) => directoryRecord(identifier, file, 'file'));
  const directory = Buffer.concat([rootRecord(tree, 0), rootRecord(tree, 1), ...records]);
  if (directory.length > SECTOR_BYTES) {
    throw new RangeError(
      `Cannot fit ${files.length} files into the directory of an ISO image. Use fewer files.`,
    );
  }
  return directory;
}

/** The identifier 0 means "." and 1 means "..". */
function rootRecord(tree: Tree, identifier: 0 | 1): Buffer {
  return directoryRecord(
    Buffer.of(identifier),
    { sector: tree.rootSector, bytes: SECTOR_BYTES },
    'directory',
  );
}

/** Section 9.1. A record is padded to an even length. */
function directoryRecord(identifier: Buffer, extent: Extent, kind: 'file' | 'directory'): Buffer {
  const record = Buffer.alloc(2 * Math.ceil((33 + identifier.length) / 2));
  record[0] = record.length;
  record.set(bothByteOrders(extent.sector, 4), 2);
  record.set(bothByteOrders(extent.bytes, 4), 10);
  record.set(RECORDING_TIME, 18);
  record[25] = kind === 'directory' ? 2 : 0;
  record.set(bothByteOrders(1, 2), 28); // volume sequence number
  record[32] = identifier.length;
  record.set(identifier, 33);
  return record;
}

/** Sections 7.2.3 and 7.3.3: a little-endian number, followed by the same number in big-endian order. */
function bothByteOrders(value: number, bytes: 2 | 4): Buffer {
  const field = Buffer.alloc(2 * bytes);
  field.writeUIntLE(value, 0, bytes);
  field.writeUIntBE(value, bytes, bytes);
  return field;
}
