import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { expectStatus, type Api } from '../support/api.js';

/** The export of a sale: the text of each file, by its name. */
export type SaleExport = Record<string, string>;

export async function exportOf(api: Api, saleId: string): Promise<SaleExport> {
  const files: SaleExport = {};
  for (let query = ''; ;) {
    const page = expectStatus(200, await api.admin('auditor', 'GET', `/sales/${saleId}/export${query}`));
    files[page.file] = (files[page.file] ?? '') + page.text;
    if (page.nextCursor === null) return { ...files, 'certificate.json': JSON.stringify(page.certificate) };
    query = `?cursor=${encodeURIComponent(page.nextCursor)}`;
  }
}

interface Output {
  exit: number | null;
  lines: string[];
}

/** The findings and the last line of {@link outputOn}. */
export function verdictOn(files: SaleExport, earlier?: SaleExport): Output {
  const { exit, lines } = outputOn(files, earlier);
  return { exit, lines: lines.filter((line, at) => line.startsWith('- ') || at === lines.length - 1) };
}

/** Runs today's verifier. With `earlier`, the export must continue that one. */
export function outputOn(files: SaleExport, earlier?: SaleExport): Output {
  const parent = mkdtempSync(path.join(tmpdir(), 'floodgate-export-'));
  const write = (name: string, texts: SaleExport): string => {
    mkdirSync(path.join(parent, name));
    for (const [file, text] of Object.entries(texts)) writeFileSync(path.join(parent, name, file), text);
    return path.join(parent, name);
  };
  try {
    const args = [path.join(repositoryRoot(), 'tools/verify.mjs'), write('export', files)];
    if (earlier) args.push('--earlier', path.join(write('earlier', earlier), 'certificate.json'));
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    return { exit: status, lines: `${stdout}${stderr}`.trim().split('\n') };
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
}
