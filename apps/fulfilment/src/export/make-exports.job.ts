import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { constants, crc32, deflateRaw } from 'node:zlib';
import { Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderDocuments } from '../document/order-documents.js';
import { OrderList } from '../sold-orders/order-list.js';
import type { Position } from '../sold-orders/sold-order.store.js';
import type { Cell, FileFormat } from './format/file-format.js';
import { formats } from './format/formats.js';
import { columnNames, rowsOf } from './order-rows.js';
import { OrderExportStore, type Progress, type WaitingExport } from './order-export.store.js';
import { restMs } from './rest.js';

/** The orders of one piece. Their documents, rows and bytes are all that an export keeps in memory. */
const ordersMax = 200;
/** After this time, the next export gets its turn. */
const turnMs = 5_000;

const compress = promisify(deflateRaw) as (text: string, options: object) => Promise<Buffer>;
/** Each piece ends at a byte, so that the pieces together are one compressed text. This ends it. */
const lastBlock = Buffer.from([3, 0]);

interface Page {
  rows: Cell[][];
  orders: number;
  /** The last order. Null: there is none after the previous page. */
  position: Position | null;
}

/** Makes files with orders, piece by piece. After a crash, a file is continued with its next piece. */
@Injectable()
export class MakeExportsJob {
  constructor(
    private readonly exports: OrderExportStore,
    private readonly orders: OrderList,
    private readonly documents: OrderDocuments,
  ) {}

  @Job({ name: 'make-exports', everyMs: 1_000, watches: ['order_export'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (let isWaiting = true; isWaiting && !stopping.aborted;) {
      isWaiting = false;
      await this.exports.waiting.run(async (one) => {
        await this.proceed(one, stopping);
        isWaiting = true;
      });
    }
  }

  private async proceed(one: WaitingExport, stopping: AbortSignal): Promise<void> {
    const endMs = performance.now() + turnMs;
    const format = formats[one.format];
    let progress: Progress = one;
    let next = this.read(one.query, progress.position, stopping);
    while (!stopping.aborted && performance.now() < endMs) {
      const page = await next;
      // The order service describes the next orders while these are written.
      if (page.position) next = this.read(one.query, page.position, stopping);
      next.catch(() => undefined); // It is awaited in the next round, if there is one.
      const after = await this.write(one.id, format, progress, page);
      if (!after) return;
      progress = after;
      if (!page.position) return;
    }
    await this.exports.waiting.putOff(one, 0, null);
  }

  /** Rests afterwards if the order service is busy. */
  private async read(query: WaitingExport['query'], after: Position | null, stopping: AbortSignal): Promise<Page> {
    const startedMs = performance.now();
    const found = await this.orders.page({ ...query, after, limit: ordersMax });
    const { documents, loadPerSecond } = await this.documents.forExport(found.map(({ rid }) => rid));
    const rest = restMs(performance.now() - startedMs, loadPerSecond);
    if (rest > 0) await pause(rest, undefined, { signal: stopping }).catch(() => undefined);
    return { rows: documents.flatMap(rowsOf), orders: documents.length, position: found.at(-1) ?? null };
  }

  /** Stores a piece with these orders, or completes the file if there are none. Returns null if the work is over. */
  private async write(id: string, format: FileFormat, progress: Progress, page: Page): Promise<Progress | null> {
    const isLast = page.position === null;
    const text = [
      progress.pieces === 0 ? format.start(columnNames) : '',
      ...page.rows.map((row) => format.row(row)),
      isLast ? format.end : '',
    ].join('');
    const compressed = await compress(text, { finishFlush: constants.Z_SYNC_FLUSH });
    const body = isLast ? Buffer.concat([compressed, lastBlock]) : compressed;
    const next: Progress = {
      orders: progress.orders + page.orders,
      rows: progress.rows + page.rows.length,
      pieces: progress.pieces + 1,
      position: page.position ?? progress.position,
      bytes: progress.bytes + body.length,
      crc: crc32(text, progress.crc),
      textBytes: progress.textBytes + Buffer.byteLength(text),
    };
    if (next.rows > format.rowsMax || next.textBytes > format.textMax) {
      await this.exports.fail(id, `The orders do not fit into one sheet, which has at most ${format.rowsMax} rows.`);
      return null;
    }
    const around = isLast ? format.container?.(next) : undefined;
    const piece = around ? Buffer.concat([body, around.after]) : body;
    const last = isLast ? { before: around?.before ?? null } : undefined;
    return (await this.exports.addPiece(id, piece, next, last)) ? next : null;
  }
}
