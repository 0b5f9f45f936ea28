import {
  accept,
  because,
  hasRight,
  merchantOf,
  refuse,
  refuseCursor,
  refuseField,
  seesAllSales,
  type Actor,
  type ResponseOf,
  type RequestOf,
  type Refusal,
} from '@floodgate/contracts';
import { Answers, isoTime, packCursor, pageOf, unpackCursor } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OrderList } from '../sold-orders/order-list.js';
import { OrderSearch } from '../sold-orders/order-search.js';
import { formats } from './format/formats.js';
import { OrderExportStore, viewOf, type ExportOwners, type StoredExport } from './order-export.store.js';

/** The most incomplete exports of a person. */
const unfinishedMax = 5;
/** The most pieces in one response: about 150 kB. */
const piecesMax = 8;

/** A merchant who is also an operator gets both kinds. */
const ownersFor = (actor: Actor): ExportOwners => ({
  merchantId: hasRight(actor, 'sell') ? merchantOf(actor) : null,
  operators: seesAllSales(actor),
});

/** Answers requests for files with orders. {@link MakeExportsJob} makes the files. */
@Controller()
export class OrderExportController {
  constructor(
    private readonly exports: OrderExportStore,
    private readonly orders: OrderList,
    private readonly search: OrderSearch,
  ) {}

  @Answers('startOrderExport')
  async start({ actor, body }: RequestOf<'startOrderExport'>): Promise<ResponseOf<'startOrderExport'>> {
    const { format, since, ...wanted } = body;
    const query = await this.search.queryFor(actor, wanted, '');
    if ('ok' in query) return query;
    const earlier = since ? await this.find(actor, since) : null;
    if (earlier && 'ok' in earlier) return refuseField('/since', 'earlier-export-not-found');
    if (earlier && earlier.state !== 'DONE')
      return refuse('INVALID_TRANSITION', 'earlier-export-incomplete', { state: earlier.state });
    const coversUntil = await this.exports.settledUntil();
    const ordersExpected = await this.orders.count({ ...query, changedSince: earlier?.coversUntil });
    const { rowsMax } = formats[format];
    if (ordersExpected > rowsMax)
      return refuseField('/format', because('export-too-large', { max: rowsMax, orders: ordersExpected }));
    const added = await this.exports.add({ actor, format, query, earlier, ordersExpected, coversUntil }, unfinishedMax);
    return added
      ? accept(viewOf(added, Date.now()))
      : refuse('OVERLOADED', because('too-many-exports', { max: unfinishedMax }));
  }

  @Answers('getOrderExport')
  async get({ actor, path: { id } }: RequestOf<'getOrderExport'>): Promise<ResponseOf<'getOrderExport'>> {
    const found = await this.find(actor, id);
    return 'ok' in found ? found : accept(viewOf(found, Date.now()));
  }

  @Answers('listOrderExports')
  async list({ actor, query }: RequestOf<'listOrderExports'>): Promise<ResponseOf<'listOrderExports'>> {
    const { limit, cursor = null } = query;
    const before = cursor === null ? null : (unpackCursor(cursor, 2) as [number, string] | null);
    if (cursor !== null && typeof before?.[0] !== 'number') return refuseCursor();
    const found = await this.exports.page(ownersFor(actor), before, limit + 1);
    const page = pageOf(found, limit, ({ createdAt, id }) => packCursor([createdAt.getTime(), id]));
    return accept({ ...page, items: page.items.map((one) => viewOf(one, Date.now())) });
  }

  @Answers('read-order-export')
  async read({ actor, id, from }: RequestOf<'read-order-export'>): Promise<ResponseOf<'read-order-export'>> {
    const found = await this.find(actor, id);
    if ('ok' in found) return found;
    const { state } = viewOf(found, Date.now());
    if (state !== 'DONE') return refuse('INVALID_TRANSITION', stateReasons[state], { state });
    const pieces = await this.exports.pieces(id, from, piecesMax);
    const last = pieces.at(-1)?.number ?? found.pieces;
    return accept({
      format: found.format,
      createdAt: isoTime(found.createdAt.getTime()),
      base64: Buffer.concat(pieces.map(({ bytes }) => bytes)).toString('base64'),
      next: last < found.pieces ? last + 1 : null,
    });
  }

  private async find(actor: Actor, id: string): Promise<StoredExport | Refusal> {
    return (await this.exports.find(id, ownersFor(actor))) ?? refuse('NOT_FOUND', 'export-not-found');
  }
}

const stateReasons = {
  WAITING: 'export-incomplete',
  FAILED: 'export-failed',
  EXPIRED: 'export-expired',
} as const;
