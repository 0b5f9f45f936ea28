import { readFileSync } from 'node:fs';
import { readFile } from '../read-file.js';
import type { ReadOptions, Workbook } from '../sheet.js';

/** Reads a made-up file of this folder, or a table that is given as text. */
export function sampleWorkbook(nameOrText: string, options?: ReadOptions): Workbook {
  const isText = nameOrText.includes('\n');
  const bytes = isText ? Buffer.from(nameOrText) : readFileSync(new URL(nameOrText, import.meta.url));
  const workbook = readFile(new Uint8Array(bytes), 'list', options);
  if (typeof workbook === 'string') throw new Error(workbook);
  return workbook;
}
