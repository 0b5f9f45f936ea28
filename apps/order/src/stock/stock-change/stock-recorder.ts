import { because, type AwaitedLeftovers, type StockChangeView, type TakeBack, type Why } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { MissingCodesStore } from '../codes/pool/missing-codes.store.js';
import type { LedgerEntry } from '../ledger/ledger-entries.js';
import { allotmentOf, freeUnits, lockAllLanes, lockStock, type LaneStock } from '../ledger/lane-stock.js';
import { SaleMissingError } from '../sale/sale.store.js';
import { QuotaRecorder } from './quota-recorder.js';
import { noteRemoval, requestEntryReview } from './removed-units-sql.js';
import { StockChangeStore, takeBackRow, type NewStockChange, type StockChange } from './stock-change.store.js';

/** Thrown if added units would have no code. */
export class CodesShortError extends Error {
  override name = 'CodesShortError';
  readonly why: Why;

  constructor(
    readonly itemId: string,
    readonly missing: number,
  ) {
    const why = because('codes-short-for-units', { missing });
    super(why.detail);
    this.why = why;
  }
}

interface Lanes {
  saleId: string;
  lanes: number;
}

/** Units of an ended session's item that a later session has got, under the id of its own change. */
export interface PassedUnits {
  itemId: string;
  rid: string;
  units: number;
}

/**
 * Records a change of stock: allotment, quota, ledger and messages in one transaction. The messages have versions, so it
 * does not matter if they arrive in another order.
 */
@Injectable()
export class StockRecorder {
  constructor(
    private readonly changes: StockChangeStore,
    private readonly quota: QuotaRecorder,
    private readonly codes: MissingCodesStore,
    private readonly outbox: Outbox,
  ) {}

  /** Like {@link addAll} for one item, and tells Redis. A repeated call with the same id changes nothing and returns the stored change. */
  async add(tx: Transaction, change: NewStockChange, lanes: number): Promise<StockChange> {
    const { saleId, itemId, rid, delta } = change;
    await lockAllLanes(tx, { saleId, lanes }, [itemId]);
    await this.changes.write(tx, change);
    const row = (await this.changes.lock(tx, saleId, rid))!;
    if (row.state !== 'ASKED' || row.delta !== delta || row.reason !== change.reason) return row;
    const [answer] = await this.addAll(tx, { saleId, lanes }, [change]);
    await this.sync(tx, { saleId, lanes }, [itemId]);
    return { ...row, state: 'BOOKED', answer: answer! };
  }

  /** Like {@link addAll}, but skips the changes that are stored already, and tells Redis. */
  async addNew(tx: Transaction, sale: Lanes, changes: readonly NewStockChange[]): Promise<void> {
    await lockAllLanes(tx, sale, itemIdsOf(changes));
    const unknown = await this.changes.unknown(tx, sale.saleId, changes);
    if (unknown.length === 0) return;
    await this.addAll(tx, sale, unknown);
    await this.sync(tx, sale, itemIdsOf(unknown));
  }

  /**
   * Adds units of different items to all lanes in equal shares. The caller knows that the ids are new, and then calls {@link sync}.
   * Throws StockShortError if the real stock is too small, except for a wave, whose units are set aside already. Throws
   * CodesShortError if a voucher would have fewer codes than units.
   */
  async addAll(tx: Transaction, sale: Lanes, changes: readonly NewStockChange[]): Promise<StockChangeView[]> {
    const stock = await lockAllLanes(tx, sale, itemIdsOf(changes));
    const entries = changes.flatMap(({ rid, itemId, delta }) =>
      Array.from({ length: Math.min(delta, sale.lanes) }, (_, lane): LedgerEntry => ({
        lane,
        operationId: operationIdOf(rid, lane),
        itemId,
        entry: 'STOCK_IN',
        quantity: allotmentOf(delta, lane, sale.lanes),
      })),
    );
    const added = await this.book(tx, stock, changes, entries);
    for (const { itemId, isWave, otherSaleId } of changes) {
      // A wave has had its codes since the arming, and units of an earlier session bring theirs.
      if (stock.get(0, itemId).kind !== 'voucher' || isWave || otherSaleId) continue;
      const missing = await this.codes.shortage(tx, sale.saleId, itemId);
      if (missing > 0) throw new CodesShortError(itemId, missing);
    }
    return added;
  }

  /**
   * Takes units that a later session has got out of an ended one. No buyer is admitted there any more, so Redis holds nothing first: if
   * it still reserves one of them for a partner, the purchase service refuses the order. Takes fewer units if fewer are free.
   */
  async passOut(
    tx: Transaction,
    ended: Lanes & { isArchived: boolean },
    otherSaleId: string,
    passed: readonly PassedUnits[],
  ): Promise<void> {
    const { saleId, lanes } = ended;
    const itemIds = itemIdsOf(passed);
    const stock = await lockAllLanes(tx, ended, itemIds);
    const reason = `unsold units went to session ${otherSaleId}`;
    const entries: LedgerEntry[] = [];
    const changes: NewStockChange[] = [];
    for (const { itemId, rid, units } of passed) {
      let taken = 0;
      for (let lane = 0; lane < lanes; lane++) {
        const quantity = Math.min(units - taken, freeUnits(stock.get(lane, itemId)));
        if (quantity > 0)
          entries.push({ lane, operationId: operationIdOf(rid, lane), itemId, entry: 'STOCK_OUT', quantity });
        taken += quantity;
      }
      if (taken > 0)
        changes.push({ saleId, rid, lane: 0, itemId, delta: -taken, accountId: 'platform', reason, otherSaleId });
    }
    if (changes.length === 0) return;
    await this.book(tx, stock, changes, entries);
    if (!ended.isArchived) await this.sync(tx, ended, itemIds);
  }

