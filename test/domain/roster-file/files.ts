import { strToU8, zipSync } from 'fflate';

/** A date is given as Excel's serial number. */
type Cell = string | number | { readonly date: number } | null;

/** Returns the XML of a sheet's rows. */
export function toRows(rows: readonly (readonly Cell[])[]): string {
  const toCell = (cell: Cell, address: string) => {
    if (cell === null) return `<c r="${address}"/>`;
    if (typeof cell === 'string') return `<c r="${address}" t="inlineStr"><is><t>${cell}</t></is></c>`;
    if (typeof cell === 'number') return `<c r="${address}"><v>${cell}</v></c>`;
    return `<c r="${address}" s="1"><v>${cell.date}</v></c>`;
  };
  const toRow = (cells: readonly Cell[], row: number) =>
    `<row r="${row}">${cells.map((cell, column) => toCell(cell, `${'ABCDEFGH'[column]}${row}`)).join('')}</row>`;
  return rows.map((cells, index) => toRow(cells, index + 1)).join('');
}

/** Builds an .xlsx file from the XML of each sheet's rows, by the name of the sheet. */
export function buildWorkbook(sheets: Readonly<Record<string, string>>, selected = 0): Buffer<ArrayBuffer> {
  const schemas = 'http://schemas.openxmlformats.org';
  const relations = `${schemas}/officeDocument/2006/relationships`;
  const main = `xmlns="${schemas}/spreadsheetml/2006/main" xmlns:r="${relations}"`;
  const list = (toXml: (name: string, id: number) => string) =>
    Object.keys(sheets)
      .map((name, index) => toXml(name, index + 1))
      .join('');
  const tabs = list((name, id) => `<sheet name="${name}" sheetId="${id}" r:id="rId${id}"/>`);
  const targets = list(
    (_name, id) =>
      `<Relationship Id="rId${id}" Type="${relations}/worksheet" Target="worksheets/sheet${id}.xml"/>`,
  );
  const parts = [
    [
      'xl/workbook.xml',
      `<workbook ${main}><bookViews><workbookView activeTab="${selected}"/></bookViews><sheets>${tabs}</sheets></workbook>`,
    ],
    [
      'xl/_rels/workbook.xml.rels',
      `<Relationships xmlns="${schemas}/package/2006/relationships">${targets}</Relationships>`,
    ],
    [
      'xl/styles.xml',
      `<styleSheet ${main}><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>`,
    ],
    ...Object.values(sheets).map(
      (rows, index) =>
        [
          `xl/worksheets/sheet${index + 1}.xml`,
          `<worksheet ${main}><sheetData>${rows}</sheetData></worksheet>`,
        ] as const,
    ),
  ] as const;
  return Buffer.from(
    zipSync(Object.fromEntries(parts.map(([path, xml]) => [path, strToU8(xml)])), { level: 1 }),
  );
}

/** Encodes ASCII and the Russian letters А to я. */
export function toWindows1251(text: string): Buffer<ArrayBuffer> {
  return Buffer.from(
    text.replaceAll(/[А-я]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) - 0x350)),
    'latin1',
  );
}
