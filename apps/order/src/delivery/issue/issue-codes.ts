import { createLogger, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { CodeOwnerStore } from '../../purchase/codes/code-owner.store.js';
import { OrderEnding } from '../../purchase/ending/order-ending.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../purchase/order/order-row.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { keptUnits, quantityOf } from '../../purchase/order/refunded-units.js';
import { CodeClaimStore, type CodeClaim } from '../../stock/codes/pool/code-claim.store.js';
import type { Dispensed } from '../../stock/codes/pool/code-dispenser.js';
import { CodePoolStore } from '../../stock/codes/pool/code-pool.store.js';

/**
 * The result of each claim. `issued`: the order owns its codes and is FULFILLED. `short`: there are not enough codes,
 * so the order is being refunded. `void`: the order is no longer paid. `owned`: Redis dispensed ids that another order
 * owns, so it has lost data; nothing was changed. `behind`: Postgres has codes that are missing in Redis. `later`:
 * Redis has not handled this order yet.
 */
export type ClaimOutcome = 'issued' | 'short' | 'void' | 'owned' | 'behind' | 'later';

/** Commits which order owns which codes, together with its state FULFILLED. Codes are shown only after that. */
@Injectable()
export class IssueCodes {
  private readonly log = createLogger('codes');

  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
    private readonly pools: CodePoolStore,
    private readonly claims: CodeClaimStore,
    private readonly owners: CodeOwnerStore,
    private readonly ending: OrderEnding,
  ) {}

  /** One transaction for claims of one sale. Locks orders, then codes. */
  async commit(saleId: string, claims: readonly CodeClaim[], dispensed: Dispensed): Promise<Map<string, ClaimOutcome>> {
    const rids = claims.map(({ rid }) => rid);
    const outcomes = await this.database.transaction(async (tx) => {
      const locked = await this.orders.lockAll(tx, saleId, rids);
      const paid = new Set(locked.filter(({ state }) => state === 'PAID').map(({ rid }) => rid));
      const found = new Map<string, ClaimOutcome>(claims.map(({ rid }) => [rid, paid.has(rid) ? 'later' : 'void']));
      const open = claims.filter(({ rid }) => paid.has(rid));
      const withCodes = open.filter(({ rid }) => dispensed.issued.has(rid));
      await this.give(tx, withCodes, withoutRefunded(dispensed, locked), found);
      for (const { rid, items } of open) {
        const itemId = dispensed.short.get(rid);
        const needed = items.find((item) => item.itemId === itemId)?.quantity;
        if (itemId === undefined || needed === undefined) continue;
        const free = await this.pools.countFree(tx, saleId, itemId, needed);
        found.set(rid, free < needed ? 'short' : 'behind');
      }
      const withoutCodes = open.filter(({ rid }) => found.get(rid) === 'short');
      await this.refund(tx, saleId, withoutCodes);
      await this.write(tx, saleId, found);
      return found;
    });
    const short = [...outcomes.values()].filter((outcome) => outcome === 'short').length;
    if (short > 0)
      this.log.warn({ saleId, orders: short }, 'there are not enough codes for paid orders: they are refunded');
    return outcomes;
  }

  /** Assigns all codes of an order or none: if one has another owner, the rest is freed again. Notes this in `found`. */
  private async give(
    tx: Transaction,
    claims: readonly CodeClaim[],
    { issued }: Dispensed,
    found: Map<string, ClaimOutcome>,
  ): Promise<void> {
    const idsOf = (rid: string) => (issued.get(rid) ?? []).flatMap(({ codeIds }) => codeIds);
    const wanted = claims.flatMap(({ rid }) => idsOf(rid).map((codeId) => ({ codeId, owner: rid })));
    const given = Map.groupBy(await this.owners.give(tx, wanted), ({ owner }) => owner);
    for (const { rid } of claims) {
      const got = (given.get(rid) ?? []).map(({ codeId }) => codeId);
      const isComplete = got.length === idsOf(rid).length;
      if (!isComplete) await this.owners.free(tx, got);
      found.set(rid, isComplete ? 'issued' : 'owned');
    }
  }

  /** An order without all of its codes is refunded as a whole. Only the units without a code are written off. */
  private async refund(tx: Transaction, saleId: string, claims: readonly CodeClaim[]): Promise<void> {
    const rids = claims.map(({ rid }) => rid);
    await this.announcer.sync(tx, await this.ending.begin(tx, saleId, rids, 'codes-missing'));
  }

  private async write(tx: Transaction, saleId: string, found: ReadonlyMap<string, ClaimOutcome>): Promise<void> {
    const those = (outcome: ClaimOutcome) => [...found].filter(([, each]) => each === outcome).map(([rid]) => rid);
    const fulfilled = await this.orders.fulfil(tx, saleId, those('issued'));
    await this.announcer.sync(tx, fulfilled);
    await this.announcer.notify(tx, fulfilled);
    await this.claims.end(tx, saleId, those('issued'), 'ISSUED');
    await this.claims.end(tx, saleId, those('short'), 'SHORT');
    await this.claims.end(tx, saleId, those('void'), 'VOID');
  }
}

/** Leaves out the codes of units that were refunded while the order waited. They stay free for the next buyers of these units. */
function withoutRefunded({ issued, short }: Dispensed, orders: readonly OrderRow[]): Dispensed {
  const wanted = new Map(issued);
  for (const order of orders) {
    const items = issued.get(order.rid);
    if (!items || !order.refundedUnits) continue;
    const kept = keptUnits(order);
    const fewer = items.map(({ itemId, codeIds }) => ({ itemId, codeIds: codeIds.slice(0, quantityOf(kept, itemId)) }));
    wanted.set(order.rid, fewer);
  }
  return { issued: wanted, short };
}
