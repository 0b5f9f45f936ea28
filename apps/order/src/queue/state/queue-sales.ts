import {
  itemLimitOf,
  priceOf,
  productLimitsOf,
  type ChargeTerms,
  type ItemQuantity,
  type PersonRule,
  type SaleDocument,
  type SaleEdits,
} from '@floodgate/contracts';
import { Database, InfrastructureError, isoTime, RequestClient, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { saleColumns, type SaleCopy } from '../../stock/sale/sale.store.js';
import { servedUntilMs, waitlistFactsSql, type WaitlistFacts } from '../../stock/sale/waitlist.js';
import { hasExclusionsSql } from '../../purchase/gate/excluded-sql.js';
import type { ItemLimits, Limits } from '../../purchase/steps/purchase-limits.js';
import { unlessDown } from '../../common/unless-down.js';

const documentKeptMs = 2_000;

type Shared =
  | 'saleId'
  | 'merchantId'
  | 'version'
  | 'state'
  | 'opensAtMs'
  | 'closesAtMs'
  | 'collectByMs'
  | 'winnersWindowSeconds'
  | 'waitlistEndsAtMs'
  | 'paymentWindowMs'
  | 'returns'
  | 'currency'
  | 'perAccount'
  | 'perIp';

/** A sale as its queue needs it. */
export interface QueueSale extends Pick<SaleCopy, Shared>, WaitlistFacts, ChargeTerms {
  title: string;
  ridSecret: string;
  personRule: PersonRule;
  /** The sale's activity, if each buyer may buy in only one of its sessions. */
  exclusiveActivityId: string | null;
  /** Only known for an armed sale. */
  hasExclusions?: boolean;
  edits?: SaleEdits | null;
  /** This service's own copy of the sale, which is made when the sale is armed, shortly before it opens. */
  copy: SaleCopy | null;
  /** The sale as promotion publishes it. Only set until there is a copy. */
  document: SaleDocument | null;
}

/** Some items of a sale, at the prices that its page shows. */
export interface Offer {
  limits: Limits;
  itemOf: (itemId: string) => OfferedItem | undefined;
  totalOf(items: readonly ItemQuantity[]): number;
}

interface OfferedItem extends ItemLimits {
  itemId: string;
  title: string;
  kind: string;
  price: number;
  isExtra: boolean;
  /** Sold or not, and with those of later waves. None while it is pulled. */
  units: number;
  /** When staff last removed units from the armed sale, or pulled the item. */
  reducedAtMs?: number | null;
  isPulled?: boolean;
}

export { servedUntilMs };

/** The API's field for a queue that is still served, and outlasts its sale. */
export function waitlistUntilOf(sale: QueueSale, nowMs: number): { waitlistUntil?: string } {
  const untilMs = servedUntilMs(sale);
  return untilMs > Math.max(nowMs, sale.closesAtMs) ? { waitlistUntil: isoTime(untilMs) } : {};
}

/** Finds the sales of queues. Buyers can enter days before a sale is armed and copied to this service. */
@Injectable()
export class QueueSales {
  private readonly documents = new QuickLRU<string, { sale: QueueSale; readAtMs: number }>({ maxSize: 100 });

  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
  ) {}

  /** Returns null if the sale is not public. @param version a version that is known to exist */
  async find(saleId: string, version = 0): Promise<QueueSale | null> {
    return (await readCopiedSale(this.database, saleId)) ?? this.findAnnounced(saleId, version);
  }

  private async findAnnounced(saleId: string, version: number): Promise<QueueSale | null> {
    const known = this.documents.get(saleId);
    if (known && known.sale.version >= version && performance.now() - known.readAtMs < documentKeptMs)
      return known.sale;
    const response = await unlessDown(this.client.request('get-published', { saleId }, { timeoutMs: 2_000 }));
    if (!response && !known) throw new InfrastructureError(`sale ${saleId} is unknown while promotion is down`);
    const sale = response ? response.sale && saleOfDocument(response.sale) : known!.sale;
    if (sale) this.documents.set(saleId, { sale, readAtMs: performance.now() });
    return sale;
  }
}

