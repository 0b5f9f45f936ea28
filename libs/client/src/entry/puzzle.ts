/** ALTCHA, version 2. The solution is the counter whose derived key begins with `keyPrefix`. */
export interface Puzzle {
  parameters: {
    algorithm: string;
    nonce: string;
    salt: string;
    cost: number;
    keyLength: number;
    keyPrefix: string;
  };
}

/** @returns the `solution` of a request for an entry token */
export async function solvePuzzle(puzzle: unknown): Promise<string> {
  if (!globalThis.crypto?.subtle) throw new TypeError('crypto.subtle is missing. Use https or the solve option.');
  const { parameters } = puzzle as Puzzle;
  const solution = await inWorker(parameters).catch(() => findCounter(parameters));
  return btoa(JSON.stringify({ challenge: puzzle, solution }));
}

/**
 * The worker's code is this function's text, because browsers start no worker from another host's file, and bundlers treat
 * such files differently. So it must not use anything outside of itself.
 */
async function findCounter(parameters: Puzzle['parameters']): Promise<{ counter: number; derivedKey: string }> {
  const { algorithm, nonce, salt, cost, keyLength, keyPrefix } = parameters;
  const [password, saltBytes] = [`${nonce}00000000`, salt].map((text) =>
    Uint8Array.from(text.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)),
  ) as [Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>];
  const hash = algorithm.replace('PBKDF2/', '');
  // The browser computes several keys at once, each on a thread of its own.
  const atOnce = 8;
  for (let first = 0; ; first += atOnce) {
    const keys = await Promise.all(
      Array.from({ length: atOnce }, async (_, index) => {
        const tried = password.slice();
        new DataView(tried.buffer).setUint32(tried.length - 4, first + index);
        const key = await crypto.subtle.importKey('raw', tried, 'PBKDF2', false, ['deriveBits']);
        const bits = await crypto.subtle.deriveBits(
          { name: 'PBKDF2', hash, salt: saltBytes, iterations: cost },
          key,
          keyLength * 8,
        );
        return Array.from(new Uint8Array(bits), (byte) => byte.toString(16).padStart(2, '0')).join('');
      }),
    );
    const found = keys.findIndex((key) => key.startsWith(keyPrefix));
    if (found >= 0) return { counter: first + found, derivedKey: keys[found] ?? '' };
  }
}

/** Rejects where no worker can start: in Node, or if the page's content security policy forbids it. */
function inWorker(parameters: Puzzle['parameters']): ReturnType<typeof findCounter> {
  return new Promise((resolve, reject) => {
    if (typeof document === 'undefined') throw new Error('Node has no web workers');
    const code = `onmessage=({data})=>(${String(findCounter)})(data).then(postMessage,()=>postMessage(null))`;
    const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
    const worker = new Worker(url);
    const end = (solution: Awaited<ReturnType<typeof findCounter>> | null): void => {
      worker.terminate();
      URL.revokeObjectURL(url);
      if (solution) resolve(solution);
      else reject(new Error('the worker failed'));
    };
    worker.addEventListener('message', ({ data }) => end(data));
    worker.addEventListener('error', () => end(null));
    worker.postMessage(parameters);
  });
}