  /** Sends Redis the allotments of these items, in one message per lane. */
  async sync(
    tx: Transaction,
    { saleId, lanes }: Lanes,
    itemIds: readonly string[],
    leftovers?: AwaitedLeftovers,
  ): Promise<void> {
    for (let lane = 0; lane < lanes; lane++) {
      // Redis already has an allotment that has never changed.
      const allotments = (await this.changes.allotments(tx, saleId, lane, itemIds)).filter(
        ({ version }) => version > 0,
      );
      if (allotments.length > 0 || leftovers)
        await this.outbox.add(tx, 'sync-stock', [
          { saleId, lane, rows: [], allotments, ...(leftovers && { leftovers }) },
        ]);
    }
  }

  /**
   * Records units that Redis holds for an operator: the ledger gets a STOCK_OUT entry, and Redis gets the smaller
   * allotment and releases the units. If the units are not free in Postgres, because Redis had lost data, nothing is
   * booked, and Redis only releases the units. A repeated call sends the result again.
   */
  async takeBack(tx: Transaction, saleId: string, lane: number, takeBack: TakeBack): Promise<StockChange> {
    const { rid, itemId, quantity } = takeBack;
    await requestEntryReview(tx, saleId, itemId);
    const stock = await lockStock(tx, saleId, new Map([[lane, [itemId]]]));
    const item = stock.find(lane, itemId);
    if (!item) throw new SaleMissingError(saleId);
    const row = await this.requested(tx, saleId, lane, takeBack);
    if (row.state === 'BOOKED' || row.state === 'REJECTED') {
      await this.settle(tx, row, takeBack);
      return row;
    }
    const isFree = freeUnits(item) >= quantity;
    const [response = null] = isFree
      ? await this.quota.record(tx, stock, [row], [{ lane, operationId: rid, itemId, entry: 'STOCK_OUT', quantity }])
      : [];
    if (isFree) await noteRemoval(tx, saleId, itemId);
    const state = isFree ? 'BOOKED' : 'REJECTED';
    await this.changes.decide(tx, row, { state, answer: response, taken: takeBack });
    await this.settle(tx, row, takeBack);
    return { ...row, state, answer: response };
  }

  /**
   * Locks the row of the change, which was written before the request to Redis. Without this row, the operator and the
   * reason are unknown, so the change is rejected, and Redis releases the units.
   */
  private async requested(
    tx: Transaction,
    saleId: string,
    lane: number,
    { rid, itemId, quantity, number, reservedAtMs }: TakeBack,
  ): Promise<StockChange> {
    const row = await this.changes.lock(tx, saleId, rid);
    if (row) return { ...row, lane, delta: -quantity };
    const reason = 'no record of who asked for it';
    const lost = { saleId, rid, lane, itemId, delta: -quantity, accountId: 'platform', reason };
    await this.changes.write(tx, lost);
    const written = { ...lost, state: 'ASKED', answer: null } satisfies StockChange;
    await this.changes.decide(tx, written, { state: 'REJECTED', answer: null, taken: { number, reservedAtMs } });
    return { ...written, state: 'REJECTED' };
  }

  private async book(
    tx: Transaction,
    stock: LaneStock,
    changes: readonly NewStockChange[],
    entries: readonly LedgerEntry[],
  ): Promise<StockChangeView[]> {
    const answers = await this.quota.record(tx, stock, changes, entries);
    await this.changes.book(
      tx,
      changes.map((change, at) => ({ ...change, answer: answers[at]! })),
    );
    return answers;
  }

  /** Sends one message, because Redis has to apply the smaller allotment together with the row that held the units. */
  private async settle(tx: Transaction, { saleId, lane }: StockChange, takeBack: TakeBack): Promise<void> {
    const { rid, itemId, quantity } = takeBack;
    const allotment = await this.changes.allotment(tx, saleId, lane, itemId);
    await this.outbox.add(tx, 'sync-stock', [
      { saleId, lane, rows: [takeBackRow(rid, itemId, quantity, takeBack)], allotments: [allotment] },
    ]);
  }
}

const itemIdsOf = (changes: readonly { itemId: string }[]): string[] => changes.map(({ itemId }) => itemId);

/** The ledger takes each operation once for an item, so each lane needs an id of its own. */
const operationIdOf = (rid: string, lane: number): string => (lane === 0 ? rid : `${rid}#${lane}`);
