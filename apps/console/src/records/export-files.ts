import type { Output } from '../frame/api.js';

/** A browser keeps the files in memory. The command `floodgate sale export` has no limit. */
export const exportBytesMax = 200e6;

/** The certificate also names each file with its digest. */
export type ExportPage = Output<'exportSale'> & { certificate: { files?: Record<string, { sha256: string }> } };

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
  progress: (bytes: number) => void,
): Promise<ExportResult<ErrorMessage>> {
  const parts = new Map<string, string[]>();
  let bytes = 0;
  for (let cursor: string | null = null; ;) {
    const response = await request(cursor);
    if (!response.ok) return { error: response };
    const { certificate, file, text, nextCursor } = response.value;
    parts.set(file, [...(parts.get(file) ?? []), text]);
    progress((bytes += text.length));
    if (bytes > exportBytesMax) return { isTooLarge: true };
    cursor = nextCursor;
    if (cursor === null) return complete(parts, certificate);
  }
}

async function complete(
  parts: ReadonlyMap<string, string[]>,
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

async function digestOf(content: Blob): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await content.arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
