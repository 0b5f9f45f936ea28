import { createHash } from 'node:crypto';
import {
  accept,
  merchantOf,
  refuse,
  saleOfReservation,
  type ResponseOf,
  type RequestOf,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import { Answers, Database, isoTime, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { holdFieldsOf } from '../../payment/money-records/held-orders.js';
import { CodeOwnerStore } from '../../purchase/codes/code-owner.store.js';
import { CodeReader } from '../../purchase/codes/code-reader.js';
import { IdempotencyKeyStore, type KeyScope } from '../../purchase/idempotency/idempotency-key.store.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { itemOf, readOffer, readOffers } from '../../stock/offer/read-offers.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { CodeFinder } from './code-finder.js';
import { CodeRedeemer, type PickedCode } from './code-redeemer.js';

/** Looks up and redeems codes for a till, which has the codes but not their orders. */
@Controller()
export class RedeemAtTillController {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly owners: CodeOwnerStore,
    private readonly reader: CodeReader,
    private readonly redeemer: CodeRedeemer,
    private readonly sales: SaleStore,
    private readonly finder: CodeFinder,
    private readonly keys: IdempotencyKeyStore,
  ) {}

  /**
   * Redeems all of these codes, or none: then `errors` names the code. Repeated with the same `reference`, it returns the same.
   * Refusals: NOT_FOUND, INVALID_TRANSITION.
   */
  @Answers('redeem-at-till')
  async redeem(request: RequestOf<'redeem-at-till'>): Promise<ResponseOf<'redeem-at-till'>> {
    const { actor, codes } = request;
    return this.database.transaction(async (tx) => {
      const owners = await this.finder.owners(tx, merchantOf(actor), codes);
      const orders = await this.lock(tx, owners);
      const scope = scopeOf(request, orders.get(owners[0] ?? ''));
      const [bound] = scope ? await this.keys.findAll(tx, [scope]) : [];
      if (bound) return accept(bound.body as View.TillRedemptionView);
      const picked = await this.pick(tx, codes, owners, orders);
      if ('ok' in picked) return picked;
      const refused = await this.redeemer.redeem(tx, actor, picked, request);
      if (refused) return refusalAt(refused.index, refused.refusal);
      const view = await this.view(tx, picked);
      if (scope) await this.keys.bind(tx, scope, { fingerprint: '', status: 200, body: view });
      return accept(view);
    });
  }

  /** Says what `redeem` would do with a code. Refusals: NOT_FOUND, and INVALID_TRANSITION if the records of its sale are deleted. */
  @Answers('look-up-code')
  async lookUp({ actor, code: typed, fuzzy }: RequestOf<'look-up-code'>): Promise<ResponseOf<'look-up-code'>> {
    return this.database.transaction(async (tx) => {
      const [exact] = await this.finder.owners(tx, merchantOf(actor), [typed]);
      const similar = !exact && fuzzy ? await this.finder.onlySimilar(tx, merchantOf(actor), typed) : null;
      const rid = exact ?? similar?.owner;
      if (!rid) return unknown;
      const text = similar?.code ?? typed;
      const order = await this.orders.lock(tx, rid);
      if (!order) return spent;
      const code = this.reader.match(await this.owners.ofOwners(tx, [rid], true), text);
      if (!code) return unknown;
      const { skuId, title } = itemOf(await readOffer(tx, order), code.itemId);
      const facts = {
        orderId: rid,
        itemId: code.itemId,
        skuId,
        title,
        ...(similar && { code: similar.code }),
        ...(await holdFieldsOf(tx, [rid]))(rid),
      };
      if (code.state === 'REDEEMED') {
        const redeemedAt = (await this.owners.redeemedAt(tx, code.codeId))?.toISOString();
        return accept({ ...facts, state: 'redeemed', redeemedAt });
      }
      const isRefused = 'ok' in (await this.redeemer.pick(tx, order, [text]));
      const { spare, withdrawn, held } = await this.redeemer.check(tx, [order], [{ order, code }]);
      if (isRefused || spare || held) return accept({ ...facts, state: 'invalid' });
      return accept(withdrawn ? { ...facts, state: 'invalid', withdrawn: true } : { ...facts, state: 'valid' });
    });
  }

  private async pick(
    tx: Transaction,
    codes: readonly string[],
    owners: readonly (string | null)[],
    orders: ReadonlyMap<string, OrderRow>,
  ): Promise<PickedCode[] | Refusal> {
    const picked: PickedCode[] = [];
    for (const [at, text] of codes.entries()) {
      const order = orders.get(owners[at] ?? '');
      // The records of its sale were deleted, so nobody can say what the code was for.
      const isGone = owners[at] !== null && !order;
      if (!order) return isGone ? refusalAt(at, spent) : refusalAt(at, unknown);
      const found = await this.redeemer.pick(tx, order, [text]);
      if ('ok' in found) return refusalAt(at, found);
      picked.push({ order, code: found.picked[0]! });
    }
    return picked;
  }

  /** Locks the orders in the same sequence as every other transaction. */
  private async lock(tx: Transaction, owners: readonly (string | null)[]): Promise<Map<string, OrderRow>> {
    const rids = [...new Set(owners.filter((owner) => owner !== null))].sort();
    const locked = new Map<string, OrderRow>();
    for (const [saleId, ofSale] of Map.groupBy(rids, saleOfReservation))
      if (saleId !== null)
        for (const order of await this.orders.lockAll(tx, saleId, ofSale)) locked.set(order.rid, order);
    return locked;
  }

  private async view(tx: Transaction, picked: readonly PickedCode[]): Promise<View.TillRedemptionView> {
    const orders = picked.map(({ order }) => order);
    const offers = await readOffers(tx, orders);
    const sale = await this.sales.read(tx, orders[0]!.saleId);
    const holdOf = await holdFieldsOf(
      tx,
      orders.map(({ rid }) => rid),
    );
    return {
      redeemedAt: isoTime(sale!.readAtMs),
      codes: picked.map(({ order, code: { itemId } }) => {
        const { skuId, title } = itemOf(offers.get(order.rid)!, itemId);
        return { orderId: order.rid, itemId, skuId, title, ...holdOf(order.rid) };
      }),
    };
  }
}

/**
 * Where the response to a request with a `reference` is stored: with the buyer's keys of the first order, so that it is deleted with
 * them. The key is a digest, because the record must not show the codes.
 */
function scopeOf(
  { actor, codes, reference }: RequestOf<'redeem-at-till'>,
  order: OrderRow | undefined,
): KeyScope | null {
  if (reference === undefined || !order) return null;
  const key = createHash('sha256')
    .update(JSON.stringify([actor.accountId, reference, codes]))
    .digest('base64url');
  return { accountId: order.accountId, route: 'redeem-at-till', subject: order.rid, key };
}

const unknown = refuse('NOT_FOUND', 'code-not-found');
const spent = refuse('INVALID_TRANSITION', 'code-spent', {
  state: 'REDEEMED',
});

function refusalAt(index: number, refusal: Refusal): Refusal {
  const { detail: message, reason, params } = refusal;
  return { ...refusal, extra: { ...refusal.extra, errors: [{ path: `/codes/${index}`, message, reason, params }] } };
}
