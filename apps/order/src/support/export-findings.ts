import { hash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Database } from '@floodgate/platform';
import { ExportStore } from '../records/proof/export.store.js';
import { SaleExporter, type Certificate } from '../records/proof/sale-exporter.js';
import { SealStore } from '../records/proof/seal.store.js';
import { Standby } from '../records/standby/standby.js';
import { DrawRecordStore } from '../queue/draw/draw-record.store.js';
import type { Row } from './sale-export-harness.js';

const verifier = path.resolve(import.meta.dirname, '../../../../tools/verify.mjs');

type FileName = 'orders' | 'line' | 'queue' | 'rounds' | 'grants' | 'wishes' | 'waitlist' | 'entries' | 'exclusions';

/** An export with the parsed lines of its files, which a test can change. Files without lines are missing. */
export type ParsedExport = Record<FileName, Row[]> & { certificate: Certificate };

/** Exports a sale from Postgres alone. */
export async function exportOf(database: Database, saleId: string): Promise<ParsedExport> {
  const stores = [new SealStore(database), new ExportStore(database), new DrawRecordStore()] as const;
  const exporter = new SaleExporter(database, ...stores, new Standby(database, null));
  const files: Record<string, Row[]> = {};
  const certificate = await database.transaction((tx) =>
    exporter.certify(tx, saleId, async (file, text) => {
      const lines = text.split('\n').slice(0, -1);
      (files[path.parse(file).name] ??= []).push(...lines.map((line) => JSON.parse(line) as Row));
    }),
  );
  return { ...files, certificate } as ParsedExport;
}

type Verdict = Record<'findings' | 'notes', string[]>;

/** The verifier's findings, one per line. */
export const findingsOf = async (made: ParsedExport, earlier?: Certificate): Promise<string> =>
  (await verdictOf(made, earlier)).findings.join('\n');

/** Runs the verifier. Like a forger, this first updates the digests of the files in the certificate. */
export async function verdictOf({ certificate, ...files }: ParsedExport, earlier?: Certificate): Promise<Verdict> {
  const { verify } = (await import(verifier)) as {
    verify: (dir: string, earlier?: string) => Promise<Verdict>;
  };
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-export-'));
  const write = (name: string, text: string): string => {
    writeFileSync(path.join(dir, name), text);
    return path.join(dir, name);
  };
  try {
    const digests: Certificate['files'] = {};
    for (const [name, rows] of Object.entries(files)) {
      const text = rows.map((row) => `${JSON.stringify(row)}\n`).join('');
      write(`${name}.ndjson`, text);
      digests[`${name}.ndjson`] = { lines: rows.length, bytes: Buffer.byteLength(text), sha256: hash('sha256', text) };
    }
    write('certificate.json', JSON.stringify({ ...certificate, files: digests }));
    return await verify(dir, earlier && write('earlier.json', JSON.stringify(earlier)));
  } finally {
    rmSync(dir, { recursive: true });
  }
}
