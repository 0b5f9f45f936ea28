import { readFile } from './read-file.js';
import type { ReadOptions } from './sheet.js';

export interface ReadRequest {
  file: File;
  options: ReadOptions;
}

addEventListener('message', ({ data: { file, options } }: MessageEvent<ReadRequest>) => {
  void file.arrayBuffer().then(
    (buffer) => postMessage(readFile(new Uint8Array(buffer), file.name, options)),
    () => postMessage('unreadable'),
  );
});
