import { accept, isRehearsalSql, waitlistDaysMax, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { idOfItem } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { canSell } from '../selling/selling.js';

const salesMax = 100;

/** A recall concerns the product, so whoever pulls it from one sale must learn where else it is offered. */
@Controller()
export class OtherSalesController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
  ) {}

  /** The order service has checked that the caller may pull these items. */
  @Answers('find-other-sales')
  async find({ saleId, itemIds, nowMs }: RequestOf<'find-other-sales'>): Promise<ResponseOf<'find-other-sales'>> {
    const sale = await this.sales.find(saleId);
    if (!sale) return accept([]);
    const skuIds = sale.items.filter((item) => itemIds.includes(idOfItem(sale, item))).map(({ skuId }) => skuId);
    const values = [sale.merchantId, saleId, skuIds, new Date(nowMs)];
    const others = [];
    for (const { id } of await this.database.query<{ id: string }>(candidatesSql, values)) {
      const other = await this.sales.find(id);
      if (!other || !canSell(other, nowMs)) continue;
      const items = other.items.filter(({ skuId, pulled }) => !pulled && skuIds.includes(skuId));
      const facts = { title: other.title, opensAt: isoTime(other.opensAtMs), isArmed: other.state !== 'APPROVED' };
      others.push({ id, ...facts, itemIds: items.map((item) => idOfItem(other, item)) });
    }
    return accept(others);
  }
}

/** A closed sale may still sell to its waitlist. */
const candidatesSql = `
SELECT id FROM sale
WHERE merchant_id = $1 AND id <> $2 AND state <> ALL (ARRAY['DRAFT', 'SUBMITTED', 'REJECTED']) AND NOT ${isRehearsalSql('id')}
  AND closes_at > $4::timestamptz - interval '${waitlistDaysMax} days'
  AND (closes_at > $4 OR (selling_ended_at IS NULL AND arm_asks > 0 AND NOT archived))
  AND EXISTS (SELECT FROM jsonb_array_elements(items) AS item WHERE item ->> 'skuId' = ANY ($3::text[]) AND item ->> 'pulled' IS DISTINCT FROM 'true')
ORDER BY opens_at, id LIMIT ${salesMax}`;
