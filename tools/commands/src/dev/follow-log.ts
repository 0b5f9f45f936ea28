import { createReadStream, statSync } from 'node:fs';
import { createInterface } from 'node:readline';

const pollMs = 250;

/** Calls `onLine` for each line that is added to the file from now on, until `stop`. */
export function followLog(file: string, onLine: (line: string) => void, stop: AbortSignal): void {
  const sizeOf = (): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  let start = sizeOf();
  const timer = setInterval(() => {
    const size = sizeOf();
    if (size > start)
      createInterface({ input: createReadStream(file, { start, end: size - 1 }) })
        .on('line', onLine)
        .on('error', () => undefined); // A new start of the platform has removed the file.
    start = size;
  }, pollMs);
  stop.addEventListener('abort', () => clearInterval(timer), { once: true });
}
