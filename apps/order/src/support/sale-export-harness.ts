import { execFile } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { copyFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { itemId, type ResponseOf, type SaleDocument, type View } from '@floodgate/contracts';
import { callOf } from '@floodgate/platform/testing';
import { genesisHash } from '../records/proof/ledger-entry-hash.js';
import { accepted } from './accepted.js';
import { OrderHarness, price, type Placed } from './order-harness.js';

const verifier = path.resolve(import.meta.dirname, '../../../../tools/verify.mjs');

export type Row = Record<string, any>;
/** The parsed files of an export. */
export interface Export {
  ledger: Row[];
  orders: Row[];
  payments: Row[];
  /** Empty if the export has no such file. */
  entries: Row[];
  certificate: Row;
}
/** One order in each state that an export can contain. */
export type ExportedOrders = Record<'open' | 'paid' | 'refunded' | 'burned' | 'closed' | 'refused', Placed>;

/** The order service with a sale to export, and the verifier of tools/verify.mjs. */
export class SaleExportHarness {
  private forgeries = 0;

  private constructor(
    readonly at: OrderHarness,
    private readonly root: string,
    readonly orders: ExportedOrders,
    /** The folder with the unchanged export of the sale. */
    readonly genuine: string,
  ) {}

  static async start(...options: Parameters<typeof OrderHarness.start>): Promise<SaleExportHarness> {
    const at = await OrderHarness.start(...options);
    const root = mkdtempSync(path.join(tmpdir(), 'floodgate-export-'));
    const orders = await exportableSale(at);
    return new SaleExportHarness(at, root, orders, await exportTo(root, at, orders.open.saleId));
  }

  async stop(): Promise<void> {
    await this.at.stop();
    rmSync(this.root, { recursive: true });
  }

  page(saleId: string, cursor: string | null): Promise<ResponseOf<'exportSale'>> {
    return this.at.service.client.request('exportSale', callOf({ path: { id: saleId }, query: { cursor } }));
  }

  /** Exports a sale into a new folder. */
  exported(saleId: string): Promise<string> {
    return exportTo(this.root, this.at, saleId);
  }

  /** Runs the verifier as on another machine: alone in a folder, with an empty environment. */
  async verify(dir: string, ...more: string[]): Promise<{ code: number; text: string }> {
    const alone = mkdtempSync(path.join(this.root, 'alone-'));
    copyFileSync(verifier, path.join(alone, 'verify.mjs'));
    return new Promise((resolve) => {
      execFile('env', ['-i', process.execPath, 'verify.mjs', dir, ...more], { cwd: alone }, (error, stdout, stderr) =>
        resolve({ code: error ? Number(error.code) : 0, text: stdout + stderr }),
      );
    });
  }

  /** Runs the verifier in this process, which is faster. Returns its findings, one per line. */
  async findingsOf(dir: string, earlier?: string): Promise<string> {
    const { verify } = (await import(verifier)) as {
      verify: (dir: string, earlier?: string) => Promise<{ findings: string[] }>;
    };
    return (await verify(dir, earlier)).findings.join('\n');
  }

  /**
   * A changed copy of the genuine export, or of the one in `from`. Updates everything that a forger could update: the
   * size and hash of each file (unless `mended` is false) and, with `chained`, the whole chain. The rest must be found
   * from the records themselves.
   */
  forged(change: (made: Export) => void, { chained = false, mended = true, from = this.genuine } = {}): string {
    const dir = path.join(this.root, `forged-${++this.forgeries}`);
    cpSync(from, dir, { recursive: true });
    const made: Export = {
      ledger: linesOf(dir, 'ledger.ndjson'),
      orders: linesOf(dir, 'orders.ndjson'),
      payments: linesOf(dir, 'payments.ndjson'),
      entries: linesOf(dir, 'entries.ndjson'),
      certificate: JSON.parse(readFileSync(path.join(dir, 'certificate.json'), 'utf8')) as Row,
    };
    change(made);
    if (chained) chainAgain(made);
    for (const name of ['ledger', 'orders', 'payments', 'entries'] as const) {
      if (!existsSync(path.join(dir, `${name}.ndjson`))) continue;
      const text = made[name].map((row) => `${JSON.stringify(row)}\n`).join('');
      writeFileSync(path.join(dir, `${name}.ndjson`), text);
      if (mended)
        made.certificate['files'][`${name}.ndjson`] = {
          lines: made[name].length,
          bytes: Buffer.byteLength(text),
          sha256: createHash('sha256').update(text).digest('hex'),
        };
    }
    writeFileSync(path.join(dir, 'certificate.json'), JSON.stringify(made.certificate));
    return dir;
  }
}

/** A sale of eight units with an order in each state. */
export async function exportableSale(at: OrderHarness): Promise<ExportedOrders> {
  const sale = await at.sale({ limits: { perAccount: 2, perIp: null } }, 8);
  const open = await at.order(sale);
  const paid = await at.order(sale);
  const refunded = await at.order(sale);
  const burned = await at.order(sale);
  const closed = await at.order(sale);
  const refused = at.reserved(sale);
  refused.reservation.items[0]!.quantity = 9;
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [refused.reservation]));
  for (const placed of [paid, refunded, burned]) await payOrder(at, placed);
  for (const [placed, reason] of [
    [refunded, 'sale-withdrawn'],
    [burned, 'out-of-inventory'],
  ] as const) {
    await at.database.transaction(async (tx) => {
      await at.orders.startRefunding(tx, sale.saleId, [placed.rid], reason);
      await tx.query(`UPDATE payment SET state = 'REFUNDED' WHERE rid = $1`, [placed.rid]);
      await at.purchaseService.closeOrders(tx, sale.saleId, [placed.rid], reason);
    });
  }
  await at.database.transaction((tx) =>
    at.purchaseService.closeOrders(tx, sale.saleId, [closed.rid], 'payment-timeout'),
  );
  return { open, paid, refunded, burned, closed, refused };
}

