import { encode } from 'uqr';
import { markup, type Markup } from './markup.js';

/** The white border that scanners need. */
const quietCells = 4;
const cellPixels = 5;

/**
 * An order's id as a QR code. Its squares are cells of a table, because many mail programs hide pictures. Neighbours of the same colour
 * share a cell, so that the mail stays small.
 */
export function pickupCode(orderId: string): Markup {
  const { size, data } = encode(orderId, { border: quietCells });
  const rows = data.map((row) => {
    const runs: { isOn: boolean; cells: number }[] = [];
    for (const isOn of row) {
      if (runs.at(-1)?.isOn === isOn) runs.at(-1)!.cells++;
      else runs.push({ isOn, cells: 1 });
    }
    const cells = runs.map(
      ({ isOn, cells: span }) => markup`<td colspan="${span}" bgcolor="${isOn ? '#000000' : '#ffffff'}"></td>`,
    );
    return markup`<tr height="${cellPixels}">${cells}</tr>`;
  });
  const columns = Array.from({ length: size }, () => markup`<col width="${cellPixels}">`);
  return markup`<table role="presentation" cellpadding="0" cellspacing="0" border="0" width="${size * cellPixels}" style="table-layout:fixed;border-collapse:collapse;background:#ffffff;font-size:0;line-height:0">${columns}${rows}</table>`;
}
