import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readRosterFile } from '../../../src/domain/roster-file/read.ts';
import { readText } from '../../../src/domain/roster-file/text.ts';
import { previewRoster } from '../../../src/features/classes/roster.ts';
import { buildWorkbook, toRows, toWindows1251 } from './files.ts';

const read = (bytes: Uint8Array) => readRosterFile(new Blob([new Uint8Array(bytes)]));
const latin1 = (text: string) => Buffer.from(text, 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const withLogins = (...names: string[]) =>
  ['Name,Email address', ...names.map((name, index) => `${name},student${index}@example.edu`)].join('\r\n');

describe('a text file', () => {
  const mixed = withLogins('Zoë Šik', 'Вера Орлова', '王芳');
  const prose = `${'The students of this course meet in the laboratory on the second floor. '.repeat(40)}\nRenée`;

  it.each([
    ['UTF-8', mixed, Buffer.from(mixed)],
    ['UTF-8 with a byte order mark', mixed, Buffer.from(`\uFEFF${mixed}`)],
    ['UTF-8 prose with one accent', prose, Buffer.from(prose)],
    [
      'UTF-8 with an accent at its end',
      `${'Al\n'.repeat(99_000)}Zoë`,
      Buffer.from(`${'Al\n'.repeat(99_000)}Zoë`),
    ],
    ['UTF-8 with one short name', 'Zoé', Buffer.from('Zoé')],
    ['ASCII', 'Al', Buffer.from('Al')],
    ['ASCII that starts like an image', 'BM 2027\nAl', Buffer.from('BM 2027\nAl')],
    ['UTF-16 LE', mixed, utf16(`\uFEFF${mixed}`)],
    ['UTF-16 BE', mixed, utf16(`\uFEFF${mixed}`).swap16()],
  ])('in %s is read without a warning', async (_encoding, text, bytes) => {
    expect(await read(bytes)).toEqual({ text, warnings: [] });
  });

  const german = withLogins('Jürgen Groß', 'Mia Roth', 'Sören Bär');
  const french = withLogins('Hélène Girard', 'François Noël', 'Anaïs Côté');
  const russian = withLogins('Вера Орлова', 'Олег Зайцев', 'Юлия Попова');

  it.each([
    ['Windows-1252', german, latin1(german)],
    ['Windows-1252', french, latin1(french)],
    ['Windows-1252', 'Zoë Šik', latin1('Zo\u00EB \u008Aik')],
    ['UTF-16LE', mixed, utf16(mixed)],
    ['UTF-16BE', mixed, utf16(mixed).swap16()],
    ['Windows-1251', russian, toWindows1251(russian)],
    ['Windows-1251', 'Вера Орлова', toWindows1251('Вера Орлова')],
    ['Windows-1251', 'Ян Ли,jan@pve', toWindows1251('Ян Ли,jan@pve')],
  ])('in %s is read, and the encoding is named', async (encoding, text, bytes) => {
    expect(await read(bytes)).toEqual({ text, warnings: [expect.stringContaining(encoding)] });
  });

  it('in Windows-1252 is read however few names it has', async () => {
    const first = ['Chloé', 'Zoé', 'Noé', 'Inès', 'Raúl', 'Niccolò', 'Conceição', 'ÉLOÏSE', 'Iván', 'Ana'];
    const last = ['Roy', 'Lê', 'Peña', 'Ruíz', 'Calò', 'Sá', 'Côté', 'Sääski', 'Ávila'];
    const lists = first.flatMap((given) => last.map((family) => `${given} ${family}`));
    const misread = lists.filter((text) => readText(latin1(text)).text !== text);
    expect(misread).toEqual([]);
  });

  it.each([
    ['Windows-1250', latin1('Name\nMicha\u00B3 Zieli\u00F1ski')],
    ['UTF-8 with a line in Windows-1252', Buffer.concat([Buffer.from('Zoë\n'), latin1('René Ek')])],
    ['Mac Roman', latin1('Name\nS\u009Aren B\u008Ar')],
  ])('in %s gets the advice to save it again', async (_encoding, bytes) => {
    expect((await read(bytes)).warnings).toEqual([expect.stringMatching(/Windows-125.*UTF-8 or \.xlsx/)]);
  });
});

describe('a workbook', () => {
  const list = toRows([
    ['Name', 'Login'],
    ['Mia Roth', 'mia@pve'],
  ]);
  const mia = { assignedTo: 'Mia Roth', proxmoxUser: 'mia@pve' };
  const preview = async (workbook: Buffer) => previewRoster((await read(workbook)).text);

  it('keeps its text, numbers, dates and row numbers', async () => {
    const rows = toRows([
      ['Kurs 7a; Frühjahr', { date: 46_421 }],
      [],
      ['Nr', 'Name,\nVorname', 'Login', 'Note'],
      [1, 'Weiß, Jörg "Jo"', 'jo@pve', 1.5],
      [null, { date: 46_421 }],
    ]);
    expect(await preview(buildWorkbook({ Kurs: rows }))).toMatchObject({
      students: [{ assignedTo: 'Weiß, Jörg "Jo"', proxmoxUser: 'jo@pve' }],
      warnings: [expect.stringMatching(/^Line 1 /), expect.stringMatching(/^Line 5 .*2027-02-03/)],
      issues: [],
    });
  });

  it('with one column is not split at commas', async () => {
    const { students } = await preview(buildWorkbook({ Kurs: toRows([['Roth, mia'], ['Ek; Bo']]) }));
    expect(students.map(({ assignedTo }) => assignedTo)).toEqual(['Roth, mia', 'Ek; Bo']);
  });

  it.each([
    ['the selected one of several lists', { '7b': toRows([['Name'], ['Bo']]), '7a': list }, 1],
    ['the list behind a cover sheet', { Notes: toRows([['Students'], ['Read me']]), '7a': list }, 0],
  ])('gives %s, and names its sheet', async (_sheet, sheets, selected) => {
    const { text, warnings } = await read(buildWorkbook(sheets, selected));
    expect(previewRoster(text).students).toEqual([mia]);
    expect(warnings).toEqual([expect.stringContaining('"7a"')]);
  });

  it('can have empty sheets, and formatting down to the last row', async () => {
    const workbook = buildWorkbook({
      Empty: '<row/>',
      '7a': `${list}<row r="1048576"><c r="Z1048576" s="1"/></row>`,
    });
    expect(await read(workbook)).toEqual({ text: 'Name\tLogin\nMia Roth\tmia@pve\n', warnings: [] });
  });
});

describe('a file is refused with the cause', () => {
  const workbook = buildWorkbook({ Kurs: toRows([['Name'], ['Mia Roth']]) });
  const compoundFile = (stream: string) =>
    Buffer.concat([Buffer.from('d0cf11e0a1b11ae1', 'hex'), utf16(stream)]);
  const buildBomb = () => buildWorkbook({ Kurs: ' '.repeat(25_000_000) });
  const understate = (zip: Buffer) => {
    // A local file header has the unpacked size at offset 22, and the name at offset 30.
    zip.writeUInt32LE(100, zip.indexOf('xl/worksheets/') - 8);
    return zip;
  };

  it.each<[string, () => Uint8Array, string, RegExp?]>([
    ['more than 10 MB', () => Buffer.alloc(10_000_001), 'FILE_TOO_LARGE'],
    ['too much text', () => Buffer.from('Al\n'.repeat(200_000)), 'FILE_TOO_LARGE'],
    ['a zip bomb', buildBomb, 'FILE_TOO_LARGE'],
    ['a zip bomb that understates its size', () => understate(buildBomb()), 'FILE_TOO_LARGE'],
    [
      'a value in the last cell',
      () => buildWorkbook({ Kurs: '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>' }),
      'FILE_TOO_LARGE',
    ],
    ['an impossible row', () => buildWorkbook({ Kurs: '<row r="99999999999"/>' }), 'FILE_TOO_LARGE'],
    [
      'a truncated workbook',
      () => workbook.subarray(0, workbook.indexOf('xl/worksheets/') + 60),
      'FILE_DAMAGED',
    ],
    ['broken XML', () => buildWorkbook({ Kurs: '<row r="1"><c r="A1"' }), 'FILE_DAMAGED'],
    [
      'sheets without headings',
      () => buildWorkbook({ A: toRows([['Read me']]), B: toRows([['Bo']]) }),
      'SHEET_UNCLEAR',
    ],
    [
      'UTF-8 with a stray NUL',
      () => Buffer.from('Jörg Weiß,jo@pve\nZoé Roy\0,zoe@pve\nMia Roth,mia@pve\n'),
      'UNSUPPORTED_FORMAT',
    ],
    ['an encrypted workbook', () => compoundFile('EncryptedPackage'), 'FILE_ENCRYPTED'],
    ['.xls', () => compoundFile('Workbook'), 'UNSUPPORTED_FORMAT', /\.xls\b/],
    ['.ods', () => zipSync({ 'content.xml': strToU8('<a/>') }), 'UNSUPPORTED_FORMAT', /\.ods/],
    ['.docx', () => zipSync({ 'word/document.xml': strToU8('<a/>') }), 'UNSUPPORTED_FORMAT', /not an \.xlsx/],
    [
      'an image',
      () => readFileSync(new URL('../../../docs/dashboard-light.png', import.meta.url)),
      'UNSUPPORTED_FORMAT',
    ],
  ])('for %s', async (...[, build, code, message = /./]) => {
    const error: unknown = await read(build()).catch((caught: unknown) => caught);
    expect(error).toMatchObject({ code });
    expect(String(error)).toMatch(message);
  });
});