/** An approved sale with `quota` units of each of two items. */
export function saleOfTwoItems(at: OrderHarness, changes: Partial<SaleDocument>, quota: number): Promise<SaleDocument> {
  const saleId = randomBytes(5).toString('hex');
  const same = {
    title: 'Item',
    imageUrl: null,
    kind: 'goods',
    price,
    listPrice: null,
    quota,
    perAccount: null,
  } as const;
  const items = [1, 2].map((nth) => ({ ...same, itemId: itemId(saleId, nth), skuId: `sku-${saleId}-${nth}` }));
  return at.sale({ saleId, items, ...changes });
}

/** Pays an order with a payment that the provider has captured. */
export async function payOrder(at: OrderHarness, placed: Omit<Placed, 'reservation'>): Promise<void> {
  const { paymentId } = accepted(await at.startPayment(placed)).payment;
  at.provider.settle(paymentId, 'captured');
  await at.database.transaction(async (tx) => {
    await at.purchaseService.markPaid(tx, placed.saleId, [placed.rid]);
    await tx.query(`UPDATE payment SET state = 'CAPTURED', pays = true WHERE payment_id = $1`, [paymentId]);
  });
}

export const linesOf = (dir: string, file: string): Row[] =>
  (existsSync(path.join(dir, file)) ? readFileSync(path.join(dir, file), 'utf8') : '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Row);

async function exportTo(root: string, at: OrderHarness, saleId: string): Promise<string> {
  const dir = mkdtempSync(path.join(root, 'sale-'));
  const files: Record<string, string> = {};
  let certificate: object = {};
  for (let cursor: string | null = null; ;) {
    const response: ResponseOf<'exportSale'> = await at.service.client.request(
      'exportSale',
      callOf({ path: { id: saleId }, query: { cursor } }),
    );
    if (!response.ok) throw new Error(response.detail);
    const view: View.SaleExportView = response.value;
    files[view.file] = (files[view.file] ?? '') + view.text;
    certificate = view.certificate;
    cursor = view.nextCursor;
    if (cursor === null) break;
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(dir, name), text);
  writeFileSync(path.join(dir, 'certificate.json'), JSON.stringify(certificate));
  return dir;
}

function chainAgain({ ledger, certificate }: Export): void {
  let hash = genesisHash(certificate['saleId'] as string);
  ledger.forEach((e, index) => {
    e['number'] = index + 1;
    hash = e['hash'] = createHash('sha256')
      .update(
        `${hash}\n${JSON.stringify([e['number'], e['lane'], e['operationId'], e['itemId'], e['entry'], e['quantity'], e['freeAfter'], e['at']])}`,
      )
      .digest('hex');
  });
  certificate['chain'] = { ...(certificate['chain'] as object), entries: ledger.length, head: hash };
}
