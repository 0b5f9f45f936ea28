import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { z } from 'zod';

import { exportSale } from '@floodgate/cli/audit/export-sale.js';
import { repositoryRoot } from '@floodgate/local-platform/config.js';
import type { Caller } from '../caller.js';
import type { SeenProof } from '../verdict/evidence.js';

const exportedOrder = z.object({ account: z.string(), createdAt: z.string() });

/** Exports a sale, and runs the auditors' verifier on the export. */
export async function readProof(id: string, auditor: Caller): Promise<SeenProof> {
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-export-'));
  try {
    await exportSale((at) => auditor.call('exportSale', { path: { id }, query: { cursor: at ?? undefined } }), dir);
    const lines = readFileSync(path.join(dir, 'orders.ndjson'), 'utf8').split('\n').filter(Boolean);
    const orders = lines.map((line) => exportedOrder.parse(JSON.parse(line)));
    const program = path.join(repositoryRoot(), 'tools', 'verify.mjs');
    const printed = await new Promise<string>((resolve) => {
      execFile(process.execPath, [program, dir], { env: {} }, (_error, out, errors) => resolve(out + errors));
    });
    return { orders, verifier: printed.trim().split('\n') };
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}
