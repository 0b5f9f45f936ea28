import type { Cell, FileFormat } from './file-format.js';
import { zipAround } from './zip.js';

/**
 * The styles of cells, by their index in the workbook. Cells with text have the format `@`, so that a program keeps
 * `01067` when it is edited.
 */
const formats = ['General', '@', 'yyyy-mm-dd hh:mm:ss', '0', '0.0', '0.00', '0.000', '0.0000'] as const;
const textStyle = 1;
const timeStyle = 2;
const integerStyle = 3;
const boldStyle = formats.length;

const dayMs = 86_400_000;
/** Spreadsheets count days. This is the number of 1 January 1970. */
const firstDay = 25_569;

const head = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';
const main = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const relations = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const packages = 'http://schemas.openxmlformats.org/package/2006';
const documentType = 'application/vnd.openxmlformats-officedocument.spreadsheetml';

/**
 * A workbook with one sheet, as ISO/IEC 29500 describes it. Libraries keep the whole workbook in memory while they write it; here each row
 * is written by itself.
 */
export const xlsxFormat: FileFormat = {
  type: `${documentType}.sheet`,
  // A sheet has 2^20 rows. The first one is the header.
  rowsMax: 2 ** 20 - 1,
  // Larger files need another form of archive, which fewer programs read.
  textMax: 2 ** 32 - 2 ** 20,
  start: (names) =>
    `${head}<worksheet xmlns="${main}"><sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><sheetFormatPr defaultRowHeight="15"/><cols><col min="1" max="${names.length}" width="20" customWidth="1"/></cols><sheetData><row>${names.map((name) => textCell(name, boldStyle)).join('')}</row>`,
  row: (cells) => `<row>${cells.map(cellOf).join('')}</row>`,
  end: '</sheetData></worksheet>',
  container: (text) => zipAround(parts, { name: 'xl/worksheets/sheet1.xml', ...text }),
};

function cellOf(cell: Cell): string {
  if (cell === null || cell === '') return '<c/>';
  if (typeof cell === 'string') return textCell(cell, textStyle);
  if (cell instanceof Date) return `<c s="${timeStyle}"><v>${cell.getTime() / dayMs + firstDay}</v></c>`;
  return `<c s="${integerStyle + cell.decimals}"><v>${cell.digits}</v></c>`;
}

const textCell = (text: string, style: number): string =>
  `<c s="${style}" t="inlineStr"><is><t xml:space="preserve">${escaped(text)}</t></is></c>`;

const marks: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };
/** Characters that XML cannot contain are written as `_x0007_`. Text that looks like that gets its first character in this form. */
// oxlint-disable-next-line no-control-regex
const unwritable = /[&<>]|[\u0000-\u0008\u000B-\u001F\uFFFE\uFFFF]|_(?=x[\dA-Fa-f]{4}_)/g;
const escaped = (text: string): string =>
  text.replaceAll(
    unwritable,
    (one) => marks[one] ?? `_x${one.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`,
  );

const cellFormats = [...formats.keys(), 0].map(
  (format, at) =>
    `<xf numFmtId="${format === 0 ? 0 : 164 + format}" fontId="${at === boldStyle ? 1 : 0}" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1"/>`,
);

/** The files of the workbook besides its sheet. */
const parts: Readonly<Record<string, string>> = {
  '[Content_Types].xml': `${head}<Types xmlns="${packages}/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Override PartName="/xl/workbook.xml" ContentType="${documentType}.sheet.main+xml"/><Override PartName="/xl/worksheets/sheet1.xml" ContentType="${documentType}.worksheet+xml"/><Override PartName="/xl/styles.xml" ContentType="${documentType}.styles+xml"/></Types>`,
  '_rels/.rels': `${head}<Relationships xmlns="${packages}/relationships"><Relationship Id="r1" Type="${relations}/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
  'xl/workbook.xml': `${head}<workbook xmlns="${main}" xmlns:r="${relations}"><sheets><sheet name="Orders" sheetId="1" r:id="r1"/></sheets></workbook>`,
  'xl/_rels/workbook.xml.rels': `${head}<Relationships xmlns="${packages}/relationships"><Relationship Id="r1" Type="${relations}/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="r2" Type="${relations}/styles" Target="styles.xml"/></Relationships>`,
  'xl/styles.xml': `${head}<styleSheet xmlns="${main}"><numFmts count="${formats.length - 1}">${formats.map((code, at) => (at === 0 ? '' : `<numFmt numFmtId="${164 + at}" formatCode="${code}"/>`)).join('')}</numFmts><fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts><fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills><borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs><cellXfs count="${cellFormats.length}">${cellFormats.join('')}</cellXfs></styleSheet>`,
};