export async function readCopiedSale(
  from: Database | Transaction,
  saleId: string,
): Promise<(QueueSale & { copy: SaleCopy }) | null> {
  const [row] = await from.query<SaleCopy & Omit<QueueSale, 'copy' | 'document'>>({
    name: 'queue-sale',
    text: `SELECT ${saleColumns}, ${waitlistFactsSql}, title, rid_secret AS "ridSecret", edits,
      CASE WHEN one_session_per_buyer THEN activity_id END AS "exclusiveActivityId",
      ${hasExclusionsSql('$1')} AS "hasExclusions"
      FROM sale WHERE sale_id = $1`,
    values: [saleId],
  });
  return row ? { ...row, copy: row, document: null } : null;
}

/** The offer for all items of these requests. Items that the sale lacks have no limits and cost nothing. */
export async function readOffer(
  from: Database | Transaction,
  sale: QueueSale,
  requests: readonly { items: readonly ItemQuantity[] }[],
): Promise<Offer> {
  const itemIds = new Set(requests.flatMap(({ items }) => items.map(({ itemId }) => itemId)));
  const offered = sale.document
    ? itemsOfDocument(sale.document)
    : await from.query<OfferedItem>({
        name: 'queue-offer',
        text: `SELECT item_id AS "itemId", kind, price, per_account AS "perAccount", product_no AS "productNo",
          product_limit AS "productLimit", title, is_extra AS "isExtra", reduced_at_ms AS "reducedAtMs",
          CASE WHEN pulled_by IS NULL THEN quota + later_units ELSE 0 END AS units, pulled_by IS NOT NULL AS "isPulled"
          FROM sale_item WHERE sale_id = $1 AND item_id = ANY($2)`,
        values: [sale.saleId, texts([...itemIds])],
      });
  const byId = new Map(offered.map((item) => [item.itemId, item]));
  return {
    limits: { personRule: sale.personRule, perSale: sale.perAccount, ofItem: (itemId) => byId.get(itemId) },
    itemOf: (itemId) => byId.get(itemId),
    totalOf(items) {
      const lines = items.flatMap(({ itemId, quantity }) => {
        const item = byId.get(itemId);
        return item ? { kind: item.kind, price: item.price, quantity } : [];
      });
      return priceOf(sale, lines).amount;
    },
  };
}

export const saleOfDocument = (document: SaleDocument): QueueSale => ({
  ...document,
  returns: document.returns ?? 'line',
  personRule: document.personRule ?? 'letter-case',
  perAccount: document.limits.perAccount,
  perIp: document.limits.perIp,
  collectByMs: document.collectByMs ?? null,
  // A sale that closes without having been armed has no units that could return.
  winnersWindowSeconds: Date.now() < document.closesAtMs ? (document.winnersWindowSeconds ?? null) : null,
  onePerHousehold: Date.now() < document.closesAtMs && document.onePerHousehold,
  waitlistEndsAtMs: Date.now() < document.closesAtMs ? (document.waitlistEndsAtMs ?? null) : null,
  exclusiveActivityId: null,
  nextSessionAtMs: null,
  isQueueClosed: false,
  isArchived: false,
  copy: null,
  document,
});

function itemsOfDocument({ items }: SaleDocument): OfferedItem[] {
  const products = new Map(
    productLimitsOf(items).flatMap(({ limit, itemIds }, index) =>
      itemIds.map((itemId) => [itemId, { productNo: index + 1, productLimit: limit }] as const),
    ),
  );
  return items.map((item) => ({
    itemId: item.itemId,
    kind: item.kind,
    price: item.price,
    title: item.title,
    isExtra: item.extra ?? false,
    units: item.quota,
    perAccount: itemLimitOf(item),
    ...(products.get(item.itemId) ?? { productNo: null, productLimit: null }),
  }));
}
