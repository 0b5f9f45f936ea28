import type { ExportFormat } from '@floodgate/contracts';
import { csvFormat } from './csv-format.js';
import type { FileFormat } from './file-format.js';
import { xlsxFormat } from './xlsx-format.js';

export const formats: Readonly<Record<ExportFormat, FileFormat>> = { csv: csvFormat, xlsx: xlsxFormat };
