import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { readRosterFile } from '../../../src/domain/roster-file/read.ts';
import { previewRoster } from '../../../src/features/classes/roster.ts';
import { buildWorkbook, encode, toRows } from './files.ts';

const read = (bytes: Uint8Array, encoding?: string) =>
  readRosterFile(new Blob([new Uint8Array(bytes)]), encoding);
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

  const legacy = [
    ['windows-1252', 'Prénom;Nom\r\nHélène;Côté\r\nAnaïs;Noël', 'Hélène'],
    ['windows-1252', 'Raúl Peña', 'Raúl Peña'],
    ['windows-1250', 'Imię i nazwisko\r\nJózef Król\r\nMichał Zając', 'Michał Zając'],
    ['windows-1250', 'Přemysl Kovář,premysl@pve', 'Přemysl Kovář'],
    ['windows-1251', withLogins('Вера Орлова'), 'Вера Орлова'],
    ['windows-1254', 'Ömer Gül\r\nIşıl Doğan', 'Işıl Doğan'],
  ];

  it.each(legacy)(
    'in %s is not guessed, but offered with one of its names',
    async (encoding, text, sample) => {
      const encodings = ['windows-1252', 'windows-1250', 'windows-1251', 'windows-1254'];
      const error: unknown = await read(encode(text, encoding)).catch((caught: unknown) => caught);
      expect(error).toMatchObject({
        code: 'ENCODING_UNCLEAR',
        choices: encodings.map((other) => (other === encoding ? { encoding, sample } : { encoding: other })),
      });
    },
  );

  it.each([...legacy, ['macintosh', 'Sören Bär']])(
    'in %s is read if that is named',
    async (encoding, text) => {
      expect(await read(encode(text, encoding), encoding)).toEqual({ text, warnings: [] });
    },
  );

  it('in UTF-16 without a byte order mark is read if that is named', async () => {
    expect((await read(utf16(mixed), 'utf-16le')).text).toBe(mixed);
  });

  it('with a byte order mark is read as that says, whatever is named', async () => {
    expect((await read(Buffer.from(`\uFEFF${mixed}`), 'windows-1252')).text).toBe(mixed);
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
    const date = { value: 46_421, format: 'dd.mm.yyyy' } as const;
    const rows = toRows([
      ['Kurs 7a; Frühjahr', date],
      [],
      ['Nr', 'Name,\nVorname', 'Login', 'Note'],
      [1, 'Weiß, Jörg "Jo"', 'jo@pve', 1.5],
      [null, date],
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
    ['the selected list behind a cover sheet', { Notes: toRows([['Students'], ['Read me']]), '7a': list }, 1],
    [
      'the list with a heading if the selected sheet is empty',
      { New: '', Notes: toRows([['Read me']]), '7a': list },
      0,
    ],
  ])('gives %s, and names its sheet', async (_sheet, sheets, selected) => {
    const { text, warnings } = await read(buildWorkbook(sheets, { selected }));
    expect(previewRoster(text).students).toEqual([mia]);
    expect(warnings).toEqual([expect.stringContaining('"7a"')]);
  });

  it.each(['Bo Ek', 'Student'])(
    'asks if only another sheet than the selected one with %s has a heading for names',
    async (top) => {
      const current = toRows([[top], ['Al Roy']]);
      await expect(read(buildWorkbook({ Old: list, New: current }, { selected: 1 }))).rejects.toMatchObject({
        code: 'SHEET_UNCLEAR',
        message: expect.stringMatching(/To use "New", hide the other sheets. To use "Old", select it/),
      });
      const hidden = buildWorkbook({ Old: { rows: list, state: 'hidden' }, New: current }, { selected: 1 });
      expect((await read(hidden)).text).toContain('Al Roy');
    },
  );

  it('gives only the rows that a filter shows, and counts the others', async () => {
    const others = Array.from({ length: 6000 }, (_, index) => [`Pupil ${index}`, '7b']);
    const rows = [['Name', 'Class'], ['Mia Roth', '7a'], ...others, ['Bo Ek', '7a'], ['Total', '2']];
    const hidden = others.map((_, index) => index + 3);
    const { text, warnings } = await read(buildWorkbook({ All: toRows(rows, hidden) }));
    expect(warnings).toEqual(['6000 hidden rows were skipped.']);
    expect(previewRoster(text)).toMatchObject({
      students: [{ assignedTo: 'Mia Roth' }, { assignedTo: 'Bo Ek' }],
      warnings: [expect.stringMatching(/^Line 6004 /)],
      issues: [],
    });
  });

  it('leaves out hidden columns, and counts them', async () => {
    const rows = toRows([
      ['Name', 'Login', 'Login'],
      ['Mia Roth', 'old@pve', 'mia@pve'],
    ]);
    const { text, warnings } = await read(
      buildWorkbook({ Kurs: { rows, columns: '<col min="2" max="2" hidden="1"/>' } }),
    );
    expect(previewRoster(text).students).toEqual([mia]);
    expect(warnings).toEqual(['1 hidden column was skipped.']);
  });

  it.each([
    ['hidden', 1],
    ['veryHidden', 1],
    ['hidden', 0],
  ] as const)('never gives a sheet that is %s, with sheet %i selected', async (state, selected) => {
    const workbook = buildWorkbook({ Old: { rows: list, state }, New: toRows([['Bo Ek']]) }, { selected });
    expect(await read(workbook)).toEqual({ text: 'Bo Ek\n', warnings: [] });
  });

  it('gives the selected sheet behind a hidden one', async () => {
    const sheets = { Old: { rows: '', state: 'hidden' }, A: list, B: toRows([['Name'], ['Bo']]) } as const;
    expect((await preview(buildWorkbook(sheets, { selected: 1 }))).students).toEqual([mia]);
  });

  it.each([
    ['000000', '000731@pve'],
    ['\\s0000', 's0731@pve'],
    ['0&quot;@pve&quot;', '731@pve'],
    ['General', '731@pve'],
  ] as const)('shows a login with the number format %s', async (format, proxmoxUser) => {
    const rows = toRows([
      ['Name', 'Login'],
      ['Mia Roth', { value: 731, format }],
    ]);
    const { text } = await read(buildWorkbook({ Kurs: rows }));
    expect(previewRoster(text, { realm: 'pve' }).students).toEqual([{ ...mia, proxmoxUser }]);
  });

  it('has no student for an error, and takes the result of a formula', async () => {
    const cells = [
      '<c t="e"><v>#N/A</v></c>',
      '<c t="e"><f>X1</f><v>#REF!</v></c>',
      '<c t="str"><f>X2</f><v>Bo</v></c>',
    ];
    const rows = toRows([['Name']]) + cells.map((cell) => `<row>${cell}</row>`).join('');
    expect((await read(buildWorkbook({ Kurs: rows }))).text).toBe('Name\n\n\nBo\n');
  });

  it.each([
    ['merged over two columns', ['Name', null, 'Team'], ['Mia', 'Roth', 'Red'], /"Name" spans/],
    [
      'above two lists',
      ['Name', null, 'Name'],
      ['Mia Roth', null, 'Bo Ek'],
      /"Name" is repeated.*separate lists/,
    ],
  ])('asks for the columns if the heading is %s', async (...[, headings, cells, cause]) => {
    const sheet = { rows: toRows([headings, cells]), merges: '<mergeCell ref="A1:B1"/>' };
    expect(await preview(buildWorkbook({ Kurs: sheet }))).toMatchObject({
      students: [],
      issues: [expect.stringMatching(cause)],
    });
  });

  it('is refused for a long cell only if that is used', async () => {
    const rows = Array.from({ length: 30 }, (_, index) => [`Desk ${index}`, 'essay '.repeat(5000)]);
    const { text } = await read(buildWorkbook({ Kurs: toRows([['Name', 'Answer'], ...rows]) }));
    expect(previewRoster(text)).toMatchObject({ students: { length: 30 }, issues: [] });
    expect(previewRoster(text, { nameColumns: ['2'] }).issues[0]).toMatch(/^Line 2: .* 500 characters/);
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
    ['an impossible row', () => buildWorkbook({ Kurs: '<row r="1e9"/>' }), 'FILE_TOO_LARGE'],
    [
      'cells that share a long text',
      () =>
        buildWorkbook(
          { Kurs: '<row><c t="s"><v>0</v></c></row>'.repeat(5000) },
          { texts: ['word '.repeat(6500)] },
        ),
      'FILE_TOO_LARGE',
    ],
    [
      'sheets that share a large part',
      () => buildWorkbook({ A: ' '.repeat(8_000_000), B: '', C: '' }, { sharesPart: true }),
      'FILE_TOO_LARGE',
    ],
    ['a million elements', () => buildWorkbook({ Kurs: '<a/>'.repeat(1_000_000) }), 'FILE_TOO_LARGE'],
    [
      'thousands of formats for all columns',
      () => buildWorkbook({ Kurs: { rows: '', columns: '<col min="1" max="16384"/>'.repeat(6000) } }),
      'FILE_TOO_LARGE',
    ],
    [
      'hundreds of sheets',
      () => buildWorkbook(Object.fromEntries(Array.from({ length: 201 }, (_, index) => [`S${index}`, '']))),
      'FILE_TOO_LARGE',
    ],
    ['an empty file', () => Buffer.from('\uFEFF\r\n'), 'FILE_EMPTY'],
    ['only hidden rows', () => buildWorkbook({ Kurs: toRows([['Bo']], [1]) }), 'FILE_EMPTY', /hidden/],
    ['UTF-16 without a byte order mark', () => utf16('Name\nMia Roth'), 'UNSUPPORTED_FORMAT'],
    ['a false byte order mark', () => Buffer.from('efbbbf5a6fe90a', 'hex'), 'UNSUPPORTED_FORMAT'],
    [
      'a truncated workbook',
      () => workbook.subarray(0, workbook.indexOf('xl/worksheets/') + 60),
      'FILE_DAMAGED',
    ],
    ['a missing text', () => buildWorkbook({ Kurs: '<row><c t="s"><v>7</v></c></row>' }), 'FILE_DAMAGED'],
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
