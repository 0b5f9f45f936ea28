import type { ReadRequest } from './read-file-worker.js';
import { fileBytesMax, type FileError, type ReadOptions, type Workbook } from './sheet.js';

/** A damaged file can keep the reader busy for ever. The largest good ones take a few seconds. */
const patienceMs = 60_000;

/** Reads a file in a worker, so that the page stays quick. The worker's memory is free afterwards. */
export async function openFile(file: File, options: ReadOptions = {}): Promise<Workbook | FileError> {
  if (file.size > fileBytesMax) return 'too-large';
  const worker = new Worker(new URL('./read-file-worker.ts', import.meta.url), { type: 'module' });
  try {
    return await new Promise((resolve) => {
      const timer = setTimeout(() => resolve('unreadable'), patienceMs);
      const settle = (response: Workbook | FileError): void => {
        clearTimeout(timer);
        resolve(response);
      };
      worker.addEventListener('message', ({ data }: MessageEvent<Workbook | FileError>) => settle(data));
      worker.addEventListener('error', () => settle('unreadable'));
      worker.postMessage({ file, options } satisfies ReadRequest);
    });
  } finally {
    worker.terminate();
  }
}
