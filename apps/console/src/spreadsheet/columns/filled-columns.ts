import { shownText, type Sheet } from '../sheet.js';
import type { FilledColumn } from './column.js';

const samplesMax = 50;

export function filledColumns({ rows }: Sheet, headerAt: number): FilledColumn[] {
  const heads = rows[headerAt]?.cells ?? [];
  const width = rows.reduce((most, { cells }, at) => (at < headerAt ? most : Math.max(most, cells.length)), 0);
  return Array.from({ length: width }, (_, at) => {
    const samples: string[] = [];
    let filled = 0;
    for (let row = headerAt + 1; row < rows.length; row++) {
      const cell = rows[row]!.cells[at] ?? '';
      if (cell === '') continue;
      filled++;
      const text = samples.length < samplesMax ? shownText(cell).trim() : '';
      if (text !== '') samples.push(text);
    }
    return { at, head: String(heads[at] ?? '').trim(), samples, filled };
  }).filter(({ samples }) => samples.length > 0);
}
