import { strToU8, zipSync } from 'fflate';

/** The number formats of a workbook, by the index of their style. */
const formats = ['General', 'dd.mm.yyyy', '000000', '\\s0000', '0&quot;@pve&quot;'] as const;

/** A date is given as Excel's serial number. */
type Cell = string | number | { readonly value: number; readonly format: (typeof formats)[number] } | null;

/** Returns the XML of a sheet's rows. `hidden` lists row numbers, which start at 1. */
export function toRows(rows: readonly (readonly Cell[])[], hidden: readonly number[] = []): string {
  const toCell = (cell: Cell, address: string) => {
    if (cell === null) return `<c r="${address}"/>`;
    if (typeof cell === 'string') return `<c r="${address}" t="inlineStr"><is><t>${cell}</t></is></c>`;
    if (typeof cell === 'number') return `<c r="${address}"><v>${cell}</v></c>`;
    return `<c r="${address}" s="${formats.indexOf(cell.format)}"><v>${cell.value}</v></c>`;
  };
  const hiddenRows = new Set(hidden);
  const toRow = (cells: readonly Cell[], row: number) =>
    `<row r="${row}" hidden="${Number(hiddenRows.has(row))}">${cells.map((cell, column) => toCell(cell, `${'ABCDEFGH'[column]}${row}`)).join('')}</row>`;
  return rows.map((cells, index) => toRow(cells, index + 1)).join('');
}

/** The XML of a sheet's rows, and optionally of its `<col>` and `<mergeCell>` elements. */
type Sheet =
  | string
  | {
      readonly rows: string;
      readonly columns?: string;
      readonly merges?: string;
      readonly state?: 'hidden' | 'veryHidden';
    };

interface WorkbookOptions {
  /** The index of the selected sheet. */
  readonly selected?: number;
  /** The shared strings, to which a cell with `t="s"` refers. */
  readonly texts?: readonly string[];
  /** Whether every sheet refers to the part of the first one. */
  readonly sharesPart?: boolean;
}

/** Builds an .xlsx file from its sheets, by name. */
export function buildWorkbook(
  sheetsByName: Readonly<Record<string, Sheet>>,
  { selected = 0, texts = [], sharesPart = false }: WorkbookOptions = {},
): Buffer<ArrayBuffer> {
  const schemas = 'http://schemas.openxmlformats.org';
  const relations = `${schemas}/officeDocument/2006/relationships`;
  const main = `xmlns="${schemas}/spreadsheetml/2006/main" xmlns:r="${relations}"`;
  const sheets = Object.entries(sheetsByName).map(([name, sheet], index) => ({
    name,
    id: index + 1,
    ...(typeof sheet === 'string' ? { rows: sheet } : sheet),
  }));
  const tabs = sheets.map(
    ({ name, id, state = 'visible' }) =>
      `<sheet name="${name}" sheetId="${id}" state="${state}" r:id="rId${id}"/>`,
  );
  const toRelation = (id: string, type: string, target: string) =>
    `<Relationship Id="${id}" Type="${relations}/${type}" Target="${target}.xml"/>`;
  const targets = [
    ...sheets.map(({ id }) => toRelation(`rId${id}`, 'worksheet', `worksheets/sheet${sharesPart ? 1 : id}`)),
    ...['styles', 'sharedStrings'].map((type) => toRelation(type, type, type)),
  ];
  const numberFormats = formats.map(
    (code, index) => `<numFmt numFmtId="${164 + index}" formatCode="${code}"/>`,
  );
  const styles = formats.map((_code, index) => `<xf numFmtId="${164 + index}"/>`);
  const parts: Record<string, string> = {
    'xl/workbook.xml': `<workbook ${main}><bookViews><workbookView activeTab="${selected}"/></bookViews><sheets>${tabs.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships xmlns="${schemas}/package/2006/relationships">${targets.join('')}</Relationships>`,
    'xl/styles.xml': `<styleSheet ${main}><numFmts>${numberFormats.join('')}</numFmts><cellXfs>${styles.join('')}</cellXfs></styleSheet>`,
    'xl/sharedStrings.xml': `<sst ${main}>${texts.map((text) => `<si><t>${text}</t></si>`).join('')}</sst>`,
  };
  for (const { id, rows, columns = '', merges = '' } of sheets)
    parts[`xl/worksheets/sheet${id}.xml`] =
      `<worksheet ${main}><cols>${columns}</cols><sheetData>${rows}</sheetData><mergeCells>${merges}</mergeCells></worksheet>`;
  const files = Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)] as const);
  return Buffer.from(zipSync(Object.fromEntries(files), { level: 1 }));
}

/** Encodes a text in a code page that has one byte for each character. */
export function encode(text: string, encoding: string): Buffer<ArrayBuffer> {
  const characters = new TextDecoder(encoding).decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  return Buffer.from(Array.from(text, (character) => characters.indexOf(character)));
}
