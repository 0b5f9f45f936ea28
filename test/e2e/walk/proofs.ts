import { execFile } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { isOver, sum, type Session } from './records.js';
import { freeOf } from './fate.js';
import type { Scene } from './purchase.js';
import { awaited, demand } from './waiting.js';

const verifier = path.resolve(import.meta.dirname, '../../../tools/verify.mjs');

/** The audit of each session is clean, and has the free units of the records. */
export async function compareAudit({ caller, cast, records, features }: Scene): Promise<void> {
  const items: { itemId: string; available: number }[] = [];
  for (const session of records.sessions) {
    const audit = await caller.read(cast.auditor, 'auditSale', { at: [session.id] });
    awaited(audit.verdict === 'clean', 'the audit is clean', `${session.name}: ${JSON.stringify(audit)}`);
    items.push(...audit.items);
  }
  for (const product of records.products) {
    const freeIn = (session: Session): number =>
      items.find(({ itemId }) => itemId === session.itemIds.get(product))!.available;
    const [min, max] = freeOf(records, product, features.codes === 'spare');
    const offered = sum(records.sessions.filter((session) => !isOver(session)).map(freeIn));
    awaited(
      offered <= max,
      'no unit is sold twice',
      `${offered} ${product.name} are on offer, by the books at most ${max}`,
    );
    const shown = sum(records.sessions.map(freeIn));
    const detail = `${shown} ${product.name} are free, by the books ${min} to ${max}`;
    awaited(shown >= min && shown <= max, 'the stock has the units that no buyer has', detail);
  }
}

/** The verifier accepts the export of each session. */
export async function compareProof({ caller, cast, records }: Scene): Promise<void> {
  for (const { id, name } of records.sessions) {
    const output = await verifierOutput((cursor) =>
      caller.read(cast.auditor, 'exportSale', { at: [id], query: cursor ? { cursor } : {} }),
    );
    demand(/^verified$/m.test(output), 'the verifier accepts the export', `${name}: ${output || 'it prints nothing'}`);
  }
}

/** What the verifier prints for an export. It is called through a link, as on an auditor's machine. */
export async function verifierOutput(pageAt: (cursor: string) => Promise<any>): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-walk-'));
  try {
    for (let cursor: string | null = ''; cursor !== null;) {
      const page: any = await pageAt(cursor);
      appendFileSync(path.join(folder, page.file), page.text);
      writeFileSync(path.join(folder, 'certificate.json'), JSON.stringify(page.certificate));
      cursor = page.nextCursor;
    }
    const link = path.join(folder, 'verify.mjs');
    symlinkSync(verifier, link);
    const { stdout } = await promisify(execFile)(process.execPath, [link, folder], { env: {} }).catch(
      (error: { stdout: string; stderr: string }) => ({ stdout: error.stdout + error.stderr }),
    );
    return stdout;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
