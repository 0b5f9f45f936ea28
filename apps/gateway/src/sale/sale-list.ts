import { Injectable } from '@nestjs/common';
import { isRehearsal, publicMerchantIdOf, type SaleDocument } from '@floodgate/contracts';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';

/** The public list shows a sale for a day after its end. */
const listedAfterEndMs = 86_400_000;

export interface PageRequest {
  /** The ID that buyers see. */
  merchantId: string | null;
  activityId: string | null;
  /** Ids of the sales that a search has found; null: all. */
  found: readonly string[] | null;
  /** The sales with an audience that the caller belongs to. */
  own: ReadonlySet<SaleDocument>;
  limit: number;
  /** The previous page's cursor. */
  cursor: string | null;
}

export interface SalePage {
  sales: SaleDocument[];
  nextCursor: string | null;
  /** The first sale that has not opened yet, on whichever page. */
  next: SaleDocument | null;
}

/** The public list, by opening time. It is sorted again only after the order has changed, because there may be a hundred thousand sales. */
@Injectable()
export class SaleList {
  private sorted: SortKey[] = [];
  private ofMerchants = new Map<string | undefined, SortKey[]>();
  private ofActivities = new Map<string | undefined, SortKey[]>();
  private revision = -1;

  constructor(private readonly catalogue: SaleCatalogue) {}

  /** Returns null if the cursor is invalid. */
  page({ merchantId, activityId, found, own, limit, cursor }: PageRequest, nowMs: number): SalePage | null {
    const from = cursor === null ? null : readCursor(cursor);
    if (cursor !== null && from === null) return null;
    const keys = this.placesOf(merchantId, activityId, found);
    const isListed = (document: SaleDocument): boolean =>
      isVisible(document, own, nowMs) &&
      (merchantId === null || publicMerchantIdOf(document) === merchantId) &&
      (activityId === null || document.activity?.id === activityId);
    const sales = this.take(keys, from ? firstAfter(keys, from) : 0, limit + 1, isListed);
    const upcoming = firstAfter(keys, { opensAtMs: nowMs, saleId: '~' });
    const [next = null] = this.take(keys, upcoming, 1, isListed);
    const shown = sales.slice(0, limit);
    return { sales: shown, nextCursor: sales.length > limit ? writeCursor(shown.at(-1)!) : null, next };
  }

  /** The listed sessions of an activity. The catalogue drops past sales, so they don't pile up. */
  sessionsOf(activityId: string, own: PageRequest['own'], nowMs: number): SaleDocument[] {
    return this.take(this.placesOf(null, activityId, null), 0, Infinity, (sale) => isVisible(sale, own, nowMs));
  }

  private take(keys: readonly SortKey[], from: number, count: number, isListed: (sale: SaleDocument) => boolean) {
    const sales: SaleDocument[] = [];
    for (let at = from; at < keys.length && sales.length < count; at++) {
      const sale = this.catalogue.get(keys[at]!.saleId);
      if (sale && isListed(sale)) sales.push(sale);
    }
    return sales;
  }

  private placesOf(
    merchantId: string | null,
    activityId: string | null,
    found: readonly string[] | null,
  ): readonly SortKey[] {
    if (found) return found.flatMap((saleId) => this.catalogue.get(saleId) ?? []).sort(compare);
    if (this.revision !== this.catalogue.orderRevision) this.sort();
    if (activityId !== null) return this.ofActivities.get(activityId) ?? [];
    return merchantId === null ? this.sorted : (this.ofMerchants.get(merchantId) ?? []);
  }

  private sort(): void {
    this.revision = this.catalogue.orderRevision;
    this.sorted = [...this.catalogue.all()]
      .filter(({ saleId }) => !isRehearsal(saleId))
      .map((sale) => ({
        saleId: sale.saleId,
        opensAtMs: sale.opensAtMs,
        merchantId: publicMerchantIdOf(sale),
        activityId: sale.activity?.id,
      }))
      .sort(compare);
    this.ofMerchants = Map.groupBy(this.sorted, ({ merchantId }) => merchantId);
    this.ofActivities = Map.groupBy(this.sorted, ({ activityId }) => activityId);
  }
}

const isVisible = (sale: SaleDocument, own: PageRequest['own'], nowMs: number): boolean =>
  !sale.neverOpened && sale.closesAtMs > nowMs - listedAfterEndMs && (!sale.audience || own.has(sale));

interface SortKey {
  opensAtMs: number;
  saleId: string;
  merchantId?: string;
  activityId?: string | undefined;
}

const compare = (a: SortKey, b: SortKey): number =>
  a.opensAtMs - b.opensAtMs || (a.saleId < b.saleId ? -1 : Number(a.saleId !== b.saleId));

/** The index of the first place behind this one, by binary search. */
function firstAfter(keys: readonly SortKey[], from: SortKey): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compare(keys[middle]!, from) > 0) high = middle;
    else low = middle + 1;
  }
  return low;
}

const writeCursor = ({ opensAtMs, saleId }: SortKey): string =>
  Buffer.from(`${opensAtMs}:${saleId}`).toString('base64url');

function readCursor(cursor: string): SortKey | null {
  const [, opensAtMs, saleId] =
    /^(\d{1,15}):([A-Za-z0-9._~-]{1,64})$/.exec(Buffer.from(cursor, 'base64url').toString('latin1')) ?? [];
  return opensAtMs === undefined || saleId === undefined ? null : { opensAtMs: Number(opensAtMs), saleId };
}
