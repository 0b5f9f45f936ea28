import { execFile } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { deserialize } from 'node:v8';
import {
  keptPicturePixelsMax,
  longPictureRatio,
  megabyte,
  pictureBytesMax,
  picturePixelsMax,
  pictureWidths,
} from '@floodgate/contracts';

const usualTask = {
  /** False for a picture that is public already: what a browser can show of it is kept. */
  isStrict: true,
  pixelsMax: picturePixelsMax,
  /** The whole process. A photo of 12 megapixels needs a third of it. The manifests give promotion room for it. */
  memoryBytesMax: 400 * megabyte,
  /** CPU time, so that a busy machine accepts the same pictures. A photo needs about one second. */
  cpuMsMax: 20_000,
  /** The time after which the decoder is killed, also if it has used no CPU. */
  timeoutMs: 40_000,
  keptPixelsMax: keptPicturePixelsMax,
  fileBytesMax: pictureBytesMax,
  longRatio: longPictureRatio,
  widths: pictureWidths as readonly number[],
};
export type DecoderTask = typeof usualTask;

/** The files of a picture, by the names of their sizes. Widths that would be equal to a narrower one are left out. */
export type Sizes = Record<string, Buffer>;

export type Decoded =
  | { result: 'decoded'; full: Buffer; sizes: Sizes }
  | { result: 'too-many-pixels'; width: number; height: number; frames: number }
  | { result: 'too-long'; width: number; height: number }
  | { result: 'damaged' | 'too-complex' | 'timed-out' };

const worker = fileURLToPath(new URL(`./decoder-worker${path.extname(import.meta.url)}`, import.meta.url));
/** Signals that mean a crash of a decoding library. */
const crashes = ['SIGSEGV', 'SIGBUS', 'SIGABRT', 'SIGFPE'];

/**
 * Decodes a picture in a process of its own, without the service's environment. So a file that crashes a decoding library, or that
 * needs too much memory or time, ends only that process.
 * @throws if the process cannot run, for example without sharp's binary for this machine
 */
export function decodePicture(file: Buffer, changes: Partial<DecoderTask> = {}): Promise<Decoded> {
  const task = { ...usualTask, ...changes };
  // One arena keeps glibc from holding freed memory for each thread.
  const env = { MALLOC_ARENA_MAX: '1' };
  const limits = { timeout: task.timeoutMs, killSignal: 'SIGKILL', maxBuffer: 32 * megabyte } as const;
  return new Promise((resolve, reject) => {
    const args = [worker, JSON.stringify(task)];
    const child = execFile(process.execPath, args, { ...limits, env, encoding: 'buffer' }, (error, output, log) => {
      if (error?.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER') resolve({ result: 'too-complex' });
      else if (error?.killed) resolve({ result: 'timed-out' });
      else if (crashes.includes(error?.signal ?? '')) resolve({ result: 'damaged' });
      else {
        try {
          resolve(deserialize(output) as Decoded);
        } catch {
          reject(new Error(`the picture decoder ended with ${error?.signal ?? error?.code}: ${log.toString()}`));
        }
      }
    });
    // If the process ends before it has read the file, the callback above reports why.
    child.stdin?.on('error', () => undefined).end(file);
  });
}
