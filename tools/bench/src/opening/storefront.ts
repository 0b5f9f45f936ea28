import { execFile } from 'node:child_process';
import { createHmac, webcrypto } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { compileFunction } from 'node:vm';

import type { createClient, openSale, SaleView } from '@floodgate/client';
import { repositoryRoot } from '@floodgate/local-platform/config.js';

/** What has just happened on a page. */
export type Moment = 'loaded' | 'waiting' | 'reserved' | 'address typed' | 'returned';

/** What a version's page does beside its client's session. A drill compares it with Chromium. */
interface Table {
  /** Whether the server keeps the request. In earlier versions, the page keeps it until the buyer's turn. */
  readonly entersQueue?: boolean;
  /** Whether a page that waits for its turn sends the reservation when the line is over. */
  readonly reservesWhenOver?: boolean;
  /** Paths of files, and calls such as `GET /v1/orders/{order}`. */
  readonly requests: Record<Moment, readonly string[]>;
}

interface Code {
  readonly createClient: typeof createClient;
  readonly openSale: typeof openSale;
  /** What the buyer waits for; null at the buyer's turn. Only used without `entersQueue`. */
  readonly laterIn: (view: SaleView) => 'opening' | 'turn' | null;
}

/** The storefront of one version, without its appearance. */
export type Storefront = Table & Code;

/** In these tables, a script has no hash: `waiting-line-card.js`. */
const tables = {
  own: 'tools/bench/src/opening/requests.json',
  /** For the last release that has no table. */
  released: 'tools/bench/src/opening/requests-986c9e1.json',
};

/** @param checkout a built version @throws if its table names a script that its build lacks */
export async function loadStorefront(checkout: string): Promise<Storefront> {
  const own = path.join(checkout, tables.own);
  const file = existsSync(own) ? own : path.join(repositoryRoot(), tables.released);
  const table = JSON.parse(readFileSync(file, 'utf8')) as Table;
  const { requests } = table;
  const assets = path.join(checkout, 'dist', 'storefront', 'assets');
  const sizeOf = (name: string): number => statSync(path.join(assets, name)).size;
  const unused = readdirSync(assets).toSorted((a, b) => sizeOf(b) - sizeOf(a));
  // Some scripts have the same name. The table then means the larger one first.
  const withHash = (entry: string): string => {
    if (entry.includes('/')) return entry;
    const at = unused.findIndex((name) => withoutHash(name) === entry);
    if (at === -1) throw new Error(`${file} names the script ${entry}, which is not in ${assets}`);
    return `/assets/${unused.splice(at, 1)[0]}`;
  };
  for (const moment of Object.keys(requests) as Moment[]) requests[moment] = requests[moment].map(withHash);
  return { ...table, ...(await loadCode(checkout)) };
}

/** The name of a script, as a table has it. */
export const withoutHash = (name: string): string => name.replace(/-[\w-]{8}(\.\w+)$/, '$1');

async function loadCode(checkout: string): Promise<Code> {
  const root = repositoryRoot();
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-storefront-'));
  const file = path.join(folder, 'storefront.cjs');
  try {
    const rolldown = path.join(root, 'node_modules', 'rolldown', 'bin', 'cli.mjs');
    const args = [rolldown, '-c', path.join(root, 'tools/bench/programs/storefront.config.mjs')];
    await promisify(execFile)(process.execPath, args, { cwd: folder, env: { CHECKOUT: checkout, BUNDLE_FILE: file } });
    const exports = {} as Code;
    compileFunction(readFileSync(file, 'utf8'), ['exports', 'crypto'], { filename: file })(exports, quickCrypto);
    return exports;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Pages compute their numbers with web cryptography, which in Node costs more than the gateway's response. */
const quickCrypto = {
  getRandomValues: (bytes: Uint8Array<ArrayBuffer>): Uint8Array => webcrypto.getRandomValues(bytes),
  subtle: {
    importKey: (_format: string, key: Uint8Array): Uint8Array => key,
    sign: (_algorithm: string, key: Uint8Array, text: Uint8Array): Uint8Array =>
      createHmac('sha256', key).update(text).digest(),
  },
};
