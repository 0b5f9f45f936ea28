import { Zip, ZipDeflate } from 'fflate';
import type { Output } from '../frame/api.js';

/** Enough for two million entries. A browser needs a whole file in memory to hash it; `floodgate sale export` has no limit. */
export const exportBytesMax = 1e9;
const pieceBytes = 1e6;

/** The lines that the platform has prepared, and then the bytes that have arrived. */
export type ExportProgress = { lines: number } | { bytes: number; total: number };

/** The certificate also names each file with its digest. */
export type ExportPage = Output<'exportSale'> & {
  certificate: { files?: Record<string, { sha256: string; bytes: number }> };
};

interface ExportFile {
  name: string;
  content: Blob;
}

export type ExportResult<ErrorMessage> =
  | { files: ExportFile[] }
  /** The gateway refused a page. */
  | { error: ErrorMessage }
  /** A file that is not as the certificate says. */
  | { damaged: string }
  | { isTooLarge: true };

type FetchPage<ErrorMessage> = (cursor: string | null) => Promise<{ ok: true; value: ExportPage } | ErrorMessage>;

/** Reads all files of an export, compares them with the certificate, and adds the certificate. */
export async function readExport<ErrorMessage extends { ok: false }>(
  request: FetchPage<ErrorMessage>,
  progress: (progress: ExportProgress) => void,
): Promise<ExportResult<ErrorMessage>> {
  // Unlike strings, blobs can move to disk.
  const parts = new Map<string, Blob[]>();
  let bytes = 0;
  for (let cursor: string | null = null; ;) {
    const response = await request(cursor);
    if (!response.ok) return { error: response };
    const { certificate, file, text, nextCursor, preparing } = response.value;
    const total = Object.values(certificate.files ?? {}).reduce((sum, one) => sum + one.bytes, 0);
    if (total > exportBytesMax) return { isTooLarge: true };
    const part = new Blob([text]);
    parts.set(file, [...(parts.get(file) ?? []), part]);
    bytes += part.size;
    progress(preparing ?? { bytes, total });
    cursor = nextCursor;
    if (cursor === null) return complete(parts, certificate);
  }
}

async function complete(
  parts: ReadonlyMap<string, Blob[]>,
  certificate: ExportPage['certificate'],
): Promise<{ files: ExportFile[] } | { damaged: string }> {
  const files = [...parts].map(([name, texts]) => ({ name, content: new Blob(texts) }));
  for (const [name, { sha256 }] of Object.entries(certificate.files ?? {})) {
    const file = files.find((one) => one.name === name);
    if (!file || (await digestOf(file.content)) !== sha256) return { damaged: name };
  }
  return {
    files: [...files, { name: 'certificate.json', content: new Blob([`${JSON.stringify(certificate, null, 2)}\n`]) }],
  };
}

/** Packs the files under the names that the verifier expects. It works piece by piece, so that the page stays responsive. */
export async function zipOf(files: readonly ExportFile[]): Promise<Blob> {
  const parts: Blob[] = [];
  const zip = new Zip((error, bytes) => {
    if (error) throw error;
    parts.push(new Blob([bytes]));
  });
  for (const { name, content } of files) {
    const entry = new ZipDeflate(name, { level: 1 });
    zip.add(entry);
    for (let at = 0; at < content.size; at += pieceBytes)
      entry.push(new Uint8Array(await content.slice(at, at + pieceBytes).arrayBuffer()));
    entry.push(new Uint8Array(), true);
  }
  zip.end();
  return new Blob(parts, { type: 'application/zip' });
}

async function digestOf(content: Blob): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await content.arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
