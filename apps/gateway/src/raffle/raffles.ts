import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { Injectable } from '@nestjs/common';
import {
  accept,
  raffleEntriesMax,
  rafflePageSize,
  refuse,
  refuseNoRaffle,
  type Outcome,
  type SaleDocument,
  type Schema,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import QuickLRU from 'quick-lru';
import { refusalOutsideWindow } from '../board/sale-window.js';
import { Sales } from '../board/sales.js';
import { seedHashOf } from '../board/waiting-lines.js';
import { tagged, type Tagged } from '../openapi/tagged-answer.js';
import { isRefusal, Services } from '../services.js';

/** An answer of the order service is reused for this long, because all open pages of a raffle ask for it. */
const reusedMs = 1_000;
/** The most reads at the same time of sales that the catalogue lacks. Clients can invent ids, and purchases need the same database. */
const lookupsMax = 4;
/** The pages of the largest list. quick-lru keeps up to twice as many, about 40 MB. */
const pagesMax = raffleEntriesMax / rafflePageSize;
/** A list never changes, but it is deleted with the records of its sale. */
export const pageKeptMs = 3_600_000;

/** Reads the public facts of raffles from the order service, once for all who ask at about the same time. */
@Injectable()
export class Raffles {
  private readonly views = new SharedReads<Outcome<Tagged>>();
  private readonly pageReads = new SharedReads<Outcome<Buffer>>();
  private readonly pages = new QuickLRU<string, Buffer>({ maxSize: pagesMax, maxAge: pageKeptMs });
  private lookups = 0;

  constructor(
    private readonly sales: Sales,
    private readonly services: Services,
  ) {}

  /** The raffle as it is now. The order service has it for much longer than the catalogue, so losers can check it weeks later. */
  async read(saleId: string): Promise<Outcome<Schema<'Raffle'>>> {
    const raffle = await this.about(saleId, () => this.services.ask('get-raffle', { saleId }));
    if (raffle.ok || raffle.code !== 'SALE_NOT_FOUND') return raffle;
    const document = await this.sales.catalogue.find(saleId);
    if (isRefusal(document)) return document;
    if (document.mode === 'race') return refuseNoRaffle();
    return document.archived ? raffle : accept(beforeArming(document, this.sales.clock.nowOrLocalMs()));
  }

  /** The raffle as it was at most a second ago. */
  recent(saleId: string): Promise<Outcome<Tagged>> {
    return this.views.share(saleId, async () => {
      const raffle = await this.read(saleId);
      return raffle.ok ? accept(tagged(raffle.value)) : raffle;
    });
  }

  /** A page of the closed list, as JSON that is compressed with gzip. */
  async page(saleId: string, page: number): Promise<Outcome<Buffer>> {
    const key = `${saleId} ${page}`;
    const known = this.pages.get(key);
    if (known) return accept(known);
    return this.pageReads.share(key, async () => {
      const list = await this.about(saleId, () => this.services.ask('get-raffle-list', { saleId, page }));
      if (!list.ok) return list;
      const compressed = await promisify(gzip)(JSON.stringify(list.value));
      this.pages.set(key, compressed);
      return accept(compressed);
    });
  }

  private async about<T>(saleId: string, ask: () => Promise<Outcome<T>>): Promise<Outcome<T>> {
    const document = this.sales.catalogue.get(saleId);
    if (document) return document.mode === 'race' ? refuseNoRaffle() : ask();
    if (this.lookups >= lookupsMax) return refuse('OVERLOADED', 'Too many raffles are being looked up.');
    this.lookups++;
    return ask().finally(() => this.lookups--);
  }
}

/** Calls with the same key share a read while it runs, and for {@link reusedMs} after it. */
class SharedReads<T> {
  private readonly reads = new Map<string, Promise<T>>();

  share(key: string, read: () => Promise<T>): Promise<T> {
    const shared = this.reads.get(key) ?? read().finally(() => this.forgetSoon(key));
    this.reads.set(key, shared);
    return shared;
  }

  private forgetSoon(key: string): void {
    setTimeout(() => this.reads.delete(key), reusedMs).unref();
  }
}

/** A raffle that the order service does not know yet. */
const beforeArming = (document: SaleDocument, nowMs: number): Schema<'Raffle'> => ({
  saleId: document.saleId,
  state: refusalOutsideWindow(document, [], nowMs)?.code === 'SALE_ENDED' ? 'OVER' : 'UPCOMING',
  // An earlier release of promotion lists a raffle without this time.
  entriesCloseAt: isoTime(document.entriesCloseAtMs ?? document.closesAtMs),
  entries: 0,
  seedHash: seedHashOf(document),
  ...{ closedAt: null, digest: null, round: null, drawnAt: null, seed: null, beacon: null, pages: null },
  items: document.items.map(({ itemId, quota }) => ({
    itemId,
    units: quota,
    entries: 0,
    unpaid: 0,
    paid: 0,
    lastNumber: null,
  })),
});
