import { createHash } from 'node:crypto';
import { once } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';

export interface ApiPage {
  readonly html: string;
  /** Scalar's script, compressed by gzip: 1.4 MB instead of 5. */
  readonly script: Uint8Array;
  /** Content security policy: the browser may load only from this gateway. */
  readonly policy: string;
}

/**
 * Renders the page of Scalar's package. Runs in a worker, because it takes 0.4 s of CPU, and because the package's
 * memory is free again afterwards.
 */
export async function renderApiPage(): Promise<ApiPage> {
  const worker = new Worker(new URL(`./api-page-worker.${path.extname(import.meta.url).slice(1)}`, import.meta.url));
  const [{ html, script }] = (await once(worker, 'message')) as [Omit<ApiPage, 'policy'>];
  const inline = /<script type="text\/javascript">(.*?)<\/script>/s.exec(html)?.[1] ?? '';
  const hash = createHash('sha256').update(inline).digest('base64');
  const policy = [
    "default-src 'none'",
    `script-src 'self' 'sha256-${hash}'`,
    "style-src 'unsafe-inline'",
    'img-src data:',
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
  return { html, script, policy };
}
