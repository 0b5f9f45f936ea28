import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { UnsoldCodeStore } from '../codes/unsold/unsold-code.store.js';
import { CodeTarget } from '../codes/unsold/unsold-codes.js';
import { InventoryStore } from '../inventory/inventory.store.js';
import { lockAllLanes } from '../ledger/lane-stock.js';
import { awaitLeftovers } from '../sale/leftovers-sql.js';
import { changeId } from '../stock-change/stock-change.store.js';
import { StockRecorder, type PassedUnits } from '../stock-change/stock-recorder.js';
import { LeftoversStore } from './leftovers.store.js';
import type { HandOverPlan, Move, Taker } from './plan-hand-over.js';

/** Codes per transaction: each is encrypted again. */
const codesMax = 1_000;

type Session = Pick<Taker, 'saleId' | 'merchantId' | 'ridSecret' | 'lanes'>;

/** What one transaction has done so far. */
interface Progress {
  codesLeft: number;
  /** The taker's items that have got units, and those whose vouchers have to wait for the next transaction. */
  filled: Set<string>;
  unfinished: Set<string>;
}

/**
 * Moves unsold units to a later session, vouchers with their codes. One transaction writes STOCK_IN there and STOCK_OUT here for all
 * items, each pair with the same operation id, so a crash can neither lose a unit nor leave it in both sessions.
 */
@Injectable()
export class HandOver {
  constructor(
    private readonly database: Database,
    private readonly leftovers: LeftoversStore,
    private readonly recorder: StockRecorder,
    private readonly inventory: InventoryStore,
    private readonly unsoldCodes: UnsoldCodeStore,
    private readonly codes: CodeTarget,
  ) {}

  /** Counts the units again under the locks, so the plan may be outdated. `more`: call it again for the remaining vouchers. */
  carryOut(taker: Session, { moves, dueAtMs }: HandOverPlan): Promise<'more' | 'done'> {
    return this.database.transaction(async (tx) => {
      const sources = [...Map.groupBy(moves, ({ from }) => from.saleId).values()];
      // Earlier sessions are always locked before later ones.
      for (const ofSource of sources) await lockAllLanes(tx, ofSource[0]!.from);
      await lockAllLanes(tx, taker);
      const items = await this.leftovers.itemsOf(tx, taker.saleId);
      const taking = new Set(items.filter(({ mayTake }) => mayTake).map(({ itemId }) => itemId));
      const progress: Progress = { codesLeft: codesMax, filled: new Set(), unfinished: new Set() };
      for (const ofSource of sources) {
        const wanted = ofSource.filter(({ toItemId }) => taking.has(toItemId));
        if (wanted.length > 0) await this.pass(tx, taker, wanted, progress);
      }

      const outdated = items
        .filter((item) => !progress.unfinished.has(item.itemId) && item.dueAtMs !== (dueAtMs.get(item.itemId) ?? null))
        .map(({ itemId }) => [itemId, dueAtMs.get(itemId) ?? null] as const);
      const awaited = outdated.length > 0 ? await awaitLeftovers(tx, taker.saleId, new Map(outdated)) : undefined;
      // In one message, so that Redis has an item's units before it stops expecting them.
      await this.recorder.sync(tx, taker, [...progress.filled], awaited);
      return progress.unfinished.size > 0 ? 'more' : 'done';
    });
  }

  /** @param moves all from one session */
  private async pass(tx: Transaction, taker: Session, moves: readonly Move[], progress: Progress): Promise<void> {
    const { saleId, lanes } = moves[0]!.from;
    const counts = await this.leftovers.free(tx, saleId);
    const inInventory = await this.inInventory(tx, taker, moves);
    const passed: (PassedUnits & { toItemId: string })[] = [];
    for (const move of moves) {
      const { from, toItemId } = move;
      const count = counts.get(from.itemId);
      const free = Math.min(count?.free ?? 0, inInventory?.get(from.skuId) ?? Infinity);
      if (free <= 0) continue;
      const units = from.kind === 'voucher' ? await this.moveCodes(tx, taker, move, free, progress) : free;
      if (units === 0) continue;
      // No account has an empty name, so no operator's change can have this id.
      const rid = changeId(
        taker.saleId,
        toItemId,
        taker.ridSecret,
        '',
        `left of ${from.itemId} after ${count!.passedOn}`,
      );
      passed.push({ itemId: from.itemId, toItemId, rid, units });
      progress.filled.add(toItemId);
    }
    if (passed.length === 0) return;

    const reason = `${passed.reduce((sum, { units }) => sum + units, 0)} units left of session ${saleId}`;
    const change = { saleId: taker.saleId, lane: 0, accountId: 'platform', reason, otherSaleId: saleId };
    const added = passed.map(({ toItemId, rid, units }) => ({ ...change, rid, itemId: toItemId, delta: units }));
    await this.recorder.addAll(tx, taker, added);
    const { isArchived } = counts.get(passed[0]!.itemId)!;
    await this.recorder.passOut(tx, { saleId, lanes, isArchived }, taker.saleId, passed);
    await this.leftovers.notePassed(tx, saleId, passed);
  }

  /** An ended session's units are back in the inventory, where another sale may have taken them. Null: a warehouse can deliver them again. */
  private async inInventory(
    tx: Transaction,
    { merchantId }: Session,
    moves: readonly Move[],
  ): Promise<Map<string, number> | null> {
    if (this.inventory.returnsFreedUnits) return null;
    return this.inventory.spare(
      tx,
      { merchantId, stockFreed: true },
      moves.map(({ from }) => from.skuId),
    );
  }

  private async moveCodes(
    tx: Transaction,
    { saleId, merchantId }: Session,
    { from, toItemId }: Move,
    units: number,
    progress: Progress,
  ): Promise<number> {
    const limit = Math.min(progress.codesLeft, units);
    const codes = limit > 0 ? await this.unsoldCodes.take(tx, { ...from, limit }) : [];
    progress.codesLeft -= codes.length;
    if (progress.codesLeft === 0 && codes.length < units) progress.unfinished.add(toItemId);
    return codes.length === 0 ? 0 : this.codes.add(tx, { saleId, itemId: toItemId }, merchantId, codes);
  }
}
